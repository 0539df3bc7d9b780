// Inclusion proofs, as in package tlog/proof.

import { type Bytes, hex, match, maxSize, need, needSame, parseHash, parseSize, sha256, unbase64, utf8 } from "./bytes";

export const leafHash = (entry: string) => sha256(0, entry);

/** verifyInclusion follows RFC 9162, section 2.1.3.2. */
export async function verifyInclusion(index: bigint, size: bigint, hash: Bytes, path: Bytes[], root: Bytes): Promise<void> {
  need(index < size && size <= maxSize);
  let last = size - 1n;
  for (const sibling of path) {
    need(last);
    if (index & 1n || index === last) {
      hash = await sha256(1, sibling, hash);
      for (; index && !(index & 1n); index >>= 1n) last >>= 1n;
    } else {
      hash = await sha256(1, hash, sibling);
    }
    index >>= 1n;
    last >>= 1n;
  }
  need(!last);
  needSame(hex(root), hex(hash));
}

/** checkLines holds what is true of every note: at most 64 KiB of lines without control characters. */
export function checkLines(s: string): void {
  need(utf8(s).length <= 65536 && s.endsWith("\n") && !/[\0-\t\v-\x1f]/.test(s));
}

/** parseProof reads c2sp.org/tlog-proof. */
export function parseProof(s: string) {
  need(utf8(s).length <= 256 << 10);
  const [, extra, number, hashes, note] = match(/^c2sp\.org\/tlog-proof@v1\n(?:extra (.+)\n)?index (.+)\n((?:.+\n){0,63})\n([^]*)$/, s);
  const index = parseSize(number);
  need(index < maxSize);
  checkLines(note);
  return { extra: extra && unbase64(extra), index, path: hashes.split("\n").slice(0, -1).map(parseHash), note };
}
