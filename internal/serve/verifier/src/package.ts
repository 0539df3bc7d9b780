// The entry point of the npm package in verify/npm.

import { loadBundled } from "./bundled";
import type { Bytes } from "./bytes";
import { start } from "./prooffile";
import { maxFile, verifier } from "./receipt";
import { type Root, isPilot, readRoot } from "./root";
import { fallback } from "./signature";
import { lines, maxSaved, trim } from "./textfile";
import { type Trust, readTrust } from "./trust";

function check(by: Root | Trust) {
  fallback.load = loadBundled;
  return async (receipt: Bytes) => {
    if (trim(receipt.subarray(0, 4096)).startsWith("<") && trim(receipt).includes(start)) return { answer: "untold", reason: "dossier" };
    // The parser refuses a file that is too large by its size, so that one is not copied.
    const file = receipt.length > maxSaved(receipt, maxFile) ? receipt : lines(receipt);
    const { answer, step, why, statement, index, body, former } = await verifier(by)(file); // A verifier keeps what it has seen, so each call gets its own.
    // A verdict also holds what was only read. None of that may pass for proved.
    if (answer !== "true") return { answer, reason: why ?? step };
    const { city, subject, revision, operation, declared_at } = statement!;
    return { answer, declaration: { city, subject, revision, operation, declaredAt: declared_at, index, body, ...(former && { formerAuthority: true }) } };
  };
}

async function forRoot(rootJSON: Bytes | string, wantPilot: boolean) {
  const root = await readRoot(trim(rootJSON, true));
  if (isPilot(root.terms) === wantPilot) return check(root);
  throw new Error(wantPilot ? "this root.json is no pilot's: use forAlliance" : "this root.json is a pilot's, which nobody independent witnesses: only forPilot takes it");
}

export const forAlliance = (rootJSON: Bytes | string) => forRoot(rootJSON, false);
export const forPilot = (rootJSON: Bytes | string) => forRoot(rootJSON, true);
export const forLog = async (trustJSON: Bytes | string) => check(await readTrust(trim(trustJSON, true)));
