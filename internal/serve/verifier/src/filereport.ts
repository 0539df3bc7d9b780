// Tells a reader the verdict on a file that she brought.

import { changes, dated, read, tongue } from "./differences";
import { type Child, button, day, el, fill, language, link, say } from "./dom";
import { answers, facts, gapIn } from "./facts";
import type { Outcome } from "./file";
import { headlineOf } from "./headline";
import { isRoot } from "./receipt";
import { type Report, draw, inPilot, tell, worst } from "./report";
import { type Later, laterVersions } from "./site";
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

/** laterNote says that a page may lack a version. A site is asked only at the reader's wish, because that tells it what the file is about. */
function laterNote({ receipts }: Outcome, about?: string): HTMLElement {
  const answer = el("p");
  const linked = ({ record, revision }: Later): HTMLElement => Object.assign(el("a", `${record} v${revision}`), { href: `${recordsAt(about!)}/${record}/revisions` });
  async function ask(): Promise<void> {
    const found = await laterVersions(receipts, recordsAt(about!)).catch(() => undefined);
    answer.className = found?.length ? "cp-outdated" : "";
    if (found?.length) fill(answer, say("verdict.outdated", { records: el("span", ...found.flatMap((later, i) => [i > 0 && ", ", linked(later)])) }));
    else fill(answer, say(found ? "verdict.current" : "why.network"));
  }
  return el("div.cp-later", el("p.cp-proof-warning", say("verdict.chosen")), " ", gapIn(receipts), " ", about && el("p.cp-proof-actions", button("verdict.ask", ask, "button")), " ", answer);
}

const mayBeOutdated = ({ isPage, searches, closing }: Outcome): boolean => isPage && !searches.length && closing.limits.some((line) => line.kind === "later");

/** closing draws the lines. By keys that are in doubt, it calls nothing proved. */
function closing(outcome: Outcome, about?: string, doubt?: Doubt): HTMLElement {
  const { claims, limits } = outcome.closing;
  const list = (name: string, lines: Line[]): Child => lines.length > 0 && el(name, ...lines.map((line) => item(line, outcome)));
  const section = (id: string, lines: Line[]): Child[] => [lines.length > 0 && el("h3", say(id)), list("ul", lines)];
  if (!claims.length) return el("div.cp-closing", list("ul", limits));
  return el(
    "div.cp-closing",
    outcome.isPage && el("small", say(doubt ? "verdict.claimed" : "verdict.drawn"), " "),
    outcome.isPage && headline(outcome),
    " ",
    list("ul.cp-proof-warning", limitsAt(outcome.closing, "warning")),
    mayBeOutdated(outcome) && laterNote(outcome, doubt ? undefined : about),
    ...section("verdict.whose_word", limitsAt(outcome.closing, "whose_word")),
    ...section(doubt ? "verdict.claimed" : "verdict.claims", claims),
    ...section("verdict.limits", limitsAt(outcome.closing)),
  );
}

/** A Doubt says that the keys of a check came with the file, or that the reader brought others than the site's. */
export type Doubt = "enclosed" | "foreign";

const doubtNotice = (doubt: Doubt): HTMLElement =>
  el("div.cp-unconfirmed", el("h2", say(doubt === "foreign" ? "verdict.foreign" : "verdict.unconfirmed")), " ", say(doubt === "foreign" ? "verdict.foreign.text" : "verdict.senders_keys"), " ");

/** tellFile takes a report that has its basis. sha256 is that of a page. */
export function tellFile(box: HTMLElement, report: Report, outcome: Outcome, doubt?: Doubt, sha256?: string): void {
  const status = box.querySelector("[role]")!;
  report.receipts = outcome.receipts;
  if (report.basis!.conflict) return tell(box, report);
  const isTrue = outcome.answer === "true";
  if (isTrue) tellTrue(box, report, outcome);
  else tellObjection(box, report, outcome);
  if (isTrue && inPilot(report)) fill(status, el("h2", say("verdict.in_pilot")), " ");
  if (box.dataset.state === "proved") {
    status.append(el("small", say("confirmed")));
    if (doubt === "enclosed") doubt = undefined; // The reader has compared them.
  } else if (doubt && box.dataset.state === "alone") {
    fill(status); // Without witnesses or a fingerprint to compare, that heading would vouch for whatever the keys name.
  }
  status.append(closing(outcome, report.about, doubt));
  const site = report.about && el("small", location.origin + location.pathname);
  if (sha256) status.append(el("p.cp-on-paper", say("verdict.printed", { date: day(Date.now() / 1000), hash: el("code", sha256) }), " ", site));
  if (!isTrue) return doubt === "foreign" ? status.prepend(doubtNotice(doubt)) : undefined;
  if (doubt) box.querySelector(".cp-chain")?.remove(); // Its ticks would say that the city signed.
  box.querySelector(":scope > .cp-proof-actions")!.append(button("verdict.print", () => print(), "button"));
  const atBothEnds = (notice: () => HTMLElement): void => (status.prepend(notice()), box.append(notice()));
  // By keys that are in doubt, not even the records may be called true.
  if (doubt) atBothEnds(() => doubtNotice(doubt));
  else if (outcome.closing.unproved_page) atBothEnds(() => el("p.cp-unproved-page", say("verdict.unproved_page"), " "));
}

function tellTrue(box: HTMLElement, report: Report, outcome: Outcome): void {
  const { receipts, searches, by, closing, isPage } = outcome;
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
    ...(isOfRecord ? answers(receipts, mayBeOutdated(outcome)) : []),
    el("h3", say("verdict.texts")),
    searches.length > 0 && el("p", say("verdict.carrier")),
    // Only an alliance's witnesses give the last step a day.
    isRoot(by) && !inPilot(report) && receipts.some((v) => !v.dated) && el("p", say("later.dates")),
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
    box.querySelector("[role]")!.append(el("small", outcome.isPage ? say("verdict.which", { name: receipt.name }) : el("bdi", receipt.name)));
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
