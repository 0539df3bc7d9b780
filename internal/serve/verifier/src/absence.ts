// Checks a proof of absence, as package audit/absence does. The form loads this script only for a file that has one. It is
// built by itself, so no error of ours may cross its border.

import { type Bytes, Untold, Wrong, between, hex, match, need, sha256, text, unbase64 } from "./bytes";
import { type JSONValue, isObject } from "./canonical";
import { type Head, parseCheckpoint, parseNote } from "./checkpoint";
import { type Statement, parseBody, parseTime } from "./declaration";
import { type Entry, parseEntry, unlessWrong } from "./entry";
import { type Question, aboutTechnology, aboutWord, isDeceptive } from "./question";
import { closesItsQuotes } from "./quotes";
import { newest } from "./schema.json";
import { type Line, about, isPartial, spell, stamp, when } from "./summary";
import { rootOf, verifyConsistency } from "./tree";
import type { Logged, Progress } from "./whole";

/** A Log is what the first receipt has proved. All times are in Unix seconds. */
export interface Log {
  city: string;
  head: Head;
  time: number;
  /** witnessed is absent for a lone log. It returns undefined for an anchor that is not final. */
  witnessed?(anchor: string): Promise<{ size: number; time: number; quorumTime: number } | undefined>;
}

/** A Search is the verdict on a proof. why names a message, and against has the entries that a reader should look at. */
export interface Search {
  answer: "true" | "false" | "untold";
  why?: string;
  against?: Logged[];
  word?: string;
  /** labels has the name of the technology by language. */
  labels?: Record<string, string>;
  term?: string;
  lines?: Line[];
}

/** search makes the checks N1 to N14. */
export async function search(raw: unknown, log: Log, progress: Progress): Promise<Search> {
  try {
    const proof = parse(raw);
    const pause = pauser(progress, proof.entries.length);
    const period = await verifyEntries(proof, log, pause);
    const question = proof.term || !proof.word ? aboutTechnology(proof.term) : aboutWord(proof.word, proof.rules);
    const bodies = await byHash(proof.bodies, pause);
    const found = await sort(period, bodies, question, pause);
    const asked = { word: question.word, labels: question.labels, term: question.term };
    const objection = objectionTo(found, question, log.time > proof.end - secondsOfADay);
    if (objection) return { ...asked, ...objection };
    const lines = [...linesOf(found, question, log.city, Math.min(proof.end, log.time)), ...scopeOf(period, found, log.city)];
    return { ...asked, answer: "true", lines, against: [...new Set([...found.inside, ...found.otherWords, ...found.related, ...found.uncovered])] };
  } catch (e) {
    if (e instanceof Wrong) return { answer: "false", why: "search.wrong" };
    if (e instanceof Untold) return { answer: "untold", why: e.message };
    throw e;
  }
}

const secondsOfADay = 24 * 3600;

interface Proof {
  term: string;
  word: string;
  rules: number;
  end: number;
  entries: Bytes[];
  bodies: Bytes[];
  consistency: Bytes[];
}

function listOf(value: unknown): JSONValue[] {
  const list = value ?? [];
  need(Array.isArray(list));
  return list;
}

function parse(raw: JSONValue): Proof {
  need(isObject(raw));
  const [term, word, rules] = [raw.term ?? "", raw.word ?? "", raw.rules ?? 1];
  need(typeof term === "string" && typeof word === "string" && Number.isSafeInteger(rules));
  const hashes = listOf(raw.consistency).map(listOf);
  need(hashes.every((hash) => hash.length === 32 && hash.every((n) => between(0, n, 255))));
  const [entries, bodies] = [raw.entries, raw.bodies].map((list) => listOf(list).map((item) => unbase64(item ?? "")));
  return { term, word, rules, entries, bodies, end: parseTime(match(/^.*$/, raw.day)[0] + "T23:59:59Z"), consistency: hashes.map((hash) => Uint8Array.from(hash)) };
}

type Pause = (done: number) => Promise<void>;

/** pauser lets the browser draw the progress a few times in a second. */
function pauser(progress: Progress, size: number): Pause {
  let drawn = 0;
  return async (done) => {
    if (performance.now() - drawn < 200) return;
    progress(done, size);
    await new Promise((resolve) => setTimeout(resolve));
    drawn = performance.now();
  };
}

