// The form that checks a reader's own files. Once it has started, it needs no network.

import { type Bytes, Untold } from "./bytes";
import { type Dates, verifyDate, versionsBefore } from "./date";
import { dated, facts, read, recordsAt, summary } from "./differences";
import { el, language, link, say } from "./dom";
import { get, getText, versionsAt } from "./fetch";
import { basisOf, remembered } from "./founding";
import { unpack } from "./prooffile";
import { isRoot, maxFile, verifier } from "./receipt";
import { type Checked, type Report, draw, inPilot, stopped, tell, worst } from "./report";
import type { Root } from "./root";
import { fallback, preload } from "./signature";
import { lines, maxSaved, trim } from "./textfile";
import { type LastWords, type Whole, isProven, verifyWhole } from "./whole";
import { drawProgress, entryList, sentences, tellUnproven } from "./wholereport";

// Chromium shares one storage among all local files, so any file that the reader has opened could confirm its own root.
if (location.protocol === "file:") Object.defineProperty(window, "localStorage", { value: null });

/** maxReceipts is more than any page is made from. */
const maxReceipts = 100;

/** maxTrust is the size of the largest trust file, which is more than that of root.json. */
const maxTrust = 1 << 20;

/** limitOf returns the most bytes of the kind of file that begins with head. */
function limitOf(head: Bytes): number {
  const begins = trim(head);
  if (begins.startsWith("<")) return maxReceipts * maxFile;
  return begins.startsWith('{"statement"') ? maxFile : maxTrust;
}

const bytesOf = async (blob: Blob) => new Uint8Array(await blob.arrayBuffer());

/** run is the entry point. */
export async function run(form: HTMLElement, messages: Record<string, string>, loadFallback: typeof fallback.load): Promise<void> {
  language.messages = messages;
  fallback.load = loadFallback;
  await preload();
  return startForm(form);
}

