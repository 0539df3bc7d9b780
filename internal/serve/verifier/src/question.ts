// What a proof of absence asks of each body. word.go and technology.go in package audit/absence are the reference.

import technologies from "../../../../docs/spec/terms.json";
import { Untold, need } from "./bytes";
import type { JSONValue } from "./canonical";
import { type Text, canBeSought, finderOf, lower, prepare, trimSpace } from "./finder";
import { bodyType, types } from "./schema.json";

/** A Finding is what one body says. overlooked means that only newer rules than the proof's find the word. */
export type Finding = Partial<Record<"has" | "overlooked" | "doubts" | "uncoded" | "related", boolean>>;

/** A Question is about a word, or about the technology with a code and an English label. */
export interface Question {
  word?: string;
  term?: string;
  label?: string;
  find(body: JSONValue): Finding;
}

const technical = ["lang", "language", "field_path", "media_type"];

/** collect adds the strings of a value that fits its type in schema.json. */
function collect(into: Set<string>, value: JSONValue, type: string, leftOut: string[]): void {
  const fields: JSONValue = types[+type];
  if (type === "string") into.add(value);
  if (typeof fields !== "object") return;
  for (const name of Object.keys(value)) {
    if (!Object.hasOwn(fields, name) || technical.includes(name) || leftOut.includes(name)) continue;
    for (const item of [value[name]].flat()) collect(into, item, /\w+/.exec(fields[name])![0], name === "said" ? ["meaning", "term"] : []);
  }
}

function textsOf(body: JSONValue): Text[] {
  const texts = new Set<string>();
  collect(texts, body, `${bodyType}`, ["words"]);
  const cells: Record<"head" | "meaning" | "value", string>[] = [];
  for (const { head = "", meaning = "", value = "" } of body.words ?? []) {
    const last = cells.at(-1);
    if (last && last.head === head && last.meaning === meaning) last.value += value;
    else cells.push({ head, meaning, value });
  }
  return [...texts, ...cells.flatMap((cell) => [cell.head, cell.value])].map(prepare);
}

/** aboutWord makes the checks N5 and N6. */
export function aboutWord(word: string, rules: number): Question {
  if (rules > 2) throw new Untold("search.newer");
  need([...word].length <= 200 && !/["“”\ufffd\p{Cc}\p{Cs}\p{Bidi_Control}]/u.test(word) && canBeSought(word));
  const singles = word.split(/[^*\p{L}\p{M}\p{N}]/u).filter(canBeSought);
  const today = finderOf([word]);
  const then = finderOf([word], rules);
  const unpunctuated = finderOf([word.replace(/[ ,.;:!?]+$/, "")].filter(canBeSought));
  const related = finderOf([trimSpace(word) + "*", "*" + trimSpace(word), ...singles]);
  function find(body: JSONValue): Finding {
    const texts = textsOf(body);
    const has = texts.some(today);
    return { has, doubts: texts.some(unpunctuated), overlooked: has && !texts.some(then), related: texts.some(related) };
  }
  return { word, find };
}

const scripts = ["Latin", "Greek", "Cyrillic", "Armenian", "Cherokee", "Coptic", "Lisu"].map((name) => RegExp(`\\p{sc=${name}}`, "u"));

/** isDeceptive reports whether a word fails N13. */
export function isDeceptive(word: string): boolean {
  const alphabets = [...word.replace(/[\u03bc\p{Cf}\p{M}]/gu, "")].map((c) => scripts.findIndex((script) => script.test(c)));
  return /(?!\p{Cf})\p{Default_Ignorable_Code_Point}/u.test(word) || alphabets.some((a, i) => a >= 0 && alphabets[i - 1] >= 0 && a !== alphabets[i - 1]);
}

interface Code {
  scheme?: string;
  code?: string;
}

const share = (a: Code[], b: Code[]): boolean => a.some((one) => b.some((other) => one.code === other.code && one.scheme === other.scheme));

/** aboutTechnology makes the check N6. */
export function aboutTechnology(term: string): Question {
  const name = term.replace(/[^\p{L}\p{Nd}]/gu, "").replace(/./gu, lower);
  const sought = technologies.find((t) => t.phrase && RegExp(`^${t.phrase}$`, "iu").test(term)) ?? technologies.find((t) => t.names.includes(name));
  need(sought);
  const near = technologies.filter((t) => share([t], [...sought.carried_by, ...sought.doubted_by]));
  const wider = technologies.filter((t) => share(t.carried_by, [sought]));
  const hasWord = finderOf(near.flatMap((t) => t.words));
  const pairs = near.flatMap((t) => t.pairs ?? []).map((pair) => pair.map((side) => finderOf(side)));
  const namesIt = (text: Text): boolean => hasWord(text) || pairs.some((pair) => pair.every((hasSide) => hasSide(text)));
  const find = (body: JSONValue): Finding => {
    const { tech = [], capabilities = [], type = "" } = body.deployment ?? {};
    const codes: Code[] = [...tech, ...capabilities];
    const has = share(codes, sought.carried_by);
    const uncoded = !share(codes, technologies);
    const doubts = share(codes, sought.doubted_by) || (type === sought.type && !share(tech, technologies)) || textsOf(body).some(namesIt);
    return { has, uncoded, doubts, related: has || doubts || type === sought.type || share([...codes, body.commitment?.negative?.term ?? {}], wider) };
  };
  return { term: sought.code, label: sought.label, find };
}