/** A Period has the entries, or undefined for one that can't be read. Those below doubtful may be of the day. */
interface Period {
  entries: (Entry | undefined)[];
  isInTime(s: Statement, index: number): boolean;
  doubtful: number;
}

/** verifyEntries makes the checks N2 to N4. */
async function verifyEntries(proof: Proof, log: Log, pause: Pause): Promise<Period> {
  const size = proof.entries.length;
  const root = await rootOf(await Promise.all(proof.entries.map((e) => sha256(0, e))));
  await verifyConsistency({ size: BigInt(size), root }, log.head, proof.consistency);
  const entries: Period["entries"] = [];
  let closed = size;
  for (const [index, bytes] of proof.entries.entries()) {
    await pause(index);
    const entry = unlessWrong(() => parseEntry(bytes));
    entries.push(entry);
    const anchor = closed === size && entry?.anchor && seemsLater(bytes, proof.end) && (await log.witnessed?.(entry.anchor));
    if (anchor && Math.min(anchor.quorumTime, log.time) > proof.end) closed = index;
  }
  const isComplete = closed < size || BigInt(size) === log.head.size;
  if (!isComplete && log.witnessed && seemsLater(proof.entries[size - 1], proof.end)) throw new Untold("search.short");
  need(isComplete);
  const anchored = await anchoredBy(proof.end, entries, log, pause);
  return { entries, doubtful: log.witnessed ? closed : 0, isInTime: (s, index) => index < anchored || parseTime(s.declared_at) <= proof.end };
}

function seemsLater(entry: Bytes, end: number): boolean {
  const lines = unlessWrong(() => parseNote(text(entry)).signatures) ?? [];
  return lines.some(({ signature }) => signature.length === 72 && BigInt("0x" + hex(signature.slice(0, 8))) > Math.max(end, 0));
}

/** anchoredBy returns the most entries that any anchor dates by a time. It begins with the last, and verifies only those that would date more. */
async function anchoredBy(end: number, entries: Period["entries"], log: Log, pause: Pause): Promise<number> {
  let most = 0;
  for (const entry of [...entries].reverse()) {
    await pause(entries.length);
    const note = entry?.anchor;
    if (!note || (unlessWrong(() => parseCheckpoint(parseNote(note).text).size) ?? 0) <= most) continue;
    const anchor = await log.witnessed?.(note);
    if (anchor && anchor.time <= end) most = Math.max(most, anchor.size);
  }
  return most;
}

type Bodies = Map<string, Bytes>;

async function byHash(bodies: Bytes[], pause: Pause): Promise<Bodies> {
  const all: Bodies = new Map();
  for (const body of bodies) {
    await pause(0);
    all.set(hex(await sha256(body)), body);
  }
  return all;
}

/** read makes the checks R12 to R15. It also reports whether all members and values are known. */
function read(s: Statement, raw?: Bytes): { body: JSONValue; isKnown: boolean } {
  need(raw?.length === s.body.size);
  const body = parseBody(text(raw), s.schema);
  need(body[s.kind]);
  const knownMembers = s.previous ? 12 : 11;
  return { body, isKnown: s.schema <= newest || (Object.keys(s).length === knownMembers && !!unlessWrong(() => parseBody(text(raw)))) };
}

/** Found has the lists of absence.Result. hidden are the gaps that count. */
type Found = Record<"declared" | "later" | "overlooked" | "doubted" | "hidden" | "unread" | "covered" | "uncovered" | "related" | "otherWords" | "inside" | "partial" | "read", Logged[]>;

