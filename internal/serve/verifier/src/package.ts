// The entry point of the npm package in verify/npm.

import { search } from "./absence";
import { loadBundled } from "./bundled";
import type { Bytes } from "./bytes";
import { type Given, type Outcome, checkFile, fromPage, maxPage } from "./file";
import { start, unpack } from "./prooffile";
import { type Verdict, maxFile } from "./receipt";
import { type Root, isPilot, readRoot } from "./root";
import { fallback } from "./signature";
import { lines, maxSaved, trim } from "./textfile";
import { type Trust, readTrust } from "./trust";

// The parser refuses a receipt that is too large by its size, so that one is not copied.
const fromReceipt = (file: Bytes): Given => ({ receipts: [{ name: "", file: file.length > maxSaved(file, maxFile) ? file : lines(file) }] });
const isPage = (file: Bytes) => trim(file.subarray(0, 4096)).startsWith("<");

function declarationOf({ statement, index, body, former }: Verdict) {
  const { city, subject, revision, operation, declared_at } = statement!;
  return { city, subject, revision, operation, declaredAt: declared_at, index, body, ...(former && { formerAuthority: true }) };
}

function reasonFor({ answer, receipts, searches, forked }: Outcome): string {
  const receipt = receipts.find((v) => v.answer === answer);
  return receipt?.why ?? receipt?.step ?? searches.find((s) => s.answer === answer)?.why ?? (forked ? "forked" : "last_word");
}

async function verdictOn(given: Given, by: Root | Trust) {
  const outcome = await checkFile(given, by, { search, progress() {} });
  const { answer, closing: summary } = outcome;
  // An outcome also holds what was only read. None of that may pass for proved.
  return answer === "true" ? { answer, summary, declarations: outcome.receipts.map(declarationOf) } : { answer, summary, reason: reasonFor(outcome) };
}

/** keysOf has the keys of each function that check has returned. */
const keysOf = new WeakMap<object, Root | Trust>();

function check(by: Root | Trust) {
  fallback.load = loadBundled;
  async function verify(receipt: Bytes) {
    if (isPage(receipt) && trim(receipt).includes(start)) return { answer: "untold", reason: "dossier" };
    const { answer, summary, declarations, reason } = await verdictOn(fromReceipt(receipt), by);
    return declarations ? { answer, declaration: declarations[0], summary } : { answer, reason };
  }
  keysOf.set(verify, by);
  return verify;
}

export async function verifyFile(verify: object, bytes: Bytes) {
  const by = keysOf.get(verify);
  if (!by) throw new Error("the first argument must come from forAlliance, forPilot or forLog");
  if (!isPage(bytes)) return verdictOn(fromReceipt(bytes), by);
  if (bytes.length > maxSaved(bytes, maxPage)) throw new Error(`the file has more than ${maxPage} bytes: check it with cityproof-verify`);
  return verdictOn(fromPage(unpack(trim(bytes))), by);
}

async function forRoot(rootJSON: Bytes | string, wantPilot: boolean) {
  const root = await readRoot(trim(rootJSON, true));
  if (isPilot(root.terms) === wantPilot) return check(root);
  throw new Error(wantPilot ? "this root.json is no pilot's: use forAlliance" : "this root.json is a pilot's, which nobody independent witnesses: only forPilot takes it");
}

export const forAlliance = (rootJSON: Bytes | string) => forRoot(rootJSON, false);
export const forPilot = (rootJSON: Bytes | string) => forRoot(rootJSON, true);
export const forLog = async (trustJSON: Bytes | string) => check(await readTrust(trim(trustJSON, true)));
