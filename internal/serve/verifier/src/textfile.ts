// Undoes what mail, git, shells and editors do to a file that a reader brings. It follows package ground/textfile.

import { type Bytes, utf8 } from "./bytes";

export function encodingOf([first, second]: Bytes): string {
  if ((first === 0xff && second === 0xfe) || (first && second === 0)) return "utf-16le";
  if ((first === 0xfe && second === 0xff) || (first === 0 && second)) return "utf-16be";
  return "utf-8";
}

/** maxSaved is how many bytes a file that begins with head may have, if it holds a text of at most limit bytes. */
export const maxSaved = (head: Bytes, limit: number) => (limit + 4096) * (encodingOf(head) === "utf-8" ? 1 : 2);

/**
 * decode returns a text with "\n" for every line end, and without a byte order mark. Damaged bytes become replacement characters,
 * unless fatal is set: then they throw.
 */
export function decode(file: Bytes | string, fatal = false): string {
  const text = typeof file === "string" ? file : new TextDecoder(encodingOf(file), { fatal }).decode(file);
  return text.replace(/\r\r?\n|\r/g, "\n");
}

/** U+0085 is white space to Unicode and to Go, but not to JavaScript. */
const spaced = (text: string): string => text.replaceAll("\u0085", " ");
const trimEnd = (text: string): string => text.slice(0, spaced(text).trimEnd().length);

/** trim also drops the white space around the text. */
export function trim(file: Bytes | string, fatal = false): string {
  const text = trimEnd(decode(file, fatal));
  return text.slice(text.length - spaced(text).trimStart().length);
}

/**
 * lines is trim for a receipt: it ends each line with a newline and no other white space. A damaged file stays as it is, for the
 * strict parser to refuse.
 */
export function lines(file: Bytes): Bytes {
  try {
    return utf8(trim(file, true).split("\n").map((line) => trimEnd(line) + "\n").join(""));
  } catch {
    return file;
  }
}
