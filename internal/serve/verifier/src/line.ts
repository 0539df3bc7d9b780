// The proof line of a record's page.

import { Untold, needSame } from "./bytes";
import { button, el, language, saveButton, say } from "./dom";
import { get, getText, versionsAt } from "./fetch";
import { basisOf } from "./founding";
import { failure, verifier } from "./receipt";
import { type Checked, type Report, draw, stopped, tell } from "./report";
import { fallback } from "./signature";

/** An Entry is a revision from which the page was made: verifier.Entry in Go. */
export interface Entry {
  city: string;
  subject: string;
  revision: number;
  index: string;
  sha256: string;
}

/** run is the entry point. */
export async function run(box: HTMLElement, messages: Record<string, string>, loadFallback: typeof fallback.load): Promise<void> {
  language.messages = messages;
  fallback.load = loadFallback;
  return checkLine(box, box.querySelector("a")!);
}

async function checkLine(box: HTMLElement, download: Node): Promise<void> {
  const { base, keys, about, entries, saver } = box.dataset as Record<string, string>;
  const shown: Entry[] = JSON.parse(entries);
  const report: Report = { receipts: [], shown, about, download, again: () => checkLine(box, download) };
  const stop = new AbortController();
  draw(box, "checking", [el("b", say("checking"))], button("stop", () => stop.abort()));
  try {
    const [keyFile, ...files] = await Promise.all([
      getText(keys, stop.signal),
      ...shown.map((e) => get(`${base}/api/v1/receipts/${e.city}/${e.index}.receipt`, stop.signal)),
    ]);
    const start = performance.now();
    report.basis = await basisOf(keyFile, versionsAt(base));
    const verify = verifier(report.basis.by);
    report.receipts = await Promise.all(
      files.map(async (file, i) => {
        const { city, subject, revision } = shown[i];
        const v = await verify(file);
        // Without Content-Length, a connection that broke looks like a file that lacks its last brace.
        if (v.answer === "false" && v.step === "file" && !file.slice(-2).includes(125)) return stopped(new Untold("network"));
        return { ...v, file, name: `${city}-${subject.replace("/", "-")}-v${revision}.receipt` };
      }),
    );
    report.receipts.forEach((v, i) => {
      try {
        if (v.body && v.answer !== "false") bind(report.receipts, shown, i);
      } catch (e) {
        Object.assign(v, failure(e), { step: "page" });
      }
    });
    performance.measure("proof", { start });
    const pack = async () => ((await import(saver)) as typeof import("./save")).proofFile(base, shown[0].city, report.basis!.file, report.receipts);
    const fault = (e: unknown) => (tell(box, { ...report, receipts: [stopped(new Untold("network"))] }), Promise.reject(e));
    report.save = saveButton("save_proof", `${shown[0].city}-${shown[0].subject.replace("/", "-")}-proof.html`, () => pack().catch(fault), "button");
  } catch (e) {
    report.receipts = [stopped(e)];
  }
  tell(box, report);
}

/** bind checks that receipt i is about what the page shows. A true receipt of anything else proves nothing here. */
function bind(receipts: Checked[], shown: Entry[], i: number): void {
  const { statement, index, body } = receipts[i];
  const s = statement!;
  const e = shown[i];
  needSame(`${s.city}/${s.subject} v${s.revision} #${index}`, `${shown[0].city}/${e.subject} v${e.revision} #${e.index}`);
  needSame(s.body.sha256, e.sha256);
  const before = receipts.find((v) => v.answer === "true" && v.statement!.subject === s.subject && v.statement!.revision === s.revision - 1);
  if (before) needSame(s.previous!, before.leaf!);
  if (i > 0) return;
  const [, city = s.city, subject = s.subject, history] = /\/r(?:ecords)?\/(?:([^/]+)\/)?([a-z]{3}\/\d+)(\/revisions)?/.exec(location.pathname) ?? [];
  // The history of a record may lead with the change of a linked one.
  const named = (history && shown.find((e) => e.subject === subject)) || s;
  needSame(`${s.city}/${named.subject}`, `${city}/${subject}`);
  for (const use of body[s.kind].data_uses ?? []) {
    if (!shown.some((e) => e.subject === use)) throw new Untold("left_out");
  }
}
