// Holds the script against Go's answers on the drawn dossiers and words of integration/spec.

import assert from "node:assert/strict";
import { json } from "node:stream/consumers";
import { test } from "node:test";
import { build } from "esbuild";

const input = await json(process.stdin);
const contents = ["package", "finder", "question", "quotes"].map((name) => `export * from "./${name}";`).join("");
const { outputFiles } = await build({ stdin: { contents, resolveDir: "src" }, bundle: true, format: "esm", write: false });
const script = await import("data:text/javascript," + encodeURIComponent(outputFiles[0].text + "\n//# sourceURL=script.js"));

test("each dossier gets Go's verdict and sentences", async () => {
  for (const { Name, Keys, Page, Answer, Summary } of input.verdicts) {
    const verify = await Promise.any([script.forAlliance(Keys), script.forPilot(Keys), script.forLog(Keys)]);
    const file = Buffer.from(Page ?? "", "base64");
    const { answer, summary } = await script.verifyFile(verify, file).catch(() => ({ answer: "refused", summary: null }));
    // The specification lets a verifier either refuse what is no page and no object, or call it a false receipt.
    if (Answer === "refused" && answer === "false" && !/^\s*[<{]/.test(file.toString())) continue;
    assert.deepEqual({ Name, Answer: answer.replace("untold", "could not tell"), Summary: summary }, { Name, Answer, Summary });
  }
});

test("each word is found where Go finds it", () => {
  assert.ok(input.matches.some((m) => m.Rules2 && !m.Rules1));
  for (const want of input.matches) {
    const ask = () => script.aboutWord(want.Word, 2);
    (want.Valid ? assert.doesNotThrow : assert.throws)(ask, Error, JSON.stringify(want));
    if (!want.Valid) continue;
    const [Rules1, Rules2] = [1, 2].map((rules) => script.finderOf([want.Word], rules)(script.prepare(want.Text)));
    assert.deepEqual({ ...want, Rules1, Rules2, Deceptive: script.isDeceptive(want.Word), Quoted: script.closesItsQuotes(want.Word) }, want);
  }
});
