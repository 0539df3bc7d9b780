// Signs a table with thousands of long rows, and then an update that changes each of them. She scrolls through both reviews.

import assert from "node:assert/strict";
import { test } from "node:test";
import { input, open, overflow } from "./browser.js";

/** scrollThrough runs in a page. It goes to the end in some steps, and returns the longest time that one took to be drawn. */
async function scrollThrough(steps) {
  let longest = 0;
  for (let step = 1; step <= steps; step++) {
    const began = performance.now();
    scrollTo({ top: (document.documentElement.scrollHeight * step) / steps, behavior: "instant" });
    await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
    longest = Math.max(longest, performance.now() - began);
  }
  return Math.round(longest);
}

test("a long review is scrolled and signed", async (t) => {
  const page = await open(t, { viewport: { width: 1280, height: 800 }, locale: "en-GB" });
  page.setDefaultTimeout(600_000);
  const milliseconds = {};
  const timed = async (name, work) => {
    const began = performance.now();
    await work();
    milliseconds[name] = Math.round(performance.now() - began);
  };
  // A search by role would take longer than the page does.
  const press = (name) => Promise.all([page.waitForEvent("load"), page.locator("button.button", { hasText: name }).first().click({ noWaitAfter: true })]);
  const choose = async (rows) => {
    await page.goto(`${input.desk}bring`);
    await page.locator("#file").setInputFiles({ name: "tools.csv", mimeType: "text/csv", buffer: Buffer.from(rows) });
  };

  async function readAndSign(year, lastWords) {
    assert.equal(await page.locator(".review [name=confirm]:checked").count(), input.rows);
    assert.match(await page.locator(".review > li").last().textContent(), lastWords);
    assert.deepEqual(await page.evaluate(overflow), []);
    milliseconds[`${year}: the slowest of 200 steps of scrolling`] = await page.evaluate(scrollThrough, 200);

    const saved = page.waitForResponse((answer) => answer.url().includes("/ticks?"));
    await timed(`${year}: a tick`, () => page.locator(".review [name=confirm]").last().uncheck());
    assert.equal((await saved).status(), 204);
    await page.goto(year === "first" ? page.url() : `${input.desk}update`);
    assert.equal(await page.locator(".review [name=confirm]:checked").count(), input.rows - 1, "the desk has kept that tick");
    await page.locator(".review [name=confirm]").last().check();

    if (year !== "first") await page.locator("#reason").fill("The yearly review.");
    await page.locator("#passphrase").fill(input.passphrase);
    await timed(`${year}: signing`, () => press("Sign and publish"));
    assert.match(await page.locator("main").innerText(), /It is public/);
  }

  await choose(input.first);
  await press("Continue");
  await page.getByLabel("What kind of system").selectOption("algorithm");
  for (const question of await page.locator("fieldset.needed:has([name^='rows.'])").all()) await question.getByText("Yes", { exact: true }).click();
  while (page.url().endsWith("/bring") || page.url().endsWith("/columns")) await timed("first: the page", () => press("Continue"));
  await readAndSign("first", new RegExp(`Sorts post ${input.rows}\\..*Shelf ${input.rows - 1}`, "s"));

  await choose(input.next);
  await timed("update: the page", () => press("Continue"));
  await readAndSign("update", new RegExp(`post.*mail.*${input.rows}\\..*Shelf ${input.rows - 1}`, "s"));
  t.diagnostic(JSON.stringify(milliseconds));
});
