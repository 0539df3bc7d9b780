// The browser's memory of the founding file.

import { Untold, Wrong } from "./bytes";
import { type Root, isPilot, readRoot, verifyNext } from "./root";
import { type Trust, readTrust } from "./trust";

/** A Basis is what a check rests on. */
export interface Basis {
  by: Root | Trust;
  file: string;
  /** confirmed says that the reader has compared this version, or one from which it follows. */
  confirmed?: boolean;
  /** conflict is the remembered file, if by does not follow from it. Then nothing may be shown as proved. */
  conflict?: Root;
}

const storageKey = "cityproof.root";
const maxVersionsAhead = 100;

/** unsaved takes the place of the storage in a browser that refuses it. */
let unsaved: { file: string; confirmed: boolean } | undefined;

export function remember(file: string, confirmed: boolean): void {
  try {
    localStorage.setItem(storageKey, JSON.stringify({ file, confirmed }));
  } catch {
    unsaved = { file, confirmed };
  }
}

export function remembered(): typeof unsaved {
  try {
    return unsaved ?? JSON.parse(localStorage.getItem(storageKey)!) ?? undefined;
  } catch {
    return undefined;
  }
}

/**
 * basisOf reads a root.json or trust.json and compares it with the remembered root. getVersion fetches the versions
 * between the two. It is absent for a file that the reader brought.
 */
export async function basisOf(file: string, getVersion?: (n: number) => Promise<string>): Promise<Basis> {
  if (!crypto.subtle) throw new Untold("insecure");
  const ofAlliance = file.startsWith('{"signatures"');
  lone: if (!ofAlliance) return { by: await readTrust(file).catch(unreadable), file };
  // Like a lone log's keys, a pilot's are never remembered or confirmed. Its cities keep their site when they join an alliance.
  pilot: if (ofAlliance) {
    const by = await readRoot(file).catch(unreadable);
    if (isPilot(by.terms)) return { by, file };
  }
  independent: if (ofAlliance) return rootBasis(file, getVersion);
  throw new Untold("bad_root"); // A proof line reads only its own site's kind of file: see build.js.
}

const unreadable = (e: unknown) => Promise.reject(e instanceof Wrong ? new Untold("bad_root") : e);

async function rootBasis(file: string, getVersion?: (n: number) => Promise<string>): Promise<Basis> {
  const offered = await readRoot(file).catch(unreadable);
  const { file: knownFile = file, confirmed = false } = remembered() ?? {};
  const known = knownFile === file ? offered : await readRoot(knownFile);
  if (known.previous === offered.id) {
    // A node can't take the reader back to witnesses that were replaced. The reader may go back, for an old receipt.
    return getVersion ? { by: known, file: knownFile, confirmed } : { by: offered, file };
  }
  if (!(await follows(offered, known, getVersion))) return { by: offered, file, conflict: known };
  remember(file, confirmed);
  return { by: offered, file, confirmed };
}

async function follows(offered: Root, known: Root, getVersion?: (n: number) => Promise<string>): Promise<boolean> {
  try {
    while (known.version < offered.version && offered.version - known.version <= maxVersionsAhead) {
      const next = getVersion && known.version + 1 < offered.version ? await readRoot(await getVersion(known.version + 1)) : offered;
      await verifyNext(known, next);
      known = next;
    }
  } catch (e) {
    if (!(e instanceof Wrong)) throw e;
  }
  return known.id === offered.id;
}
