// Walks through the desk of a city that has published nothing, with the keyboard alone, and counts what the officer does.

import assert from "node:assert/strict";
import { test } from "node:test";
import { input, open, overflow, violations } from "./browser.js";

const day = (days) => new Date(Date.now() + days * 86_400_000).toLocaleDateString("en-GB", { day: "numeric", month: "long", year: "numeric" });

/** officer uses a page with the keyboard. It checks each page before it leaves it. */
function officer(page) {
  const did = { typed: 0, chosen: 0, pressed: 0, letters: 0, words: 0 };
  const faults = [];
  let pages = 0;

  async function reach(target) {
    await target.waitFor();
    for (let i = 0; i < 300; i++) {
      const key = await target.evaluate((e, now = document.activeElement) => (e === now ? "" : e.type === "radio" && now.name === e.name ? "ArrowDown" : "Tab"));
      if (!key) return;
      await page.keyboard.press(key);
    }
    assert.fail(`the keyboard does not reach ${target}`);
  }

  async function look() {
    const title = await page.locator("h1").textContent();
    did.words += (await page.locator("main").innerText()).split(/\s+/).length;
    for (const [width, colorScheme] of [[360, "dark"], [1280, "light"]]) {
      await page.setViewportSize({ width, height: 800 });
      await page.emulateMedia({ colorScheme });
      const found = [...(await page.evaluate(overflow)), ...(await violations(page))];
      faults.push(...found.map((f) => `${title}, ${width} px: ${f}`));
      if (input.pictures) await page.screenshot({ path: `${input.pictures}/${input.name}-${pages}-${width}.png`, fullPage: true });
    }
    pages++;
  }

  const within = (group) => (group ? page.getByRole("group", { name: group }) : page);
  return {
    did, faults, look,
    async type(label, text) {
      await reach(page.getByLabel(label).locator("visible=true").first());
      await page.keyboard.press("Control+A");
      await page.keyboard.insertText(text);
      did.typed++;
      did.letters += text.length;
    },
    async choose(group, label) {
      const option = within(group).getByLabel(label, { exact: true }).first();
      await reach(option);
      await page.keyboard.press("Space");
      assert.ok(await option.isChecked(), label);
      did.chosen++;
    },
    async unfold(name) {
      await reach(page.locator("summary", { hasText: name }).first());
      await page.keyboard.press("Enter");
    },
    async press(name, then) {
      await look();
      await reach(page.getByRole("button", { name }).or(page.getByRole("link", { name })).first());
      await Promise.all([page.waitForEvent("load"), page.keyboard.press("Enter")]);
      assert.match(await page.locator("main, form.interview").last().innerText(), then);
      did.pressed++;
    },
  };
}

async function sit(t, name) {
  const page = await open(t, { viewport: { width: 1280, height: 800 }, locale: "en-GB" });
  await page.goto(input.desk);
  input.name = name;
  const o = officer(page);
  t.after(() => assert.ok(!o.faults.length, o.faults.join("\n")));
  return [o, page];
}

async function sign(o) {
  await o.type("Passphrase", input.passphrase);
  await o.press("Sign and publish", /It is public/);
}

