// A proof file is verifier.html with receipts and a founding file inside. It checks itself when it is opened.

import { Untold } from "./bytes";
import type { Dates } from "./date";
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

export const start = '<script type="application/json" id="proof-file">';

/** pack appends the contents to the checker. No "<" is left in them, so no text can end the element. */
export const pack = (checker: string, contents: Contents) => `${checker}${start}${JSON.stringify(contents).replaceAll("<", "\\u003c")}</script>\n`;

/** unpack reads the contents without running anything in the file. */
export function unpack(html: string): Contents {
  try {
    const contents = JSON.parse(html.slice(html.lastIndexOf(start) + start.length).split("<")[0]) as Contents;
    // These stop older checkers: see guard in package prooffile.
    const guards = ["word_absence", "whole"].filter((member) => member in contents).map((member) => `{"needs_newer_cityproof":"${member}"}`);
    contents.receipts = contents.receipts.filter((r) => !guards.includes(r.text));
    if (typeof contents.keys !== "string") contents.keys = "";
    const texts = contents.receipts.flatMap((r) => [r.text, ...Object.values(r)]);
    if (html.includes(start) && texts.length && texts.every((s) => typeof s === "string")) return contents;
  } catch {
    // It is some other web page.
  }
  throw new Untold("no_receipt");
}
