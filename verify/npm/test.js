import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { forAlliance, forLog } from "@cityproof/verify";

const read = (name) => readFileSync("../../integration/testdata/frozen/" + name, "utf8");

for (const { name, root, trust, receipt, replace = ["", ""], want } of JSON.parse(readFileSync("../testdata/cases.json", "utf8"))) {
  test(name, async () => {
    const verify = await (root ? forAlliance(read(root)) : forLog(read(trust)));
    const { answer, declaration } = await verify(Buffer.from(read(receipt).replace(...replace)));
    assert.equal(declaration ? `${declaration.city} ${declaration.subject}` : answer, want);
    assert.ok(!declaration || declaration.body.language);
  });
}
