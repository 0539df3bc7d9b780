// Gives the verdict on a whole file, as package audit/prooffile does. The form and the npm package share it.

import type { Log, Search, search } from "./absence";
import { cosigners } from "./authority";
import { type Bytes, Wrong, hex, utf8 } from "./bytes";
import { verifyNote } from "./checkpoint";
import { type News, linesOfLastWords, linesOfNews, linesOfReceipts, mayFollowALoss } from "./claims";
import { type Dates, enclosedVersions, verifyDate, versionsBefore } from "./date";
import type { Page } from "./prooffile";
import { type Verdict, isRoot, logKeysOf, maxFile, verifier, witnessesOf } from "./receipt";
import { type Checked, seenAt, worst } from "./report";
import { type Root, isPilot } from "./root";
import { type Labels, type Line, type Summary, stamp, summarize, when } from "./summary";
import type { Trust } from "./trust";
import { versionsAfter } from "./versions";
import { type LastWords, type Progress, isProven, logTime, verifyWhole, witnessedAt } from "./whole";

/** maxReceipts is more than any page is made from, and maxPage the most bytes of a dossier that are read. */
export const maxReceipts = 100;
export const maxPage = maxReceipts * maxFile;

/** Given is a page with its receipts, or some receipts alone. */
export interface Given {
  receipts: { name: string; file: Bytes; date?: string }[];
  dates?: Dates;
  page?: Page;
}

export function fromPage(page: Page): Given {
  const receipts = page.receipts.map(({ text, date }, i) => ({ name: `${i + 1}/${page.receipts.length}`, file: utf8(text), date }));
  return { page, receipts, dates: page.dates };
}

export interface Tools {
  search: typeof search;
  progress: Progress;
  /** now is the reader's time in Unix seconds, if it is known. */
  now?: number;
  /** news is what the site's registry holds against logs today. */
  news?: News[];
}

/** Parts are the verdicts on a file's parts. by is the version of root.json that decided, or the trust file. */
interface Parts {
  by: Root | Trust;
  /** versions are the known ones, the deciding one first. */
  versions: Root[];
  receipts: Checked[];
  /** forked says that two true receipts contradict each other. */
  forked: boolean;
  searches: Search[];
  whole?: LastWords;
}

export interface Outcome extends Parts {
  answer: Verdict["answer"];
  closing: Summary;
  labels: Labels;
  /** isPage says that the receipts came in one file, which has a headline if it is true. */
  isPage: boolean;
}

/** checkFile throws only if it could not tell. */
export async function checkFile(given: Given, trusted: Root | Trust, tools: Tools): Promise<Outcome> {
  const isPage = !!given.page;
  const parts = await checkParts(given, trusted, tools);
  const answer = answerTo(parts);
  const labels: Labels = Object.fromEntries(parts.searches.filter((s) => s.term).map((s) => [s.term, s.labels]));
  if (answer !== "true") return { ...parts, answer, labels, isPage, closing: summarize([{ kind: "unproved" }], labels) };
  const lines = linesOf(parts, isPage);
  if (!lines.some((line) => line.kind === "expired")) lines.push(...expiry(trusted, tools.now));
  const isUncovered = given.page?.hasCover === false;
  lines.push(...when(isUncovered, { kind: "page" }), ...linesOfNews(parts.receipts, parts.by, tools.news ?? []));
  return { ...parts, answer, labels, isPage, closing: { ...summarize(lines, labels), ...(isUncovered && { unproved_page: true }) } };
}

const expiry = (trusted: Root | Trust, now = -Infinity): Line[] => (isRoot(trusted) ? when(now > trusted.expires, { kind: "expired_now", time: stamp(trusted.expires) }) : []);

