// Reads a whole log, to show that some revisions are its last word. whole.go in package audit/absence is the reference.

import { type Bytes, Wrong, between, hex, need, needSame, sha256, text, unbase64 } from "./bytes";
import type { JSONValue } from "./canonical";
import { chains } from "./chains";
import type { Head } from "./checkpoint";
import { type Statement, parseEnvelope, parseStatement, statementType } from "./declaration";
import { type Verdict, isRoot } from "./receipt";
import { type Root, isPilot } from "./root";
import { rootOf } from "./tree";
import type { Trust } from "./trust";

export const bundleWidth = 256;

/** Whole is the log in a dossier. Its entries are in base64. */
export interface Whole {
  about: string;
  entries: string[];
  admitted?: number[];
}

/** A Claim says that the shown revisions are the last of their records, or of all commitments. */
export interface Claim {
  about: string;
  /** first is a true verdict, which gives the head. */
  first: Verdict;
  shown: { index: number; subject: string; fits(s: Statement, leaf: string): boolean }[];
  admitted?: number[];
  /** erased has the leaves, in base64, of which a receipt says that their text is erased. */
  erased?: string[];
  /** named has the data uses that any record's last shown revision names. */
  named?: string[];
}

/** A Logged entry has no statement if it can't be read. */
export interface Logged {
  index: number;
  statement?: Statement;
  /** body is set if it is at hand. */
  body?: JSONValue;
}

/** LastWords is what the entries show. */
export interface LastWords {
  claim: Claim;
  last: Logged[];
  leftOut: Logged[];
  open: Logged[];
  /** wrong says that the entries are not those of the head, or that a shown revision is not among them. */
  wrong?: boolean;
}

export type Progress = (done: number, size: number) => void;

export const isProven = (found: LastWords) => !found.wrong && !found.leftOut.length && !found.open.length;

/** verifyWhole checks the log in a dossier against the true verdicts of its receipts. */
export function verifyWhole(whole: Whole, receipts: Verdict[], progress: Progress): Promise<LastWords> {
  const [first] = receipts;
  const shown: Claim["shown"] = receipts.map((v) => ({ index: Number(v.index), subject: v.statement!.subject, fits: (_, leaf) => leaf === v.leaf }));
  async function bundle(n: number) {
    need(Array.isArray(whole.entries) && BigInt(whole.entries.length) === first.head!.size);
    await new Promise((resolve) => setTimeout(resolve)); // lets the browser draw the progress
    return whole.entries.slice(n * bundleWidth, (n + 1) * bundleWidth).map((e) => unbase64(e));
  }
  const notices = receipts.filter((v) => v.statement!.revision === 1).map((v) => v.body.notice);
  const erased = notices.filter((n) => n?.type === "NOTICE_TYPE_ERASURE" && /^[^=]{43}=$/.test(n.erasure?.body_sha256)).map((n) => n.erasure.leaf);
  const isLast = (v: Verdict) => !shown.some((e) => e.subject === v.statement!.subject && e.index > v.index!);
  const named = receipts.filter(isLast).flatMap(usesOf);
  return readLog({ about: whole?.about, admitted: whole?.admitted ?? [], erased, named, first, shown }, bundle, progress);
}

const usesOf = ({ body }: Verdict): string[] => (body.deployment ?? body.service)?.data_uses ?? [];

type Bundles = (n: number, width: number) => Promise<Bytes[]>;

