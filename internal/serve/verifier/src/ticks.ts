// Tells the desk of each tick on a page with a review, so that a desk which is started again still has them.
// Without this script it learns of them whenever she presses a button.

const form = document.querySelector<HTMLFormElement>("form[data-ticks]");
const address = form?.dataset["ticks"];
let timer: ReturnType<typeof setTimeout> | undefined;

async function save(from: HTMLFormElement, to: string): Promise<void> {
  const body = new URLSearchParams();
  for (const [name, value] of new FormData(from)) {
    if (name !== "passphrase" && typeof value === "string") body.append(name, value);
  }
  await fetch(to, { method: "POST", body }).catch(() => null); // The page still has them.
}

if (form && address) {
  form.addEventListener("input", (event) => {
    if (event.target instanceof HTMLInputElement && event.target.type === "password") return;
    clearTimeout(timer);
    timer = setTimeout(() => void save(form, address), 500);
  });
  form.addEventListener("submit", () => {
    clearTimeout(timer);
  });
}

export {};
