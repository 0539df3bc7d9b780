// Saves the proof of a record as a reader does, for a release that is being frozen.

import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { test } from "node:test";
import { download, input, open, outcome, press } from "./browser.js";

test("a reader saves the proof of a record", async (t) => {
  const page = await open(t);
  await page.goto(input.record);
  await press(page, "Check in this browser");
  assert.match(await outcome(page), /^if: /);

  const proof = await download(page, page.getByRole("button", { name: "Save the proof" }));
  writeFileSync(input.file, proof.buffer);
});
