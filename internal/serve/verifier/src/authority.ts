// The part of a receipt that proves a city's keys, as in packages alliance/authority and alliance/roster.

import { Untold, between, distinct, hex, match, need, parseHash, unbase64, utf8 } from "./bytes";
import { type JSONValue, parseMessage } from "./canonical";
import { type Head, KeyType, OtherKeys, parseLogKeys, parseVKey, verifyNote } from "./checkpoint";
import { checkMemberID, checkOrigin } from "./declaration";
import { leafHash, verifyInclusion } from "./proof";
import { type Root, checkName, isRegistry } from "./root";
import { authorityType, standingType } from "./schema.json";
import { checkKey } from "./signature";
import type { Trust } from "./trust";

export const cosigners = (head: Head) => head.witnessTimes.filter(Boolean).length;

export function parseAuthority(s: string): JSONValue {
  need(utf8(s).length <= 128 << 10);
  return parseMessage(s, authorityType);
}

/** verifyAuthority returns the registry's head and the standing of the member under it. */
export async function verifyAuthority(authority: JSONValue, root: Root) {
  const { registry = "", entry, path = [], standing = "", place = 0, members = 0, standing_path = [] } = authority;
  const head = await verifyNote(registry, [root.registry[0]], root.witnesses).catch((e) => {
    if (!(e instanceof OtherKeys)) throw e;
  });
  if (!head || cosigners(head) < root.quorum) throw new Untold("other_root");
  const [, file, roster] = match(/^cityproof\/registry\/v1\n(.*)\n(.*)\n$/, entry);
  need(parseHash(file) && head.size);
  await verifyInclusion(head.size - 1n, head.size, await leafHash(entry), path.map(parseHash), head.root);
  await verifyInclusion(BigInt(place), BigInt(members), await leafHash(standing), standing_path.map(parseHash), parseHash(roster));
  return { registry: head, member: await parseStanding(standing) };
}

export type Member = Awaited<ReturnType<typeof parseStanding>>;

const optionalSize = (s?: string) => (s ? BigInt(s) : undefined);

async function parseStanding(standing: string) {
  const { entry, last_act, left, stopped = [], doubts = [], earlier = [] } = parseMessage(standing, standingType);
  need(entry && parseHash(last_act));
  const { log, officers } = await readEntry(entry);
  const publishers: Trust["publishers"] = officers.map((key) => ({ key, from: 0n }));
  const logs = [{ keys: log, end: optionalSize() }];
  for (const { officer, log_vkeys, end } of stopped) {
    if (log_vkeys) {
      need(officer === undefined && log_vkeys.length === 2);
      logs.push({ keys: [await parseVKey(log_vkeys[0]), await parseVKey(log_vkeys[1])], end: optionalSize(end) });
    } else {
      publishers.push({ key: checkKey(unbase64(officer)), from: 0n, to: optionalSize(end), pending: !end });
    }
  }
  let inDoubt = false;
  for (const doubt of doubts) {
    parseHash(doubt.proof);
    if ((await parseVKey(doubt.vkey)).name === entry.origin) inDoubt = true;
  }
  return {
    city: entry.id as string,
    name: entry.name as string,
    origin: entry.origin as string,
    left: !!left,
    inDoubt, publishers, logs,
    earlier: (earlier as JSONValue[]).map(({ origin = "", size, root }) => {
      if (size) parseHash(root);
      return { origin: origin as string, size: optionalSize(size) };
    }),
  };
}

/** readEntry is act.NewMember. */
async function readEntry(e: JSONValue) {
  checkOrigin(e.origin);
  need(checkMemberID(e.id) && checkMemberID(e.operator) && !isRegistry(e.origin) && e.kind && e.country === e.id.slice(0, 2).toUpperCase());
  checkName(e.name);
  if (e.region !== undefined) checkName(e.region, 64);
  need(e.name === e.name.trim() && e.region === e.region?.trim() && between(1, e.publishers?.length, 16));
  const publishers: JSONValue[] = e.publishers;
  need(distinct(publishers.map((p) => match(/^[-a-z\d]{1,40}$/, p.label)[0])));
  const host = e.origin.replace(/\/[^/]*$/, "");
  const log = await parseLogKeys(e.log_vkeys, e.origin);
  const cosigning = await Promise.all(["witness", "mirror"].map((role) => parseVKey(e[role + "_vkey"], KeyType.Cosignature, `${host}/${role}`)));
  const keys = [e.node_key, e.recovery_key, e.tls_key, ...publishers.map((p) => p.key)].map((k) => checkKey(unbase64(k)));
  need(distinct([...keys, ...[...log, ...cosigning].map((k) => k.key)].map(hex)));
  if (!usualAddresses(e.http, e.grpc)) throw new Untold("newer");
  return { log, officers: keys.slice(3) };
}

/** usualAddresses accepts a subset of what Go accepts, because the two parse unusual URLs differently. */
function usualAddresses(http = "", grpc = ""): boolean {
  const [, secure, host] = /^http(s?):\/\/([-\w.]+|\[[\da-f:]+])(:\d+)?(\/[-\w.~]+)*$/.exec(http) ?? [];
  const [, , port] = /^([-\w.]+|\[[\da-f:]+]):(\d+)$/.exec(grpc) ?? [];
  if (!host || !+port || ![http, "http://" + grpc].every((url) => URL.canParse(url)) || http.length > 200 || grpc.length > 200) return false;
  const local = /^(localhost|(127|10|192\.168|172\.(1[6-9]|2\d|3[01]))\.[\d.]+|\[(::1|f[cd]\w\w:.*)])$/;
  return !!secure || (local.test(host) && new URL(http).hostname === host);
}
