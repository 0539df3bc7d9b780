// Tries the proof line and the verify page of a running alliance, while the test plays the network and a lying node.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { pathToFileURL } from "node:url";
import { choose, download, input, insecureHost, open, outcome, press, violations, withoutMLDSA } from "./browser.js";

const record = `${input.site}/en/records/${input.record}`;
const receipts = /\.receipt$/;

async function check(page, url = record) {
  if (url) await page.goto(url);
  await press(page, "Check in this browser");
  return outcome(page);
}

/** rewrite changes the answers to some requests. */
function rewrite(page, url, change) {
  return page.route(url, async (route) => {
    const body = await change(await (await fetch(route.request().url())).text());
    await route.fulfill({ body }).catch(() => {}); // the check may have ended with another request
  });
}

/** flip changes the character after the first match. */
const flip = (pattern) => (s) => s.replace(RegExp(`(${pattern.source})(.)`), (...m) => m[1] + (m.at(-3) === "A" ? "B" : "A"));

const entriesOf = (page) => page.locator("#proof").evaluate((e) => JSON.parse(e.dataset.entries));
const receiptOf = (e) => `${input.site}/api/v1/receipts/${e.city}/${e.index}.receipt`;

test("a reader proves a mirrored record with the keyboard alone", async (t) => {
  const page = await open(t);
  const requests = [];
  page.on("request", (r) => requests.push(r.url()));
  await page.goto(record);
  assert.deepEqual(requests.filter((url) => /\.receipt|\.json|line\.js/.test(url)), [], "the proof's files wait for the click");
  async function enter(name) {
    for (let tabs = 0; (await page.evaluate(() => document.activeElement.textContent)) !== name; tabs++) {
      assert.ok(tabs < 50, `Tab does not reach "${name}"`);
      await page.keyboard.press("Tab");
    }
    await page.keyboard.press("Enter");
  }
  await enter("Check in this browser");
  assert.match(await outcome(page), /^if: /);
  await enter("I have compared it");
  assert.match(await outcome(page), /^proved: .*Signed by Kanaalstad, seen by/);
  await enter("Five steps");
  assert.equal(await page.locator(".cp-chain .is-proved:visible").count(), 5);
  assert.deepEqual(await violations(page, undefined, "#proof"), []);

  for (const how of ["as the browser is", "without native ML-DSA"]) {
    const times = [];
    for (let i = 0; i < 3; i++) {
      assert.match(await check(page), /^proved: (?!.*may be missing)/);
      times.push(await page.evaluate(() => Math.round(performance.getEntriesByName("proof")[0].duration)));
    }
    t.diagnostic(`root.json and ${(await entriesOf(page)).length} receipts, ${how}: ${times.join(", ")} ms`);
    await page.addInitScript(withoutMLDSA);
  }
  await page.clock.setFixedTime(Date.now() + 5 * 24 * 3600e3);
  assert.match(await check(page), /^proved: .*Newer changes may be missing/);
});

test("honest pages of other kinds are proved", async (t) => {
  const page = await open(t);
  assert.match(await check(page, record + "/revisions"), /^if: /);
  const versions = await page.locator('main a[href*="entry="], main a[href*="revision="]').evaluateAll((all) => all.map((a) => a.href.split("#")[0]));
  assert.ok(versions.length);
  for (const url of new Set(versions)) assert.match(await check(page, url), /^if: /, url);
  assert.match(await check(page, `${input.site}/r/${input.forked}`), /^if: .*two different histories.*Withdrawn/);
});

