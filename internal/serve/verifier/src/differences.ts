// Puts signed texts and their differences into words, for a reader who has only the receipts. It names no effect,
// because only package changes decides those, and it uses none of the site's sentences, because nobody signed them.

import type { JSONValue } from "./canonical";
import { day, duration, el, language, link, say } from "./dom";
import { type Checked, words } from "./report";
import { wordwise } from "./wordwise";

/** recordsAt returns the address of a site's records, given that of its About page. */
export const recordsAt = (about: string) => about.replace(/about$/, "records");

/** summary tells a reader what the receipts of a file say. about is the address of the site's About page, if there is a site. */
export function summary(receipts: Checked[], about?: string): HTMLElement[] {
  const { city, subject } = receipts[0].statement!;
  return [
    ...(about ? [el("p", link("later.link", `${recordsAt(about)}/${city}/${subject}`))] : []),
    ...(receipts.some((v) => !v.dated && v.head?.witnessTimes.some(Boolean)) ? [el("p", say("later.dates"))] : []),
    ...differences(receipts),
  ];
}

/** dated says by when a text was in the log, if a date proof shows it. */
export const dated = ({ dated: d, statement }: Checked) =>
  d ? [el("p", say(d.confirmed ? "dated.former" : "dated", { revision: statement!.revision, date: day(d.at), confirmed: day(d.confirmed ?? d.at) }))] : [];

const isCopy = (v: Checked) => v.statement!.provenance === "IMPORTED_BY_OTHERS";

/** dayOrText words a whole date, and returns a month or a year as it is. */
const dayOrText = (date: string) => (/^\d{4}-\d\d-\d\d$/.test(date) ? day(Date.parse(date) / 1000) : date);

/** read says on which day an observer claims to have read the source of a copy. */
export const read = (v: Checked) => (isCopy(v) && v.statement!.effective_on < v.statement!.declared_at ? [el("p", say("read", { date: dayOrText(v.statement!.effective_on) }))] : []);

/** mainFields are the fields that readers quote, in the order of a record's page. The others stay in the whole signed text. */
const mainFields = `summary public_summary type units status capabilities tech purpose_text parties categories identifiability
  special_category government_access recipients state outcome`.split(/\s+/);

/** facts tells what a receipt declares, unless it withdraws its record or a later one of the receipts amends it with immediate effect. */
export function facts(v: Checked, receipts: Checked[]): HTMLElement[] {
  if (v.statement!.operation === "WITHDRAW" || receipts.some(({ statement: s }) => s!.previous === v.leaf && s!.operation !== "WITHDRAW" && s!.effective_on < s!.declared_at)) return [];
  const record = v.body[v.statement!.kind];
  const rows = mainFields.filter((field) => plain(record[field])).map((field) => el("p.cp-proof-fact", el("small", label(field)), el("bdi", brief(record[field]))));
  // The periods stand above, and one without a duration would be missed: "raw video: not kept" explains "blurred video: 28 days".
  const unlimited = (record.retention ?? []).filter((k: JSONValue) => !k.duration && k.mode);
  // A data use has the highest identifiability of its parts. Without these rows, blurred video would read as identifiable.
  const levels = (record.retention ?? []).filter((k: JSONValue) => k.what && k.identifiability && k.identifiability !== record.identifiability);
  rows.unshift(...levels.map((k: JSONValue) => el("p", words(k.what), ": ", plain(k.identifiability))));
  if (record.negative && receipts.length > 1 && record.state !== "COMMITMENT_STATE_ABANDONED") rows.unshift(el("p", say("negative", { term: plain(record.negative.term) })));
  for (const [head, value] of cells({ words: v.body.words })) rows.push(el("p.cp-proof-fact", el("small", el("bdi", head)), el("q", el("bdi", value))));
  return [...unlimited.map((k: JSONValue) => el("p", words(k.what), k.what && ": ", plain(k.mode))), ...rows, ...deadlines(record)];
}

/** brief is like plain, but shortens organisations and the access of authorities to one line each. */
function brief(x: JSONValue): string {
  if (Array.isArray(x)) return x.map(brief).join("; ");
  const parts = [x.party?.name ?? x.name, x.role, x.mode, x.levels, x.authorisation, x.circumstances].map(plain).filter(Boolean);
  return parts.join(" · ") || plain(x);
}

const deadlineFields = ["crisis_ends_on", "due_on", "ends_on", "expires_on", "review_on", "since", "until", "valid_until"];

/** deadlines lists the dates on which a denial begins, or something ends or is owed. A proof that a city is late rests on one of them. */
function* deadlines(x: JSONValue): Generator<HTMLElement> {
  // The date of a condition that is met would look missed. Access in normal times does not end with the crisis.
  if (x?.met || x?.state === "COMMITMENT_STATE_DONE" || /NORMAL_TIMES|BOTH/.test(x?.circumstances)) return;
  for (const [key, value] of Object.entries(x ?? {})) {
    if (typeof value === "object") yield* deadlines(value);
    else if (deadlineFields.includes(key)) yield el("p.cp-proof-fact", el("small", label(key)), dayOrText(String(value)));
  }
}

