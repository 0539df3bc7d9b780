// Tells a reader what a whole log shows. A page's line and the form share it.

import { type Child, el, fill, locale, say } from "./dom";
import { draw, words } from "./report";
import type { Root } from "./root";
import type { Trust } from "./trust";
import { type LastWords, type Logged, type Progress, isProven, logTime, witnessedAt } from "./whole";

/** recordsAt returns the address of a site's records, given that of its About page. */
export const recordsAt = (about: string): string => about.replace(/about$/, "records");

/** maxListed is the most entries that an answer names. */
const maxListed = 1000;

const moment = (seconds: number) => new Date(seconds * 1000).toLocaleString(locale(), { dateStyle: "long", timeStyle: "long", timeZone: "UTC" });

/** drawProgress keeps the count out of the live region, where a screen reader would read every step. */
export function drawProgress(box: HTMLElement, heading: string, stop?: Node): Progress {
  const label = el("label.cp-proof-progress");
  draw(box, "checking", [el(heading, say("checking"))], label, stop);
  return (done, size) => fill(label, say("whole.progress", { done, size }), Object.assign(el("progress"), { max: size, value: done }));
}

export const cityOf = ({ claim: { first } }: LastWords) => first.member?.name ?? first.statement!.city;

/** sentences say what is proven, and always until when: an old head hides what came after it. */
export function sentences(found: LastWords, by: Root | Trust): Child[] {
  if (!isProven(found)) return [];
  const head = found.claim.first.head!;
  const witnessed = witnessedAt(head, by);
  const signed = logTime(head);
  const when = witnessed ? "witnessed" : signed ? "signed" : "undated";
  return [
    el("b", say("whole." + found.claim.about, { city: cityOf(found), count: found.last.length })),
    " ",
    say("whole." + when, { time: moment(witnessed || signed) }),
  ];
}

/** entryList names the entries that decide the answer. about is the address of the site's About page, if there is a site. */
export const entryList = (found: LastWords, about?: string): HTMLElement =>
  listEntries(isProven(found) ? found.last : [...found.leftOut, ...found.open], found.claim.first.statement!.city, about);

/** listEntries names some entries of a city's log. */
export function listEntries(all: Logged[], city: string, about?: string): HTMLElement {
  function item({ index, statement: s, body }: Logged) {
    if (!s) return el("li", say("whole.unread", { index }));
    const name = body?.[s.kind].name;
    const key = `${city}/${s.subject}`;
    const record = about ? Object.assign(el("a", key), { href: `${recordsAt(about)}/${key}` }) : key;
    return el("li", say(s.operation === "WITHDRAW" ? "whole.withdrawal" : "whole.entry", { record, revision: s.revision, index }), " ", words(name) && el("q", words(name)));
  }
  return el("ul.cp-proof-entries", ...all.slice(0, maxListed).map(item), all.length > maxListed && el("li", "…"));
}

/** tellUnproven names what stands against a claim. It does not judge a later entry, which may be void. */
export function tellUnproven(box: HTMLElement, heading: string, found: LastWords, about?: string): void {
  const tell = (state: string, title: string, reason: string) => draw(box, state, [el(heading, say(title)), " ", say(reason)], entryList(found, about));
  if (found.wrong) tell("failed", "whole.wrong", "whole.wrong.text");
  else if (found.leftOut.length) tell("failed", "whole.left_out", "whole.left_out.text");
  else tell("unknown", "unknown", "whole.open");
}
