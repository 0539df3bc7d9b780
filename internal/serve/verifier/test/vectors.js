// Runs the specification's vectors of the kinds that a browser checks.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { pathToFileURL } from "node:url";
import { choose, input, open } from "./browser.js";

const read = (name) => readFileSync("../../../docs/spec/vectors/" + name);
const verdicts = { proved: "true", if: "true", alone: "true", failed: "false", unknown: "could not tell", notfinal: "could not tell" };

test("verifier.html", async (t) => {
  const page = await open(t, { offline: true });
  for (const v of JSON.parse(read("index.json")).filter((v) => ["receipt", "date", "last-word"].includes(v.kind))) {
    await t.test(v.file, async () => {
      await page.goto(pathToFileURL(input.page).href);
      const said = await choose(page, ...[v.file, v.root ?? v.trust].map((name) => ({ name: "file", mimeType: "text/plain", buffer: read(name) })));
      assert.equal(verdicts[said.split(":")[0]], v.verdict, said);
      const day = /saw version 1 in the log on (.*?\d{4})/.exec(await page.locator(".cp-verdict").textContent())?.[1];
      assert.equal(day && Date.parse(day + " 12:00 UTC"), v.date && Date.parse(v.date));
    });
  }
});
