import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { at, forAlliance, forLog, forPilot, verifyFile } from "@cityproof/verify";

const read = (name) => readFileSync("../../integration/testdata/frozen/" + name, "utf8");

const utf16 = (text) => Buffer.from("\ufeff" + text.replaceAll("\n", "\r\n") + "\r\n", "utf16le");
const savings = {
  "as written": (text) => Buffer.from(text),
  "by Notepad": (text) => Buffer.from("\ufeff" + text.replaceAll("\n", "\r\n")),
  "by PowerShell": utf16,
  "in UTF-16BE": (text) => utf16(text).swap16(),
  "with CR": (text) => Buffer.from(text.replaceAll("\n", "\r")),
  "with spaces at line ends": (text) => Buffer.from(text.replaceAll("\n", " \n")),
  "between blank lines": (text) => Buffer.from(`\n \n${text}\n\n`),
  "without a final newline": (text) => Buffer.from(text.trimEnd()),
};

for (const { name, root, trust, receipt, replace = ["", ""], want } of JSON.parse(readFileSync("../testdata/cases.json", "utf8"))) {
  test(name, async () => {
    const open = root ? forAlliance : forLog;
    await open(read(root ?? trust)); // A string will do too.
    for (const [how, save] of Object.entries(savings)) {
      const verify = await open(save(read(root ?? trust)));
      const { answer, declaration } = await verify(save(read(receipt).replace(...replace)));
      assert.equal(declaration ? `${declaration.city} ${declaration.subject}` : answer, want, how);
      assert.ok(!declaration || declaration.body.language);
    }
  });
}

const vector = (name) => readFileSync("../../docs/spec/vectors/" + name);

for (const { kind, root, trust, file, verdict, summary, headline, amendments, now } of JSON.parse(vector("index.json"))) {
  if (kind === "log") continue;
  test(file, async () => {
    const opening = trust ? forLog(vector(trust)) : forAlliance(vector(root)).catch(() => forPilot(vector(root)));
    const got = await opening.then((verify) => verifyFile(now ? at(verify, new Date(now)) : verify, vector(file))).catch(() => ({ answer: "refused" }));
    assert.equal(got.answer.replace("untold", "could not tell"), verdict);
    if (kind === "receipt") assert.equal((await (await opening)(vector(file))).answer, got.answer);
    if (headline) assert.equal(got.summary.headline, headline);
    if (amendments) assert.deepEqual(got.summary.amendments, amendments);
    if (!summary) return;
    const { claims, limits, unproved_page: isUnproved = false } = got.summary;
    assert.deepEqual(JSON.parse(JSON.stringify({ claims, limits }, (key, value) => (key === "text" ? undefined : value))), summary);
    assert.equal(isUnproved, limits.some((line) => line.kind === "page"));
  });
}

test("only forPilot takes a pilot", async () => {
  const root = readFileSync("../testdata/pilot-root.json");
  const receipt = readFileSync("../testdata/pilot.receipt", "utf8");
  await assert.rejects(forAlliance(root), /only forPilot/);
  await assert.rejects(forPilot(read("alliance-1/root.2.json")), /use forAlliance/);
  const verify = await forPilot(root);
  assert.equal((await verify(Buffer.from(receipt))).answer, "true");
  assert.equal((await verify(Buffer.from(receipt.replace('"language":"', '"language":"x')))).answer, "false");
});
