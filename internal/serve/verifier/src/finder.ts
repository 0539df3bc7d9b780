// Says whether a word stands in a text, by "Matching words" of the specification. spelling.Finder is the reference.

import { utf8 } from "./bytes";

export const trimSpace = (s: string): string => s.replace(/^\p{White_Space}+|\p{White_Space}+$/gu, "");
const withoutStars = (word: string): string => trimSpace(word).replace(/^\*+|\*+$/g, "");
const literal = (s: string): string => s.replace(/[\\^$.*+?()[\]{}|/]/g, "\\$&");
const firstOf = (s: string): string => String.fromCodePoint(s.codePointAt(0)!);

/** lower is the simple mapping of one character. */
export const lower = (c: string): string => firstOf(c.toLowerCase());

/** fold prepares a text for rules 1. */
const fold = (text: string): string =>
  text
    .replace(/\P{ASCII}/gu, (c) => c.normalize("NFKD"))
    .replace(/(?!\u3099|\u309a)[\u0640\p{Mn}\p{Cf}]/gu, "")
    .replace(/[-_'’\u2010\u2013\u30fb\p{White_Space}]+/gu, " ")
    .replace(/[A-Z\P{ASCII}]/gu, lower);

/** canBeSought is the part of a word's validity that its folded form decides. */
export function canBeSought(word: string): boolean {
  const folded = fold(withoutStars(word)).trim();
  return utf8(folded).length >= 2 && /[\p{L}\p{N}]/u.test(folded) && !folded.includes("*") && folded.split(" ").length <= 12;
}

const enum Gap {
  None,
  Joint,
  Space,
}

/** A Run is one spelling by rules 2. gaps has what stands before each code unit, and after the last. */
interface Run {
  text: string;
  gaps: Gap[];
}

const alike: Record<string, string> = { "・": "-", "･": "-", "´": "-", "ゝ": "ヽ", "ゞ": "ヾ", "\u06a9": "\u0643", "\u06cc": "\u064a" };

function withoutMark(c: string): string {
  if (/[\u0640\p{Mn}]/u.test(c)) return "";
  return /[\p{sc=Greek}\p{sc=Arabic}]/u.test(c) ? firstOf(c.normalize("NFD")) : c;
}

const normal = (text: string): string =>
  text
    .replace(/\P{ASCII}/gu, (c) => alike[c] ?? c)
    .replace(/[™℠\u{1f16a}-\u{1f16c}]/gu, " ")
    .normalize("NFKC")
    .replace(/[\u0370-\u06ff]/g, withoutMark);

/** typedAs has a letter's short spelling, and its long one if that differs. */
const typedAs: Record<string, string> = {
  ä: "a ae", å: "a aa", ö: "o oe", ø: "o oe", ü: "u ue", ÿ: "y ij", đ: "d dj", ð: "d dh", ŋ: "n ng", ə: "e a",
  æ: "ae", œ: "oe", ß: "ss", þ: "th", ł: "l", ı: "i", ħ: "h", ŧ: "t", ς: "σ", "\u0629": "\u0647", "\u0649": "\u064a",
};

function spellingsOf(c: string): string[] {
  if (typedAs[c]) return typedAs[c].split(" ");
  if ("\u02b9" <= c && c <= "\u036f") return [""];
  if (/[\p{sc=Latin}\p{sc=Greek}\p{sc=Cyrillic}]/u.test(c)) return [firstOf(c.normalize("NFD"))];
  return [/[ぁ-ゖ]/.test(c) ? String.fromCharCode(c.charCodeAt(0) + 0x60) : c];
}

/** A Character is a gap, or has spellings and perhaps a joint on both sides. */
interface Character {
  gap: Gap;
  spellings?: string[];
}

const unspaced = /[ー\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Hangul}\p{sc=Thai}\p{sc=Lao}\p{sc=Khmer}\p{sc=Myanmar}]/u;

function classify(c: string): Character {
  if (/\p{White_Space}/u.test(c)) return { gap: Gap.Space };
  if (/[_'’‘·ʼ\p{Dash}\p{So}\p{Cf}]/u.test(c)) return { gap: Gap.Joint };
  const gap = unspaced.test(c) || !/[\p{L}\p{M}]/u.test(c) ? Gap.Joint : Gap.None;
  return { gap, spellings: /[\p{L}\p{M}\p{N}]/u.test(c) ? spellingsOf(lower(c)) : [c] };
}

const characters = new Map<string, Character>();

/** runOf spells a normal text in the short way (0) or the long way (-1). */
function runOf(text: string, way: number): Run {
  const run: Run = { text: "", gaps: [] };
  let before = Gap.Space;
  let isInitial = false;
  for (const c of text) {
    if (!characters.has(c)) characters.set(c, classify(c));
    const { gap, spellings } = characters.get(c)!;
    const spelled = spellings?.at(way);
    before = Math.max(before, gap);
    if (!spelled || (c === "." && isInitial)) continue;
    run.text += spelled;
    for (let i = 0; i < spelled.length; i++) run.gaps.push(i ? Gap.None : before);
    isInitial = before !== Gap.None && gap === Gap.None; // as in "I.B.M."
    before = gap;
  }
  run.gaps.push(Gap.Space);
  return run;
}

const runsOf = (text: string): Run[] => (/\P{ASCII}/u.test(text) ? [0, -1].map((way) => runOf(normal(text), way)) : [runOf(text, 0)]);

/** A Text is prepared once for all finders. */
export interface Text {
  folded: string;
  runs: Run[];
}

export const prepare = (text: string): Text => ({ folded: fold(text), runs: runsOf(text) });

interface Ends {
  openStart: boolean;
  openEnd: boolean;
}

function runHas({ text, gaps }: Run, word: Run, { openStart, openEnd }: Ends): boolean {
  for (let at = text.indexOf(word.text); word.text && at >= 0; at = text.indexOf(word.text, at + 1)) {
    const hasEnds = (openStart || gaps[at]) && (openEnd || gaps[at + word.text.length]);
    if (hasEnds && word.gaps.every((gap, i) => gap || gaps[at + i] !== Gap.Space)) return true;
  }
  return false;
}

const spacedLetter = String.raw`(?=\p{L})[\p{sc=Latin}\p{sc=Greek}\p{sc=Cyrillic}\p{sc=Arabic}]`;
const insideWord = RegExp(`(?<=${spacedLetter})${spacedLetter}`, "uy");

function splitsWord(text: string, at: number): boolean {
  insideWord.lastIndex = at;
  return insideWord.test(text);
}

function foldedHas(text: string, word: RegExp, { openStart, openEnd }: Ends): boolean {
  word.lastIndex = 0;
  for (let found = word.exec(text); found; found = word.exec(text)) {
    if ((openStart || !splitsWord(text, found.index)) && (openEnd || !splitsWord(text, word.lastIndex))) return true;
    word.lastIndex = found.index + 1;
  }
  return false;
}

/** A Finder reports whether a text has one of its words. */
export type Finder = (text: Text) => boolean;

/** finderOf takes words that can be sought. */
export function finderOf(words: string[], rules = 2): Finder {
  const all = words.map(trimSpace).map((word) => ({
    openStart: word.startsWith("*"),
    openEnd: word.endsWith("*"),
    folded: RegExp(literal(fold(withoutStars(word)).trim()).replaceAll(" ", " ?"), "g"),
    runs: rules < 2 ? [] : ["", "ال"].flatMap((article) => runsOf(article + withoutStars(word))),
  }));
  // These two pass over most texts at once, however many words there are.
  const anyFolded = RegExp(all.map((word) => word.folded.source).join("|"));
  const anyRun = RegExp(all.flatMap((word) => word.runs.map((run) => literal(run.text))).join("|"));
  const byRules1 = (text: string): boolean => anyFolded.test(text) && all.some((word) => foldedHas(text, word.folded, word));
  const byRules2 = (run: Run): boolean => anyRun.test(run.text) && all.some((word) => word.runs.some((spelled) => runHas(run, spelled, word)));
  return (text) => byRules1(text.folded) || text.runs.some(byRules2);
}
