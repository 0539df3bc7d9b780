// Checks when an entry was in its log, as receipt.Dater does.

import { cosigners } from "./authority";
import { type Bytes, need, unhex } from "./bytes";
import { verifyNote } from "./checkpoint";
import { leafHash, parseProof, verifyInclusion } from "./proof";
import { type Verdict, logKeysOf, witnessesOf } from "./receipt";
import { seenAt } from "./report";
import { type Root, isPilot, readRoot } from "./root";

/** Dates is receipt.Dates. Whoever made the file chose all of it, and its shape. */
export interface Dates {
  roots?: string[];
  proofs?: Record<string, string[]>;
}

/** Dated has Unix times. confirmed is when the successors saw the signatures, if former witnesses made them. */
export interface Dated {
  at: number;
  confirmed?: number;
}

const maxDates = 4;
const maxVersions = 1000;

const listOf = (value: unknown): string[] => (Array.isArray(value) ? value : []);
const proofsOf = (dates: Dates | undefined, leaf: Bytes) => listOf(dates?.proofs?.[btoa(String.fromCharCode(...leaf))]);

/** enclosedVersions returns the versions of root.json in a file. Nothing vouches for them yet. */
export async function enclosedVersions(keys = "", dates?: Dates): Promise<Root[]> {
  const all = await Promise.all([keys, ...listOf(dates?.roots).slice(0, maxVersions)].map((file) => readRoot(file).catch(() => [])));
  return all.flat();
}

/** versionsBefore is root.Before, but returns the trusted one first. */
export function versionsBefore(root: Root, others: Root[]): Root[] {
  const chain: Root[] = [];
  for (let v: Root | undefined = root; v; v = others.find((o) => o.id === chain.at(-1)!.previous)) chain.push(v);
  return chain;
}

/** verifyDate returns the earliest date that is proved for the entry of a true verdict. versions are those of versionsBefore. */
export async function verifyDate(v: Verdict, versions: Root[], file?: string, dates?: Dates): Promise<Dated | undefined> {
  /** follow throws unless a proof dates a leaf by one of the newest count versions. */
  async function follow(leaf: Bytes, proof: ReturnType<typeof parseProof>, count: number): Promise<Dated> {
    const log = logKeysOf(v.member!, proof.note).slice(0, 1); // An anchor has no ML-DSA signature.
    for (let i = 0; ; i++) {
      need(i < count);
      const head = await verifyNote(proof.note, log, witnessesOf(versions[i], log)).catch(() => undefined);
      if (!head || cosigners(head) < versions[i].quorum) continue;
      await verifyInclusion(proof.index, head.size, leaf, proof.path, head.root);
      if (!i) return { at: seenAt({ head }) };
      const anchor = await leafHash(proof.note);
      const next = await follow(anchor, parseProof(proofsOf(dates, anchor)[0]), i);
      return isPilot(versions[i].terms) || next.at > versions[i - 1].expires ? next : { at: seenAt({ head }), confirmed: next.at };
    }
  }

  const leaf = unhex(v.leaf!);
  const kept = proofsOf(dates, leaf);
  let best: Dated | undefined;
  for (const text of file && !kept.includes(file) ? [...kept.slice(0, maxDates - 1), file] : kept.slice(0, maxDates)) {
    try {
      const proof = parseProof(text);
      need(proof.index === v.index);
      const found = await follow(leaf, proof, versions.length);
      if (!best || found.at < best.at) best = found;
    } catch {
      // A date that is not proved leaves its receipt true.
    }
  }
  return best;
}
