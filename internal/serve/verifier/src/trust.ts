// The keys that count in one log, as receipt.Trust has them.

import { type Bytes, between, distinct, hex, need, unbase64 } from "./bytes";
import { type JSONValue, isObject, parseJSON } from "./canonical";
import { type VKey, parseVKey } from "./checkpoint";
import { checkMemberID, checkOrigin } from "./declaration";
import { type Policy, readPolicy } from "./policy";
import { checkKey } from "./signature";

export interface Trust {
  origin: string;
  city?: string;
  log: VKey[];
  /** A publisher may sign entry i where from ≤ i < to. A pending one was stopped and has no end yet. */
  publishers: { key: Bytes; from: bigint; to?: bigint; pending?: boolean }[];
  earlier: { origin: string; size: bigint }[];
  policy?: Policy;
}

function size(n: number, min = 0): bigint {
  need(between(min, n, Infinity));
  return BigInt(n);
}

/** needInAnyOrder takes the names in alphabetical order. */
const needInAnyOrder = (o: JSONValue, names: string) => need(Object.keys(o).sort().join(" ") === names);

/** readTrust reads trust.json. White space and the order of members are free. */
export async function readTrust(file: string): Promise<Trust> {
  need(file.length <= 1 << 20);
  const t = parseJSON(file);
  need(isObject(t) && JSON.stringify(t).replace(/\s/g, "") === file.replace(/\s/g, ""));
  const { version, origin, city, log_vkeys, publishers, earlier = [], witness_policy } = t;
  needInAnyOrder(t, `${city ? "city " : ""}${t.earlier ? "earlier " : ""}log_vkeys origin publishers version${witness_policy ? " witness_policy" : ""}`);
  need(version === 1 && [log_vkeys, publishers, earlier].every(Array.isArray) && (!city || checkMemberID(city)));
  need(between(1, log_vkeys.length, 8) && publishers.length <= 5000 && earlier.length <= 64);
  const trust: Trust = {
    origin, city,
    log: await Promise.all(log_vkeys.map((k: string) => parseVKey(k, undefined, origin))),
    publishers: publishers.map((p: JSONValue) => {
      needInAnyOrder((p = { to_size: null, ...p }), "from_size key to_size");
      return { key: checkKey(unbase64(p.key)), from: size(p.from_size), to: p.to_size === null ? undefined : size(p.to_size, p.from_size) };
    }),
    earlier: earlier.map((e: JSONValue, i: number) => {
      needInAnyOrder({ ...e }, "origin size");
      return { origin: e.origin, size: size(e.size, earlier[i - 1]?.size) };
    }),
    policy: witness_policy && (await readPolicy(witness_policy)),
  };
  const origins = [trust, ...trust.earlier].map((log) => log.origin);
  origins.forEach(checkOrigin);
  need(distinct(origins) && distinct([...trust.log, ...trust.publishers, ...(trust.policy?.witnesses ?? [])].map((k) => hex(k.key))));
  return trust;
}