/** readLog holds one bundle of entries at a time. It throws only if it could not tell. */
export async function readLog(claim: Claim, bundles: Bundles, progress: Progress): Promise<LastWords> {
  const found: LastWords = { claim, last: [], leftOut: [], open: [] };
  const head = claim.first.head!;
  const size = Number(head.size);
  try {
    need(["records", "commitments"].includes(claim.about) && claim.shown.every((e) => between(0, e.index, size - 1)));
    const sort = sorter(found);
    const roots = [];
    for (let start = 0; start < size; start += bundleWidth) {
      progress(start, size);
      const entries = await bundles(start / bundleWidth, Math.min(bundleWidth, size - start));
      const leaves = await Promise.all(entries.map((e) => sha256(0, e)));
      entries.forEach((e, i) => sort(start + i, e, leaves[i]));
      roots.push(await rootOf(leaves));
    }
    needSame(hex(head.root), hex(await rootOf(roots)));
    return found;
  } catch (e) {
    if (!(e instanceof Wrong)) throw e;
    return { claim, last: [], leftOut: [], open: [], wrong: true };
  }
}

/** sorter returns a function that puts an entry into the list where it belongs, if any. */
function sorter({ claim, last, leftOut, open }: LastWords) {
  const { about, first, shown, admitted = [] } = claim;
  need(Array.isArray(admitted) && admitted.every((index) => between(0, index, Infinity)));
  const follow = chains();
  const unordered: Logged[] = []; // They count only up to a record's last shown revision, which an erasure can move.
  const erased = new Set(about === "commitments" ? claim.erased : []);
  const newest = new Map(usesOf(first).map((use) => [use, -1]));
  for (const e of shown) newest.set(e.subject, Math.max(e.index, newest.get(e.subject) ?? -1));
  return (index: number, entry: Bytes, leaf: Bytes) => {
    const statement = statementIn(entry);
    for (const e of shown) if (e.index === index) need(statement && statement.subject === e.subject && e.fits(statement, hex(leaf)));
    if (statement === undefined) open.push({ index });
    if (statement && about === "records" && !newest.has(statement.subject) && claim.named?.includes(statement.subject)) open.push({ index, statement });
    if (!statement || !(about === "commitments" ? statement.kind === "commitment" : newest.has(statement.subject))) return;
    let end = newest.get(statement.subject) ?? -1;
    if (erased.delete(btoa(String.fromCharCode(...leaf))) && index > end) {
      end = index;
      for (const list of [last, leftOut, open]) for (const e of list.splice(0)) if (e.statement?.subject !== statement.subject) list.push(e);
    }
    const doubt = follow({ index, statement, leaf: hex(leaf) }, index === end);
    if (doubt) unordered.push(doubt);
    if (index === end) open.push(...unordered.filter((e) => e.statement!.subject === statement.subject));
    if (index === end) last.push({ index, statement });
    if (index > end) (admitted.includes(index) ? open : leftOut).push({ index, statement });
  };
}

/** formerTypes are the payloads that alliances of the first release put into cities' logs. */
const formerTypes = ["application/vnd.cityproof.act.v1+json", "application/vnd.cityproof.evidence.v1+json"];

/** statementIn returns null for a kind of entry that is about no record, and undefined for one that can't be read. */
function statementIn(entry: Bytes): Statement | null | undefined {
  if (entry[0] !== "{".charCodeAt(0)) return null;
  try {
    const { type, payload } = parseEnvelope(text(entry));
    if (formerTypes.includes(type)) return null;
    if (type === statementType) return parseStatement(payload);
  } catch (e) {
    if (!(e instanceof Wrong)) throw e;
  }
}

/** logTime is the Unix time at which a log says that it signed a head, or 0. */
export const logTime = (head: Head): number => Number(head.logTimes.filter(Boolean).at(-1) ?? 0);

/** witnessedAt is the latest Unix time at or after which a quorum signed, or 0. Fewer could make an old head look new. */
export function witnessedAt({ witnessTimes }: Head, by: Root | Trust): number {
  if (isRoot(by) && isPilot(by.terms)) return 0;
  const isQuorum = (times: bigint[]) => (isRoot(by) ? times.filter(Boolean).length >= by.quorum : by.policy?.met(times));
  return Math.max(0, ...witnessTimes.filter((since) => isQuorum(witnessTimes.map((t) => (t >= since ? t : 0n)))).map(Number));
}
