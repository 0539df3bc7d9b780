// The line that asks whether a page has a record's last word, or all of a city's commitments.

import { type Bytes, Untold, hex, needSame, sha256 } from "./bytes";
import { button, day, el, language, say } from "./dom";
import { get, getText, versionsAt } from "./fetch";
import { basisOf } from "./founding";
import type { Entry } from "./line";
import { type Verdict, isRoot, verifier } from "./receipt";
import { type Report, actions, draw, fingerprint, inPilot, oldAfter, stateOf, stopped, tell } from "./report";
import { fallback } from "./signature";
import { type Claim, type LastWords, bundleWidth, isProven, readLog, witnessedAt } from "./whole";
import { cityOf, drawProgress, entryList, sentences, tellUnproven } from "./wholereport";

/** run is the entry point. */
export async function run(box: HTMLElement, messages: Record<string, string>, loadFallback: typeof fallback.load): Promise<void> {
  language.messages = messages;
  fallback.load = loadFallback;
  return check(box);
}

async function check(box: HTMLElement): Promise<void> {
  const { base, keys, about, question, receipt, shown, admitted } = box.dataset as Record<string, string>;
  const entries: Entry[] = JSON.parse(shown);
  const report: Report = { receipts: [], shown: entries, about, again: () => check(box) };
  const stop = new AbortController();
  const progress = drawProgress(box, "b", button("stop", () => stop.abort()));
  try {
    const [keyFile, file] = await Promise.all([getText(keys, stop.signal), get(receipt, stop.signal)]);
    if (!file.slice(-2).includes("}".charCodeAt(0))) throw new Untold("network"); // It was cut short.
    report.basis = await basisOf(keyFile, versionsAt(base));
    const first = await verifier(report.basis.by)(file);
    report.receipts = [{ ...first, file }];
    if (first.answer !== "true" || report.basis.conflict) return tell(box, report);
    const claim = { about: question, first, admitted: JSON.parse(admitted) ?? [], shown: question === "commitments" ? rowsShown(first) : recordShown(first, entries) };
    if (claim.shown.some((e) => e.index >= first.head!.size)) throw new Untold("early");
    const log = isRoot(report.basis.by) ? await logAt(base, first.head!.origin, stop.signal) : base + "/log";
    const found = await readLog(claim, (n, width) => getBundle(log, n, width, stop.signal), progress);
    if (isProven(found)) tellProven(box, report, found);
    else tellUnproven(box, "b", found, about);
  } catch (e) {
    tell(box, { ...report, receipts: [{ ...report.receipts[0], ...stopped(e), step: "page" }] });
  }
}

/** recordShown returns the revisions of a record's page. That of the receipt must be the one in the address. */
function recordShown(first: Verdict, entries: Entry[]): Claim["shown"] {
  const s = first.statement!;
  const [, city = s.city, subject] = /\/r(?:ecords)?\/(?:([^/]+)\/)?([a-z]{3}\/\d+)/.exec(location.pathname) ?? [];
  needSame(`${s.city}/${s.subject} #${first.index}`, `${city}/${subject} #${entries[0]?.index}`);
  return entries
    .filter((e, i) => i === 0 || e.subject !== subject)
    .map((e) => ({ index: Number(e.index), subject: e.subject, fits: (s) => s.revision === e.revision && s.body.sha256 === e.sha256 }));
}

/** rowsShown returns the commitments that the reader can see. A list beside the table could say more than it does. */
function rowsShown(first: Verdict): Claim["shown"] {
  const { city } = first.statement!;
  const table = document.querySelector<HTMLElement>("#commitments")!;
  needSame(city, new URLSearchParams(location.search).get("city")?.toLowerCase() || table.dataset.city!);
  const rows = [...table.querySelectorAll<HTMLElement>("[data-record]")].filter((row) => row.getClientRects().length);
  return rows.map(({ dataset: { record, index, revision } }) => ({
    index: Number(index),
    subject: record!.replace(city + "/", ""),
    fits: (s) => s.kind === "commitment" && s.revision === Number(revision),
  }));
}

/** logAt returns the address of the site's own log, or of its copy of another. */
async function logAt(base: string, origin: string, stop: AbortSignal): Promise<string> {
  const own = await getText(base + "/log/checkpoint", stop).catch(() => ""); // An archive has only copies.
  return own.startsWith(origin + "\n") ? base + "/log" : `${base}/mirror/${hex(await sha256(origin))}`;
}

/** getBundle reads an entry bundle of c2sp.org/tlog-tiles. A log may delete a partial one once the full one exists. */
async function getBundle(log: string, n: number, width: number, stop: AbortSignal): Promise<Bytes[]> {
  const digits = String(n).padStart(Math.ceil(String(n).length / 3) * 3, "0");
  const read = (part: string) => get(`${log}/tile/entries/${digits.replace(/...(?=.)/g, "x$&/")}${part}`, stop, bundleWidth * (2 + 0xffff));
  const file = await (width < bundleWidth ? read(`.p/${width}`).catch(() => read("")) : read(""));
  const entries = [];
  for (let at = 0; entries.length < width; ) {
    const end = at + 2 + ((file[at] << 8) | file[at + 1]);
    if (end > file.length) throw new Untold("network");
    entries.push(file.subarray(at + 2, end));
    at = end;
  }
  return entries;
}

function tellProven(box: HTMLElement, report: Report, found: LastWords): void {
  const { first } = found.claim;
  const { by } = report.basis!;
  const state = stateOf(report, first);
  const witnessed = witnessedAt(first.head!, by);
  const isOld = witnessed > 0 && Date.now() / 1000 - witnessed >= oldAfter;
  const warn = (id: string) => el("small.cp-proof-warning", say("warning." + id, { city: cityOf(found), date: day(witnessed) }));
  const told = [
    ...sentences(found, by),
    inPilot(report) && el("small.cp-proof-warning", say("pilot")),
    isOld && warn("old"),
    first.member?.inDoubt && warn("doubt"),
    first.member?.left && warn("left"),
    isRoot(by) && witnessed > by.expires && warn("expired"),
    isRoot(by) && state === "if" && el("small", say("if.condition", { fingerprint: fingerprint(by) })),
    !isRoot(by) && by.policy && el("small", say("outside.text", { names: by.policy.witnesses.filter((_, i) => first.head!.witnessTimes[i]).map((k) => k.name).join(", ") })),
    el("small", say("whole.same_server")),
  ];
  // An old head is the easiest way to hide an entry, so it is never green.
  draw(box, isOld ? "unknown" : state, told, entryList(found, report.about), el("div.cp-proof-actions", ...actions(report, state)));
}
