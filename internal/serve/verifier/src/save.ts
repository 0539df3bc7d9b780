// Saves what the proof line has checked as one file. It is loaded when a reader asks for that.

import { pack } from "./prooffile";

/** proofFile throws if the checker can't be fetched. */
export async function proofFile(base: string, keys: string, checked: { name?: string; file?: BufferSource }[]): Promise<string> {
  const response = await fetch(base + "/verifier.html");
  if (!response.ok) throw new Error(response.statusText);
  return pack(await response.text(), { keys, receipts: checked.map((v) => ({ name: v.name!, text: new TextDecoder().decode(v.file) })) });
}
