// Draws what signed texts say, for a reader who has only the receipts. It shows values, and concludes nothing from them.

import type { JSONValue } from "./canonical";
import { spansOf, statedIn, versionBefore } from "./change";
import { dayOrText, holdsLater, plain, tongue } from "./differences";
import { type Child, el, say } from "./dom";
import { label } from "./inwords";
import type { Checked } from "./report";
import { firstOf, versionOf } from "./summary";

const fact = (name: Child, ...value: Child[]): HTMLElement => el("div.cp-proof-fact", el("small", name), el("div", ...value));
const joined = (...values: JSONValue[]): string => values.map((value) => plain(value)).filter(Boolean).join(" · ");
const labelled = (record: JSONValue, member: string): string => (record[member] === undefined ? "" : `${label(member, tongue())}: ${plain(record[member], member)}`);

/** cellsOf returns what the city's own table or a copied register said. */
function cellsOf(body: JSONValue): { head: string; meaning?: string; value?: string }[] {
  const { words = [], source } = statedIn(body);
  return [...words, ...(source?.said ?? [])].map((cell) => ({ ...cell, head: cell.head ?? cell.column ?? "" })).filter((cell) => cell.value);
}

/** A period without a duration counts too: "raw video: not kept" explains "blurred video: 28 days". */
const period = (k: JSONValue): string => joined(k.what, k.of, plain(k.duration, "duration") || k.mode, k.until, k.event);

/** questions are those of a record's page. Each has the lines with which a record answers it, and the meaning of the cells that do. */
const questions: [string, (record: JSONValue) => string[], string?][] = [
  ["pages.what", (r) => [joined(r.type, r.status), labelled(r, "units"), labelled(r, "tech"), labelled(r, "capabilities"), plain(r.summary)]],
  ["pages.fact.why", (r) => [joined(r.purpose, r.purpose_text), ...(r.purposes ?? []).map((p: JSONValue) => joined(p.term, p.text))], "purpose"],
  ["quoted.held", (r) => [plain(r.categories), plain(r.recorded_items)], "personal_data"],
  // A data use has the highest identifiability of its parts. Without theirs, blurred video would read as identifiable.
  ["pages.facet.identifiable", (r) => [plain(r.identifiability), ...(r.retention ?? []).map((k: JSONValue) => k.identifiability && joined(k.what, k.identifiability))]],
  ["pages.facet.kept", (r) => (r.retention ?? []).map(period), "retention"],
  ["pages.facet.access", ({ government_access: to = {} }) => [[plain(to.levels), joined(to.mode, to.authorisation, to.circumstances, to.crisis_trigger)].filter(Boolean).join(": ")]],
  ["quoted.who", (r) => [labelled(r, "no_recipients"), ...(r.recipients ?? []).map((to: JSONValue) => plain(to))], "recipients"],
  ["pages.assessed", (r) => [labelled(r, "exemption"), r.covers && joined(r.kind, r.state, r.outcome, r.recommendation, r.completed_on)]],
];

/** namedBy returns the data uses and assessments that a version names. */
function namedBy({ body, statement }: Checked): string[] {
  const { data_uses: uses = [], assessments = [] } = statement!.operation === "WITHDRAW" ? {} : body[statement!.kind];
  return [...new Set<string>([...uses, ...assessments])];
}

/** lackingIn returns those of the first record that have no receipt. A sender may have left out the use with the longest period. */
export function lackingIn(receipts: Checked[]): string[] {
  const newest = new Map(spansOf(receipts).map((span) => [span.newest.statement!.subject, span.newest]));
  return namedBy(newest.get(receipts[0].statement!.subject)!).filter((name) => !newest.has(name));
}

/** gapIn warns of them. */
export function gapIn(receipts: Checked[]): Child {
  const lacking = lackingIn(receipts);
  return lacking.length > 0 && el("p.cp-proof-warning", say("verdict.not_enclosed", { records: firstOf(lacking) }));
}

