// Draws a true page's headline from its claims. Package audit/prooffile is the reference.

import headlines from "../../../../docs/spec/headlines.json";
import type { JSONValue } from "./canonical";
import { type Difference, changeOf, differencesOf, excerpts, isChange, rankOf, spansOf } from "./change";
import { inLogOrder } from "./claims";
import { type Tongue, durationInWords } from "./inwords";
import type { Checked } from "./report";
import { type Labels, type Summary, type Texts, firstOf, lineOf, named, quotable, titleOf, titled, valuesOf, versionOf } from "./summary";

const sentences: Record<string, Record<string, string>> = headlines;

/** Proved is what a headline is drawn from. */
interface Proved {
  receipts: Checked[];
  closing: Summary;
  labels: Labels;
}

/** topicOf returns the names of a headline's sentences, and their values. */
function topicOf({ receipts, closing, labels }: Proved, lang: string): [string[], Texts] {
  const search = lineOf(closing, "absent", "absent_in_part", "absent_word");
  if (search) return [[search.kind], valuesOf(search, labels, lang)];
  const values = valuesOf(lineOf(closing, "as_of") ?? { kind: "" }, labels, lang);
  const list = lineOf(closing, "commitments", "no_commitments");
  if (list) return [["commitments", "as_of"], { ...values, count: `${list.records?.length ?? 0}` }];
  const { city, subject } = receipts[0].statement!;
  const versions = inLogOrder(receipts).filter((v) => v.statement!.city === city && v.statement!.subject === subject);
  const newest = versions.at(-1)!;
  const names = ["signed"];
  if (newest.statement!.provenance === "IMPORTED_BY_OTHERS") names.push("copied");
  if (newest.statement!.operation === "WITHDRAW") names.push("withdrawn");
  if (newest.statement!.operation === "AMEND") names.push("amended");
  if (lineOf(closing, "last_word")) names.push("last_word", "as_of");
  const record = titled(titleOf(newest.body, lang), firstOf([...new Set(versions.map(versionOf))]));
  return [[...names, "other_changed", "other_withdrawn"], { ...values, record, ...otherRecords(receipts, lang) }];
}

/** otherRecords lists the city's other records whose newest receipt is a change, and those whose newest is a withdrawal. */
function otherRecords(receipts: Checked[], lang: string): Texts {
  const { city, subject } = receipts[0].statement!;
  const others = inLogOrder(receipts).filter((v) => v.statement!.city === city && v.statement!.subject !== subject);
  const newest = others.filter((v, i) => !others.slice(i + 1).some((later) => later.statement!.subject === v.statement!.subject));
  const list = (...operations: string[]): string =>
    firstOf(newest.filter((v) => operations.includes(v.statement!.operation)).map((v) => titled(titleOf(v.body, lang), versionOf(v))));
  return { changed: list("AMEND", "REINSTATE"), gone: list("WITHDRAW") };
}

/** A Sentence is a wording and its values. */
export type Sentence = [string, Texts];

/** headlineOf returns the fixed sentences as one, and then those about differences. */
export function headlineOf(proved: Proved, tongue: Tongue): Sentence[] {
  const [{ member, statement, standing }] = proved.receipts;
  const { city } = statement!;
  const applies = (kind: string): boolean => proved.closing.limits.some((line) => line.kind === kind && (line.city ?? city) === city);
  const [topic, values] = topicOf(proved, tongue.lang);
  const names = [...["observer", "doubt", "hosted", "pilot", "grown"].filter(applies), ...topic];
  const sealed = lineOf(proved.closing, "grown")?.time!.slice(0, 10) ?? "";
  const wording = names.map((name) => sentences[tongue.lang][name]).join("\n");
  const fixed: Sentence = [wording, { ...values, sealed, city: named(member?.name, city), operator: standing?.entry.operator ?? "" }];
  return topic[0] === "signed" ? [fixed, ...toldDifferences(proved.receipts, tongue)] : [fixed];
}

/** maxTold is the most differences that a headline tells, and maxToldValue the most characters of each of their parts. */
const maxTold = 3;
const maxToldValue = 100;

/** toldDifferences compares each record's oldest and newest version. Those between them don't count, because a headline says "now". */
function toldDifferences(receipts: Checked[], tongue: Tongue): Sentence[] {
  const found = spansOf(receipts).filter(({ newest }) => isChange(newest)).flatMap(({ oldest, newest }) => differencesOf(oldest.body, newest.body).map((d) => ({ d, newest })));
  const told: Sentence[] = [];
  for (const { d, newest } of found.sort((a, b) => rankOf(a.d) - rankOf(b.d))) {
    const said = told.length < maxTold && sentenceOf(d, newest, tongue);
    if (said) told.push(said);
  }
  return found.length > told.length ? [...told, [sentences[tongue.lang].more, { count: `${found.length - told.length}` }]] : told;
}

/** sentenceOf returns nothing if both values read the same. */
function sentenceOf(d: Difference, newest: Checked, tongue: Tongue): Sentence | undefined {
  const change = changeOf(d, tongue);
  const [before, after] = excerpts(change, maxToldValue);
  const field = quotable(change.field, maxToldValue);
  if (before === after || !field) return undefined;
  const [both, onlyAfter, onlyBefore] = d.ofItems ? ["replaced", "added", "removed"] : ["now", "first", "dropped"];
  const name = !before ? onlyAfter : !after ? onlyBefore : both;
  const marked = (value: JSONValue, words: string): string => (typeof value === "number" || words === quotable(durationInWords(value, tongue), maxToldValue) ? words : `“${words}”`);
  const { effective_on: from, declared_at: signed } = newest.statement!;
  const values = { field, before: marked(d.before, before), after: marked(d.after, after), record: versionOf(newest), day: from > signed ? from : "" };
  return [`${sentences[tongue.lang][name]}\n${sentences[tongue.lang].from}`, values];
}
