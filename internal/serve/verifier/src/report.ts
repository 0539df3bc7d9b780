// Tells a reader what a check found. The proof line and the verify page share it.

import { cosigners } from "./authority";
import type { Bytes } from "./bytes";
import type { JSONValue } from "./canonical";
import type { Dated } from "./date";
import { type Child, type Values, button, day, duration, el, fill, icon, link, saveButton, say } from "./dom";
import { type Basis, remember } from "./founding";
import { type Verdict, failure, isRoot, steps } from "./receipt";
import { type Root, isPilot } from "./root";
import { newest } from "./schema.json";

export interface Checked extends Verdict {
  name?: string;
  file?: Bytes;
  /** facts tell the signed text in words. Only the verify page has them: a record's page says the same itself. */
  facts?: Node[];
  /** dated is what a date proof shows. */
  dated?: Dated;
}

export interface Report {
  /** receipts has the record itself first. */
  receipts: Checked[];
  basis?: Basis;
  /** shown is what a page said that it shows. It is absent for a file that the reader brought. */
  shown?: unknown;
  /** about is the address of the page that explains all this. */
  about?: string;
  /** download is the page's own link to the receipt. */
  download?: Node;
  /** save is the button that saves a proof file, and summary stands above the records. Both appear only if all holds. */
  save?: Node;
  summary?: Child[];
  /** isWhole says that the log itself has shown the receipts to be the last word. */
  isWhole?: boolean;
  again(): void;
}

/** stopped is the verdict of a check that ended before it had a receipt. */
export const stopped = (e: unknown): Checked => ({ step: "file", held: [], ...failure(e) });

/** oldAfter is the silence, in seconds, at which package logtime calls a log red. */
export const oldAfter = 24 * 3600;

export const fingerprint = (root: Root) => el("code.cp-fp", root.id.replace(/.{8}(?!$)/g, "$& "));
const rootOf = ({ basis }: Report) => (basis && isRoot(basis.by) ? basis.by : undefined);
export const inPilot = (r: Report) => isPilot(rootOf(r)?.terms);
const policyOf = ({ basis }: Report) => (basis && !isRoot(basis.by) ? basis.by.policy : undefined);

/** seenAt is the median of the witnesses' times, and signedAt the log's own time. Both are NaN if there is none. */
export function seenAt(v: Pick<Verdict, "head">): number {
  const times = v.head?.witnessTimes.map(Number).filter(Boolean).sort((a, b) => a - b) ?? [];
  return +times[times.length >> 1];
}
const signedAt = (v: Verdict) => Number(v.head?.logTimes.find(Boolean));

export function stateOf(r: Report, v: Verdict): string {
  if (r.basis?.conflict) return "changed";
  if (v.answer === "false") return "failed";
  if (v.answer === "untold") return /^(early|few|policy)$/.test(v.why!) ? "notfinal" : "unknown";
  pilot: if (inPilot(r)) return "alone";
  return !rootOf(r) ? "alone" : r.basis!.confirmed ? "proved" : "if";
}

/** draw replaces the content of a box. It keeps the live region, which screen readers must know beforehand. */
export function draw(box: HTMLElement, state: string, sentences: Child[], ...rest: Child[]): void {
  const focused = box.contains(document.activeElement);
  const status = box.querySelector<HTMLElement>("[role]")!;
  const shape = state === "changed" ? "failed" : state;
  for (const child of [...box.children]) if (child !== status) child.remove();
  box.dataset.state = state;
  status.role = shape === "failed" ? "alert" : "status";
  fill(status, ...sentences).before(icon(shape));
  box.append(...(rest.filter(Boolean) as Node[]));
  if (focused) status.focus();
}

/** worst returns the first false verdict, or else the first that is not true. */
export const worst = (all: Checked[]) => all.find((v) => v.answer === "false") ?? all.find((v) => v.answer !== "true");

