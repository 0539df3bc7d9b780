// Elements and sentences. Text reaches the page only as text nodes, never as markup.

export type Child = Node | string | false | undefined;

/** language holds the messages of the page's language. Each entry point fills it. */
export const language = { messages: {} as Record<string, string> };

/** visible replaces the controls that reorder text, with which "28" can be made to read "82". */
const visible = (child: Child) => (typeof child === "string" ? child.replace(/[\u202a-\u202e\u2066-\u2069]/g, "\ufffd") : child);

export function fill<T extends Element>(parent: T, ...children: Child[]): T {
  parent.replaceChildren(...(children.filter(Boolean).map(visible) as Node[]));
  return parent;
}

/** el makes an element from "tag" or "tag.class". */
export function el(name: string, ...children: Child[]): HTMLElement {
  const [tag, ...classes] = name.split(".");
  const element = document.createElement(tag);
  if (classes.length) element.classList.add(...classes);
  return fill(element, ...children);
}

export const locale = () => document.documentElement.lang.replace(/^en$/, "en-GB") + "-u-nu-latn";

export type Values = Record<string, Node | string | number | bigint | undefined>;

/** say fills the {name} places of a message. Each value keeps its own direction. */
export function say(id: string, values: Values = {}): HTMLElement {
  const parts = language.messages[id].split(/{(\w+)}/);
  return el("span", ...parts.map((part, i) => (i % 2 ? el("bdi", show(values[part])) : part)));
}

const show = (v: Values[string]) => (typeof v === "object" ? v.cloneNode(true) : typeof v === "string" ? v : v?.toLocaleString(locale()));

export const day = (seconds: number) => new Date(seconds * 1000).toLocaleDateString(locale(), { dateStyle: "long", timeZone: "UTC" });

/** duration words an ISO 8601 duration of one unit, and returns any other text as it is. */
export function duration(s: string): string {
  const [, time, n, letter] = /^P(T?)(\d{1,9})(\w)$/.exec(s) ?? [];
  const unit = { Y: "year", M: "month", W: "week", D: "day", TH: "hour", TM: "minute", TS: "second" }[time + letter];
  return unit ? (+n).toLocaleString(locale(), { style: "unit", unit, unitDisplay: "long" }) : s;
}

export const link = (id: string, href: string) => Object.assign(el("a", say(id)), { href });
export const button = (id: string, onclick: () => void, look = "link") => Object.assign(el("button.cp-proof-" + look, say(id)), { onclick });

/** saveButton saves the bytes that were checked, not what the server may send next. */
export function saveButton(id: string, download: string, content: () => BlobPart | Promise<BlobPart>, look?: string): HTMLElement {
  return button(id, async () => {
    const href = URL.createObjectURL(new Blob([await content()], { type: "application/octet-stream" }));
    Object.assign(el("a"), { href, download }).click();
  }, look);
}

const hexagon = "M0-12L11-6V6L0 12-11 6V-6z";
const tick = "M-6 0L-2 4 6-4";
const shapes: Record<string, string[]> = {
  off: [hexagon],
  checking: [hexagon, "M0-12L11-6V6L0 12"],
  if: [hexagon, tick],
  proved: [hexagon, tick],
  notfinal: [hexagon, "M0 12L-11 6V-6L0-12z"],
  alone: [hexagon, "M0-2a2 2 0 1 0 .1 0"],
  unknown: ["M0-12L13 11H-13z", "M-3-1C-2-6 7-2 0 2V4M0 6V8"],
  failed: ["M-5-12H5L12-5V5L5 12H-5L-12 5V-5z", "M-4-4L4 4M4-4L-4 4"],
};

export function icon(shape: string): Element {
  const make = (tag: string, attributes: object) => {
    const element = document.createElementNS("http://www.w3.org/2000/svg", tag);
    for (const [name, value] of Object.entries(attributes)) element.setAttribute(name, value);
    return element;
  };
  return fill(make("svg", { class: "cp-seal cp-seal--" + shape, viewBox: "-14 -14 28 28", "aria-hidden": true }), ...shapes[shape].map((d) => make("path", { d })));
}
