// Writes the JSON of the API's GetReceipt or Publish as a receipt file, as receipt.Read does.

import { type Bytes, Untold, match, need, text, unbase64, utf8 } from "./bytes";
import { isObject, parseJSON } from "./canonical";

/** fromAnswer returns any other JSON unchanged. */
export function fromAnswer(file: Bytes): Bytes {
  const answer = parseJSON(text(file));
  if (!isObject(answer?.receipt) || "statement" in answer) return file;
  // build.js would shorten the first name without its quotes.
  const { "envelope": envelope, body, authority, checkpoint, index, inclusionPath, inclusion_path: path = inclusionPath, ...rest } = answer.receipt;
  if (Object.keys(rest).length || Object.keys(answer).some((name) => !["receipt", "repeat", "warnings"].includes(name))) throw new Untold("newer");
  need(Array.isArray(path ?? []));
  const oneLine = (value: unknown) => match(/^[^\n]*$/, value)[0];
  const line = (name: string, value: string | null = null) => (value === null ? "" : `"${name}":${oneLine(text(unbase64(value)))},\n`);
  const proof = ["c2sp.org/tlog-proof@v1", "index " + oneLine(index ?? "0"), ...(path ?? []).map(oneLine), "", text(unbase64(checkpoint))];
  return utf8(`{${line("statement", envelope)}${line("body", body)}${line("authority", authority)}"tlog_proof":${JSON.stringify(proof.join("\n"))}}\n`);
}