/** tell shows the worst verdict of a report. */
export function tell(box: HTMLElement, r: Report): void {
  const v = worst(r.receipts) ?? r.receipts[0];
  const state = stateOf(r, v);
  const root = rootOf(r);
  const outside = policyOf(r)?.witnesses;
  const [signed, found] = v.values?.map((s) => el("code", s.replace(/^(\w{8})\w{48}(\w{8})$/, "$1…$2"))) ?? [];
  const values: Values = {
    signed, found,
    city: v.member?.name ?? v.statement?.city,
    fingerprint: root && fingerprint(root),
    known: r.basis?.conflict && fingerprint(r.basis.conflict),
    seen: v.head && cosigners(v.head),
    all: (outside ?? root?.witnesses)?.length,
    names: (outside ?? (root?.terms.witnesses as JSONValue[]))?.filter((_, i) => v.head?.witnessTimes[i]).map((k) => k.name).join(", "),
    quorum: root?.quorum,
    index: v.index,
    size: v.head?.size,
    date: day(seenAt(v)),
  };
  brought: if (!r.shown && v.answer === "true") values.city = [...new Set(r.receipts.map((each) => each.member?.name ?? each.statement!.city))].join(", ");
  const small = (id: string) => el("small", say(id, values));
  const holds = v.answer === "true" && state !== "changed";
  const title = holds && outside ? "outside" : state;
  const reason = state === "failed" ? `step.${v.step}.wrong` : holds || state === "changed" ? title + ".text" : "why." + v.why;
  let heading = el("b", say(title, values));
  brought: if (!r.shown) heading = el("h2", say(/proved|failed/.test(state) ? state + ".file" : title, values));
  let sentences = [heading, " ", say(state === "if" ? "if.condition" : reason, values), state === "if" && small(reason), signed && small("values"), holds && root && !!r.shown && small("dates"), ...(holds ? warnings(r, v, values) : [])];
  pilot: if (holds && inPilot(r)) {
    sentences = [heading, " ", say("pilot"), ...warnings(r, v, values)];
    brought: if (!r.shown) sentences = [heading];
    // The witnesses' step gets no tick, as for a lone log.
    v.held = v.held.filter((step) => step !== "witnesses");
    v.step = v.held.at(-1)!;
  }
  const records = holds ? [...(r.summary ?? []), ...r.receipts.map(record)] : [];
  let limit = "limit";
  brought: if (r.isWhole) limit = "whole.limit";
  // A forgery gets no ticks for the steps that it passed.
  const details = !/changed|failed/.test(state) && steps.some((s) => s === v.step) && [
    chain(v, values),
    holds && small(limit),
    holds && root && small("rests"),
    holds && !!r.shown && small("same_server"),
    holds && saveButton(root ? "save_root" : "save_trust", root ? "root.json" : "trust.json", () => r.basis!.file),
  ];
  const buttons = el("div.cp-proof-actions", ...actions(r, state));
  // The form leaves out the last detail, which saves the keys. They may be the sender's, and would come back as the reader's own.
  brought: if (!r.shown) return draw(box, state, sentences, buttons, el("div.cp-proof-more", ...records, ...(details || []).slice(0, -1)));
  draw(box, state, sentences, buttons, details && el("details", el("summary", say("steps")), el("div.cp-proof-more", el("div", ...details), el("div", ...records))));
}

/** warnings are what a reader should know although the receipts are true. */
function warnings(r: Report, v: Verdict, values: Values): Child[] {
  brought: if (!r.shown) return []; // The closing lines of a file say all this.
  // Witnesses sign the last head of a silent log again, so the log's own time counts too. A lone log has no heartbeat.
  const last = Math.min(...r.receipts.flatMap((v) => [seenAt(v), signedAt(v)]));
  return Object.entries({
    old: rootOf(r) && Date.now() / 1000 - last >= oldAfter,
    doubt: r.receipts.some((v) => v.member?.inDoubt),
    left: v.member?.left,
    expired: Math.max(seenAt(v), Date.now() / 1000) > (rootOf(r)?.expires ?? Infinity),
    copied: r.receipts.some((v) => v.statement!.provenance === "IMPORTED_BY_OTHERS"),
    schema: r.receipts.some((v) => v.statement!.schema > newest),
  }).map(([id, applies]) => !!applies && el("small.cp-proof-warning", say("warning." + id, { ...values, date: day(last) })));
}

