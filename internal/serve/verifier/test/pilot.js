// Tries a record's page in the pilot of integration/leave_pilot_test.go.

import assert from "node:assert/strict";
import { test } from "node:test";
import { input, open, violations } from "./browser.js";

test("a pilot's proof holds, and is not green", async (t) => {
  const page = await open(t);
  await page.goto(input.record);
  for (const line of ["#proof", "#whole"]) {
    await page.locator(`${line} button`).click();
    await page.locator(`${line}:not([data-state=unchecked], [data-state=checking])`).waitFor();
    assert.match(await page.locator(line).innerText(), /nobody independent has witnessed it/);
    assert.equal(await page.locator(line).getAttribute("data-state"), "alone");
  }
  const script = await page.evaluate(() => performance.getEntriesByType("resource").find((e) => e.name.endsWith("/pilot.js")).encodedBodySize);
  assert.ok(script <= 15 * 1024, `the checker has ${script} bytes`);
  assert.deepEqual(await violations(page), []);
});
