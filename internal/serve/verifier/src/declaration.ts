// Envelopes, statements and bodies, as in package register/declaration.

import { type Bytes, ascending, between, hex, join, match, need, needSame, sha256, text, unbase64, utf8 } from "./bytes";
import { type JSONValue, isObject, needMembers, parseCanonical, parseJSON, parseMessage, skip } from "./canonical";
import { bodyType, kinds, newest } from "./schema.json";

export const statementType = "application/vnd.cityproof.statement.v1+json";
const maxEntry = 65535;
const maxBody = 256 << 10;

export const checkMemberID = (id: unknown) => match(/^(?=.{0,64}$)[a-z]{2}(-[a-z\d]+)+$/, id);
const checkHash = (s: unknown) => match(/^[\da-f]{64}$/, s);

export function checkOrigin(origin: string): void {
  match(/^[-a-z\d._~/:[\]]{1,255}$/, origin);
  need(!/(^|\/)\.{0,2}(\/|$)/.test(origin));
}

/** parseTime reads RFC 3339 in UTC and whole seconds. It returns Unix seconds. */
export function parseTime(s: string): number {
  match(/^[1-9]\d{3}-\d\d-\d\dT\d\d:\d\d:\d\dZ$/, s);
  need(new Date(s).toJSON() === s.replace("Z", ".000Z"));
  return Date.parse(s) / 1000;
}

export function parseEnvelope(entry: string) {
  need(utf8(entry).length <= maxEntry);
  const e = parseCanonical(entry);
  needMembers(e, "payload payloadType signatures");
  need(typeof e.payloadType === "string" && Array.isArray(e.signatures) && e.signatures.length <= 32);
  const signatures = (e.signatures as JSONValue[]).map((s) => {
    needMembers(s, "keyid sig");
    return { id: checkHash(s.keyid)[0], signature: unbase64(s.sig, 64) };
  });
  need(ascending(signatures.map((s) => s.id)));
  const payload = unbase64(e.payload);
  const signed = join(`DSSEv1 ${utf8(e.payloadType).length} ${e.payloadType} ${payload.length} `, payload);
  return { type: e.payloadType as string, payload, signatures, signed };
}

export interface Statement {
  body: { sha256: string; size: number };
  city: string;
  declared_at: string;
  effective_on: string;
  kind: string;
  log: string;
  operation: string;
  previous?: string;
  provenance: string;
  revision: number;
  schema: number;
  subject: string;
}

/** parseStatement returns undefined for a statement of a later schema and another form. */
export function parseStatement(payload: Bytes): Statement | undefined {
  need(payload.length <= maxEntry);
  const s = text(payload);
  try {
    return checkStatement(parseCanonical(s));
  } catch (e) {
    const schema = parseJSON(s)?.schema;
    if (!between(newest + 1, schema, Infinity) || !RegExp(`"schema"\\s*:\\s*${schema}\\s*[,}]`).test(s)) throw e;
  }
}

function checkStatement(s: JSONValue): Statement {
  need(isObject(s));
  const { body, city, declared_at, effective_on, kind, log, operation, previous, provenance, revision, schema, subject, ...unknown } = s;
  need(between(1, schema, Infinity) && between(1, revision, 999_999_999));
  for (const v of Object.values(unknown)) skip(v, schema);
  needMembers(body, "sha256 size");
  need(checkHash(body.sha256) && between(2, body.size, maxBody));
  checkMemberID(city);
  checkOrigin(log);
  parseTime(declared_at);
  match(/^\d{4}(-\d\d){0,2}$/, effective_on);
  parseTime(`${effective_on}-01-01`.slice(0, 10) + "T00:00:00Z");
  need(kind && kind === (kinds as Record<string, string>)[match(/^([a-z]{3})\/[1-9]\d{0,8}$/, subject)[1]]);
  match(/^(PUBLISH|AMEND|WITHDRAW|REINSTATE)$/, operation);
  match(/^(CITY_OWN|IMPORTED_BY_(CITY|OTHERS))$/, provenance);
  need(revision === 1 ? previous === undefined : checkHash(previous) && /[^0]/.test(previous));
  return s;
}

export function parseBody(raw: string, schema?: number): JSONValue {
  need(utf8(raw).length <= maxBody);
  const body = parseMessage(raw, bodyType, schema);
  need(Object.values(kinds).some((kind) => body[kind]));
  return body;
}

/** readBody checks that raw is the body to which the statement commits. */
export async function readBody(s: Statement, raw: string): Promise<JSONValue> {
  needSame(s.body.sha256, hex(await sha256(raw)));
  const body = parseBody(raw, s.schema);
  need(utf8(raw).length === s.body.size && body[s.kind]);
  return body;
}