async function sort(period: Period, bodies: Bodies, question: Question, pause: Pause): Promise<Found> {
  const found: Found = { declared: [], later: [], overlooked: [], doubted: [], hidden: [], unread: [], covered: [], uncovered: [], related: [], otherWords: [], inside: [], partial: [], read: [] };
  for (const [index, entry] of period.entries.entries()) {
    await pause(index);
    if (!entry) found.hidden.push({ index });
    const statement = entry?.statement;
    if (!statement) continue;
    const counts = !!question.word || (statement.kind === "deployment" && !isCopy(statement));
    const inTime = period.isInTime(statement, index);
    if (!inTime && !(counts && index < period.doubtful)) continue;
    const { body, isKnown } = unlessWrong(() => read(statement, bodies.get(statement.body.sha256))) ?? {};
    const finding = body ? question.find(body) : {};
    const logged = { index, statement, body };
    if (finding.has && !inTime) found.later.push(logged);
    else if (finding.overlooked) found.overlooked.push(logged);
    else if (finding.has && counts) found.declared.push(logged);
    else if (!isKnown) (counts ? found.hidden : found.unread).push({ index, statement });
    else if (finding.doubts && counts) found.doubted.push(logged);
    else if (finding.uncoded && counts) found.uncovered.push(logged);
    else if (finding.related) found.related.push(logged);
    if (counts && !finding.uncoded) found.covered.push(logged);
    if (finding.otherWord) found.otherWords.push(logged);
    if (finding.inside) found.inside.push(logged);
    if (isKnown) found.read.push(logged);
    if (isKnown && isPartial(body)) found.partial.push(logged);
  }
  return found;
}

/** objectionTo makes the checks N7 to N14. */
function objectionTo(found: Found, { word }: Question, reachesDay: boolean): Search | undefined {
  if (found.declared.length) return { answer: "false", why: "search.declared", against: found.declared };
  const missed = word ? [...found.overlooked, ...found.doubted] : [];
  if (missed.length) return { answer: "untold", why: "search.declared", against: missed };
  for (const list of ["later", "doubted", "hidden"] as const) {
    if (found[list].length) return { answer: "untold", why: "search." + list, against: found[list] };
  }
  if (!reachesDay) return { answer: "untold", why: "search.short" };
  if (word && isDeceptive(word)) return { answer: "untold", why: "search.deceptive", word: spell(word).numbered };
  if (word && closesItsQuotes(word)) return { answer: "untold", why: "search.quoted" };
}

function linesOf(found: Found, { word, term, words }: Question, city: string, until: number): Line[] {
  const time = stamp(until);
  const { lower, numbered } = spell(word ?? "");
  const systems = (all: Logged[]): number => new Set(all.map((e) => e.statement!.subject)).size;
  const uncoded = systems(found.uncovered);
  const coded = systems([...found.uncovered, ...found.covered]) - uncoded;
  const spelling = { kind: "spelling", word: lower };
  const claim = { city, term, time, ...(coded > 0 && { coded }) };
  return [
    ...when(term && !found.uncovered.length, { kind: "absent", ...claim }),
    ...about({ kind: "absent_in_part", ...claim, uncoded, words }, found.uncovered),
    ...when(found.uncovered.length && !found.covered.length, { kind: "uncoded", city }),
    ...when(term, { kind: "sought" }),
    ...when(word, { kind: "absent_word", city, word, time }),
    ...when(word, about(spelling, found.inside)[0] ?? spelling),
    ...when(numbered !== lower, { kind: "letters", word: numbered }),
    ...about({ kind: "other_words", city }, found.otherWords),
    ...about({ kind: "related", city }, found.related),
    ...about({ kind: "unread", city }, found.unread),
    ...about({ kind: "attachments", city }, found.partial),
  ];
}

const isCopy = (s: Statement): boolean => s.provenance === "IMPORTED_BY_OTHERS";

/** scopeOf returns the limits that the log has for any question. */
function scopeOf({ entries, isInTime }: Period, found: Found, city: string): Line[] {
  const records = entries.flatMap((e) => e?.statement ?? []).filter((s) => ["deployment", "service", "commitment"].includes(s.kind));
  const hasCopies = records.some((s) => isCopy(s) && s.kind === "deployment");
  const isObserver = ({ body }: Logged): boolean => body.member?.kind === "MEMBER_KIND_OBSERVER";
  const onlyCopies = records.every(isCopy) && (hasCopies || found.read.some(isObserver));
  return [
    ...when(!entries.some((e, index) => e?.statement && isInTime(e.statement, index)), { kind: "early", city }),
    ...when(onlyCopies || hasCopies, { kind: onlyCopies ? "observer" : "copies", city }),
  ];
}
