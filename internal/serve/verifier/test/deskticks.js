// Signs a first table and its update, with a row of each kind, and checks each page that has ticks or leads to them.

import assert from "node:assert/strict";
import { test } from "node:test";
import { input, open, overflow, violations } from "./browser.js";

const long = "It compares each application with the address register, and lists those that a clerk should read before the permit is sent.";
const tool = (n, text = `Sorts the post of office ${n}.`, note = "") => `Tool ${n};${text};${n === 2 ? "7 days" : "1 year"};K-${n}x;${note}\n`;
const table = (rows) => `Name;Description;Retention;Shelf;Note\n${rows.join("")}`;
const first = [tool(1, long), ...[2, 3, 4, 5, 6, 7, 8, 9, 10, 11].map((n) => tool(n)), tool(12, "Links tips to their sources.", "Undercover")];
const next = [tool(1, long.replace("a clerk", "two clerks")), first[1].replace("7 days", "90 days"), tool(3, "Reads the mail.", "Ask legal first"),
  ...first.slice(4), tool(13, long), tool(14)];

test("an officer ticks the rows of a table and of its update", async (t) => {
  const page = await open(t, { viewport: { width: 1280, height: 800 }, locale: "en-GB" });
  const faults = [];
  async function check(name) {
    for (const width of [360, 1280]) {
      await page.setViewportSize({ width, height: 800 });
      faults.push(...(await page.evaluate(overflow)).map((f) => `${name}, ${width} px: ${f}`));
      if (input.pictures) await page.screenshot({ path: `${input.pictures}/${name}-${width}.png`, fullPage: true });
    }
    faults.push(...(await violations(page)).map((f) => `${name}: ${f}`));
  }
  const press = (name) => Promise.all([page.waitForEvent("load"), page.getByRole("button", { name }).or(page.getByRole("link", { name })).first().click()]);
  const box = (name) => page.getByRole("checkbox", { name, exact: true });
  async function bring(rows) {
    await page.goto(`${input.desk}bring`);
    await page.getByLabel("Choose a file").setInputFiles({ name: "tools.csv", mimeType: "text/csv", buffer: Buffer.from(table(rows)) });
    await press("Continue");
  }
  async function sign() {
    await page.getByLabel("Passphrase").fill(input.passphrase);
    await press("Sign and publish");
    assert.match(await page.locator("h1").innerText(), /It is public/);
  }

  await bring(first);
  await page.getByLabel("What kind of system").selectOption("algorithm");
  for (const question of await page.locator("fieldset.needed:has([name^='rows.'])").all()) await question.getByText("Yes", { exact: true }).click();
  await check("columns");
  while (!page.url().endsWith("/check")) await press("Continue");
  assert.deepEqual([await box("Tool 1").isChecked(), await box("Tool 12").isChecked()], [true, false]);
  await check("first");
  await sign();

  await bring(next);
  await page.getByLabel("What is your reason?").fill("The yearly review.");
  await press("Tick all");
  assert.deepEqual([await box("Tool 14").isChecked(), await box("Tool 3").isChecked()], [true, false]);
  await box("Withdraw: Tool 4").check();
  await page.getByText("Rows that your town has kept private").click();
  await check("update");
  await sign();
  await check("done");

  await press("My desk");
  await check("home");
  await press("Rows that wait for you: 1");
  assert.match(await page.locator(".review").first().innerText(), /Ask legal first/);

  await page.goto(`${input.desk}language/ar?back=update`);
  await check("arabic");
  assert.deepEqual(faults, []);
});
