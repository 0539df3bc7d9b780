// Puts signed values into words, as inwords.go in package audit/prooffile does in English.

import { type JSONValue, isObject } from "./canonical";

/** A Tongue is a language with its names of fields, values and terms, in the form of names.json of the specification. */
export interface Tongue {
  lang: string;
  names: Record<string, string>;
}

/** A Step is a member of an object, or an item that two lists share. */
export interface Step {
  member?: string;
  item?: JSONValue;
}

const kinds = ["member", "deployment", "data_use", "assessment", "commitment", "service", "notice", "finding"];

export const label = (member: string, { names }: Tongue): string => names["field." + member] ?? member;

const stringIn = (value: JSONValue): string => (typeof value === "string" ? value : "");
export const isTerm = (value: JSONValue): boolean => typeof value.code === "string";
export const textsOf = (value: JSONValue): JSONValue[] => (Array.isArray(value?.texts) ? value.texts : []);
export const firstText = (value: JSONValue): string => stringIn(textsOf(value)[0]?.value);

/** nameOf returns what tells an item of a list from the others, and the member that holds it. The name is empty if nothing does. */
export function nameOf(item: JSONValue): { member?: string; name: string } {
  for (const member of isObject(item) ? ["what", "name", "label", "head", "column", "title", "lang"] : []) {
    const name = stringIn(item[member]) || firstText(item[member]);
    if (name) return { member, name };
  }
  return { name: "" };
}

/** fieldInWords leaves out the steps that tell a reader nothing: the record's kind, and what only wraps a value. */
export function fieldInWords(path: Step[], tongue: Tongue): string {
  const parts = path.flatMap(({ member = "", item }, i) => {
    const naming = nameOf(item).member;
    if (naming) return [inWords(naming, item[naming], tongue)];
    const isSilent = i > 0 ? ["texts", "value", "duration"].includes(member) : path.length > 1 && kinds.includes(member);
    return isSilent ? [] : [label(member, tongue)];
  });
  return parts.join(" › ");
}

/** inWords returns the value of a member, or "" for none. */
export function inWords(member: string, value: JSONValue, tongue: Tongue): string {
  if (value === undefined) return "";
  if (typeof value === "boolean") return tongue.names[`${value}`];
  if (typeof value === "number") return `${value}`;
  if (Array.isArray(value)) return value.map((item) => inWords(member, item, tongue)).join("; ");
  if (typeof value !== "string") return objectInWords(value, tongue);
  return (member === "duration" || member === "kept_for" ? durationInWords(value, tongue) : tongue.names["value." + value]) || value;
}

function objectInWords(value: JSONValue, tongue: Tongue): string {
  const texts = textsOf(value);
  if (texts.length) return stringIn((texts.find((text) => text.lang === tongue.lang) ?? texts[0]).value);
  if (isTerm(value) && value.other === undefined) return tongue.names[`term.${stringIn(value.scheme)}.${value.code}`] ?? value.code;
  if (value.code === "other") return inWords("other", value.other, tongue);
  const naming = nameOf(value).member;
  const others = Object.keys(value).sort().filter((member) => member !== naming);
  const rest = others.map((member) => `${label(member, tongue)}: ${inWords(member, value[member], tongue)}`).join(", ");
  return naming ? inWords(naming, value[naming], tongue) + (rest && ` (${rest})`) : rest;
}

const units: Record<string, string> = { Y: "year", M: "month", W: "week", D: "day", TH: "hour", TM: "minute", TS: "second" };

/** durationInWords words an ISO 8601 duration of one unit, and returns "" for any other value. */
export function durationInWords(value: JSONValue, { lang }: Tongue): string {
  const [, time, digits, letter] = /^P(T?)(\d{1,9})([A-Z])$/.exec(stringIn(value)) ?? [];
  const [n, unit] = [+digits, units[time + letter]];
  if (!unit) return "";
  if (lang === "en") return `${n} ${unit}${n === 1 ? "" : "s"}`;
  return n.toLocaleString(lang + "-u-nu-latn", { style: "unit", unit, unitDisplay: "long" });
}
