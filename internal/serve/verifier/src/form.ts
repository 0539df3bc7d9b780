// The form that checks a reader's own files. Once it has started, it needs no network.

import { type Bytes, Untold } from "./bytes";
import { el, language, say } from "./dom";
import { get, getText, lenient, versionsAt } from "./fetch";
import { basisOf, remembered } from "./founding";
import { maxFile, verifier } from "./receipt";
import { type Report, draw, stopped, tell } from "./report";
import { fallback } from "./signature";

/** run is the entry point. */
export async function run(form: HTMLElement, messages: Record<string, string>, loadMLDSA: typeof fallback.load): Promise<void> {
  language.messages = messages;
  fallback.load = loadMLDSA;
  await loadMLDSA().catch(() => undefined); // a check that needs it tries again
  return startForm(form);
}

async function startForm(form: HTMLElement): Promise<void> {
  const { base = "", keys, about } = form.dataset;
  const box = form.querySelector<HTMLElement>(".cp-verdict")!;
  const input = form.querySelector("input")!;
  let served: string | undefined;
  let brought: string | undefined;
  let receipt: { name: string; file: Bytes } | undefined;
  let runs = 0;

  async function findBasis() {
    if (brought) return basisOf(brought);
    if (keys) served ??= await getText(keys).catch(() => undefined);
    const file = served ?? remembered()?.file;
    if (!file) throw new Untold("no_root");
    return basisOf(file, versionsAt(base));
  }

  async function check() {
    const run = ++runs;
    const report: Report = { receipts: [], about, again: check };
    draw(box, "checking", [el("h2", say("checking"))]);
    try {
      report.basis = await findBasis();
      if (!receipt) throw new Untold("no_receipt");
      report.receipts = [{ ...receipt, ...(await verifier(report.basis.by)(receipt.file)) }];
    } catch (e) {
      report.receipts = [stopped(e)];
    }
    if (run !== runs) return; // the reader has chosen another file since
    tell(box, report);
    if (receipt) box.querySelector("[role]")!.append(el("small", el("bdi", receipt.name)));
    box.scrollIntoView({ block: "nearest" });
  }

  function refuse(why: string) {
    runs++;
    receipt = undefined;
    tell(box, { receipts: [stopped(new Untold(why))], again: check });
  }

  async function take(files: File[]) {
    let receipts = 0;
    for (const f of files) {
      const file = new Uint8Array(await f.slice(0, maxFile + 1).arrayBuffer().catch(() => new ArrayBuffer(0)));
      const s = lenient(file);
      if (/"(statement|tlog_proof)"/.test(s)) {
        if (receipts++) return refuse("no_receipt"); // one answer must not seem to cover several
        receipt = { name: f.name, file };
      } else if (/"(signed|log_vkeys)"/.test(s)) {
        brought = s;
      } else {
        return refuse("no_receipt");
      }
    }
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
  await findBasis().catch(() => undefined); // fetches now what a later check needs; that check reports any fault
  input.disabled = false;
}