/** If the reader's root.json can't tell, a later version that follows from it decides. */
async function checkParts(given: Given, by: Root | Trust, tools: Tools): Promise<Parts> {
  if (!isRoot(by)) return checkBy(given, by, [], tools);
  const others = await enclosedVersions(given.page?.keys, given.dates);
  const known = versionsBefore(by, others);
  const parts = await checkBy(given, by, known, tools);
  const all = answerTo(parts) === "untold" ? await versionsAfter(known, others) : known;
  return all[0] === by ? parts : checkBy(given, all[0], all, tools);
}

async function checkBy(given: Given, by: Root | Trust, versions: Root[], tools: Tools): Promise<Parts> {
  const { page } = given;
  const receipts = await checkReceipts(given, by, versions);
  const parts: Parts = { by, versions, receipts, forked: isForked(receipts.filter((v) => v.answer === "true")), searches: [] };
  for (const proof of [page?.absence, page?.word_absence]) {
    if (proof !== undefined && receipts[0].answer === "true") parts.searches.push(await tools.search(proof, logOf(receipts[0], by), tools.progress));
  }
  if (page?.whole !== undefined && !worst(receipts)) parts.whole = await verifyWhole(page.whole, receipts, tools.progress);
  return parts;
}

/** checkReceipts also dates the true receipts, and finds those that are true only by an earlier version of root.json. */
function checkReceipts({ receipts, dates, page }: Given, by: Root | Trust, versions: Root[]): Promise<Checked[]> {
  const verify = verifier(by, !!page);
  const earlier = versions.slice(1).map((version) => verifier(version, !!page));
  return Promise.all(
    receipts.map(async ({ name, file, date }) => {
      const v: Checked = { name, file, ...(await verify(file)) };
      if (!isRoot(by)) return v;
      if (v.answer === "true" && !isPilot(by.terms)) v.dated = await verifyDate(v, versions, date, dates);
      for (const then of earlier) if (/^(other_root|few|renew)$/.test(v.why!) && (await then(file)).answer === "true") v.why = "replaced";
      return v;
    }),
  );
}

/** isForked makes the check P3. */
function isForked(all: Verdict[]): boolean {
  const differ = (a: Verdict, b: Verdict): boolean =>
    (a.index === b.index && a.leaf !== b.leaf) || (a.head!.size === b.head!.size && hex(a.head!.root) !== hex(b.head!.root));
  return all.some((a) => all.some((b) => a.head!.origin === b.head!.origin && differ(a, b)));
}

/** logOf is absence.HeadOf. */
function logOf(first: Verdict, by: Root | Trust): Log {
  const log = { city: first.statement!.city, head: first.head!, time: logTime(first.head!) || -Infinity };
  if (!isRoot(by)) return log;
  const witnessed: Log["witnessed"] = async (anchor) => {
    try {
      const keys = logKeysOf(first.member!, anchor).slice(0, 1);
      const head = await verifyNote(anchor, keys, witnessesOf(by, keys));
      const time = seenAt({ head });
      // A pilot's one witness is its quorum.
      if (cosigners(head) >= by.quorum) return { size: Number(head.size), time, quorumTime: witnessedAt(head, by) || time };
    } catch (e) {
      if (!(e instanceof Wrong)) throw e;
    }
  };
  return { ...log, time: witnessedAt(log.head, by) || log.time, witnessed };
}

function answerTo({ receipts, forked, searches, whole }: Parts): Verdict["answer"] {
  const answers = [...receipts, ...searches].map((part) => part.answer);
  if (forked || answers.includes("false") || whole?.wrong || whole?.leftOut.length) return "false";
  return answers.includes("untold") || (whole && !isProven(whole)) ? "untold" : "true";
}

function linesOf({ by, versions, receipts, searches, whole }: Parts, isPage: boolean): Line[] {
  return [
    ...linesOfReceipts(receipts, by, versions, whole),
    ...searches.flatMap((s) => s.lines!),
    ...(whole ? linesOfLastWords(whole, receipts, by) : []),
    ...when(isPage && !searches.length, { kind: "no_search" }),
    ...when(isPage && isRoot(by) && mayFollowALoss(versions.at(-1)!), { kind: "versions" }),
  ];
}
