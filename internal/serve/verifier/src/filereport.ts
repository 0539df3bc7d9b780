// Tells a reader the verdict on a file that she brought.

import { dated, facts, read, recordsAt, summary } from "./differences";
import { type Child, el, fill, language, link, say } from "./dom";
import type { Outcome } from "./file";
import { isRoot } from "./receipt";
import { type Report, draw, inPilot, tell, worst } from "./report";
import { type Labels, type Line, valuesOf } from "./summary";
import { listEntries, tellUnproven } from "./wholereport";

/** labelsOf uses the reader's language for the watched technologies. */
const labelsOf = ({ labels }: Outcome): Labels =>
  Object.fromEntries(Object.entries(labels).map(([code, label]) => [code, language.messages["term." + code] ?? label]));

function closing(outcome: Outcome): HTMLElement {
  const { claims, limits } = outcome.closing;
  const list = (lines: Line[]): HTMLElement => el("ul", ...lines.map((line) => el("li.is-" + line.kind, say("verdict." + line.kind, valuesOf(line, labelsOf(outcome))), " ")));
  const proved = claims.length ? [el("h3", say("verdict.claims")), list(claims), el("h3", say("verdict.limits"))] : [];
  const headline = limits.some((line) => line.kind === "page") && el("p.cp-proof-warning", say("verdict.compare"));
  return el("div.cp-closing", headline, ...proved, list(limits));
}

/** tellFile takes a report that has its basis. sendersKeys says that this came with the file. */
export function tellFile(box: HTMLElement, report: Report, outcome: Outcome, sendersKeys: boolean): void {
  const status = box.querySelector("[role]")!;
  report.receipts = outcome.receipts;
  if (report.basis!.conflict) return tell(box, report);
  if (outcome.answer === "true") tellTrue(box, report, outcome);
  else tellObjection(box, report, outcome);
  // Without witnesses or a fingerprint to compare, nothing else in the heading would depend on the keys.
  if (sendersKeys && box.dataset.state === "alone") fill(status, el("h2", say("verdict.unconfirmed")), " ");
  // A dossier whose search was cut out must not get the heading of a whole one.
  const isOnlyReceipts = !outcome.whole && outcome.closing.limits.some((line) => line.kind === "no_search");
  if (isOnlyReceipts && !sendersKeys) status.querySelector("h2")!.append(" ", say("verdict.no_search"));
  if (box.dataset.state === "proved") status.append(el("small", say("confirmed")));
  else if (sendersKeys && outcome.answer === "true") status.append(el("small.cp-proof-warning", say("verdict.senders_keys")));
  status.append(closing(outcome));
}

function tellTrue(box: HTMLElement, report: Report, { receipts, searches, by, closing }: Outcome): void {
  for (const v of receipts) {
    const { city, subject, revision } = v.statement!;
    // The sender chose the names, so none may stand in a true verdict, or name a download.
    v.name = `${city}-${subject.replace("/", "-")}-v${revision}.receipt`;
    v.facts = [...facts(v, receipts), ...read(v), ...dated(v)];
  }
  report.isWhole = !closing.limits.some((line) => line.kind === "later");
  const toRead = searches.flatMap((s) => s.against ?? []);
  report.summary = summary(receipts, searches.length ? undefined : report.about);
  if (searches.length) report.summary.unshift(el("p", say("verdict.carrier")));
  if (toRead.length) report.summary.unshift(el("b", say("verdict.to_read")), listEntries(toRead, receipts[0].statement!.city, report.about));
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
  const term = search.term ? labelsOf(outcome)[search.term] : search.sought;
  object(say("verdict." + search.why, { term }), search.against && listEntries(search.against, receipts[0].statement!.city, report.about));
}
