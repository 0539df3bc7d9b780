// Shows the terms that fit while the officer types. It asks for the page that the search's button leads to, so both agree.

for (const input of document.querySelectorAll("[data-choices]")) {
  const list = document.getElementById(input.dataset.choices);
  const status = input.closest(".question").querySelector("[role=status]");
  const listed = new Set(list.children);
  let timer, request;

  async function search(signal) {
    const address = new URL(input.form.action);
    const text = input.value;
    address.searchParams.set(input.name, text);
    try {
      const page = new DOMParser().parseFromString(await (await fetch(address, { signal })).text(), "text/html");
      const found = page.getElementById(list.id).children;
      for (const old of [...list.children]) {
        if (!listed.has(old) && !old.querySelector(":checked")) old.remove();
      }
      const fresh = [...found].filter((choice) => !document.getElementById(choice.querySelector("input").id));
      list.append(...fresh);
      input.form.elements["was:" + input.name].value = text;
      status.textContent = status.dataset.found + " " + fresh.map((choice) => choice.querySelector("label").textContent).join(", ");
    } catch {
      // The button still works.
    }
  }

  input.oninput = () => {
    clearTimeout(timer);
    request?.abort();
    request = new AbortController();
    timer = setTimeout(search, 150, request.signal);
  };

  input.onkeydown = (event) => {
    if (event.key === "Enter" && !event.isComposing) event.preventDefault(); // It would leave the page.
  };
}

// Shows a date in words while the officer types it. The desk reads it, so this is the day that it will save.
for (const input of document.querySelectorAll("[data-words]")) {
  const words = document.getElementById(input.dataset.words);
  let timer, request;

  async function read(signal) {
    const address = new URL(input.form.action);
    address.searchParams.set("date:" + input.name, input.value);
    try {
      const page = new DOMParser().parseFromString(await (await fetch(address, { signal })).text(), "text/html");
      words.textContent = page.getElementById(words.id).textContent;
    } catch {
      // The last page shows the date too.
    }
  }

  input.oninput = () => {
    clearTimeout(timer);
    request?.abort();
    request = new AbortController();
    words.textContent = "";
    if (input.value) timer = setTimeout(read, 500, request.signal);
  };
}

// Without scripts, the browser's own menu prints the same report.
for (const item of document.querySelectorAll("[data-print]")) {
  item.hidden = false;
  item.onclick = () => print();
}
