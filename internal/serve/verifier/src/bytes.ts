// Strict readers of text, base64 and numbers. Whatever has a second spelling is refused.

export type Bytes = Uint8Array<ArrayBuffer>;

/** Wrong says that bytes break a rule. Any other error means that the check could not be finished. */
export class Wrong extends Error {
  /** values are the signed value and the one that was found, where there are two. */
  constructor(readonly values?: [string, string]) {
    super();
  }
}

/** Untold says that nothing is wrong, but the check can't go on. Its message names a text of the catalogue. */
export class Untold extends Error {}

export function need(condition: unknown): asserts condition {
  if (!condition) throw new Wrong();
}

export function needSame(signed: string, found: string): void {
  if (signed !== found) throw new Wrong([signed, found]);
}

/** strictly turns the error of a built-in parser into Wrong. */
export function strictly<T>(parse: () => T): T {
  try {
    return parse();
  } catch {
    throw new Wrong();
  }
}

export function match(pattern: RegExp, s: unknown): string[] {
  const groups = typeof s === "string" && pattern.exec(s);
  need(groups);
  return groups;
}

export const between = (min: number, n: unknown, max: number) => Number.isSafeInteger(n) && min <= (n as number) && (n as number) <= max;
export const distinct = (list: unknown[]) => new Set(list).size === list.length;
export const ascending = (list: string[]) => list.every((s, i) => i === 0 || list[i - 1] < s);

const encoder = new TextEncoder();
export const utf8 = (s: string): Bytes => encoder.encode(s);
export const text = (b: Bytes) => strictly(() => new TextDecoder("utf-8", { fatal: true, ignoreBOM: true }).decode(b));
export const hex = (b: Bytes) => b.reduce((s, c) => s + (c + 256).toString(16).slice(1), "");

export function unhex(s: string): Bytes {
  match(/^([0-9a-f]{2})*$/, s);
  return Uint8Array.from(s.match(/../g) ?? [], (pair) => parseInt(pair, 16));
}

export function unbase64(s: string, length?: number): Bytes {
  const raw = strictly(() => atob(s));
  need(btoa(raw) === s && raw.length === (length ?? raw.length));
  return new Uint8Array(raw.length).map((_, i) => raw.charCodeAt(i));
}

export const parseHash = (s: string) => unbase64(s, 32);

export const maxSize = 2n ** 63n - 1n;

export function parseSize(s: string): bigint {
  match(/^(0|[1-9]\d{0,18})$/, s);
  need(BigInt(s) <= maxSize);
  return BigInt(s);
}

/** A Part is bytes, a text in UTF-8, or one byte. */
type Part = Bytes | string | number;

export function join(...parts: Part[]): Bytes {
  const list = parts.map((p) => (typeof p === "string" ? utf8(p) : typeof p === "number" ? [p] : p));
  const out = new Uint8Array(list.reduce((n, p) => n + p.length, 0));
  let at = 0;
  for (const p of list) {
    out.set(p, at);
    at += p.length;
  }
  return out;
}

export const sha256 = async (...parts: Part[]): Promise<Bytes> => new Uint8Array(await crypto.subtle.digest("SHA-256", join(...parts)));
