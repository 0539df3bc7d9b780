// Runs the specification's vectors of files, and wants Go's closing lines word for word.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { pathToFileURL } from "node:url";
import { choose, input, open } from "./browser.js";

const verdicts = { proved: "true", if: "true", alone: "true", failed: "false", unknown: "could not tell", notfinal: "could not tell" };

test("verifier.html", async (t) => {
  const page = await open(t, { offline: true });
  let keysBefore;
  for (const v of input.vectors) {
    await t.test(`${v.kind}: ${v.name}`, async () => {
      const keys = v.root ?? v.trust;
      if (keys !== keysBefore) await page.goto(pathToFileURL(input.page).href); // It remembers a root.json.
      keysBefore = keys;
      await page.evaluate((now) => void (Date.now = () => now), v.now ? Date.parse(v.now) : 0);
      const said = await choose(page, ...[v.file, keys].map((path) => ({ name: "file", mimeType: "text/plain", buffer: readFileSync(path) })));
      assert.equal(verdicts[said.split(":")[0]], v.verdict.replace("refused", "could not tell"), said);
      const day = /saw version 1 in the log on (.*?\d{4})/.exec(said)?.[1];
      assert.equal(day && Date.parse(day + " 12:00 UTC"), v.date && Date.parse(v.date));
      assert.deepEqual(await page.locator(".cp-headline, .cp-closing li > span").allTextContents(), v.lines ?? []);
    });
  }
});