/** differences shows what changed between each two receipts of which one revision follows the other. */
function differences(receipts: Checked[]): HTMLElement[] {
  return receipts.flatMap((after) => {
    const s = after.statement!;
    const before = receipts.find((v) => v.leaf === s.previous && v.statement!.subject === s.subject);
    const { name, text, negative, target, state } = after.body[s.kind];
    // A denial has only a term, and a promise to adopt a policy may have no text either.
    const coded = negative ? say("negative", { term: plain(negative.term) }) : target && plain(target);
    if (!before && (!negative || receipts.length > 1 || state === "COMMITMENT_STATE_ABANDONED")) return [];
    if (!before && s.operation !== "WITHDRAW") return el("div.cp-proof-record", el("b", coded));
    const rows = before ? changes(before.body, after.body, s.kind) : [];
    const [changed, withdrawn] = isCopy(after) ? ["difference.copied", "difference.gone"] : ["difference", "difference.withdrawn"];
    return el(
      "div.cp-proof-record",
      el("b", say(s.operation === "WITHDRAW" ? withdrawn : changed, { record: words(name ?? text) ?? coded ?? s.subject, city: after.member?.name ?? s.city, date: day(Date.parse(s.declared_at) / 1000) })),
      ...rows,
      ...read(after),
      s.effective_on > s.declared_at && el("p", say("from", { date: s.effective_on })),
      after.body.reason && el("p", say("reason", { reason: words(after.body.reason) })),
      ...(before ? dated(before) : []),
      ...dated(after),
    );
  });
}

/** changes compares what a copied register said, the record, and its files. A long list of places is such a file. */
function changes(a: JSONValue, b: JSONValue, kind: string): HTMLElement[] {
  const [was, is] = [a, b].map(cells);
  const said = [...new Set([...was.keys(), ...is.keys()])].flatMap((column) => [...compare(was.get(column), is.get(column), [column])]);
  // A record repeats some of the cells from which it was made.
  const shown = new Set(said.map((row) => row.lastChild!.textContent));
  const record = [...compare(a[kind], b[kind], [])].filter((row) => !shown.has(row.lastChild!.textContent));
  // Others it has in its own words, as "in use" for "in_gebruik". These are signed too, so they are folded and not dropped.
  const heading = (row: HTMLElement) => row.firstChild!.textContent!.toLowerCase();
  const told = new Set(said.flatMap((row) => [heading(row), label(heading(row)).toLowerCase()]));
  const again = record.filter((row) => b.source && told.has(heading(row)));
  const folded = again.length ? [el("details", el("summary", say("difference.reading")), ...again)] : [];
  return [...said, ...record.filter((row) => !again.includes(row)), ...folded, ...compare(a.attachments ?? [], b.attachments ?? [], [label("attachments")])];
}

/** cells is changes.Cells: what a register or the city's own table said, by column. A long cell is signed in parts. */
function cells(body: JSONValue): Map<string, string> {
  const all = new Map<string, string>();
  for (const { column = "", value = "" } of body.source?.said ?? []) all.set(column, `${all.get(column) ?? ""} ${value}`.trim());
  for (const { head = "", value = "" } of body.words ?? []) all.set(head, (all.get(head) ?? "") + value);
  return all;
}

/** isProse reports whether a value is running text. */
const isProse = (x: JSONValue) => !!x?.texts || (typeof x === "string" && /\s|[^ -~]/.test(x));

const same = (a: JSONValue, b: JSONValue) => JSON.stringify(a) === JSON.stringify(b);
const spaced = (name: string) => name.replace(/([a-z])([A-Z])/g, "$1 $2").toLowerCase().replaceAll("_", " ");
const label = (field: string) => language.messages["field." + field] ?? spaced(field);

function* compare(a: JSONValue, b: JSONValue, path: string[]): Generator<HTMLElement> {
  if (same(a, b)) return;
  let id = "difference.values";
  if (Array.isArray(a) && Array.isArray(b)) {
    // Items that only moved are no change. If one item took the place of another, the two are compared.
    const without = (list: JSONValue[], other: JSONValue[]) => {
      const known = new Set(other.map((x) => JSON.stringify(x)));
      return list.filter((x) => !known.has(JSON.stringify(x)));
    };
    [a, b] = [without(a, b), without(b, a)];
    if (a.length === 1 && b.length === 1) return yield* compare(a[0], b[0], path);
    if (!a.length && !b.length) return;
    if (!a.length || !b.length) id = a.length ? "difference.removed" : "difference.added";
  } else if (a && b && typeof a === "object" && typeof b === "object" && (!a.texts || plain(a) === plain(b))) {
    const within = a.what && same(a.what, b.what) ? [...path, plain(a.what)] : path;
    for (const key of Object.keys({ ...a, ...b })) yield* compare(a[key], b[key], [...within, label(key)]);
    return;
  }
  const shown = isProse(a) && isProse(b) ? wordwise(plain(a), plain(b)) : say(id, { old: el("b", plain(a) || "–"), new: el("b", plain(b) || "–") });
  yield el("p", el("small", el("bdi", path.join(" › "))), shown);
}

function plain(x: JSONValue): string {
  if (x === undefined || x === null) return "";
  if (typeof x === "boolean") return language.messages[String(x)];
  if (typeof x !== "object") return /^[A-Z]+_[A-Z_]+$/.test(x) ? (language.messages[x] ?? spaced(x)) : duration(String(x));
  if (Array.isArray(x)) return x.map(plain).join("; ");
  if (x.scheme && x.code && x.code !== "other") return language.messages[`term.${x.code}`] ?? spaced(x.code);
  return words(x)?.textContent ?? Object.entries(x).map(([key, value]) => `${label(key)}: ${plain(value)}`).join(", ");
}
