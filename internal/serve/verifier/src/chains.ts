// Follows the revisions of records, because a record's last entry need not be its newest (L6). See chains.go in package audit/absence.

import type { Statement } from "./declaration";
import type { Logged } from "./whole";

interface Link {
  index: number;
  statement: Statement;
  leaf: string;
}

function follows(s: Statement, newest?: Link): boolean {
  if (!newest) return s.revision === 1 && s.operation === "PUBLISH";
  const allowed = newest.statement.operation === "WITHDRAW" ? ["REINSTATE"] : ["AMEND", "WITHDRAW"];
  return s.revision === newest.statement.revision + 1 && s.previous === newest.leaf && allowed.includes(s.operation);
}

/** chains returns a function that takes a record's next entry, and returns the entry, if any, that puts its last word in doubt. */
export function chains(): (link: Link, isLast: boolean) => Logged | undefined {
  const seen = new Set<string>();
  const heads = new Map<string, Link>();
  return (link, isLast) => {
    const s = link.statement;
    const newest = heads.get(s.subject);
    const identity = JSON.stringify(s);
    if (seen.has(identity)) return isLast && s.revision !== newest!.statement.revision ? newest : undefined;
    if (!follows(s, newest)) return link;
    seen.add(identity);
    heads.set(s.subject, link);
  };
}
