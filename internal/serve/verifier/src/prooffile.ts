// A proof file is a constant cover around receipts and a founding file. Package audit/prooffile is the reference.

import covers from "../../../../docs/spec/covers.json";
import { type Bytes, Untold, text } from "./bytes";
import type { Dates } from "./date";
import { decode, encodingOf } from "./textfile";
import type { Whole } from "./whole";

/** Contents are the texts of the files. */
export interface Contents {
  keys: string;
  /** date is a date proof. A lone log has none, and neither has an entry of the last hour. */
  receipts: { name: string; text: string; date?: string }[];
  /** absence is in a dossier of what was not declared. */
  absence?: unknown;
  word_absence?: unknown;
  whole?: Whole;
  dates?: Dates;
}

export interface Page extends Contents {
  /** hasCover says that the file can display nothing but a cover. */
  hasCover: boolean;
}

export const start = '<script type="application/json" id="proof-file">';

/** pack puts the contents into the newest cover. No "<" is left in them, so no text can end the element. */
export function pack(contents: Contents): string {
  const cover = covers.at(-1)!;
  return `${cover.start}${JSON.stringify(contents).replaceAll("<", "\\u003c")}${cover.end}\n`;
}

const notBlank = /[^ \t\n]/;

function hasCover(file: Bytes, html: string): boolean {
  // A browser knows UTF-16 only by its byte order mark, and would take the contents' bytes for markup.
  if (file.subarray(0, 2).includes(0)) return false;
  const from = html.search(notBlank);
  return covers.some((cover) => {
    const end = html.indexOf("<", from + cover.start.length);
    return html.startsWith(cover.start, from) && end >= 0 && html.startsWith(cover.end, end) && !notBlank.test(html.slice(end + cover.end.length));
  });
}

/** contentsIn returns where the contents begin and end. */
function contentsIn(html: string): [number, number] {
  const from = html.lastIndexOf(start) + start.length;
  const to = html.indexOf("<", from);
  return [from, to < 0 ? html.length : to];
}

/** asInGo rewrites a number that JSON.parse would take for another integer than Go does. Each number in a proof must be one. */
function asInGo(token: string): string {
  if (token.startsWith('"')) return token;
  if (/[.e]/i.test(token) || token.length > 20) return " 0.5 ";
  if (token === "-0") return " -1 "; // Go takes it only where a number may be negative.
  if (Number.isSafeInteger(+token) || BigInt.asIntN(64, BigInt(token)) !== BigInt(token)) return token;
  return ` ${Math.sign(+token) * Number.MAX_SAFE_INTEGER} `;
}

const stringOrNumber = /"[^"\\]*(?:\\.[^"\\]*)*"|-?(?:0|[1-9]\d*)(?:\.\d+)?(?:e[-+]?\d+)?/gi;

/** unpack reads the contents without running anything in the file. */
export function unpack(file: Bytes): Page {
  try {
    const isUTF8 = encodingOf(file) === "utf-8";
    const html = decode(file, !isUTF8);
    const json = html.slice(...contentsIn(html));
    // Only the contents must be UTF-8. Latin-1 has one character for each byte, and so gives their place in the file.
    if (isUTF8 && json.includes("\ufffd")) text(file.subarray(...contentsIn(new TextDecoder("latin1").decode(file))));
    const contents = JSON.parse(json.replace(stringOrNumber, asInGo)) as Contents;
    const texts = contents.receipts.flatMap((r) => [r.text, ...Object.values(r)]);
    // Releases up to 0.8.0 wrote these.
    const markers = ["word_absence", "whole"].filter((member) => member in contents).map((member) => `{"needs_newer_cityproof":"${member}"}`);
    contents.receipts = contents.receipts.filter((r) => !markers.includes(r.text));
    if (typeof contents.keys !== "string") contents.keys = "";
    if (html.includes(start) && contents.receipts.length && texts.every((s) => typeof s === "string")) return { ...contents, hasCover: hasCover(file, html) };
  } catch {
    // It is some other web page.
  }
  throw new Untold("no_receipt");
}
