// Finds the differences between two signed bodies, as change.go in package audit/prooffile does. That is the reference.

import { type JSONValue, isObject } from "./canonical";
import { inLogOrder } from "./claims";
import { type Step, type Tongue, fieldInWords, firstText, inWords, isTerm, nameOf, textsOf } from "./inwords";
import type { Checked } from "./report";
import { quotable, versionOf } from "./summary";

/** In a Difference, a value that a version lacks is undefined. ofItems says that before has left a list and after has joined it. */
export interface Difference {
  path: Step[];
  before: JSONValue;
  after: JSONValue;
  ofItems?: boolean;
}

/** A Change is a Difference in words. A value that a version lacks is absent. */
export interface Change {
  field: string;
  before?: string;
  after?: string;
  of_items?: true;
}

const memberOf = (d: Difference): string => d.path.at(-1)!.member ?? "";

export function changeOf(d: Difference, tongue: Tongue): Change {
  const [before, after] = [d.before, d.after].map((value) => inWords(memberOf(d), value, tongue));
  return { field: fieldInWords(d.path, tongue), ...(before && { before }), ...(after && { after }), ...(d.ofItems && { of_items: true }) };
}

/** lead is how many characters an excerpt keeps in front of a difference. */
const lead = 40;

/** excerpts returns two values in one line each, cut after a number of characters. */
export function excerpts({ before = "", after = "" }: Change, most: number): string[] {
  const [a, b] = [[...before], [...after]];
  let common = 0;
  while (common < Math.min(a.length, b.length) && a[common] === b[common]) common++;
  const isCut = common > lead && Math.max(a.length, b.length) > most;
  return [a, b].map((value) => quotable(isCut ? "…" + value.slice(common - lead).join("") : value.join(""), most));
}

const isTopic = (name: JSONValue): boolean => ["retention", "kept_for", "government_access", "recipients", "no_recipients"].includes(name);

/** rankOf is lower for what a reader should hear of first. */
export function rankOf(d: Difference): number {
  const member = memberOf(d);
  if (/sha256$|^(leaf|salt|size|read_at|reader)$/.test(member)) return 5;
  if (d.before === undefined && !isTopic(member)) return 4;
  if (!d.path.some((step) => isTopic(step.member) || isTopic(step.item?.meaning))) return 3;
  return member === "duration" || member === "mode" ? 1 : 2;
}

export const differencesOf = (before: JSONValue, after: JSONValue): Difference[] => compare([], statedIn(before), statedIn(after)).sort((a, b) => rankOf(a) - rankOf(b));

/** statedIn returns a body with whole cells, and without the members that belong to one version alone. */
export function statedIn(body: JSONValue): JSONValue {
  const stated = { ...body };
  delete stated.nonce;
  delete stated.reason;
  if (body.words) stated.words = wholeCells(body.words, "head", "");
  if (body.source?.said) stated.source = { ...body.source, said: wholeCells(body.source.said, "column", " ") };
  return stated;
}

function wholeCells(parts: JSONValue[], head: string, gap: string): JSONValue[] {
  const cells: JSONValue[] = [];
  for (const part of parts) {
    const last = cells.at(-1);
    if (last?.value !== undefined && part.value !== undefined && [head, "meaning", "term"].every((name) => last[name] === part[name])) last.value += gap + part.value;
    else cells.push({ ...part });
  }
  return cells;
}

// Canonical JSON has one order of members, so equal values have equal texts.
const encoded = (value: JSONValue): string => JSON.stringify(value);
const own = (object: JSONValue, name: string): JSONValue => (Object.hasOwn(object, name) ? object[name] : undefined);

function compare(path: Step[], before: JSONValue, after: JSONValue): Difference[] {
  if (encoded(before) === encoded(after)) return [];
  if (isObject(before) && isObject(after) && !areSingleValues(before, after)) {
    const members = Object.keys({ ...before, ...after }).sort();
    return members.flatMap((member) => compare([...path, { member }], own(before, member), own(after, member)));
  }
  if (Array.isArray(before) && Array.isArray(after)) return compareItems(path, without(before, after), without(after, before));
  return [{ path, before, after }];
}

