// A double-click sends a form once. Sent twice, it would use up a link or a number, and then show the refusal.

addEventListener("click", (event) => {
  if (event.detail > 1 && event.target instanceof Element && event.target.closest("form button")) event.preventDefault();
});

// A browser keeps a sent form in the tab's history, where the next person could read its passphrase. Replacing the entry drops
// the form. A sheet keeps it until she goes on, because only that form can show it again.
if (document.querySelector("[data-secret]")) {
  const forget = (): void => history.replaceState(null, "", location.href);
  if (document.querySelector(".recovery")) addEventListener("click", forget);
  else forget();
}

// A form or a link that takes long shows how far the desk is. Its page stays until the answer comes.
interface Step {
  text: string;
  advice: string;
  done: number;
  total: number;
}

const progressAddress = document.querySelector<HTMLElement>("[data-progress]")?.dataset["progress"];
let waits = 0;

async function followWork(address: string, pressed: Element): Promise<void> {
  const wait = ++waits;
  const box = Object.assign(document.createElement("p"), { className: "caveat", role: "status" });
  const text = document.createElement("b");
  const advice = document.createElement("span");
  const bar = Object.assign(document.createElement("progress"), { ariaHidden: "true" });
  box.append(text, " ", advice, bar);

  for (;;) {
    await new Promise((resolve) => setTimeout(resolve, 1000));
    const answer = wait === waits ? await fetch(address).catch(() => null) : null;
    if (answer?.status !== 200) break;
    const step = (await answer.json()) as Step;
    if (text.textContent !== step.text) text.textContent = step.text;
    if (advice.textContent !== step.advice) advice.textContent = step.advice;
    if (step.total > 0) Object.assign(bar, { max: step.total, value: step.done });
    else bar.removeAttribute("value");
    if (!box.isConnected) {
      pressed.after(box);
      box.scrollIntoView({ block: "nearest" });
    }
  }
  box.remove();
}

addEventListener("submit", (event) => {
  const form = event.target;
  if (!progressAddress || event.defaultPrevented || !(form instanceof HTMLFormElement) || form.getAttribute("method") !== "post") return;
  void followWork(progressAddress, event.submitter?.closest(".buttons") ?? form);
});

addEventListener("click", (event) => {
  const link = event.target instanceof Element ? event.target.closest<HTMLAnchorElement>("a[href]:not([target])") : null;
  const heading = document.querySelector("main h1");
  if (!progressAddress || event.defaultPrevented || !link || !heading || link.origin !== location.origin) return;
  void followWork(progressAddress, link.closest("main .buttons") ?? heading);
});