async function startForm(form: HTMLElement): Promise<void> {
  const { base = "", keys, about } = form.dataset;
  const box = form.querySelector<HTMLElement>(".cp-verdict")!;
  const input = form.querySelector("input")!;
  let served: string | undefined;
  let brought: string | undefined;
  let enclosed: string | undefined; // in a proof file; whoever made that chose it, so any other comes first
  let receipts: { name: string; file: Bytes; date?: string; dates?: Dates; absence?: boolean; whole?: Whole; packed?: boolean }[] = [];
  let beside: Dates | undefined; // the file NAME.receipt.dates
  let dropped = false; // the receipts are not those of the file that this script is in
  let runs = 0;
  const own = document.querySelector("#proof-file");

  async function findBasis() {
    if (brought) return basisOf(brought);
    if (keys) served ??= await getText(keys).catch(() => undefined);
    const file = served ?? remembered()?.file;
    if (!file && enclosed) return basisOf(enclosed);
    if (!file) throw new Untold("no_root");
    return basisOf(file, versionsAt(base));
  }

  /** lookBack dates the true receipts, and finds those that are true only by an earlier version of root.json. */
  async function lookBack(all: (Checked & (typeof receipts)[number])[], root: Root) {
    for (const dates of new Set(all.map((v) => v.dates ?? beside))) {
      const versions = await versionsBefore(root, enclosed, dates);
      const earlier = versions.slice(1).map(verifier);
      for (const v of all.filter((v) => (v.dates ?? beside) === dates)) {
        if (v.answer === "true") v.dated = await verifyDate(v, versions, v.date, dates);
        for (const verify of earlier) if (/^(other_root|few|renew)$/.test(v.why!) && (await verify(v.file)).answer === "true") v.why = "replaced";
      }
    }
  }

  async function check() {
    const run = ++runs;
    const report: Report = { receipts: [], about, again: check };
    const logs: LastWords[] = [];
    draw(box, "checking", [el("h2", say("checking"))]);
    try {
      report.basis = await findBasis();
      if (!receipts.length || receipts.length > maxReceipts) throw new Untold("no_receipt");
      const { by } = report.basis;
      const verify = verifier(by);
      const all: (Checked & (typeof receipts)[number])[] = await Promise.all(receipts.map(async (r) => ({ ...r, ...(await verify(r.file)) })));
      if (isRoot(by) && !inPilot(report)) await lookBack(all, by);
      // The sender chose the names, so none may stand in a true verdict, or name a download.
      for (const v of all) if (v.answer === "true") v.name = `${v.statement!.city}-${v.statement!.subject.replace("/", "-")}-v${v.statement!.revision}.receipt`;
      if (all.every((v) => v.answer === "true")) {
        if (new Set(all.map((v) => v.statement!.city)).size > 1) throw new Untold("cities"); // the answer names one
        if (all.some((v) => v.absence)) throw new Untold("absence"); // green would read as proof of it
        for (const whole of new Set(all.map((v) => v.whole))) {
          if (whole !== undefined && run === runs) logs.push(await verifyWhole(whole, all.filter((v) => v.whole === whole), drawProgress(box, "h2")));
        }
        report.isWhole = all.every((v) => v.whole && (v.whole.about === "records" || v.statement!.kind === "commitment"));
        report.summary = [...logs.flatMap((found) => [el("p", ...sentences(found, by)), entryList(found, about)]), ...summary(all, about, report.isWhole)];
        // The file names members' sites too, but a forger would name its own.
        if (isRoot(by) && !inPilot(report) && !report.basis.confirmed) report.summary.unshift(el("p", say("alliance", { name: by.terms.name })));
        for (const v of all) v.facts = [...facts(v, all), ...read(v), ...dated(v)];
      }
      report.receipts = all;
    } catch (e) {
      report.receipts = [stopped(e)];
    }
    if (run !== runs) return; // the reader has chosen another file since
    const unproven = logs.find((found) => !isProven(found));
    if (unproven && !report.basis!.conflict) return tellUnproven(box, "h2", unproven, about);
    tell(box, report);
    const named = report.receipts.length === 1 ? report.receipts[0] : worst(report.receipts);
    if (named?.name) box.querySelector("[role]")!.append(el("small", el("bdi", named.name)));
    if (box.dataset.state === "proved") box.querySelector("[role]")!.append(el("small", say("confirmed")));
    const claimed = box.dataset.state === "failed" && named?.statement;
    if (claimed && about) box.append(el("p", link("genuine", `${recordsAt(about)}/${claimed.city}/${claimed.subject}/revisions`)));
    // A proof file carries its own checker, which its sender may have changed. Only the receipts in it were checked here.
    if (report.summary && receipts.some((r) => r.packed) && dropped) box.querySelector("[role]")!.append(el("small.cp-proof-warning", say("warning.packed")));
    if (!own) box.scrollIntoView({ block: "nearest" });
  }

  function refuse(why: string) {
    runs++;
    receipts = [];
    tell(box, { receipts: [stopped(new Untold(why))], again: check });
  }

  function refuseSize(f: File, limit: number) {
    runs++;
    receipts = [];
    const [size, most] = [f.size, limit].map((n) => n.toLocaleString(document.documentElement.lang));
    draw(box, "unknown", [el("h2", say("unknown")), " ", say("why.too_large", { size, most }), el("small", el("bdi", f.name))]);
  }

  /** leadTo links to the page that follows a complaint's ticket. It checks nothing. */
  function leadTo([, record, received, hash]: string[]) {
    refuse("ticket");
    if (about) box.append(el("p", link("follow_ticket", `${recordsAt(about)}/${record}/complaints?ticket=${hash}&received=${received}`)));
  }

  function open(html: string) {
    const contents = unpack(html);
    enclosed = contents.keys;
    const absence = "absence" in contents || "word_absence" in contents;
    return contents.receipts.map(({ text, date }, i) => ({ name: `${i + 1}/${contents.receipts.length}`, file: new TextEncoder().encode(text), date, dates: contents.dates, absence, whole: contents.whole, packed: true }));
  }

  async function take(files: File[]) {
    const taken: typeof receipts = [];
    try {
      for (const f of files) {
        const head = await bytesOf(f.slice(0, 4096));
        const limit = limitOf(head);
        if (f.size > maxSaved(head, limit)) return refuseSize(f, limit);
        const file = await bytesOf(f);
        const s = trim(file);
        const ticket = /^cityproof ticket v1\nabout ([a-z\d-]+\/[a-z]+\/\d+)\nreceived ([\d-]+)\nhash (\w+)(?:\n|$)/.exec(s);
        if (ticket) return leadTo(ticket);
        if (s.startsWith("<")) taken.push(...open(s));
        else if (/^{"(roots|proofs)":/.test(s)) beside = JSON.parse(s);
        else if (/"(statement|tlog_proof)"|^{\s*"receipt"/.test(s)) taken.push({ name: f.name, file: lines(file) });
        else if (/"log_vkeys"/.test(s)) brought = s + "\n";
        else if (/"signed"/.test(s)) brought = s;
        else return refuse("no_receipt");
      }
    } catch {
      return refuse("no_receipt");
    }
    if (taken.length) [receipts, dropped] = [taken, true];
    await check();
  }

  input.onchange = () => take([...input.files!]);
  document.ondragover = (e) => e.preventDefault();
  document.ondrop = (e) => {
    e.preventDefault();
    input.files = e.dataTransfer!.files;
    take([...input.files]);
  };
  const example = form.querySelector<HTMLAnchorElement>("[data-example]");
  example?.addEventListener("click", (e) => {
    e.preventDefault();
    get(example.href).then((file) => take([new File([file], example.download)]), () => refuse("network"));
  });
  if (own) {
    form.classList.add("cp-proof-file");
    receipts = open(own.outerHTML);
    brought = enclosed;
    await check();
  }
  await findBasis().catch(() => undefined); // fetches now what a later check needs; that check reports any fault
  input.disabled = false;
}