export function actions(r: Report, state: string): Child[] {
  const about = (anchor: string) => r.about && link("about." + anchor.replace("-", "_"), `${r.about}#${anchor}`);
  const keep = (id: string, confirmed: boolean) => button(id, () => (remember(r.basis!.file, confirmed), r.again()));
  switch (state) {
    case "if":
      return [r.save, about("founding-file"), keep("confirm", true)];
    case "proved":
      return [r.save];
    case "alone":
      return [!policyOf(r) && about("alone"), r.save];
    case "changed":
      return [saveEvidence(r), about("founding-file"), keep("replace", false)];
    case "failed":
      return [saveEvidence(r), about("tell")];
  }
  return r.shown ? [button("again", r.again), about("nodes"), r.download] : [];
}

/** saveEvidence saves all that the check saw. The receipts are in base64, because a false one may not be text. */
function saveEvidence(r: Report): HTMLElement {
  return saveButton("evidence", "evidence.json", () => {
    const receipts = r.receipts.map(({ name, answer, step, values, file }) => ({
      name, answer, step, values,
      base64: file && btoa(file.reduce((s, c) => s + String.fromCharCode(c), "")),
    }));
    const page = r.about && location.href; // not the path of a file on the reader's disk
    return JSON.stringify({ page, time: new Date(), shown: r.shown, root: r.basis?.file, remembered_root: r.basis?.conflict?.file, receipts }, null, 1);
  });
}

function chain(v: Verdict, values: Values): HTMLElement {
  const items = steps.map((step) => {
    const id = "step." + step;
    const how = step === "witnesses" && values.names && !values.quorum ? "step.witnesses.names" : id + ".how";
    if (v.held.includes(step)) return el("li.is-proved", icon("proved"), el("b", say(id + ".ok", values)), el("small", say(how, values)));
    const shape = v.step !== step ? "off" : "unknown";
    return el("li.is-" + shape, icon(shape), el("b", say(id)), el("small", say(shape === "off" ? "step.off" : shape)));
  });
  return el("ol.cp-chain", ...items);
}

/** record shows what was signed. All of it comes from the receipt, nothing from the page. */
function record(v: Checked): HTMLElement {
  const s = v.statement!;
  const { name, names, text, retention = [] } = v.body[s.kind];
  return el(
    "div.cp-proof-record",
    el("b", words(s.kind === "member" ? names : (name ?? text)) ?? say(s.kind)),
    el("small", say(s.operation === "WITHDRAW" ? "withdrawn" : "declared", { record: `${s.city}/${s.subject}`, revision: s.revision, date: day(Date.parse(s.declared_at) / 1000) })),
    s.effective_on > s.declared_at && el("p", say("from", { date: s.effective_on })),
    ...(s.kind === "data_use" ? retention : []).map((k: JSONValue) => k.mode === "RETENTION_MODE_FIXED" && k.duration && el("p", say("kept", { what: words(k.what), duration: duration(k.duration) }))),
    ...(v.facts ?? []),
    v.body.reason && el("p", say("reason", { reason: words(v.body.reason) })),
    el("details", el("summary", say("whole")), el("pre", JSON.stringify(v.body, null, 1))),
    saveButton("save", v.name!, () => v.file!),
  );
}

/** words chooses the reader's language from a LocalizedText, or else the first one. */
export function words(localized: JSONValue): HTMLElement | undefined {
  const texts: JSONValue[] = Array.isArray(localized?.texts) ? localized.texts : [];
  const t = texts.find((t) => t.lang === document.documentElement.lang) ?? texts[0];
  return t && Object.assign(el("bdi", t.value), { lang: t.lang ?? "" });
}
