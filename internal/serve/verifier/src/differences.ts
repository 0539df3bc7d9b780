// Draws what the receipts of a file have changed. It names no effect, because only package changes decides those, and it uses
// none of the site's sentences about a change, because nobody signed them.

import type { JSONValue } from "./canonical";
import { type Difference, changeOf, differencesOf, eachOnce, isChange, versionBefore } from "./change";
import { type Child, day, el, language, say } from "./dom";
import { type Tongue, inWords, textsOf } from "./inwords";
import { type Checked, words } from "./report";
import { firstOf, versionOf } from "./summary";
import { wordwise } from "./wordwise";

/** tongue is the page's language. The form's messages hold its names. */
export const tongue = (): Tongue => ({ lang: document.documentElement.lang, names: language.messages });
export const plain = (value: JSONValue, member = ""): string => inWords(member, value, tongue());

/** dated says by when a text was in the log, if a date proof shows it. */
export const dated = ({ dated: d, statement }: Checked): HTMLElement[] =>
  d ? [el("p", say(d.confirmed ? "dated.former" : "dated", { revision: statement!.revision, date: day(d.at), confirmed: day(d.confirmed ?? d.at) }))] : [];

const isCopy = (v: Checked): boolean => v.statement!.provenance === "IMPORTED_BY_OTHERS";

/** dayOrText words a whole date, and returns a month or a year as it is. */
export const dayOrText = (date: string): string => (/^\d{4}-\d\d-\d\d$/.test(date) ? day(Date.parse(date) / 1000) : date);

/** read says on which day an observer claims to have read the source of a copy. */
export const read = (v: Checked): HTMLElement[] =>
  isCopy(v) && v.statement!.effective_on < v.statement!.declared_at ? [el("p", say("read", { date: dayOrText(v.statement!.effective_on) }))] : [];

/** holdsLater says so of a version that was signed before its day. */
export const holdsLater = ({ statement: s }: Checked): Child => s!.effective_on > s!.declared_at && el("p", say("from", { date: s!.effective_on }));

/** changes tells each withdrawal, and each amendment against the version before it. */
export function changes(receipts: Checked[]): HTMLElement[] {
  const all = eachOnce(receipts);
  const uncompared = all.filter((v) => isChange(v) && !versionBefore(v, all));
  const told = all.filter((v) => v.statement!.operation !== "PUBLISH" && !uncompared.includes(v)).map((v) => changeTo(v, versionBefore(v, all)));
  if (uncompared.length) told.push(el("p", say("verdict.uncompared", { records: firstOf(uncompared.map(versionOf)) })));
  return told.length ? [el("h3", say("account.title")), ...told] : [];
}

function changeTo(after: Checked, before?: Checked): HTMLElement {
  const s = after.statement!;
  const { name, names, text, negative, target } = after.body[s.kind];
  // A denial has only a term, and a promise to adopt a policy may have no text either.
  const coded = negative ? say("negative", { term: plain(negative.term) }) : plain(target);
  const [changed, withdrawn] = isCopy(after) ? ["difference.copied", "difference.gone"] : ["difference", "difference.withdrawn"];
  const values = { record: words(name ?? names ?? text) ?? (coded || s.subject), city: after.member?.name ?? s.city, date: day(Date.parse(s.declared_at) / 1000) };
  return el(
    "div.cp-proof-record.cp-change",
    el("b", say(isChange(after) ? changed : withdrawn, values)),
    el("small", el("bdi", versionOf(after))),
    ...(before && isChange(after) ? differencesOf(before.body, after.body).map(row) : []),
    ...read(after),
    holdsLater(after),
    after.body.reason && el("p", say("reason", { reason: words(after.body.reason) })),
    ...(before ? dated(before) : []),
    ...dated(after),
  );
}

/** maxWhole is the most characters of two texts that stand side by side. In longer ones the words that differ are marked. */
const maxWhole = 100;

const isProse = (value: JSONValue): boolean => textsOf(value).length > 0 || (typeof value === "string" && /\s|[^ -~]/.test(value));

function row(d: Difference): HTMLElement {
  const { field, before = "", after = "" } = changeOf(d, tongue());
  const values = { old: el("b", before || "–"), new: el("b", after || "–") };
  let shown: Child[] = [say("difference.values", values)];
  if (d.ofItems) shown = [before && say("difference.removed", values), " ", after && say("difference.added", values)];
  else if (isProse(d.before) && isProse(d.after) && Math.max(before.length, after.length) > maxWhole) shown = [wordwise(before, after)];
  return el("p.cp-difference", el("small", el("bdi", field)), ...shown);
}
