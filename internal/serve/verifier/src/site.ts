// Holds what a reader has brought against the site that serves the form.

import { Untold, Wrong } from "./bytes";
import { spansOf } from "./change";
import { lackingIn } from "./facts";
import { getText } from "./fetch";
import type { Basis } from "./founding";
import { isRoot } from "./receipt";
import type { Checked } from "./report";
import { readRoot } from "./root";
import { versionsAfter } from "./versions";

/**
 * isOfSite reports whether some keys are those that the site has served, an earlier version of them, or the next one.
 * Names prove nothing, because a forger can give an alliance the same ones.
 */
export async function isOfSite({ by, file }: Basis, served: string, getVersion: (n: number) => Promise<string>): Promise<boolean> {
  const logKeysIn = (trust: string): string => String(JSON.parse(trust).log_vkeys);
  if (!isRoot(by)) return logKeysIn(file) === logKeysIn(served); // Its officers come and go.
  try {
    let own = await readRoot(served);
    if (by.version > own.version) return (await versionsAfter([own], [by]))[0] === by;
    while (own.version > by.version + 1) {
      const before = await readRoot(await getVersion(own.version - 1));
      if (before.id !== own.previous) return false;
      own = before;
    }
    return by.id === own.id || by.id === own.previous;
  } catch (e) {
    if (e instanceof Wrong) return false; // A lone log's site has no root.json.
    throw e;
  }
}

/** A Later is a version of a record that the site has, and a file lacks. */
export interface Later {
  record: string;
  revision: number;
}

/** laterVersions asks the site, and so tells it which records a file is about. records is the address of its records. */
export async function laterVersions(receipts: Checked[], records: string): Promise<Later[]> {
  const found: Later[] = [];
  const held = spansOf(receipts).map(({ newest }) => newest.statement!);
  for (const { subject, revision } of [...held, ...lackingIn(receipts).map((subject) => ({ subject, revision: 0 }))]) {
    const record = `${receipts[0].statement!.city}/${subject}`;
    const list: { rows?: Later[]; next?: string; incomplete?: unknown } = JSON.parse(await getText(`${records}/${record}/revisions.json`));
    const last = Math.max(0, ...(list.rows ?? []).filter((row) => row.record === record).map((row) => row.revision));
    if (last > revision) found.push({ record, revision: last });
    else if (list.next || list.incomplete) throw new Untold("network");
  }
  return found;
}
