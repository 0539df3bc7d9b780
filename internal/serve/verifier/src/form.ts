// The form that checks a reader's own files. Once it has started, it needs the network only to load the search for an absence.

import { type Bytes, Untold, hex, sha256 } from "./bytes";
import type { Dates } from "./date";
import { el, language, link, say } from "./dom";
import { get, getText, versionsAt } from "./fetch";
import { type Given, type Tools, checkFile, fromPage, maxPage, maxReceipts } from "./file";
import { type Doubt, tellFile } from "./filereport";
import { type Basis, basisOf, remembered } from "./founding";
import { unpack } from "./prooffile";
import { isRoot, maxFile } from "./receipt";
import { type Report, draw, stopped, tell } from "./report";
import { fallback, preload } from "./signature";
import { isOfSite } from "./site";
import { lines, maxSaved, trim } from "./textfile";
import { drawProgress, recordsAt } from "./wholereport";

// Chromium shares one storage among all local files, so any file that the reader has opened could confirm its own root.
if (location.protocol === "file:") Object.defineProperty(window, "localStorage", { value: null });

/** maxTrust is the size of the largest trust file, which is more than that of root.json. */
const maxTrust = 1 << 20;

/** limitOf returns the most bytes of the kind of file that begins with head. */
function limitOf(head: Bytes): number {
  const begins = trim(head);
  if (begins.startsWith("<")) return maxPage;
  return begins.startsWith('{"statement"') ? maxFile : maxTrust;
}

const bytesOf = async (blob: Blob) => new Uint8Array(await blob.arrayBuffer());

/** run is the entry point. It ends when the files that it is given, if any, are checked. */
export async function run(form: HTMLElement, messages: Record<string, string>, loadFallback: typeof fallback.load, loadSearch: () => Promise<Pick<Tools, "search">>, files?: File[]): Promise<void> {
  language.messages = messages;
  fallback.load = loadFallback;
  await preload();
  return startForm(form, async (...args) => {
    const { search } = await loadSearch().catch(() => Promise.reject(new Untold("network")));
    return search(...args);
  }, files);
}

async function startForm(form: HTMLElement, search: Tools["search"], first?: File[]): Promise<void> {
  const { base = "", keys, about, news = "[]" } = form.dataset;
  const box = form.querySelector<HTMLElement>(".cp-verdict")!;
  const input = form.querySelector("input")!;
  let served: string | undefined;
  let brought: string | undefined;
  let given: (Given & { sha256?: string }) | undefined;
  let beside: Dates | undefined; // the file NAME.receipt.dates
  let runs = 0;

  /** findBasis takes a proof file's own keys last, because its sender chose them. */
  async function findBasis(): Promise<{ basis: Basis; doubt?: Doubt }> {
    if (keys) served ??= await getText(keys).catch(() => undefined);
    if (brought) {
      const basis = await basisOf(brought);
      return { basis, doubt: served && !(await isOfSite(basis, served, versionsAt(base))) ? "foreign" : undefined };
    }
    // Without a site, an unconfirmed memory may only be what an earlier file enclosed.
    const known = keys || remembered()?.confirmed ? remembered() : undefined;
    const enclosed = given?.page?.keys;
    if (!served && enclosed && !known) return { basis: await basisOf(enclosed), doubt: "enclosed" };
    const file = served ?? known?.file;
    if (!file) throw new Untold("no_root");
    return { basis: await basisOf(file, versionsAt(base)) };
  }

  async function check() {
    const run = ++runs;
    const report: Report = { receipts: [], about, again: check };
    const progress = drawProgress(box, "h2");
    try {
      const { basis, doubt } = await findBasis();
      report.basis = basis;
      if (!given || given.receipts.length > maxReceipts) throw new Untold("no_receipt");
      const outcome = await checkFile({ dates: beside, ...given }, basis.by, { search, progress, now: Date.now() / 1000, news: JSON.parse(news) });
      if (isRoot(outcome.by)) report.basis = { ...basis, by: outcome.by, file: outcome.by.file };
      if (run !== runs) return; // the reader has chosen another file since
      tellFile(box, report, outcome, doubt, given.sha256);
    } catch (e) {
      if (run === runs) tell(box, { ...report, receipts: [stopped(e)] });
    }
    box.querySelector("[role] > *")!.scrollIntoView({ block: "center" });
  }

  function refuse(why: string) {
    runs++;
    given = undefined;
    tell(box, { receipts: [stopped(new Untold(why))], again: check });
  }

  function refuseSize(f: { name: string; size: number }, limit: number) {
    runs++;
    given = undefined;
    const why = limit === maxPage ? "why.too_large.dossier" : "why.too_large";
    draw(box, "unknown", [el("h2", say("unknown")), " ", say(why, { size: f.size, most: limit }), el("small", el("bdi", f.name))]);
  }

  /** leadTo links to the page that follows a complaint's ticket. It checks nothing. */
  function leadTo([, record, received, hash]: string[]) {
    refuse("ticket");
    if (about) box.append(el("p", link("follow_ticket", `${recordsAt(about)}/${record}/complaints?ticket=${hash}&received=${received}`)));
  }

  async function take(files: File[]) {
    const taken: NonNullable<typeof given>[] = [];
    try {
      for (const f of files) {
        const head = await bytesOf(f.slice(0, 4096));
        const limit = limitOf(head);
        if (f.size > maxSaved(head, limit)) return refuseSize(f, limit);
        const file = await bytesOf(f);
        const s = trim(file);
        const ticket = /^cityproof ticket v1\nabout ([a-z\d-]+\/[a-z]+\/\d+)\nreceived ([\d-]+)\nhash (\w+)(?:\n|$)/.exec(s);
        if (ticket) return leadTo(ticket);
        if (s.startsWith("<")) taken.push({ ...fromPage(unpack(file)), sha256: crypto.subtle && hex(await sha256(file)) });
        else if (/^{"(roots|proofs)":/.test(s)) beside = JSON.parse(s);
        else if (/"(statement|tlog_proof)"/.test(s) || (s.includes('"receipt"') && s.includes('"envelope"'))) taken.push({ receipts: [{ name: f.name, file: lines(file) }] });
        else if (/"log_vkeys"/.test(s)) brought = s + "\n";
        else if (/"signed"/.test(s)) brought = s;
        else return refuse("no_proof");
      }
    } catch {
      return refuse("no_proof");
    }
    if (taken.length > 1 && taken.some((t) => t.page)) return refuse("several"); // One file's claims must not pass for another's.
    if (taken.length) given = { ...taken[0], receipts: taken.flatMap((t) => t.receipts) };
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
  if (first) await take(first);
  await findBasis().catch(() => undefined); // fetches now what a later check needs; that check reports any fault
  input.disabled = false;
}
