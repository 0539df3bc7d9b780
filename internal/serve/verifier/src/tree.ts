// Whole Merkle trees, as in package tlog/proof.

import { type Bytes, hex, need, sha256 } from "./bytes";

/** rootOf hashes one level of a tree up to its root (RFC 9162, section 2.1.1). */
export async function rootOf(level: Bytes[]): Promise<Bytes> {
  if (level.length <= 1) return level[0];
  const above = [];
  for (let i = 0; i < level.length; i += 2) above.push(level[i + 1] ? sha256(1, level[i], level[i + 1]) : level[i]);
  return rootOf(await Promise.all(above));
}

interface Tree {
  size: bigint;
  root: Bytes;
}

/** verifyConsistency checks that a tree, which is not empty, begins another (RFC 9162, section 2.1.4.2). */
export async function verifyConsistency(old: Tree, now: Tree, path: Bytes[]): Promise<void> {
  need(0n < old.size && old.size <= now.size);
  if (old.size === now.size) return need(!path.length && hex(old.root) === hex(now.root));
  let index = old.size - 1n;
  let last = now.size - 1n;
  const [first, ...rest] = old.size & index ? path : [old.root, ...path];
  need(first);
  for (; index & 1n; index >>= 1n) last >>= 1n;
  let [oldRoot, newRoot] = [first, first];
  for (const sibling of rest) {
    need(last);
    if (index & 1n || index === last) {
      oldRoot = await sha256(1, sibling, oldRoot);
      newRoot = await sha256(1, sibling, newRoot);
      for (; index && !(index & 1n); index >>= 1n) last >>= 1n;
    } else {
      newRoot = await sha256(1, newRoot, sibling);
    }
    index >>= 1n;
    last >>= 1n;
  }
  need(!last && hex(oldRoot) === hex(old.root) && hex(newRoot) === hex(now.root));
}