function areSingleValues(a: JSONValue, b: JSONValue): boolean {
  const areOtherTexts = textsOf(a).length === 1 && textsOf(b).length === 1 && firstText(a) !== firstText(b);
  return areOtherTexts || (isTerm(a) && isTerm(b) && a.code !== b.code);
}

/** compareItems compares two items only if they alone have one name, because a wrong pair would tell of a change that never was. */
function compareItems(path: Step[], gone: JSONValue[], come: JSONValue[]): Difference[] {
  const [oldByName, newByName] = [gone, come].map(byName);
  const isPaired = (item: JSONValue): boolean => {
    const { name } = nameOf(item);
    return !!name && oldByName.get(name)?.length === 1 && newByName.get(name)?.length === 1;
  };
  const paired = gone.filter(isPaired).flatMap((old) => {
    const [item] = newByName.get(nameOf(old).name)!;
    return compare([...path, { item }], old, item);
  });
  const [before, after] = [gone, come].map((items) => items.filter((item) => !isPaired(item)));
  return before.length + after.length > 0 ? [...paired, { path, before, after, ofItems: true }] : paired;
}

function byName(items: JSONValue[]): Map<string, JSONValue[]> {
  const all = new Map<string, JSONValue[]>();
  for (const item of items) {
    const { name } = nameOf(item);
    if (!all.has(name)) all.set(name, []);
    all.get(name)!.push(item);
  }
  return all;
}

/** without returns the items that another list lacks, so that moving an item is no change. */
function without(items: JSONValue[], others: JSONValue[]): JSONValue[] {
  const left = new Map<string, number>();
  for (const key of others.map(encoded)) left.set(key, (left.get(key) ?? 0) + 1);
  return items.filter((item) => {
    const key = encoded(item);
    const count = left.get(key);
    if (count) left.set(key, count - 1);
    return !count;
  });
}

/** isChange reports whether a receipt gives a record that exists a new text. */
export const isChange = (v: Checked): boolean => ["AMEND", "REINSTATE"].includes(v.statement!.operation);

/** eachOnce returns true receipts in the order of their logs, without those that repeat an entry. */
export const eachOnce = (receipts: Checked[]): Checked[] => inLogOrder(receipts).filter((v, i, all) => all.findIndex(({ leaf }) => leaf === v.leaf) === i);

/** versionBefore returns the receipt that one follows, if it is there. */
export function versionBefore({ statement: s }: Checked, receipts: Checked[]): Checked | undefined {
  return receipts.find((v) => v.leaf === s!.previous && v.statement!.city === s!.city && v.statement!.subject === s!.subject);
}

export interface Amendment {
  city: string;
  record: string;
  compared: boolean;
  changes?: Change[];
}

export function amendmentsOf(receipts: Checked[], tongue: Tongue): Amendment[] {
  return eachOnce(receipts).filter(isChange).map((after) => {
    const before = versionBefore(after, receipts);
    const changes = before ? differencesOf(before.body, after.body).map((d) => changeOf(d, tongue)) : [];
    return { city: after.statement!.city, record: versionOf(after), compared: !!before, ...(changes.length > 0 && { changes }) };
  });
}

/** spansOf returns the oldest and the newest version of each record of the first receipt's city. A repeat of an old one has a later index. */
export function spansOf(receipts: Checked[]): { oldest: Checked; newest: Checked }[] {
  const spans = new Map<string, { oldest: Checked; newest: Checked }>();
  for (const v of inLogOrder(receipts).filter(({ statement }) => statement!.city === receipts[0].statement!.city)) {
    const { subject, revision } = v.statement!;
    const { oldest = v, newest = v } = spans.get(subject) ?? {};
    spans.set(subject, { oldest: revision < oldest.statement!.revision ? v : oldest, newest: revision > newest.statement!.revision ? v : newest });
  }
  return [...spans.values()];
}