/** answers puts a resident's questions to the first record, its data uses and its assessments, each in the file's newest version. */
export function answers(receipts: Checked[], mayBeOutdated: boolean): Child[] {
  const { subject, kind } = receipts[0].statement!;
  const newest = new Map(spansOf(receipts).map((span) => [span.newest.statement!.subject, span.newest]));
  const stands = (v?: Checked): v is Checked => !!v && v.statement!.operation !== "WITHDRAW";
  const first = newest.get(subject);
  if (!stands(first) || !["deployment", "data_use", "service"].includes(kind)) return [];
  const covering = [...newest.values()].filter((v) => v.body.assessment?.covers?.includes(subject));
  const sources = [...new Set([first, ...namedBy(first).map((name) => newest.get(name)), ...covering])].filter(stands);
  const rows = questions.map(([id, linesOf, meaning], i) => {
    // What it is, only the record itself says.
    const said = (i > 0 ? sources : [first]).flatMap((v) => {
      const cells = cellsOf(v.body).filter((cell) => meaning && cell.meaning === meaning).map((cell) => `${cell.head}: “${cell.value}”`);
      const lines = [...linesOf(v.body[v.statement!.kind]), ...cells].filter(Boolean);
      return lines.length ? [...lines.map((line) => el("p", el("bdi", line))), holdsLater(v), el("small", el("bdi", versionOf(v)))] : [];
    });
    return said.length > 0 && fact(say(id), ...said);
  });
  const gap = gapIn(receipts);
  const chosen = mayBeOutdated && el("p.cp-proof-warning", say("verdict.chosen"));
  return gap || rows.some(Boolean) ? [el("h3", say("verdict.answers")), el("div.cp-proof-record.cp-answers", chosen, gap, ...rows)] : [];
}

/** mainFields are those that readers quote, in the order of a record's page. The others follow them. */
const mainFields = `summary public_summary type units status capabilities tech purpose_text parties categories identifiability retention
  special_category government_access recipients state outcome`.split(/\s+/);

/** maxItems is the most items of a list that are drawn. The whole signed text has the rest. */
const maxItems = 50;

function field(member: string, value: JSONValue): HTMLElement {
  const items: JSONValue[] = [value].flat();
  const lines = items.slice(0, maxItems).map((item) => el("p", el("bdi", typeof item === "string" && member.endsWith("_on") ? dayOrText(item) : plain(item, member))));
  return fact(label(member, tongue()), ...lines, items.length > maxItems && el("p", `… (+${items.length - maxItems})`));
}

/** facts tells all that a receipt declares, unless it is a withdrawal, or the changes before and after it tell that already. */
export function facts(v: Checked, receipts: Checked[]): HTMLElement[] {
  const isReplaced = receipts.some(({ statement: s }) => s!.previous === v.leaf && s!.operation !== "WITHDRAW" && s!.effective_on < s!.declared_at);
  const note = isReplaced ? [el("p.cp-proof-warning", say("verdict.replaced"))] : [];
  if (v.statement!.operation === "WITHDRAW" || (isReplaced && versionBefore(v, receipts))) return note;
  const record = v.body[v.statement!.kind];
  const members = [...new Set([...mainFields, ...Object.keys(record)])].filter((member) => record[member] !== undefined && member !== "name");
  const denies = record.negative && record.state !== "COMMITMENT_STATE_ABANDONED";
  return [
    ...note,
    ...(denies ? [el("p", el("b", say("negative", { term: plain(record.negative.term) })))] : []),
    ...members.map((member) => field(member, record[member])),
    ...cellsOf(v.body).map(({ head, value }) => fact(el("bdi", head), el("q", el("bdi", value)))),
    ...["attachments", "withheld", "replaces", "imported_from"].filter((member) => v.body[member]).map((member) => field(member, v.body[member])),
  ];
}
