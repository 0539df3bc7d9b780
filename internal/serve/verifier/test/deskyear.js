// Walks through an officer's year, from the first start to the record of processing activities, and
// counts the pages and the words that she reads. She uses nothing but the browser.

import assert from "node:assert/strict";
import { test } from "node:test";
import { strFromU8, unzipSync } from "fflate";
import { download, input, open, overflow, violations } from "./browser.js";

const heads = "Naam verwerking;Omschrijving;Leverancier;Bewaartermijn;Grondslag\n";
const register = `${heads}Market cameras;They film the market, for public order.;Oogwacht BV;28 dagen;Gemeentewet art. 151c
Harbour cameras;They film the quay.;Oogwacht BV;7 dagen;Gemeentewet art. 151c
Station cameras;They film the bicycle shed.;Kijk BV;7 dagen;Gemeentewet art. 151c
`;
const changed = register.replace("28 dagen", "45 dagen").replace("Kijk BV", "Zicht BV");

/** answers has the officer's answer to each question that her file leaves open. */
const answers = [
  [/What is it for/, /Safety and security/],
  [/On which day/, "?"],
  [/make out/, /^Yes/],
  [/What else does it do/, /^Nothing/],
  [/Can the police/, /No, never/],
  [/Who else gets/, /Nobody/],
  [/avoid/, /^No/],
  [/harm/, /Not yet/],
  [/When will the assessment/, new Date(Date.now() + 30 * 86_400_000).toISOString().slice(0, 10)],
  [/name of the office/, "Public space office"],
  [/Where can people ask/, "privacy@city.example"],
  [/On which ground/, /Official authority/],
  [/Who stores/, /cloud/],
  [/which country/, "Netherlands"],
  [/computer decide/, /^No/],
  [/Who collects/, /city|government/i],
  [/Who holds the data/, /city|government/i],
  [/sensitive/, /^No/],
  [/weigh on people/, /Moderate/],
  [/Where does it work/, /[Pp]ublic space/],
];

const plain = (text) => text.replace(/\s+/g, " ");

/** shownWords runs in a page. It counts a closed menu by the option that it shows. The rows of a review are her own, and count apart. */
function shownWords(ofReview) {
  const count = (text) => text.split(/\s+/).filter((word) => /[\p{L}\p{N}]/u.test(word)).length;
  const walker = document.createTreeWalker(document.querySelector("main"), NodeFilter.SHOW_TEXT);
  let words = 0;
  while (walker.nextNode()) {
    const e = walker.currentNode.parentElement;
    const isShown = e.matches("option") ? e.selected && e.closest("select").checkVisibility() : e.checkVisibility() && !e.closest(".hidden");
    if (isShown && Boolean(e.closest(".review")) === ofReview) words += count(walker.currentNode.data);
  }
  return words;
}

/** reader counts each page before the officer leaves it, under the part of her year that she is in. */
function reader(page) {
  const parts = {};
  const faults = [];
  let part;
  async function read() {
    const title = await page.locator("h1").textContent();
    for (const width of [360, 1280]) {
      await page.setViewportSize({ width, height: 800 });
      faults.push(...(await page.evaluate(overflow)).map((f) => `${title}, ${width} px: ${f}`));
      if (input.pictures) await page.screenshot({ path: `${input.pictures}/${part}-${parts[part].pages}-${width}.png`, fullPage: true });
    }
    faults.push(...(await violations(page)).map((f) => `${title}: ${f}`));
    parts[part].pages++;
    parts[part].words += await page.evaluate(shownWords, false);
    parts[part].reviewed += await page.evaluate(shownWords, true);
  }
  return {
    parts, faults, read,
    begin(name) {
      part = name;
      parts[part] = { pages: 0, words: 0, reviewed: 0 };
    },
    async press(name, then) {
      await read();
      const control = page.getByRole("button", { name }).or(page.getByRole("link", { name })).first();
      await Promise.all([page.waitForEvent("load"), control.click()]);
      assert.match(plain(await page.locator("main").innerText()), then);
    },
  };
}

