// The entry point of the npm package in verify/npm.

import names from "../../../../docs/spec/names.json";
import { search } from "./absence";
import { loadBundled } from "./bundled";
import type { Bytes } from "./bytes";
import { amendmentsOf } from "./change";
import { type Given, type Outcome, checkFile, fromPage, maxPage } from "./file";
import { headlineOf } from "./headline";
import { start, unpack } from "./prooffile";
import { type Verdict, maxFile } from "./receipt";
import { type Root, isPilot, readRoot } from "./root";
import { fallback } from "./signature";
import { textOf } from "./summary";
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

/** summaryOf adds to the closing lines of a true page what a browser would draw, in English. */
function summaryOf(outcome: Outcome): object {
  if (!outcome.isPage || outcome.answer !== "true") return outcome.closing;
  const english = { lang: "en", names };
  const headline = headlineOf(outcome, english).map((sentence) => textOf(...sentence)).join(" ");
  const amendments = outcome.searches.length ? [] : amendmentsOf(outcome.receipts, english);
  return { headline, ...outcome.closing, ...(amendments.length > 0 && { amendments }) };
}

/** A Reader has keys, and perhaps the time in Unix seconds. */
interface Reader {
  by: Root | Trust;
  now?: number;
}

async function verdictOn(given: Given, { by, now }: Reader) {
  const outcome = await checkFile(given, by, { search, now, progress() {} });
  const { answer } = outcome;
  const summary = summaryOf(outcome);
  // An outcome also holds what was only read. None of that may pass for proved.
  return answer === "true" ? { answer, summary, declarations: outcome.receipts.map(declarationOf) } : { answer, summary, reason: reasonFor(outcome) };
}

/** readers has that of each function that check has returned. */
const readers = new WeakMap<object, Reader>();

function readerOf(verify: object): Reader {
  const reader = readers.get(verify);
  if (!reader) throw new Error("the first argument must come from forAlliance, forPilot or forLog");
  return reader;
}

function check(by: Root | Trust, now?: number) {
  fallback.load = loadBundled;
  async function verify(receipt: Bytes) {
    if (isPage(receipt) && trim(receipt).includes(start)) return { answer: "untold", reason: "dossier" };
    const { answer, summary, declarations, reason } = await verdictOn(fromReceipt(receipt), { by, now });
    return declarations ? { answer, declaration: declarations[0], summary } : { answer, reason };
  }
  readers.set(verify, { by, now });
  return verify;
}

export const at = (verify: object, now: Date): ReturnType<typeof check> => check(readerOf(verify).by, now.getTime() / 1000);

export async function verifyFile(verify: object, bytes: Bytes) {
  const reader = readerOf(verify);
  if (!isPage(bytes)) return verdictOn(fromReceipt(bytes), reader);
  if (bytes.length > maxSaved(bytes, maxPage)) throw new Error(`the file has more than ${maxPage} bytes: check it with cityproof-verify`);
  return verdictOn(fromPage(unpack(bytes)), reader);
}

async function forRoot(rootJSON: Bytes | string, wantPilot: boolean) {
  const root = await readRoot(trim(rootJSON, true));
  if (isPilot(root.terms) === wantPilot) return check(root);
  throw new Error(wantPilot ? "this root.json is no pilot's: use forAlliance" : "this root.json is a pilot's, which nobody independent witnesses: only forPilot takes it");
}

export const forAlliance = (rootJSON: Bytes | string) => forRoot(rootJSON, false);
export const forPilot = (rootJSON: Bytes | string) => forRoot(rootJSON, true);
export const forLog = async (trustJSON: Bytes | string) => check(await readTrust(trim(trustJSON, true)));
