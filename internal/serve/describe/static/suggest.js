// Lists the first services while the reader types. It reads the page that the form leads to, so both always agree.

const list = document.querySelector(".suggestions");
const form = list.closest("form");
const status = form.querySelector("[role=status]");
let timer, request;

function show(rows = [], summary = "") {
  list.replaceChildren(...rows.map((row) => {
    const item = document.createElement("li");
    item.append(...row.childNodes);
    return item;
  }));
  status.textContent = summary;
}

async function suggest(signal) {
  try {
    const response = await fetch(form.action + "?" + new URLSearchParams(new FormData(form)), { signal });
    const page = new DOMParser().parseFromString(await response.text(), "text/html");
    if (!response.ok) return show();
    show([...page.querySelectorAll("tbody th")].slice(0, 6), page.querySelector("h1").textContent);
  } catch {
    if (!signal.aborted) show(); // The form still works.
  }
}

function cancel() {
  clearTimeout(timer);
  request?.abort();
}

form.q.autocomplete = "off";
form.q.oninput = () => {
  cancel();
  // The search completes words from three letters on, or from one in scripts without spaces.
  if (!/\S{3}|[\u0e00-\uffff]/.test(form.q.value)) return show();
  request = new AbortController();
  timer = setTimeout(suggest, 150, request.signal);
};

form.onkeydown = (event) => {
  if (event.isComposing || !list.firstChild) return;
  const stops = [form.q, ...list.querySelectorAll("a")];
  const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
  if (step) {
    stops.at((stops.indexOf(event.target) + step) % stops.length).focus();
  } else if (event.key === "Escape") {
    form.q.focus();
    show();
  } else {
    return;
  }
  cancel(); // A late answer would remove the link that has the focus.
  event.preventDefault();
};
