// root.json, which the pages call the founding file, as in package alliance/root.

import { type Bytes, Untold, ascending, between, distinct, hex, match, need, parseHash, sha256, strictly, unbase64, unhex, utf8 } from "./bytes";
import { type JSONValue, format, needMembers, parseJSON } from "./canonical";
import { KeyType, type VKey, parseLogKeys, parseVKey } from "./checkpoint";
import { checkMemberID, checkOrigin, parseTime } from "./declaration";
import { checkKey, ed25519 } from "./signature";

export interface Root {
  file: string;
  /** id is the fingerprint, and previous that of the version before. */
  id: string;
  previous?: string;
  version: number;
  expires: number;
  terms: JSONValue;
  quorum: number;
  registry: VKey[];
  witnesses: VKey[];
  holders: { id: string; key: Bytes }[];
  threshold: number;
  signed: Bytes;
  signatures: Map<string, Bytes>;
}

/** checkName refuses characters that can't be seen. */
export const checkName = (name: unknown, max = 100) => need([...match(/^[^\p{C}\p{Zl}\p{Zp}]+$/u, name)[0]].length <= max);
export const isRegistry = (origin: string) => origin.endsWith("/registry/log");
/** isPilot is Root.IsPilot. It takes the terms, and any JSON in their place. */
export const isPilot = (t: JSONValue): boolean => t?.witnesses?.length === 1 && t.witnesses[0]?.operator === t.registry?.operator;
const checkURL = (url: unknown) => match(/^(?=[^?#]{0,199}[^?#/]$)https?:\/\/[!-~]*$/, url);

function list(v: unknown, min: number, max: number): JSONValue[] {
  need(Array.isArray(v) && between(min, v.length, max));
  return v;
}

/** readRoot checks the form of a version, and that a threshold of its own keys signed it. */
export async function readRoot(file: string): Promise<Root> {
  need(utf8(file).length <= 256 << 10);
  const all = parseJSON(file);
  brought: if (all?.signed?.cityproof?.act_keys) throw new Untold("former"); // root.ErrFormer
  // Go's encoding/json escapes these three characters.
  need(strictly(() => JSON.stringify(all)).replace(/[<>&]/g, (c) => "\\u00" + hex(utf8(c))) === file);
  needMembers(all, "signatures signed");
  needMembers(all.signed, "_type cityproof consistent_snapshot expires keys roles spec_version version");
  const { _type, cityproof: terms, consistent_snapshot, expires, keys, roles, spec_version, version } = all.signed;
  need(_type === "root" && consistent_snapshot === false && spec_version === "1.0.31" && between(1, version, Infinity));
  const signatures = list(all.signatures, 0, Infinity).map((s) => {
    needMembers(s, "keyid sig");
    return [match(/^[ -~]*$/, s.keyid)[0], unhex(s.sig)] as const;
  });
  need(ascending(signatures.map(([id]) => id)));
  const holders = await readHolders(keys, roles);
  const signed = utf8(format(all.signed));
  const root = {
    ...(await readTerms(terms, version, holders.map((h) => h.key))),
    file, version, terms, holders, signed,
    id: hex(await sha256(signed)),
    expires: parseTime(expires),
    threshold: roles.root.threshold,
    signatures: new Map(signatures),
  };
  await verifySigned(root, root);
  return root;
}

function readHolders(keys: JSONValue, roles: JSONValue) {
  needMembers(roles, "root");
  needMembers(roles.root, "keyids threshold");
  const ids = list(roles.root.keyids, 2, 16);
  need(ascending(ids) && between(2, roles.root.threshold, ids.length));
  needMembers(keys, ids.join(" "));
  return Promise.all(
    ids.map(async (id: string) => {
      const [whole, key] = match(/^{"keytype":"ed25519","keyval":{"public":"(\w+)"},"scheme":"ed25519"}$/, JSON.stringify(keys[id]));
      need(id === hex(await sha256(whole)));
      return { id, key: checkKey(unhex(key)) };
    }),
  );
}

async function readTerms(t: JSONValue, version: number, holders: Bytes[]) {
  needMembers(t, `alliance ${version > 1 ? "previous " : ""}name registry secretariat quorum witnesses witnesses_since${t?.grown ? " grown sealed" : ""}${t?.heads ? " heads" : ""}${t?.rules ? " rules" : ""}`);
  checkOrigin(t.alliance);
  checkName(t.name);

  needMembers(t.registry, "origin url operator vkeys");
  const { origin, url, operator, vkeys } = t.registry;
  checkOrigin(origin);
  need(isRegistry(origin) && checkURL(url) && checkMemberID(operator) && (version > 1 || origin === t.alliance));
  const registry = await parseLogKeys(vkeys, origin);

  needMembers(t.secretariat, "keys threshold");
  const secretariat = list(t.secretariat.keys, 2, 16).map((k) => checkKey(unbase64(k)));
  need(ascending(secretariat.map(hex)) && between(2, t.secretariat.threshold, secretariat.length));

  let fewest = 4;
  pilot: if (isPilot(t)) fewest = 1;
  const parties = list(t.witnesses, fewest, 14);
  for (const w of parties) {
    needMembers(w, "member operator name witness mirror url");
    need(checkMemberID(w.member) && checkMemberID(w.operator) && checkURL(w.url));
    checkName(w.name);
  }
  need(ascending(parties.map((w) => w.member)) && distinct(parties.map((w) => w.operator)));
  need(t.quorum === Math.floor((2 * parties.length) / 3) + 1 && between(1, t.witnesses_since, version));
  const keysOf = async (role: string) => {
    const keys = await Promise.all(parties.map((w) => parseVKey(w[role], KeyType.Cosignature)));
    need(keys.every((k) => k.name.endsWith("/" + role) && /^[!-~]+$/.test(k.name)));
    return keys;
  };
  const witnesses = await keysOf("witness");
  need(distinct([...holders, ...secretariat, ...[...registry, ...witnesses, ...(await keysOf("mirror"))].map((k) => k.key)].map(hex)));

  if (t.grown) need(fewest > 1 && between(2, t.grown, t.witnesses_since) && parseTime(t.sealed) < Infinity);
  if (t.heads) {
    const origins = list(t.heads, 1, 1000).map((h) => {
      needMembers(h, "origin size root");
      checkOrigin(h.origin);
      need(between(0, h.size, Infinity) && parseHash(h.root));
      return h.origin;
    });
    need(ascending(origins) && t.witnesses_since === version);
  }
  if (t.rules) {
    needMembers(t.rules, "from book changes");
    need(parseTime(t.rules.from) > 0 && parseHash(t.rules.book) && unbase64(t.rules.changes).length);
  }
  return { registry, witnesses, quorum: t.quorum, previous: version > 1 ? hex(parseHash(t.previous)) : undefined };
}

async function verifySigned(root: Root, by: Root): Promise<void> {
  const valid = await Promise.all(by.holders.map(({ id, key }) => root.signatures.has(id) && ed25519(key, root.signed, root.signatures.get(id)!)));
  need(valid.filter(Boolean).length >= by.threshold);
}

/** verifyNext is Root.VerifyNext: it checks that next is the version after root. */
export async function verifyNext(root: Root, next: Root): Promise<void> {
  const witnessesOf = (r: Root) => format(r.terms.witnesses.map((w: JSONValue) => [w.member, w.witness, w.mirror]));
  const same = witnessesOf(root) === witnessesOf(next);
  need(next.version === root.version + 1 && next.previous === root.id && next.terms.alliance === root.terms.alliance);
  pilot: need(isPilot(root.terms) === isPilot(next.terms));
  need(next.terms.grown === root.terms.grown && next.terms.sealed === root.terms.sealed); // So no crossing is taken.
  need(next.terms.witnesses_since === (same ? root.terms.witnesses_since : next.version));
  if (root.registry[0].name !== next.registry[0].name) need(same && next.registry.every((k, i) => hex(k.key) !== hex(root.registry[i].key)));
  await verifySigned(next, root);
}
