// Tells the forms of a log's entries apart, as package alliance/entry does.

import { type Bytes, Wrong, ascending, match, need, parseHash, text } from "./bytes";
import { parseJSON } from "./canonical";
import { parseCheckpoint, parseNote } from "./checkpoint";
import { type Statement, parseEnvelope, parseStatement, parseTime, statementType } from "./declaration";
import { kinds } from "./schema.json";

/** An Entry with neither member has one of the other forms. */
export interface Entry {
  statement?: Statement;
  anchor?: string;
}

/** unlessWrong returns undefined if bytes break a rule. */
export function unlessWrong<T>(read: () => T): T | undefined {
  try {
    return read();
  } catch (e) {
    if (!(e instanceof Wrong)) throw e;
  }
}

/** parseEntry refuses a statement that is too new, and the first release's evidence, which only the commands read. */
export function parseEntry(bytes: Bytes): Entry {
  const entry = text(bytes);
  if (entry.startsWith("{")) return inEnvelope(entry);
  if (entry.startsWith("cityproof complaints v1\n")) {
    const [, day, list] = match(RegExp(`^.*\n(.*)\n((?:(?:${Object.keys(kinds).join("|")})/[1-9]\\d{0,8} [\\da-f]{64}\n){1,500})$`), entry);
    parseTime(day + "T00:00:00Z");
    need(ascending(list.trim().split("\n")));
    return {};
  }
  if (entry.startsWith("cityproof/registry/v1\n")) {
    match(/^.*\n(.*)\n(.*)\n$/, entry).slice(1).forEach(parseHash);
    return {};
  }
  parseCheckpoint(parseNote(entry).text);
  return { anchor: entry };
}

function inEnvelope(entry: string): Entry {
  const { type, payload } = parseEnvelope(entry);
  if (type === "application/vnd.cityproof.act.v1+json") {
    parseHash(parseJSON(text(payload))?.alliance);
    return {};
  }
  const statement = type === statementType && parseStatement(payload);
  need(statement);
  return { statement };
}
