// Saves what the proof line has checked as one file. It is loaded when a reader asks for that.

import type { Dates } from "./date";
import { pack } from "./prooffile";

/** proofFile throws if a date proof can't be fetched. Whoever checks the file checks its dates. */
export async function proofFile(base: string, city: string, keys: string, checked: { name?: string; file?: BufferSource; index?: bigint }[]): Promise<string> {
  const receipts = checked.map(async (v) => ({
    name: v.name!,
    text: new TextDecoder().decode(v.file),
    date: await fetchText(`${base}/api/v1/receipts/${city}/${v.index}.tlog-proof`),
  }));
  return pack({ keys, receipts: await Promise.all(receipts), dates: await datesOf(base, city, keys, checked) });
}

/** datesOf fetches what carries the dates past changes of witnesses. */
async function datesOf(base: string, city: string, keys: string, checked: { index?: bigint }[]): Promise<Dates | undefined> {
  const { signed } = JSON.parse(keys);
  if (!(signed?.cityproof.witnesses_since > 1)) return undefined;
  const roots = await Promise.all(Array.from({ length: signed.version - 1 }, (_, i) => fetchText(`${base}/roots/${i + 1}.json`)));
  const each = await Promise.all(checked.map((v) => fetchText(`${base}/api/v1/receipts/${city}/${v.index}.dates`)));
  return { roots: roots.filter((file) => file !== undefined), proofs: Object.assign({}, ...each.map((file) => file && JSON.parse(file).proofs)) };
}

/** fetchText returns undefined if the site has no such file. */
async function fetchText(url: string): Promise<string | undefined> {
  const response = await fetch(url);
  if (response.ok) return response.text();
  if (response.status !== 404) throw new Error(response.statusText);
}