test("a newcomer publishes cameras with their data, and owes an assessment", async (t) => {
  const [o] = await sit(t, "camera");
  await o.press("Cameras", /What is it\?/);
  await o.type("What do people call it?", "Station Square cameras");
  await o.type("What does it do?", "They film the square, so that we can look back after an incident.");
  await o.choose("What is it for?", "Safety and security");
  await o.type("Where is it?", "Main entrance, 52.3791, 4.9003\nTram stop, 52.3785, 4.8996\nTaxi rank, 52.3788, 4.9015");
  await o.type("On which day", day(20));
  await o.press("Continue", /What is recorded/);
  await o.choose("Can you make out", "Yes");
  await o.unfold("Something else");
  await o.type("Not in the list?", "litter");
  await o.choose("What else does it do?", "Litter and dumping detection");
  await o.choose("How long", "For a fixed time");
  await o.type("For how long?", "7");
  await o.press("Continue", /Who can look/);
  await o.choose("police", "Only if they ask in writing");
  await o.type("Which law lets the police get the data?", "Code of Criminal Procedure, article 126nda");
  await o.choose("Who else", "Its maker or repairer");
  await o.type("What is its name?", "Clear Systems Ltd");
  await o.press("Continue", /Choice and risks/);
  await o.choose("avoid", "Yes");
  await o.type("How?", "Take Mill Street, 90 m to the east.");
  await o.choose("harm", "Not yet, or not published");
  await o.type("When will the assessment be public?", day(15));
  await o.press(/Continue|Check what/, /Who answers for it/);
  await o.type("The name of the office", "Watervliet, public space office");
  await o.type("Where can people ask?", "privacy@watervliet.example");
  await o.choose("On which ground?", "Official authority");
  await o.type("Which law and article?", "Municipalities Act, article 151c");
  await o.choose("Who stores the data?", "In the city's cloud");
  await o.press("Check what people will read", /This is what people will read[^]*7\sdays[^]*Clear Systems Ltd[^]*Assess the impact/);
  await sign(o);
  await o.look();
  // Half a second for a letter, 200 words a minute for every word of every page, and three seconds for each step.
  const minutes = (o.did.letters / 2 + (o.did.typed + o.did.chosen + o.did.pressed) * 3) / 60 + o.did.words / 200;
  t.diagnostic(`${JSON.stringify(o.did)}: about ${minutes.toFixed(1)} minutes by that model`);
  assert.ok(o.did.typed <= 25, `${o.did.typed} typed values, want at most 25`);
});

test("a longer retention shows what it weakens", async (t) => {
  const [o] = await sit(t, "change");
  await o.press(/Change\s*: Station Square cameras$/, /What do you want to change/);
  await o.press(/Change\s*: How long/, /What is recorded/);
  await o.type("For how long?", "twee");
  await o.press("Continue", /1 answer needs another look/);
  await o.type("For how long?", "28");
  await o.press("Continue", /Weakens[^]*28\sdays instead of 7/);
  await o.type("What is your reason?", "One in four reports reaches us in the second week.");
  await o.press("Check what people will read", /You weaken 1 promise[^]*Everything that you sign[^]*· Notice/);
  await o.type("Passphrase", "wrong");
  await o.press("Sign and publish", /does not open your key/);
  await sign(o);
});

test("the assessment that is owed", async (t) => {
  const [o, page] = await sit(t, "assessment");
  await o.press(/Start\s*: Assess the impact/, /What is assessed/);
  await o.choose("written already", "No, guide me through it");
  await o.press("Continue", /Why is it needed/);
  await o.type("Which problem", "Thefts at the station doubled in a year.");
  await o.type("What else did you try", "Better light did not help.");
  await o.press("Continue", /Who was heard/);
  await o.choose("Whom", "Residents");
  await o.type("What did they say", "They asked for a way without cameras.");
  await o.press("Continue", /What must be true/);
  for (const criterion of ["It solves", "No way", "People are told"]) await o.choose(criterion, "Met");
  await o.press("Continue", /What could go wrong/);
  await o.choose("are used", "Staff look up somebody they know");
  for (const stage of ["collected", "sent", "stored", "shared", "erased"]) await o.choose(stage, "None of these");
  await o.press("Continue", /How often/);
  await o.choose("How often", "Every year");
  await o.choose("How bad", "It frightens or shames them");
  await o.type("What do you do", "Two people log in together.");
  await o.choose("What is left", "A small risk");
  await o.press("Continue", /Who decides/);
  await o.choose("advise", "Go ahead");
  await o.type("Which office or company", "The privacy office");
  await o.choose("Who is that", "Another office");
  await o.press("Continue", /What will people be told/);
  await o.press("Check what people will read", /Thefts at the station[^]*Two people log in together/);
  await o.unfold("Change an answer");
  await o.press("Staff look up somebody", /How often/);
  await o.type("What do you do", "Every look is logged.");
  await o.press(/Continue|Check what/, /./);
  await page.goto(page.url().replace(/ask\/.*/, "check"));
  assert.doesNotMatch(await page.locator("main").textContent(), /log in together|your own words/, "the summary must follow the answers");
  await sign(o);
  await o.press("My desk", /Nothing is late/);
});

