// Tells a reader the verdict on a file that she brought.

import { changes, dated, read, tongue } from "./differences";
import { type Child, button, day, el, fill, language, link, say } from "./dom";
import { answers, facts } from "./facts";
import type { Outcome } from "./file";
import { headlineOf } from "./headline";
import { isRoot } from "./receipt";
import { type Report, draw, inPilot, tell, worst } from "./report";
import { type Line, type Texts, limitsAt, partsOf, valuesOf } from "./summary";
import { listEntries, recordsAt, tellUnproven } from "./wholereport";

/** sentence fills a wording. Each part is an element, and the word that a sender has chosen stands apart in a box. */
function sentence(wording: string, values: Texts): Child[] {
  const value = (name: string): HTMLElement => (name === "word" ? el("code", el("bdi", values[name])) : el("bdi", values[name]));
  const filled = (part: string): HTMLElement => el("span", ...part.split(/{(\w+)}/).map((piece, i) => (i % 2 ? value(piece) : piece)));
  return partsOf(wording, values).flatMap((part, i) => [i > 0 && " ", filled(part)]);
}

function item(line: Line, { labels }: Outcome): HTMLElement {
  const said = sentence(language.messages["verdict." + line.kind], valuesOf(line, labels, document.documentElement.lang));
  const words = line.words && el("details", el("summary", say("verdict.all_words")), ...line.words.flatMap((word, i) => [i > 0 && ", ", el("bdi", word)]));
  return el("li.is-" + line.kind, el("span", ...said), " ", words);
}

function headline(outcome: Outcome): HTMLElement {
  const [fixed, ...differences] = headlineOf(outcome, tongue());
  return el("p.cp-headline", ...sentence(...fixed), ...differences.flatMap((told) => [" ", el("span.cp-told-difference", ...sentence(...told))]));
}

function closing(outcome: Outcome): HTMLElement {
  const { claims, limits } = outcome.closing;
  const list = (name: string, lines: Line[]): Child => lines.length > 0 && el(name, ...lines.map((line) => item(line, outcome)));
  const section = (id: string, lines: Line[]): Child[] => [lines.length > 0 && el("h3", say(id)), list("ul", lines)];
  if (!claims.length) return el("div.cp-closing", list("ul", limits));
  return el(
    "div.cp-closing",
    outcome.isPage && el("small", say("verdict.drawn"), " "),
    outcome.isPage && headline(outcome),
    " ",
    list("ul.cp-proof-warning", limitsAt(outcome.closing, "warning")),
    ...section("verdict.whose_word", limitsAt(outcome.closing, "whose_word")),
    ...section("verdict.claims", claims),
    ...section("verdict.limits", limitsAt(outcome.closing)),
  );
}

/** tellFile takes a report that has its basis. sendersKeys says that this came with the file, and sha256 is that of a page. */
export function tellFile(box: HTMLElement, report: Report, outcome: Outcome, sendersKeys: boolean, sha256?: string): void {
  const status = box.querySelector("[role]")!;
  report.receipts = outcome.receipts;
  if (report.basis!.conflict) return tell(box, report);
  if (outcome.answer === "true") tellTrue(box, report, outcome);
  else tellObjection(box, report, outcome);
  if (outcome.answer === "true" && inPilot(report)) fill(status, el("h2", say("verdict.in_pilot")), " ");
  // Without witnesses or a fingerprint to compare, nothing else in the heading would depend on the keys.
  if (sendersKeys && box.dataset.state === "alone") fill(status, el("h2", say("verdict.unconfirmed")), " ");
  if (box.dataset.state === "proved") status.append(el("small", say("confirmed")));
  else if (sendersKeys && outcome.answer === "true") status.append(el("small.cp-proof-warning", say("verdict.senders_keys")));
  status.append(closing(outcome));
  if (outcome.answer !== "true") return;
  box.querySelector(".cp-proof-actions")!.append(button("verdict.print", () => print(), "button"));
  if (sha256) status.append(el("p.cp-on-paper", say("verdict.printed", { date: day(Date.now() / 1000), hash: el("code", sha256) })));
  if (!outcome.closing.unproved_page) return;
  // By the sender's own keys, not even the records may be called true.
  const notice = (): HTMLElement => el("p.cp-unproved-page", say(sendersKeys ? "verdict.page" : "verdict.unproved_page"), " ");
  status.prepend(notice());
  box.append(notice());
}

function tellTrue(box: HTMLElement, report: Report, { receipts, searches, by, closing, isPage }: Outcome): void {
  for (const v of receipts) {
    const { city, subject, revision } = v.statement!;
    // The sender chose the names, so none may stand in a true verdict, or name a download.
    v.name = `${city}-${subject.replace("/", "-")}-v${revision}.receipt`;
    v.facts = [...facts(v, receipts), ...read(v), ...dated(v)];
  }
  report.isWhole = !closing.limits.some((line) => line.kind === "later");
  const toRead = searches.flatMap((s) => s.against ?? []);
  const { city, subject } = receipts[0].statement!;
  const isOfRecord = isPage && !searches.length && !closing.claims.some((line) => line.kind.endsWith("commitments"));
  report.summary = [
    !searches.length && report.about && el("p.cp-proof-actions", link("later.link", `${recordsAt(report.about)}/${city}/${subject}`)),
    ...changes(receipts),
    ...(isOfRecord ? answers(receipts) : []),
    el("h3", say("verdict.texts")),
    searches.length > 0 && el("p", say("verdict.carrier")),
    receipts.some((v) => !v.dated && v.head?.witnessTimes.some(Boolean)) && el("p", say("later.dates")),
  ];
  if (toRead.length) report.summary.unshift(el("h3", say("verdict.to_read")), listEntries(toRead, city, report.about));
  // The file names members' sites too, but a forger would name its own.
  if (isRoot(by) && !inPilot(report) && !report.basis!.confirmed) report.summary.unshift(el("p", say("alliance", { name: by.terms.name })));
  tell(box, report);
}

/** tellObjection tells the first part that has the file's own answer. */
function tellObjection(box: HTMLElement, report: Report, outcome: Outcome): void {
  const { answer, receipts, searches, whole, forked } = outcome;
  const [state, title] = answer === "false" ? ["failed", "failed.file"] : ["unknown", "unknown"];
  const object = (...reason: Child[]): void => draw(box, state, [el("h2", say(title)), " ", ...reason]);
  const receipt = worst(receipts);
  if (receipt?.answer === answer) {
    tell(box, report);
    box.querySelector("[role]")!.append(el("small", el("bdi", receipt.name)));
    const claimed = answer === "false" && receipt.statement;
    if (claimed && report.about) box.append(el("p", link("genuine", `${recordsAt(report.about)}/${claimed.city}/${claimed.subject}/revisions`)));
    return;
  }
  if (forked) return object(say("verdict.forked"));
  const search = searches.find((s) => s.answer === answer);
  if (!search) return tellUnproven(box, "h2", whole!, report.about);
  const term = search.labels?.[document.documentElement.lang] ?? search.word;
  object(say("verdict." + search.why, { term }), search.against && listEntries(search.against, receipts[0].statement!.city, report.about));
}
