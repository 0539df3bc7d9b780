// Checks when an entry was in its log, as receipt.VerifyDate does.

import { cosigners } from "./authority";
import { need, unhex } from "./bytes";
import { verifyNote } from "./checkpoint";
import { parseProof, verifyInclusion } from "./proof";
import { type Verdict, trustOf, witnessesOf } from "./receipt";
import { seenAt } from "./report";
import type { Root } from "./root";

/** verifyDate returns the Unix time by which the witnesses had seen the entry of a true verdict. It throws if the proof does not hold. */
export async function verifyDate(v: Verdict, file: string, root: Root): Promise<number> {
  const { index, path, note } = parseProof(file);
  need(index === v.index);
  const log = trustOf(v.member!, note).log.slice(0, 1); // An anchor has no ML-DSA signature.
  const head = await verifyNote(note, log, witnessesOf(root, log));
  need(cosigners(head) >= root.quorum);
  await verifyInclusion(index, head.size, unhex(v.leaf!), path, head.root);
  return seenAt({ head });
}
