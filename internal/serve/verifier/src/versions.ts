// Follows the later versions of root.json that a file encloses, as root.After does.

import { Wrong, hex, need, unbase64 } from "./bytes";
import { type VKey, parseVKey } from "./checkpoint";
import { type Root, isPilot, verifyNext } from "./root";
import { ed25519 } from "./signature";

/** versionsAfter extends trusted versions, the newest first, by those of others that pass V1 to V9. */
export async function versionsAfter(known: Root[], others: Root[]): Promise<Root[]> {
  for (const next of others.filter((v) => v.previous === known[0].id)) {
    try {
      await verifyNext(known[0], next);
      await verifyAllSignatures(known[0], next);
      for (const earlier of known) await checkHistory(earlier, known[0], next);
      return await versionsAfter([next, ...known], others);
    } catch (e) {
      if (!(e instanceof Wrong)) throw e;
    }
  }
  return known;
}

async function verifyAllSignatures(last: Root, next: Root): Promise<void> {
  for (const [id, signature] of next.signatures) {
    const holder = [...last.holders, ...next.holders].find((h) => h.id === id);
    need(holder && (await ed25519(holder.key, next.signed, signature)));
  }
}

/** A Use says what a key is for. ref is that of a key whose lines stand in notes. */
type Use = Pick<VKey, "key"> & { use: string; ref?: string };

async function usesIn(root: Root): Promise<Use[]> {
  const all: Use[] = [...root.holders.map(({ key }) => ({ key, use: "root" })), ...root.registry.map((key) => ({ ...key, use: "registry" }))];
  for (const key of root.terms.secretariat.keys) all.push({ key: unbase64(key), use: "secretariat" });
  for (const party of root.terms.witnesses) {
    for (const role of ["witness", "mirror"]) all.push({ ...(await parseVKey(party[role])), use: `${role} of ${party.member}` });
  }
  return all;
}

/** checkHistory makes those parts of V7 to V9 that look at an earlier version. */
async function checkHistory(earlier: Root, last: Root, next: Root): Promise<void> {
  const { origin } = next.terms.registry;
  need(origin === last.terms.registry.origin || origin !== earlier.terms.registry.origin);
  const uses = await usesIn(next);
  const mayStay = !(next.terms.grown && isPilot(earlier.terms));
  for (const was of await usesIn(earlier)) {
    need(uses.every((now) => (hex(now.key) === hex(was.key) ? mayStay && now.use === was.use : !now.ref || now.ref !== was.ref)));
  }
  const isWitnessIn = (root: Root) => (w: VKey): boolean => root.witnesses.some((own) => hex(own.key) === hex(w.key));
  const kept = next.witnesses.filter(isWitnessIn(earlier));
  const enough = 2 * next.quorum - next.witnesses.length;
  need(kept.every(isWitnessIn(last)) && (kept.length < enough || earlier.witnesses.length - earlier.quorum < enough));
}
