// The closing lines of a verdict, as line.go in package audit/prooffile has them.

import { claims, limits } from "../../../../docs/spec/lines.json";
import type { JSONValue } from "./canonical";
import type { Statement } from "./declaration";

/** A Line is a claim or a limit. Its kind says which values it has. */
export interface Line {
  kind: string;
  city?: string;
  term?: string;
  word?: string;
  from?: string;
  time?: string;
  records?: string[];
  operator?: string;
  /** titles has those of the records, and the name of the operator. */
  titles?: Record<string, string>;
  standing?: string;
  coded?: number;
  uncoded?: number;
  words?: string[];
  /** text says it in English. */
  text?: string;
}

export interface Summary {
  claims: Line[];
  limits: Line[];
  /** unproved_page is set for a true page that has no cover. */
  unproved_page?: true;
}

/** Labels has the names of technologies by code and language. */
export type Labels = Record<string, Record<string, string>>;

export const stamp = (seconds: number): string => new Date(seconds * 1000).toISOString().replace(".000", "");
export const when = (applies: unknown, line: Line): Line[] => (applies ? [line] : []);

export const oneLine = (text: string): string => text.split(/\p{White_Space}/u).filter(Boolean).join(" ");

/** quotable is absence.Quotable. */
export function quotable(text: string, most: number): string {
  const characters = [...oneLine(text.replace(/[\p{Cc}\p{Bidi_Control}]/gu, " ").replace(/["“”]/g, "'"))];
  return characters.slice(0, most).join("") + (characters.length > most ? "…" : "");
}

/** titleOf is absence.Title. */
export function titleOf(body: JSONValue = {}, lang = ""): string {
  const name = (body.deployment ?? body.data_use ?? body.service ?? body.notice?.template)?.name ?? body.member?.names ?? (body.commitment ?? body.notice)?.text;
  const texts: { lang?: string; value?: string }[] = name?.texts ?? [];
  const preferred = [lang, body.language].filter(Boolean).flatMap((wanted) => texts.filter((text) => text.lang === wanted));
  return quotable((preferred[0] ?? texts[0])?.value ?? "", 100);
}

export const versionOf = ({ statement: s }: { statement?: Statement }): string => `${s!.subject} v${s!.revision}`;

/** about returns a line about some statements, if there are any. Of two titles of one version, the first counts. */
export function about(line: Line, all: { statement?: Statement; body?: JSONValue }[]): Line[] {
  const titles = all.map((e) => [versionOf(e), titleOf(e.body)]).filter(([, title]) => title);
  return when(all.length, { ...line, records: all.map(versionOf), ...(titles.length > 0 && { titles: Object.fromEntries(titles.reverse()) }) });
}

export const isPartial = (body: JSONValue): boolean => !!(body.withheld ?? body.attachments ?? body.assessment?.report);

/** spell is absence.Spell. */
export function spell(word: string): { lower: string; numbered: string } {
  const lower = word.replace(/[A-Z]/g, (c) => c.toLowerCase());
  return { lower, numbered: lower.replace(/\P{ASCII}/gu, (c) => `<U+${c.codePointAt(0)!.toString(16).toUpperCase().padStart(4, "0")}>`) };
}

const maxNamed = 20;

export const named = (name: string | undefined, id: string): string => (name ? `${name} (${id})` : id);
export const titled = (title: string | undefined, record: string): string => named(title && `“${title}”`, record);
export const firstOf = (all: string[]): string => all.slice(0, maxNamed).join(", ") + (all.length > maxNamed ? `, … (+${all.length - maxNamed})` : "");

/** Texts are values as a sentence has them. One that a line lacks is empty. */
export type Texts = Record<string, string>;

export function valuesOf(line: Line, labels: Labels, lang: string): Texts {
  const { city = "", operator = "", term = "", word = "", records = [], words = [], titles = {} } = line;
  const moment = (s = ""): string => s.replace("T", " ").replace("Z", " UTC");
  return {
    city, operator: named(titles[operator], operator), term: labels[term]?.[lang], word: oneLine(word),
    records: firstOf(records.map((record) => titled(titles[record], record))), words: firstOf(words),
    coded: `${line.coded ?? ""}`, uncoded: `${line.uncoded ?? ""}`,
    from: moment(line.from), time: moment(line.time), standing: moment(line.standing),
  };
}

const place = /{(\w+)}/g;

/** partsOf returns the parts of a wording that have all their values, and does not fill them. */
export const partsOf = (wording: string, values: Texts): string[] => wording.split("\n").filter((part) => [...part.matchAll(place)].every(([, name]) => values[name]));

export const textOf = (wording: string, values: Texts): string => partsOf(wording, values).join(" ").replace(place, (_, name: string) => values[name]);

/** lineOf returns the first line that has one of some kinds. */
export const lineOf = (summary: Summary, ...kinds: string[]): Line | undefined => [...summary.claims, ...summary.limits].find((line) => kinds.includes(line.kind));

/** placeOf returns a limit's place in lines.json, except that a word which stands inside longer ones is a warning. */
const placeOf = (line: Line): string | undefined => (line.kind === "spelling" && line.records ? "warning" : limits.find(({ kind }) => kind === line.kind)!.place);

/** limitsAt returns the limits that have a place, or those that have none. */
export const limitsAt = (summary: Summary, at?: string): Line[] => summary.limits.filter((line) => placeOf(line) === at);

/** merged makes one line of those that differ only in their records. */
function merged(lines: Line[]): Line[] {
  const all = new Map<string, Line>();
  for (const line of lines) {
    const key = JSON.stringify([line.city, line.term, line.word, line.from, line.time, line.operator]);
    const one = all.get(key) ?? { ...line };
    if (line.records) one.records = [...new Set([...(one.records ?? []), ...line.records])];
    if (line.titles) one.titles = { ...line.titles, ...one.titles };
    all.set(key, one);
  }
  return [...all.values()];
}

/** summarize sorts lines, and words them. */
export function summarize(lines: Line[], labels: Labels): Summary {
  const worded = ({ kind, text }: (typeof claims)[number]): Line[] =>
    merged(lines.filter((line) => line.kind === kind)).map((line) => ({ ...line, text: textOf(text, valuesOf(line, labels, "en")) }));
  return { claims: claims.flatMap(worded), limits: limits.flatMap(worded) };
}
