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
  /** text says it in English. */
  text?: string;
}

export interface Summary {
  claims: Line[];
  limits: Line[];
}

/** Labels has the names of technologies by their codes. */
export type Labels = Record<string, string>;

export const stamp = (seconds: number): string => new Date(seconds * 1000).toISOString().replace(".000", "");
export const when = (applies: unknown, line: Line): Line[] => (applies ? [line] : []);

/** about returns a line about some statements, if there are any. */
export const about = (line: Line, all: { statement?: Statement }[]): Line[] =>
  when(all.length, { ...line, records: all.map(({ statement: s }) => `${s!.subject} v${s!.revision}`) });

export const isPartial = (body: JSONValue): boolean => !!(body.withheld ?? body.attachments ?? body.assessment?.report);

/** spell is absence.Spell. */
export function spell(word: string): { lower: string; numbered: string } {
  const lower = word.replace(/[A-Z]/g, (c) => c.toLowerCase());
  return { lower, numbered: lower.replace(/\P{ASCII}/gu, (c) => `<U+${c.codePointAt(0)!.toString(16).toUpperCase().padStart(4, "0")}>`) };
}

const maxNamed = 20;

/** valuesOf returns a line's values as its sentence has them. */
export function valuesOf({ city = "", term = "", word = "", from = "", time = "", records = [] }: Line, labels: Labels): Record<string, string> {
  const moment = (s: string): string => s.replace("T", " ").replace("Z", " UTC");
  const more = records.length > maxNamed ? `, … (+${records.length - maxNamed})` : "";
  return { city, word, term: labels[term], from: moment(from), time: moment(time), records: records.slice(0, maxNamed).join(", ") + more };
}

/** merged makes one line of those that differ only in their records. */
function merged(lines: Line[]): Line[] {
  const all = new Map<string, Line>();
  for (const line of lines) {
    const key = JSON.stringify([line.city, line.term, line.word, line.from, line.time]);
    all.set(key, line.records ? { ...line, records: [...new Set([...(all.get(key)?.records ?? []), ...line.records])] } : line);
  }
  return [...all.values()];
}

/** summarize sorts lines, and words them. */
export function summarize(lines: Line[], labels: Labels): Summary {
  const worded = ({ kind, text }: (typeof claims)[number]): Line[] =>
    merged(lines.filter((line) => line.kind === kind)).map((line) => ({ ...line, text: text.replace(/{(\w+)}/g, (_, name: string) => valuesOf(line, labels)[name]) }));
  return { claims: claims.flatMap(worded), limits: limits.flatMap(worded) };
}
