// Tries verifier.html with the files from standalone_test.go.

import assert from "node:assert/strict";
import { test } from "node:test";
import { pathToFileURL } from "node:url";
import { choose, download, input, open, outcome, press, violations, withoutEd25519, withoutMLDSA } from "./browser.js";

const file = (name, content = input.files[name]) => ({ name, mimeType: "text/plain", buffer: Buffer.from(content) });

test("verifier.html", async (t) => {
  const page = await open(t, { offline: true });
  await page.addInitScript(withoutMLDSA);
  await page.goto(pathToFileURL(input.page).href);
  const says = async (names, want) => assert.match(await choose(page, ...names.map((name) => file(name))), want);

  await t.test("it asks for the founding file, and shows Go's fingerprint of it", async () => {
    await says(["final"], /^unknown: .*root\.json/);
    await says(["root 1"], RegExp(`^if: All signatures fit. Proved, if ${input.fingerprint.match(/.{8}/g).join(" ")} is`));
    await press(page, "I have compared it");
    assert.match(await outcome(page), /^proved: True: .*4 of 4 witnesses/);
    assert.match(await page.locator(".cp-chain li").last().innerText(), /City of kanaalstad.*their own included/s);
    assert.deepEqual(await violations(page), []);
  });

  await t.test("a pilot is never green, and does not replace the confirmed alliance", async () => {
    await says(["pilot receipt", "pilot root"], /^alone: .*nobody independent has witnessed it(?!.*(I have compared it|1 of 1|the last step))/s);
    assert.equal(await page.locator(".cp-chain .is-proved").count(), 4);
    await says(["root 1"], /^unknown: /);
    await says(["final"], /^proved: /);
  });

  await t.test("it takes files that were mailed, but no changed letter", async () => {
    const windows = (text) => "\ufeff\r\n" + text.replaceAll("\n", "\r\n") + "\r\n";
    const utf16 = (text) => Buffer.from(windows(text), "utf16le");
    const forged = input.files.final.replace(/"language":"../, '"language":"eo');
    assert.notEqual(forged, input.files.final);
    for (const save of [windows, utf16, (text) => utf16(text).swap16(), (text) => text.replaceAll("\n", "\r"), (text) => text.trimEnd()]) {
      assert.match(await choose(page, file("a", save(input.files.final)), file("b", save(input.files["root 1"]))), /^proved: /);
      assert.match(await choose(page, file("a", save(forged))), /^failed: /);
    }
  });

  await t.test("it names the size of a file that is too large, and the limit", async () => {
    assert.match(await choose(page, file("large", Buffer.alloc(3_000_000, input.files.final))), /^unknown: .*3,000,000 bytes.*983,167.*large/s);
  });

  await t.test("it says in words what a city denied, and that it withdrew that", async () => {
    await says(["denial"], /^proved: .*may have been changed or withdrawn since.*Not used: predictive policing.*Since.*2040/i);
    await says(["denial", "denial withdrawn"], /^proved: .*withdrew “Not used: predictive policing”/i);
    await says(["denial withdrawn"], /^proved: .*withdrew “Not used: predictive policing”/i);
  });

  await t.test("a true verdict has none of the sender's words", async () => {
    const contents = { keys: input.files["root 1"], receipts: [{ name: "UNSIGNED.bat", text: input.files.final }] };
    const proof = `<script type="application/json" id="proof-file">${JSON.stringify(contents).replaceAll("<", "\\u003c")}</script>`;
    for (const sent of [file("proof.html", proof), file("UNSIGNED.bat", input.files.final)]) {
      assert.match(await choose(page, sent), /^proved: (?!.*UNSIGNED)/s);
      assert.match((await download(page, page.locator(".cp-proof-record button").first())).name, /^nl-kanaalstad-.*\.receipt$/);
    }
    assert.match(await choose(page, file("proof.html", proof)), /^proved: .*What this file shows when you open it was not checked/s);
    await says(["final"], /^proved: (?!.*when you open it)/s);
  });

  await t.test("a page to print has its verdict by the time that it has loaded", async () => {
    const paper = await open(t, { offline: true });
    await paper.addInitScript(() => addEventListener("load", () => (window.loaded ??= document.querySelector("main")?.textContent)));
    await paper.goto(pathToFileURL(input.toPrint).href);
    assert.match(await paper.evaluate(() => window.loaded), /Het logboek van .* bevat de ondertekende vermelding/);
  });

  await t.test("it shows a date only if Go proves it", async () => {
    for (const [name, { file: date, day }] of Object.entries(input.dates)) {
      const contents = { keys: input.files["root 1"], receipts: [{ name, text: input.files.dated, date }] };
      const said = await choose(page, file("proof.html", `<script type="application/json" id="proof-file">${JSON.stringify(contents)}</script>`));
      assert.match(said, day ? RegExp(`^proved: (?!.*Where no line).*in the log on ${day}`, "s") : /^proved: (?!.*in the log on).*Where no line says/s, name);
    }
  });

  await t.test("it carries a date past new witnesses as Go does", async () => {
    for (const [name, { page: proof, root, day, replaced }] of Object.entries(input.handovers)) {
      await page.reload();
      const said = await choose(page, file("proof.html", proof), file("root.json", root));
      if (replaced) assert.match(said, /^unknown: .*cityproof receipt renew/s, name);
      else assert.match(said, day ? RegExp(`^if: .*in the log on ${day}`, "s") : /^if: (?!.*in the log on)/s, name);
    }
  });

  await t.test("it ignores a root that another local file has stored", async () => {
    await page.addInitScript((file) => localStorage.setItem("cityproof.root", JSON.stringify({ file, confirmed: true })), input.files["root 1"]);
    await page.reload();
    await says(["final", "root 1"], /^if: /);
    await press(page, "I have compared it");
    assert.match(await outcome(page), /^proved: /);
  });

  await t.test("it does not keep a file's own keys for the next file", async () => {
    const fresh = await open(t, { offline: true });
    await fresh.goto(pathToFileURL(input.page).href);
    const contents = { keys: input.files["root 1"], receipts: [{ name: "a", text: input.files.final }] };
    assert.match(await choose(fresh, file("a.html", `<script type="application/json" id="proof-file">${JSON.stringify(contents)}</script>`)), /^if: Not confirmed/);
    assert.match(await choose(fresh, file("final")), /^unknown: .*root\.json/);
  });

  await t.test("it words each situation", async () => {
    for (const [name, want] of Object.entries({
      "three of four": /^proved: .*3 of 4 witnesses/,
      "two of four": /^notfinal: .*2 of 4 witnesses. 3 are needed/,
      "no authority": /^notfinal: .*nothing is proved/,
      "registry by two": /^unknown: .*change of witnesses/,
      "officer stopped": /^unknown: .*Get a new receipt/,
      "officer ends before": /^failed: .*No valid key/,
      "no ML-DSA": /^failed: .*wrong or missing/,
      "in doubt": /^proved: .*two different histories/,
      erased: /^unknown: .*no text/,
      expired: /^proved: .*had expired/,
      left: /^proved: .*has left/,
    })) await says([name], want);
    await says(["final", "no ML-DSA"], /^failed: .*wrong or missing.*no ML-DSA/);
    assert.match(await choose(page, file("holiday.jpg", "JFIF")), /^unknown: .*damaged or is no proof.*Ask its sender for the original/);
  });

  await t.test("it follows only a version that the old holders signed", async () => {
    await says(["final", "usurped"], /^changed: /);
    const evidence = JSON.parse((await download(page, page.getByText("Save as evidence"))).buffer);
    assert.deepEqual([evidence.root, evidence.remembered_root], [input.files.usurped, input.files["root 1"]]);
    await says(["root 2"], /^proved: /);
    await says(["root 1"], /^if: /);
    await says(["usurped"], /^changed: /);
    await press(page, "Forget the old one");
    assert.match(await outcome(page), /^if: /);
  });

  await t.test("a lone log is never green", () => says(["trust"], /^alone: Signed by nl-kanaalstad, seen by nobody else/));

  await t.test("it names a lone log's outside witnesses", async () => {
    await says(["quorum", "policy"], /^alone: .*seen by 3 of 4 outside witnesses.*rests on [^ ,]+\/witness, [^ ,]+\/witness, [^ ,]+\/witness\. /);
    assert.deepEqual(await violations(page), []);
    await says(["no quorum"], /^notfinal: .*3 of 4 outside witnesses. The file of keys asks for more/);
  });

  await t.test("it does not call a receipt of the first release forged", async () => {
    await says(["first receipt", "first trust"], /^alone: .*no longer believed. That part was not checked/);
    await says(["root 1"], /^unknown: .*Check the receipt with the city’s trust\.json/);
  });

  await t.test("it takes a dropped file, in Arabic", async () => {
    await page.locator("a[lang=ar]").click();
    await page.locator("[dir=rtl] #files:enabled").waitFor();
    await page.evaluate((content) => {
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(new File([content], "a.receipt"));
      document.body.dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true }));
    }, input.files.final);
    await outcome(page);
    await choose(page, file("root 1"));
    assert.match(await outcome(page), /^if: .*مُثبَت/);
  });

  await t.test("it needs no Ed25519 of the browser", async () => {
    await page.evaluate(withoutEd25519);
    await says(["final", "root 1"], /^if: /);
  });
});
