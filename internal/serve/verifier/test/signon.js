// An officer of three towns behind oauth2-proxy. internal/desk/signon_linux_test.go sets them up.

import assert from "node:assert/strict";
import { test } from "node:test";
import { input, open, overflow, press, violations } from "./browser.js";

const follow = (page, name) => page.getByRole("link", { name }).first().click();
const sees = (page, text) => page.getByText(text).first().waitFor();

async function fits(page) {
  await page.waitForLoadState();
  for (const width of [360, 1280]) {
    await page.setViewportSize({ width, height: 800 });
    assert.deepEqual(await page.evaluate(overflow), []);
  }
  assert.deepEqual(await violations(page), []);
}

async function signIn(page, address) {
  await page.getByLabel("Account").fill(address);
  await press(page, "Sign in");
}

test("she logs in once, erases a name, and leaves nothing to the next person", async (t) => {
  const page = await open(t);
  const lapse = () => page.context().clearCookies({ name: "__Host-signon" });
  await page.goto(input.gate);
  await signIn(page, input.address);
  await sees(page, "1 complaint waits");
  assert.deepEqual(await page.locator(".towns h2").allInnerTexts(), ["Town nl-dorp", "Town nl-beek", "Town nl-zee"]);
  await fits(page);

  await follow(page, "1 complaint waits");
  await page.getByLabel("Passphrase").fill(input.passphrase);
  await press(page, "Read the complaints");
  await sees(page, input.name);
  await fits(page);
  assert.equal((await page.reload()).request().method(), "GET", "the tab's history keeps her passphrase");
  await page.getByLabel("Passphrase").fill(input.passphrase);
  await press(page, "Read the complaints");
  await follow(page, "Take a name out");
  await page.getByLabel("Look for the words").fill(input.name);
  await page.locator("[for=keep]").click();
  await page.locator("[for=version-0]").click();
  await page.locator("[for=ERASURE_GROUND_PERSONAL_DATA]").click();
  await page.getByLabel("Who orders it?").fill("Privacy office");
  await page.getByLabel("Why?").fill("It named a resident.");

  await lapse();
  await press(page, "Continue");
  await sees(page, "this page was not saved");
  const [other] = await Promise.all([page.context().waitForEvent("page"), follow(page, "Log in")]);
  await sees(other, "Town nl-zee");
  await other.close();
  await page.reload();
  await sees(page, "camera of Mrs […].");
  await page.getByLabel("Passphrase").fill(input.passphrase);
  await press(page, "Sign and publish");

  await follow(page, "Who still serves");
  await sees(page, input.follower);
  for (const end = Date.now() + 120_000; !(await page.getByText("None of the nodes").count()); await page.reload()) {
    assert.ok(Date.now() < end, await page.locator("main").innerText());
    await page.waitForTimeout(1000);
  }
  assert.equal(await page.getByText("Has stopped serving it").count(), 3);
  await fits(page);

  for (const before of [() => {}, lapse]) {
    await before();
    await press(page, "Log out");
    await sees(page, "Signed out");
    await page.goto(`${input.gate}/nl-zee/people`);
    await signIn(page, input.address);
    await sees(page, "Add a colleague");
  }
});

test("nobody names herself in a header, and an invitation keeps its code", async (t) => {
  const page = await open(t, { extraHTTPHeaders: { "X-Forwarded-Email": input.address } });
  const refused = await page.request.post(`${input.gate}/nl-dorp/people`, { headers: { Origin: input.gate } });
  assert.equal(refused.status(), 403);
  assert.match(await refused.text(), /You are not logged in/);
  const code = new URL(input.invitation).hash.slice(1);
  const sent = [];
  page.on("request", (request) => sent.push(request.url().split("#")[0]));
  await page.goto(input.invitation);
  await follow(page, "Open your desk in the browser");
  await page.getByLabel("Account").waitFor();
  assert.deepEqual([...sent, page.url()].filter((address) => address.includes(code)), [], "the provider can read the code");
  await signIn(page, "new@veen.example");
  await sees(page, "You are logged in as");
  await page.waitForLoadState();
  await press(page, "Continue");
  await sees(page, "What is your city called?");
  assert.deepEqual(await page.evaluate(() => Object.values(sessionStorage)), []);
  await page.goto(`${input.gate}/nl-dorp/`);
  await sees(page, "has no desk here");
  await fits(page);
});