test("a spreadsheet is completed in a table", async (t) => {
  const [o, page] = await sit(t, "table");
  await o.press("Bring a file", /Bring what you have/);
  const rows = "Naam;Doel;Sinds\nBridge control;Opens the bridge.;2021\nBin routes;Plans the rounds of the bin lorries.;March 2019\n" +
    "Facial recognition;Opens the door.;2022\nFerry times;Plans the ferry.;2020\n";
  await page.getByLabel("Choose a file").setInputFiles({ name: "ours.csv", mimeType: "text/csv", buffer: Buffer.from(rows) });
  await o.press("Continue", /What may the public see/);
  for (const [label, value] of [["What kind of system", "algorithm"], ["Naam", "name"], ["Doel", "summary"], ["Sinds", "start"]]) {
    await page.getByRole("combobox", { name: label }).selectOption(value);
  }
  await o.press("Show what my changes do", /Rows used\s+4/);
  for (const question of await page.locator("fieldset.needed:has([name^='rows.'])").all()) {
    await question.getByText(/Facial recognition/.test(await question.locator("legend").innerText()) ? /^No, or/ : /^Yes/).first().click();
  }
  await o.press("Continue", /You can sign this now/);
  await o.press("First answer what the file does not say", /0 of 4 drafts are complete/);
  for (const name of [/Bridge/, /Bin/, /Facial/]) await page.getByRole("row", { name }).getByRole("combobox").first().selectOption({ index: 1 });
  await o.press("Save these answers", /Go on with only the rows that have this answer \(3\)/);
  await o.press("Go on with only", /0 of 3 drafts are complete/);
  const all = page.getByRole("row", { name: /All rows/ });
  for (const menu of await all.getByRole("combobox").all()) await menu.selectOption({ index: 1 });
  await o.press("Save these answers", /drafts are complete/);
  await all.getByText("Tick all that apply").click();
  for (const kind of ["Name", "Health"]) await all.getByLabel(kind).first().check();
  await o.press("Save these answers", /drafts are complete/);
  assert.equal(await all.getByText("Tick all that apply").count(), 0);
  await o.press("No time?", /Facial recognition: Its name or description mentions/);
  await o.look();
});

test("the other pages, also from right to left", async (t) => {
  const [o, page] = await sit(t, "other");
  for (const path of ["records", "complaints", "new/service", "new/none", "new/promise", "new/incident", "drafts/change-dep-1-2/ask/details-1", "change/dep/1?page=texts", "nowhere",
    "language/ar", "change/dep/1", "drafts/change-dep-1-2/ask/sees"]) {
    await page.goto(input.desk + path);
    await o.look();
  }
  assert.equal(await page.getAttribute("html", "dir"), "rtl");
  await page.goto(input.desk + "language/en");
});

test("a newcomer asks to join", async (t) => {
  const [o, page] = await sit(t, "join");
  await page.goto(input.newcomer);
  await o.type("Your node's address, or your invitation", input.invitation);
  const clickAgain = (button) => button.dispatchEvent(new MouseEvent("click", { detail: 2, bubbles: true, cancelable: true }));
  assert.equal(await page.locator("main form button").first().evaluate(clickAgain), false, "a double-click sends the form twice");
  await o.press("Continue", /What is your city called/);
  await o.type("What is your city called?", "Skarhaven");
  await o.type("Passphrase", input.passphrase);
  await o.type("Once more", input.passphrase);
  await o.press("Ask to join", /Recovery sheet/);
  await o.press("I have printed it", /(\d{5}\s+){6}/);
  await o.look();
});

test("a colleague gives the second signature", async (t) => {
  const [o, page] = await sit(t, "second");
  await page.goto(input.colleague + "waiting");
  await o.press("Sign and publish", /You have signed/);
  await o.look();
});

test("another page on this machine can't use the desk", async (t) => {
  const page = await open(t);
  await page.goto(input.node + "/healthz");
  const answered = page.waitForResponse((r) => r.request().method() === "POST");
  await page.evaluate((action) => {
    const form = Object.assign(document.createElement("form"), { method: "post", action });
    document.body.append(form);
    form.submit();
  }, input.desk + "drafts/ours/discard");
  assert.equal((await answered).status(), 403);
});