test("the records behind each overdue duty are proved", async (t) => {
  const page = await open(t);
  // A busy site answers 503, or lists the duties as they were before its last entries.
  async function load(url, ready = () => true) {
    for (const end = Date.now() + 90_000; ; await page.waitForTimeout(1000)) {
      const status = (await page.goto(url)).status();
      if (status === 200 && (await ready())) return;
      assert.ok(Date.now() < end, `${url} is not ready, and answers ${status}`);
    }
  }
  const links = page.locator('main a[href$="#proof-of"]');
  await load(`${input.site}/en/overdue`, async () => (await links.count()) > 1);
  const entries = new Set();
  for (const url of await links.evaluateAll((all) => all.map((a) => a.href.split("#")[0]))) {
    await load(url);
    assert.equal(await page.locator("#proof").count(), 0, `${url} offers a proof that would seem to prove the mark`);
    for (const entry of await page.locator('#proof-of a[href*="revision="]').evaluateAll((all) => all.map((a) => a.href))) entries.add(entry);
  }
  assert.ok(entries.size > 1);
  for (const url of entries) {
    await load(url);
    assert.match(await check(page, null), /^if: /, url);
  }
  t.diagnostic(`${entries.size} entries proved`);
});

test("a wrong byte in any part is false", async (t) => {
  const page = await open(t);
  await page.goto(record);
  const [own, ...linked] = await entriesOf(page);
  const use = linked.find((e) => e.subject.startsWith("use/"));
  for (const [name, entry, change, want] of [
    ["text", own, flip(/"value":"/), /The text is not.*Signed: \w{8}…/],
    ["text of a data use", use, flip(/"duration":"P/), /The text is not/],
    ["officer's signature", own, flip(/"sig":"/), /does not fit the log/],
    ["inclusion", own, flip(/\\nindex \d+\\n/), /does not fit the log/],
    ["log's Ed25519", own, flip(/"tlog_proof".*\/log (?=[^\\]{92}\\).{30}/), /signature of the city’s log/],
    ["log's ML-DSA", own, flip(/"tlog_proof".*\/log [^\\]{200}/), /signature of the city’s log/],
    ["witness", own, flip(/"tlog_proof".*\/witness .{30}/), /witnesses did not sign/],
    ["standing", own, flip(/\\"name\\":\\"/), /witnesses did not sign/],
    ["true receipt of another record", own, async () => (await fetch(receiptOf(use))).text(), /not made from what the city signed/],
  ]) {
    await page.unrouteAll();
    await rewrite(page, receiptOf(entry), change);
    assert.match(await check(page), RegExp("^failed: .*" + want.source), name);
  }
  assert.equal(await page.locator("#proof [role=alert]").count(), 1);
  assert.deepEqual(await violations(page, undefined, "#proof"), []);
  const evidence = JSON.parse((await download(page, page.getByText("Save as evidence"))).buffer);
  assert.deepEqual([evidence.page, evidence.shown[0], evidence.receipts[0].answer], [record, own, "false"]);
  assert.match(atob(evidence.receipts[0].base64), /"data_use":/);
});

test("true receipts do not prove a page that shows something else", async (t) => {
  const page = await open(t);
  for (const [name, change, want] of [
    ["another revision", (all) => all[0].revision++, /^failed: .*not made from/],
    ["another text of a linked record", (all) => (all[1].sha256 = all[0].sha256), /^failed: .*not made from/],
    ["another record than the address names", (all) => all.shift(), /^failed: .*not made from/],
    ["no data uses", (all) => all.splice(1), /^unknown: .*leaves out/],
  ]) {
    await page.goto(record);
    const entries = await entriesOf(page);
    change(entries);
    await page.locator("#proof").evaluate((e, s) => (e.dataset.entries = s), JSON.stringify(entries));
    assert.match(await check(page, null), want, name);
  }
});

test("a fault of the network is never false, and the reader can try again", async (t) => {
  const page = await open(t);
  await page.addInitScript(withoutMLDSA);
  await page.route(/line\.js/, (r) => r.abort());
  assert.match(await check(page), /^unknown: /);
  await page.unrouteAll();
  await page.route(receipts, () => {});
  await press(page, "Check in this browser");
  await press(page, "Stop");
  for (const [name, arrange, want = /^unknown: .*did not arrive/] of [
    ["no connection", () => page.route(receipts, (r) => r.abort())],
    ["busy", () => page.route(receipts, (r) => r.fulfill({ status: 503, body: "{}" }))],
    ["a hotel's login page", () => page.route(receipts, (r) => r.fulfill({ contentType: "text/html", body: "<p>{}" }))],
    ["cut short", () => rewrite(page, receipts, (s) => s.slice(0, -100))],
    ["endless", () => rewrite(page, receipts, (s) => s.repeat(200))],
    ["no ML-DSA", () => page.route(/mldsa\.js/, (r) => r.abort())],
    ["damaged root.json", () => rewrite(page, /root\.json/, flip(/"name":"./)), /^unknown: .*damaged/],
    ["no authority", () => rewrite(page, receipts, (s) => s.replace(/^"authority".*\n/m, "")), /^notfinal: /],
    ["mended", () => {}, /^if: /],
  ]) {
    await page.unrouteAll();
    await arrange();
    await press(page, "Try again");
    assert.match(await outcome(page), want, name);
  }
});

test("plain HTTP can't tell", async (t) => {
  assert.match(await check(await open(t), record.replace("127.0.0.1", insecureHost)), /^unknown: .*https.*Save the receipt$/);
});

test("the browser follows later founding files, and warns of any other", async (t) => {
  const page = await open(t);
  const known = () => page.evaluate(() => JSON.parse(localStorage["cityproof.root"]).file);
  await page.route(/roots\/2\.json/, (r) => r.fulfill({ body: input.otherRoots[1] }));
  for (const [served, want] of [[0, 0], [2, 2], [1, 2], [0, 2]]) {
    await rewrite(page, /root\.json/, () => input.otherRoots[served]);
    assert.match(await check(page), /^(unknown|changed): /);
    assert.equal(await known(), input.otherRoots[want]);
  }
  await page.unrouteAll();
  assert.match(await check(page), /^changed: .*Nothing is proved/);
});

test("a lone city is never green", async (t) => {
  assert.match(await check(await open(t), input.lone), /^alone: .*seen by nobody else/);
});

test("a journalist saves the proof of a weakened promise, and checks it without a network", async (t) => {
  const page = await open(t);
  await page.addInitScript(withoutMLDSA);
  await page.goto(`${input.site}/en/`);
  await page.locator(`main a[href*="/records/${input.record}"]`).first().click();
  await page.waitForLoadState();
  assert.match(await check(page, null), /^if: /);
  const proof = await download(page, page.getByRole("button", { name: "Save the proof" }));
  await page.getByText("Five steps").click();
  const receipt = await download(page, page.locator(".cp-proof-record", { hasText: "Kept 28 days" }).getByRole("button").first());

  await page.getByRole("link", { name: "Check a receipt" }).last().click();
  const checker = await download(page, page.getByRole("link", { name: "Save the checker" }));
  const root = await download(page, page.getByRole("link", { name: "Save the founding file" }));
  await page.locator("#files:enabled").waitFor();
  await page.context().setOffline(true);
  assert.match(await choose(page, receipt), /^if: .*Kept 28 days/);
  await page.context().setOffline(false);
  const ticket = `cityproof ticket v1\nabout ${input.record}\nreceived 2020-01-01\nhash ${"a".repeat(64)}\n`;
  assert.match(await choose(page, { name: "my.ticket", mimeType: "text/plain", buffer: Buffer.from(ticket) }), /^unknown: .*ticket of a complaint/);
  await page.getByRole("link", { name: "See what became of your complaint" }).click();
  await page.getByText("has left it out").waitFor();
  await page.goBack();
  await page.reload();
  await page.locator("#files:enabled").waitFor();
  await page.getByText("Try with an example").click();
  assert.match(await outcome(page), /^if: /);

  for (const { name, buffer } of [receipt, checker, root, proof]) writeFileSync(join(input.dir, name), buffer);
  const elsewhere = await open(t, { offline: true });
  await elsewhere.goto(pathToFileURL(join(input.dir, "verifier.html")).href);
  assert.match(await choose(elsewhere, receipt, root), /^if: .*Kept 28 days/);
  assert.match(await choose(elsewhere, proof), /^if: .*Before: 7 days. After: 28 days/);
  assert.match(await outcome(elsewhere), /Government access.*the police/s);
  const forged = { ...proof, buffer: Buffer.from(proof.buffer.toString().replace("P28D", "P98D")) };
  assert.match(await choose(elsewhere, forged), /^failed: (?!.*(98 days|signed it))/);
  assert.match(await choose(page, forged), /^failed: .*See what the city really signed/);
  const editor = await open(t, { offline: true });
  await editor.goto(pathToFileURL(join(input.dir, proof.name)).href);
  assert.match(await editor.locator("body").innerText(), /^Cityproof\s+This file shows nothing until you check it(?!.*28 days)/s);
  await editor.goto(pathToFileURL(join(input.dir, "verifier.html")).href);
  assert.match(await choose(editor, proof), /^if: (?!.*is not proved).*The keys came with this file.*Before: 7 days. After: 28 days/);
  const [, signed, seen] = /version 1, dated (\d+ \w+ \d+).*?Witnesses saw version 1 in the log on (\d+ \w+ \d+)/.exec(await outcome(editor));
  assert.ok(seen === signed && Date.parse(seen) < Date.now() - 30 * 86400e3, `signed on ${signed}, seen on ${seen}`);
  assert.doesNotMatch(await outcome(editor), /Where no line says/);
  assert.match(String(execFileSync(input.cityproof, ["verify", "--root", "root.json", receipt.name, proof.name], { cwd: input.dir })), /yes +date +the entry was already/);
});

test("an editor learns from a dossier how to check it, reads and prints its verdict, and sees through an edited copy", async (t) => {
  const options = { cwd: input.dir, env: { XDG_CACHE_HOME: input.dir, XDG_CONFIG_HOME: input.dir } };
  const [dossier, absent] = ["dossier.html", "absent.html"].map((name) => join(input.dir, name));
  execFileSync(input.cityproof, ["use", input.site, "--yes"], options);
  execFileSync(input.cityproof, ["dossier", input.record, "--out", dossier], options);
  execFileSync(input.cityproof, ["dossier", input.record.split("/")[0], "--absent", "face recognition", "--out", absent], options);
  const page = await open(t, { locale: "fr" });
  await page.goto(pathToFileURL(dossier).href);
  assert.match(await page.locator("body").innerText(), /Check a receipt.*Vérifier un reçu/s);
  assert.equal(await page.locator("script:not([type='application/json']), template").count(), 0);
  assert.deepEqual(await violations(page), []);
  await page.goto(input.site + "/en/verify");
  assert.match(await choose(page, dossier), /^if: All signatures fit(?!.*is not proved).*also proves a change to.*7 days, now 28 days.*Before: 7 days. After: 28 days.*Witnesses saw version 1 in the log/s);
  assert.match(await page.locator(".cp-answers").innerText(), /How long is data kept\?.*28 days.*Who can look\?/s);
  assert.deepEqual(await violations(page), []);
  await page.emulateMedia({ media: "print" });
  const sha256 = createHash("sha256").update(readFileSync(dossier)).digest("hex");
  assert.match(await page.locator("main").innerText(), RegExp(`^All signatures fit.*7 days, now 28 days.*Whose word it is.*Limits.*${sha256}.*What changed`, "s"));
  await page.emulateMedia({ media: "screen" });
  const edited = { name: "dossier.html", mimeType: "text/html", buffer: Buffer.from(readFileSync(dossier, "utf8").replace("<h1>", "<h1>Video is kept 365 days")) };
  assert.match(await choose(page, edited), /^if: The signed records are true. The page around them is not proved(?!.*365 days).*read only this verdict\.$/s);
  assert.match(await choose(page, absent), /^if: .*(listed no system with|had none of the words that were sought for) “Face recognition”/);
});