/** answerAll gives all rows her answer to each question of the page. */
async function answerAll(page) {
  for (const field of await page.locator("tr.all :is(input, select)").all()) {
    const question = await field.getAttribute("aria-label");
    const [, answer] = answers.find(([asked]) => asked.test(question)) ?? assert.fail(`she has no answer to: ${question}`);
    if (typeof answer === "string") {
      await field.fill(answer);
      continue;
    }
    const options = await field.locator("option").allTextContents();
    await field.selectOption({ label: options.find((o) => answer.test(o)) ?? assert.fail(`${question} offers ${options}`) });
  }
}

test("an officer keeps her spreadsheet, signs its difference, and files her record", async (t) => {
  const page = await open(t, { viewport: { width: 1280, height: 800 }, locale: "en-GB" });
  const she = reader(page);
  const passphrase = () => page.getByLabel("Passphrase of your key").first().fill(input.passphrase);
  const bring = async (part, rows, then) => {
    await she.press("Bring a file", /Bring what you have/);
    she.begin(part);
    await page.getByLabel("Choose a file").setInputFiles({ name: "register.csv", mimeType: "text/csv", buffer: Buffer.from(rows) });
    await she.press("Continue", then);
  };

  she.begin("start");
  await page.goto(input.desk);
  await page.getByLabel("Your node's address").fill(input.node);
  await page.getByLabel("Folder for your drafts").fill(input.folder);
  await she.press("Continue", /fingerprint/);
  assert.equal((await page.locator(".groups").innerText()).split(/\s+/).join(" ").trim(), input.fingerprint);
  await she.press("It is the same", /Make your key/);
  await passphrase();
  await page.getByLabel("Once more").first().fill(input.passphrase);
  await she.press("Make your key", /Recovery sheet/);
  await she.press("I have printed it", /You can write, but not sign/);
  const mailed = await fetch(input.operator, { method: "POST", body: await page.locator("#public").innerText() });
  assert.ok(mailed.ok, "the operator accepts the key that she has mailed");
  await she.press("See whether it is accepted", /You can sign/);

  await bring("first", register, /What may the public see/);
  await page.getByLabel("What kind of system").selectOption("camera");
  for (const question of await page.locator("fieldset.needed:has([name^='rows.'])").all()) await question.getByText("Yes", { exact: true }).click();
  await she.press("Continue", /You can sign this now/);
  await she.press("First answer what the file does not say", /0 of 3 drafts/);
  she.begin("complete");
  while (await page.locator("tr.all").count()) {
    await answerAll(page);
    await she.press("Save these answers", /drafts are complete/);
    assert.ok(she.parts.complete.pages < 15, "the questions end");
  }
  await she.press("Check and sign", /Market cameras/);
  await passphrase();
  await she.press("Sign and publish", /It is public/);

  await bring("again", changed, /Weakens.*was 28 days now 45 days.*was Kijk BV now Zicht BV/);
  await page.getByLabel("What is your reason?").fill("The council has decided so.");
  await passphrase();
  await she.press("Sign and publish", /It is public/);

  await she.press("Filings", /Art\w*\.? 30/);
  she.begin("filing");
  await she.press(/processing activities/i, /Entries: 3/);
  await she.read();
  const workbook = await download(page, page.getByRole("link", { name: "Download the workbook" }));
  const cells = plain(Object.values(unzipSync(workbook.buffer)).map((file) => strFromU8(file)).join(""));
  for (const value of ["Market cameras", "45 days", "Harbour cameras", "7 days", "Public space office", "Gemeentewet art. 151c"]) {
    assert.ok(cells.includes(value), `the record has ${value}`);
  }
  assert.ok(!cells.includes("28 days"), "the record has not the old period");

  t.diagnostic(JSON.stringify(she.parts));
  assert.deepEqual(she.faults, []);
  for (const [name, most] of Object.entries(input.most)) {
    const { pages, words, reviewed } = she.parts[name];
    assert.ok(pages <= most.pages && words <= most.words, `${name}: ${words} words on ${pages} pages`);
    assert.ok(reviewed <= (input.mostReviewed[name] ?? 0), `${name}: ${reviewed} words in the rows of reviews`);
  }
});
