// Decides the closing lines of true receipts and of the last word. summary.go in package audit/prooffile is the reference.

import { parseTime } from "./declaration";
import { unlessWrong } from "./entry";
import { isRoot } from "./receipt";
import { type Checked, seenAt } from "./report";
import { type Root, isPilot } from "./root";
import { newest } from "./schema.json";
import { type Line, about, isPartial, stamp, when } from "./summary";
import type { Trust } from "./trust";
import { type LastWords, logTime, witnessedAt } from "./whole";

/** lossIn is root.LossIn. */
function lossIn(origin: string): Line[] {
  const [from, time] = (origin.split("/restored-")[1] ?? "").split("-").map((s) => s.replace(/^(\d{4})(\d\d)(\d\d)(\d\d)(\d\d)$/, "$1-$2-$3T$4:$5:00Z"));
  return when(unlessWrong(() => [from, time].map(parseTime)), { kind: "loss", from, time });
}

function ofReceipt(v: Checked, whole?: LastWords): Line[] {
  const { city, subject, operation, provenance, schema } = v.statement!;
  const naming = (kind: string, applies: boolean): Line[] => about({ kind, city }, applies ? [v] : []);
  return [
    ...naming("signed", true),
    ...naming("withdrawn", operation === "WITHDRAW"),
    ...naming("attachments", isPartial(v.body)),
    ...naming("later", !whole?.last.some((e) => e.statement!.subject === subject)),
    ...when(provenance === "IMPORTED_BY_OTHERS", { kind: "copied", city }),
    ...when(schema > newest, { kind: "schema" }),
    ...when(v.former, { kind: "former" }),
  ];
}

function ofKeys(v: Checked, by: Root | Trust, versions: Root[]): Line[] {
  const { city } = v.statement!;
  const log = isRoot(by) ? v.member! : by;
  const losses = [...log.earlier, log, ...versions.map((version) => version.terms.registry).reverse()].flatMap((each) => lossIn(each.origin));
  if (!isRoot(by)) return [...losses, ...when(!by.city, { kind: "unowned" }), { kind: by.policy ? "outside" : "alone", city }];
  return [
    ...losses,
    ...when(v.served, { kind: "served" }),
    ...when(v.member!.inDoubt, { kind: "doubt", city }),
    ...when(v.member!.left, { kind: "left", city }),
    ...when(seenAt(v) > by.expires, { kind: "expired" }),
    ...when(isPilot(by.terms), { kind: "pilot" }),
    ...when(by.terms.grown, { kind: "grown", time: by.terms.sealed }),
  ];
}

/** linesOfReceipts takes the known versions of root.json, the deciding one first. */
export function linesOfReceipts(all: Checked[], by: Root | Trust, versions: Root[], whole?: LastWords): Line[] {
  const lines = all.flatMap((v) => [...ofReceipt(v, whole), ...ofKeys(v, by, versions)]);
  if (isRoot(by) && !isPilot(by.terms)) lines.push({ kind: "witnessed", time: stamp(Math.max(...all.map((v) => v.dated?.at ?? seenAt(v)))) });
  return [...lines, { kind: "declared" }];
}

export function linesOfLastWords({ claim, last }: LastWords, by: Root | Trust): Line[] {
  const { city } = claim.first.statement!;
  const time = witnessedAt(claim.first.head!, by) || logTime(claim.first.head!);
  return [
    ...about({ kind: claim.about === "records" ? "last_word" : "commitments", city }, last),
    ...when(!last.length, { kind: "no_commitments", city }),
    ...about({ kind: "withdrawn", city }, last.filter((e) => e.statement!.operation === "WITHDRAW")),
    ...about({ kind: "unread", city }, last.filter((e) => !claim.shown.some((shown) => shown.index === e.index))),
    time ? { kind: "as_of", time: stamp(time) } : { kind: "undated" },
  ];
}
