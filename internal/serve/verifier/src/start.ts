// The only script that a record's page loads before the reader asks for a proof.

let failures = 0;

/** load imports a module. A browser remembers a failed import, so each new try has its own address. */
function load(url: string) {
  return import(failures ? `${url}?try=${failures}` : url).catch((e) => {
    failures++;
    throw e;
  });
}

async function start(element: HTMLElement) {
  const { checker, messages } = element.dataset as Record<string, string>;
  try {
    const [module, texts] = await Promise.all([load(checker), fetch(messages).then((r) => r.json())]);
    await (module as typeof import("./form")).run(element, texts, (name) => load(`./${name}.js`), () => load("./absence.js"));
  } catch {
    const status = element.querySelector<HTMLElement>("[role]")!;
    status.textContent = element.dataset.fault!;
    status.parentElement!.dataset.state = "unknown";
  }
}

for (const element of document.querySelectorAll<HTMLElement>("[data-checker]")) {
  if (element.dataset.state) element.querySelector("button")!.onclick = () => start(element);
  else start(element);
}

export {};
