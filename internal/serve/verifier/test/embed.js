// The slim variants of lists and records in another site's frame, and the city's colour.

import assert from "node:assert/strict";
import { test } from "node:test";
import { input, open, violations } from "./browser.js";

const framing = (website, path) => `${website}/?src=${encodeURIComponent(input.site + path)}`;

test("a named site shows a list, whose pages stay in the frame and whose records leave it", async (t) => {
  const page = await open(t);
  await page.goto(framing(input.named, "/en/records.frame"));
  const frame = page.frameLocator("iframe");
  await frame.getByRole("link", { name: "Next page" }).click();
  await frame.getByText("21 to 21 of 21").waitFor();
  const [tab] = await Promise.all([page.context().waitForEvent("page"), frame.locator("a.title").click()]);
  await tab.locator(".masthead").waitFor();
  await frame.getByRole("searchbox").fill("nowhere");
  await frame.getByRole("button", { name: "Search" }).click();
  await frame.getByRole("heading", { name: /nowhere/ }).waitFor();
  await page.goto(framing(input.named, `${input.record}.frame`));
  await frame.getByRole("link", { name: "Check this record on its full page" }).waitFor();
});

test("the browser refuses another site, and every full page", async (t) => {
  // A second page of the profile, because the first fails the test on any report about the policy.
  const page = await (await open(t)).context().newPage();
  for (const address of [
    framing(input.other, "/en/records.frame"),
    framing(input.other, `${input.record}.frame`),
    framing(input.named, input.record),
    framing(input.named, `${input.record}/complaints`),
  ]) {
    const [refused] = await Promise.all([page.waitForEvent("requestfailed"), page.goto(address)]);
    assert.equal(refused.failure().errorText, "net::ERR_BLOCKED_BY_RESPONSE", address);
  }
});

test("the lightest colour and the slim variant pass axe in both schemes", async (t) => {
  for (const colorScheme of ["light", "dark"]) {
    const page = await open(t, { colorScheme });
    for (const path of ["/en/records", "/ar/records.frame"]) {
      await page.goto(input.site + path);
      assert.deepEqual(await violations(page), [], `${colorScheme} ${path}`);
    }
  }
});

test("the search button stands out from the city's colour, and its lens from the button", async (t) => {
  for (const colorScheme of ["light", "dark"]) {
    const page = await open(t, { colorScheme, viewport: { width: 1280, height: 800 } });
    await page.goto(`${input.site}/en/records`);
    const colours = await page.locator(".masthead > .wide > .find .button").evaluate((button) => {
      const style = (element) => element.ownerDocument.defaultView.getComputedStyle(element);
      return [style(button.closest(".masthead")).backgroundColor, style(button).backgroundColor, style(button).color];
    });
    // Every colour that passes has a contrast of 4.5 to 1 with white.
    assert.deepEqual(colours, ["rgb(118, 118, 118)", "rgb(255, 255, 255)", "rgb(118, 118, 118)"], colorScheme);
  }
});
