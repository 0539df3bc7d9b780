// Presses what docs/officer.md tells an officer to press, and takes that guide's screenshots.
// The command stands over TestOfficersGuideInABrowser. All data are invented.

import assert from "node:assert/strict";
import { test } from "node:test";
import { input, open } from "./browser.js";

const rows = `Name,Description,Status,Start date,Internal note
Parking permit check,Compares an application with the address register.,In use,2023-04-17,Ask the second floor
Bin level forecast,Predicts which waste containers will be full.,Pilot,2025-09-22,Budget is open
Pothole finder,Finds damage in photographs of roads.,Pilot,2026-02-16,Renew in spring
`;
const table = { name: "register.csv", mimeType: "text/csv", buffer: Buffer.from(rows) };
const width = 1280;
const margin = 16;

async function sit(t, desk) {
  const page = await open(t, { viewport: { width, height: 400 }, locale: "en-GB", reducedMotion: "reduce" });
  await page.goto(desk);
  return page;
}

async function press(page, name, then) {
  const control = page.getByRole("button", { name }).or(page.getByRole("link", { name })).first();
  await Promise.all([page.waitForEvent("load"), control.click()]);
  assert.match(await page.locator("main").innerText(), then);
}

/** picture saves the page from the element first down to the element last. Both must be there even if no pictures are wanted. */
async function picture(page, name, { first = page.locator("body"), last = page.locator("main") } = {}) {
  const top = await first.evaluate((e) => e.getBoundingClientRect().top + scrollY);
  const bottom = await last.evaluate((e) => e.getBoundingClientRect().bottom + scrollY);
  if (!input.pictures) return;
  await page.mouse.move(0, 0);
  await page.evaluate(() => document.activeElement.blur());
  const y = Math.max(0, top - margin);
  const clip = { x: 0, y, width, height: bottom + margin - y };
  await page.screenshot({ path: `${input.pictures}/officer-${name}.png`, fullPage: true, clip });
}

test("a newcomer sees her table as a register", async (t) => {
  const page = await sit(t, input.newcomer);
  const folder = page.getByLabel("Folder for your drafts");
  const proposed = await folder.inputValue();
  await folder.fill("Documents/Cityproof"); // The picture must show no path of this machine.
  await page.locator("input[type=file]").setInputFiles(table);
  await picture(page, "welcome");
  await folder.fill(proposed);
  await press(page, "Start the trial", /What may the public see/);
  await page.getByLabel("What kind of system").selectOption("algorithm");
  await press(page, "Continue", /Parking permit check/);
});

test("an officer publishes her table", async (t) => {
  const page = await sit(t, input.desk);
  await press(page, "Bring a file", /Bring what you have/);
  await page.getByLabel("Choose a file").setInputFiles(table);
  await press(page, "Continue", /What may the public see/);

  await page.getByLabel("What kind of system").selectOption("algorithm");
  await page.getByRole("combobox", { name: "Internal note" }).selectOption({ label: "Keep private" });
  for (const question of await page.locator("fieldset.needed:has([name^='rows.'])").all()) {
    await question.getByText("Yes", { exact: true }).click();
  }
  await press(page, "Show what my changes do", /What is left out, and why/);
  await picture(page, "columns");
  await press(page, "Continue", /You can sign this now/);

  await press(page, "First answer what the file does not say", /0 of 3 drafts/);
  await picture(page, "questions");
  await press(page, "No time?", /Parking permit check/);

  await page.getByLabel("Passphrase").fill(input.passphrase);
  await picture(page, "sign", { first: page.getByRole("heading", { name: "The rows that you sign" }), last: page.locator("#sign") });
  await press(page, "Sign and publish", /It is public/);

  await press(page, "See the public page", /./);
  for (const end = Date.now() + 90_000; !(await page.getByRole("heading", { name: "Parking permit check" }).count()); ) {
    assert.ok(Date.now() < end, "the node's index reaches the record");
    await page.waitForTimeout(100);
    await page.reload();
  }
  assert.doesNotMatch(await page.content(), /second floor/, "the private column stays private");
  await picture(page, "public", { last: page.getByText("Check in this browser").first() });
});
