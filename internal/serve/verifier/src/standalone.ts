// The entry point of verifier.html, which holds the form in every language and uses no network.

import * as absence from "./absence";
import { loadBundled } from "./bundled";
import { run } from "./form";

const templates = [...document.querySelectorAll("template")];

/** messagesIn reads what verifier.allFormMessages has written. */
function messagesIn(lang: string): Record<string, string> {
  const lists: Record<string, string[]> = JSON.parse(document.querySelector("#messages")!.textContent!);
  return Object.fromEntries(lists.ids.map((id, i) => [id, lists[lang][i]]));
}

function show(lang: string, files?: File[]): Promise<void> {
  const wanted = [lang, ...navigator.languages].map((tag) => tag.split("-")[0]);
  const template = wanted.flatMap((tag) => templates.filter((t) => t.lang === tag))[0] ?? templates[0];
  const main = document.querySelector("main")!;
  Object.assign(document.documentElement, { lang: template.lang, dir: template.dir });
  main.replaceChildren(template.content.cloneNode(true));
  document.title = main.querySelector("h1")!.textContent!;
  return run(main, messagesIn(template.lang), loadBundled, async () => absence, files);
}

/** showToPrint does what verifier.ToPrint has appended. A browser prints a page once it has loaded, and an open frame holds that back. */
async function showToPrint({ lang, keys, file }: Record<string, string>): Promise<void> {
  const frame = document.body.appendChild(document.createElement("iframe"));
  frame.hidden = true;
  frame.contentDocument!.open();
  try {
    await show(lang, [keys, file].map((text) => new File([text], "")));
  } finally {
    frame.contentDocument!.close();
  }
}

const toPrint = document.querySelector("#to-print");
addEventListener("hashchange", () => show(location.hash.slice(1)));
if (toPrint) showToPrint(JSON.parse(toPrint.textContent!));
else show(location.hash.slice(1));
