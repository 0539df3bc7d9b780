// Signed notes and checkpoints, as in package tlog/checkpoint.

import { type Bytes, Wrong, between, distinct, hex, join, match, maxSize, need, parseHash, parseSize, sha256, unbase64, unhex, utf8 } from "./bytes";
import { checkLines } from "./proof";
import { checkKey, ed25519, mldsa44 } from "./signature";

export const enum KeyType {
  Ed25519 = 1,
  Cosignature = 4,
  MLDSA44 = 6,
}

export interface VKey {
  name: string;
  /** ref is NAME+ID, by which a signature line names its key. */
  ref: string;
  type: KeyType;
  key: Bytes;
}

/** OtherKeys says that a note is of another log, or lacks a signature of the log. */
export class OtherKeys extends Wrong {}

const checkName = (name: string) => match(/^[^\0- +\p{White_Space}\p{Cs}]+$/u, name);

/** parseVKey reads a verifier key. It must have the type and name that are given. */
export async function parseVKey(s: string, wantType?: KeyType, wantName?: string): Promise<VKey> {
  const [, name, id, encoded] = match(/^([^+]*)\+([^+]*)\+(.*)$/, s);
  const raw = unbase64(encoded);
  const type = raw[0];
  const key = raw.slice(1);
  checkName(name);
  need(utf8(name).length <= 255 && type === (wantType ?? type) && name === (wantName ?? name));
  need(type === KeyType.MLDSA44 ? key.length === 1312 : (type === KeyType.Ed25519 || type === KeyType.Cosignature) && checkKey(key));
  need(id === hex(await sha256(name, "\n", raw)).slice(0, 8));
  return { name, ref: `${name}+${id}`, type, key };
}

/** parseLogKeys reads the two keys of a log in an alliance. */
export function parseLogKeys(vkeys: string[] | undefined, origin: string): Promise<VKey[]> {
  need(Array.isArray(vkeys) && vkeys.length === 2);
  return Promise.all([parseVKey(vkeys[0], KeyType.Ed25519, origin), parseVKey(vkeys[1], KeyType.MLDSA44, origin)]);
}

export function parseNote(note: string) {
  checkLines(note);
  const split = note.lastIndexOf("\n\n");
  const lines = note.slice(split + 2).split("\n").slice(0, -1);
  need(split >= 0 && between(1, lines.length, 16));
  const signatures = lines.map((line) => {
    const [, name, encoded] = match(/^— ([^ ]*) (.*)$/, line);
    const raw = unbase64(encoded);
    need(checkName(name) && raw.length > 4);
    return { ref: `${name}+${hex(raw.slice(0, 4))}`, signature: raw.slice(4) };
  });
  return { text: note.slice(0, split + 1), signatures };
}

export function parseCheckpoint(text: string) {
  checkLines(text);
  const lines = text.split("\n").slice(0, -1);
  need(lines.every(Boolean));
  return { text, origin: lines[0], size: parseSize(lines[1]), root: parseHash(lines[2]), extended: lines.length > 3 };
}

type Checkpoint = ReturnType<typeof parseCheckpoint>;

/** A Head is a checkpoint whose signatures were checked. Its times are Unix seconds, one for each key, and 0 where there is none. */
export interface Head extends Checkpoint {
  logTimes: bigint[];
  witnessTimes: bigint[];
}

/** verifyNote is checkpoint.Verify: all keys of the log must have signed, and no known key twice or wrongly. */
export async function verifyNote(note: string, log: VKey[], witnesses: VKey[] = []): Promise<Head> {
  const keys = [...log, ...witnesses];
  need(distinct(keys.map((k) => k.ref)) && distinct(keys.map((k) => k.key.join())));
  need(log.every((k) => k.type !== KeyType.Cosignature && k.name === log[0].name));
  const { text, signatures } = parseNote(note);
  const head = parseCheckpoint(text);
  if (head.origin !== log[0].name) throw new OtherKeys();
  const times = await Promise.all(
    keys.map(async (key) => {
      const lines = signatures.filter((s) => s.ref === key.ref);
      need(lines.length <= 1);
      return lines.length ? verifyLine(key, head, lines[0].signature) : null;
    }),
  );
  log.forEach((key, i) => {
    if (key.type === KeyType.Ed25519 ? times[i] === null : !times[i]) throw new OtherKeys();
    need(key.type === KeyType.Ed25519 || !head.extended);
  });
  need(head.size || hex(head.root) === hex(await sha256()));
  const known = times.map((t) => t ?? 0n);
  return { ...head, logTimes: known.slice(0, log.length), witnessTimes: known.slice(log.length) };
}

const uint64 = (n: bigint) => unhex(n.toString(16).padStart(16, "0"));
const withLength = (s: string) => join(utf8(s).length, s);

/** verifyLine returns the time of a signature. The messages are those of c2sp.org/tlog-cosignature. */
async function verifyLine({ type, key, name }: VKey, head: Checkpoint, line: Bytes): Promise<bigint> {
  if (type === KeyType.Ed25519) {
    need(await ed25519(key, utf8(head.text), line));
    return 0n;
  }
  const time = BigInt("0x" + hex(line.slice(0, 8)));
  need(time <= maxSize);
  if (type === KeyType.Cosignature) {
    need(await ed25519(key, utf8(`cosignature/v1\ntime ${time}\n${head.text}`), line.slice(8)));
  } else {
    const message = join("subtree/v1\n\0", withLength(name), uint64(time), withLength(head.origin), uint64(0n), uint64(head.size), head.root);
    need(await mldsa44(key, message, line.slice(8)));
  }
  return time;
}
