// Tries "its last word" and "that is all" on honest and lying sites, and on dossiers that Go has judged.

import assert from "node:assert/strict";
import { truncateSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { pathToFileURL } from "node:url";
import { choose, input, open, outcome, overflow, press, violations } from "./browser.js";

const record = `/en/records/${input.city}/dep/1`;
const list = `/en/commitments?city=${input.city}`;
const lastBundle = /entries\/001/;

async function read(page, url) {
  if (url) await page.goto(url);
  await press(page, "Read the whole log");
  return outcome(page);
}

for (const [kind, { honest, liar, spoilt, now }] of Object.entries(input.sites)) {
  test(`${kind}: a site that hides an amendment or a commitment is caught`, async (t) => {
    const page = await open(t, { viewport: { width: 360, height: 800 } });
    await page.clock.setFixedTime(now);
    const holds = kind === "lone" ? "^alone: .*as its operator signed it on" : "^if: .*as witnesses saw it on";
    assert.match(await read(page, honest + record), RegExp(holds + ".*UTC.*dep/1, version 1.*use/1, version 2"));
    assert.deepEqual([...(await page.evaluate(overflow)), ...(await violations(page, undefined, "#whole"))], []);
    assert.match(await read(page, liar + record), /^failed: .*left out.*use\/1, version 2, entry 260/);
    assert.match(await read(page, honest + list), RegExp(holds + ".*com/1.*com/2"));
    assert.match(await read(page, liar + list), /^failed: .*left out.*com\/2, version 1, entry 261/);
    assert.match(await read(page, spoilt + record), /^unknown: .*use\/1, version 1, entry 262/);
    assert.match(await read(page, spoilt + list), /^unknown: .*com\/2, version 2, entry 263/);
  });
}

test("an old head, changed entries and a failing network prove nothing", async (t) => {
  const { honest, liar, now } = input.sites.alliance;
  const page = await open(t);
  await page.clock.setFixedTime(now + 25 * 3600e3);
  assert.match(await read(page, honest + record), /^unknown: .*Newer changes may be missing/);
  for (const [change, want] of [
    [(bundle) => Buffer.from(bundle.toString("latin1").replaceAll('{"payload"', ' "payload"'), "latin1"), /^failed: .*not those of the log/],
    [(bundle) => bundle.subarray(0, -1), /^unknown: .*did not arrive/],
  ]) {
    await page.route(lastBundle, async (r) => r.fulfill({ body: change(Buffer.from(await (await fetch(r.request().url())).arrayBuffer())) }));
    assert.match(await read(page, liar + record), want);
  }
  await page.route(lastBundle, () => {});
  await press(page, "Try again");
  await page.getByText("Entries read: 256 of 262").waitFor();
  await press(page, "Stop");
  assert.match(await outcome(page), /^unknown: /);
});

test("the script finds in a dossier what Go finds", async (t) => {
  const page = await open(t, { offline: true });
  const checker = join(input.dir, "verifier.html");
  writeFileSync(checker, input.checker);
  for (const [i, { Name, File, Answer, Time, Last }] of input.dossiers.entries()) {
    const path = join(input.dir, `${i}.html`);
    writeFileSync(path, File);
    if (i < 3) await page.goto(pathToFileURL(checker).href); // The first three have different keys.
    const said = await choose(page, path);
    const verdict = { if: "true", alone: "true", failed: "false", unknown: "untold" }[said.split(":")[0]];
    if (verdict === "true") assert.match(said, /^\w+: Not confirmed.*The keys came with this file(?!.*(is proved|Ask this site|Save the (founding )?file))/);
    const named = (await page.locator(".cp-proof-entries li").allTextContents()).map((item) => /entry (\d+)/i.exec(item)[1]);
    if (verdict === "true") assert.deepEqual((await page.locator(".is-last_word, .is-commitments").textContent()).match(/\w+\/\d+ v\d+/g), Last, Name);
    assert.equal([verdict, ...named].join(" "), Answer.replace(/^true.*/, "true"), `${Name}: ${said}`);
    if (verdict === "true") assert.ok(said.includes(`${Time} UTC`), `${Name} is of ${Time}: ${said}`);
  }
});

test("the site's form warns of a fork that a file is too old to know", async (t) => {
  const page = await open(t, { viewport: { width: 360, height: 800 } });
  const { file, before, after } = input.fork;
  const sent = { name: "dossier.html", mimeType: "text/html", buffer: Buffer.from(file) };
  await page.goto(before + "/en/verify");
  assert.match(await choose(page, sent), /^if: (?!.*histories)/s);
  await page.goto(after + "/en/verify");
  assert.match(await choose(page, sent), /^if: (?!.*is not proved).*This log has two histories/s);
  assert.match(await page.locator("ul.cp-proof-warning").innerText(), /signed two different histories/);
});

test("the site's form leads with keys that are not its own, whatever their names", async (t) => {
  const page = await open(t);
  const sent = (name, text) => ({ name, mimeType: "text/plain", buffer: Buffer.from(text) });
  const { site, whole, keys, forged, forgedKeys } = input.sender;
  await page.goto(site + "/en/verify");
  assert.match(await choose(page, sent("d.html", whole), sent("root.json", keys)), /^if: All signatures fit(?!.*Not confirmed)/);
  await page.reload();
  assert.match(await choose(page, sent("d.html", forged)), /^unknown: .*may be forged.*Never take a founding file from the sender/);
  assert.match(await choose(page, sent("root.json", forgedKeys)), /^alone: Not confirmed: you brought other keys/);
  assert.deepEqual(await violations(page), []);
  assert.doesNotMatch(await outcome(page), /Save the founding file|signed it|It is in the public log/);
  await page.emulateMedia({ media: "print" });
  assert.match(await page.locator("main").innerText(), /^Not confirmed: you brought other keys(?!.*(is proved|The signed texts)).*drop the file without them\.\s*$/s);
  await page.emulateMedia({ media: "screen" });
  const lone = ["dossier/true-two-receipts.html", "keys/trust-0b9662.json"].map((name) => "../../../docs/spec/vectors/" + name);
  assert.match(await choose(page, ...lone), /^alone: Not confirmed: you brought other keys(?!.*records are true)/);
  assert.match(await choose(page, sent("root.json", forgedKeys)), /^notfinal: Not confirmed: you brought other keys.*Load this page again/);
});

test("the site's form tells of a version that the sender left out, and asks only at the reader's wish", async (t) => {
  const page = await open(t);
  const asked = [];
  page.on("request", (r) => r.url().includes("/records/") && asked.push(r.url()));
  const { site, whole, shortened, withoutUse } = input.sender;
  for (const [text, want] of [[shortened, /out of date.*use\/1 v2/], [withoutUse, /out of date.*use\/1 v2/], [whole, /no later change/]]) {
    await page.goto(site + "/en/verify");
    asked.length = 0;
    assert.match(await choose(page, { name: "d.html", mimeType: "text/html", buffer: Buffer.from(text) }), /may have left out a later one/);
    assert.equal(/has no text of them: use\/1/.test(await page.locator(".cp-later").innerText()), text === withoutUse);
    assert.deepEqual(asked, []);
    await press(page, "Ask this site");
    assert.match(await page.locator(".cp-later > p:last-child:not(:empty)").innerText(), want);
  }
});

test("the site's form loads the search only for an absence", async (t) => {
  const page = await open(t, { viewport: { width: 360, height: 800 } });
  const loads = [];
  page.on("request", (r) => r.url().includes("absence.js") && loads.push(r.url()));
  await page.goto(input.sites.lone.honest + "/en/verify");
  const vector = (name) => "../../../docs/spec/vectors/" + name;
  const [receipts, absence] = ["dossier/true-two-receipts.html", "absence/true-lines-of-a-system-without-codes.html"].map(vector);
  assert.match(await choose(page, receipts, vector("keys/trust-0b9662.json")), /^alone: The signed records are true. The page around them is not proved.*Signed by .*This file holds no proof that a technology/);
  assert.match(await choose(page, receipts, absence), /^unknown: .*one dossier/);

  const large = join(input.dir, "large.html");
  writeFileSync(large, "<!doctype html>");
  truncateSync(large, 300e6);
  assert.match(await choose(page, large), /^unknown: .*too large for a browser.*cityproof verify/);
  assert.deepEqual(loads, []);

  await page.route(/absence\.js/, (r) => r.abort(), { times: 1 });
  assert.match(await choose(page, absence), /^unknown: .*did not arrive/);
  assert.match(await choose(page, vector("absence/N12-named-in-Dutch.html")), /^unknown: .*dep\/1.*Gezichtsherkenning/);
  assert.match(await choose(page, absence), /^alone: .*none of the words that were sought for “Face recognition”.*only their words were searched: 1.*dep\/2 v1/);
  assert.deepEqual([...(await page.evaluate(overflow)), ...(await violations(page))], []);
});
