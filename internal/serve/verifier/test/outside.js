// Tries the proof line of a lone log whose witnesses have signed one record, and not yet the next.

import assert from "node:assert/strict";
import { test } from "node:test";
import { input, open, outcome, press } from "./browser.js";

test("the proof line names outside witnesses", async (t) => {
  const page = await open(t);
  async function check(url) {
    await page.goto(url);
    await press(page, "Check in this browser");
    return outcome(page);
  }
  assert.match(await check(input.final), /^alone: .*seen by 2 of 2 outside witnesses.*rests on lite\.example\/w, omni\.example\/w\./);
  assert.match(await check(input.early), /^notfinal: .*0 of 2 outside witnesses/);
});
