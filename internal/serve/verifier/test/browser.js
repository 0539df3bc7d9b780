// What the browser tests share. Go starts each of them through testenv.Browser.

import assert from "node:assert/strict";
import { existsSync, readFileSync } from "node:fs";
import { json } from "node:stream/consumers";
import { after } from "node:test";
import { chromium } from "playwright-core";

export const input = await json(process.stdin);

/** insecureHost leads to loopback, but the browser does not treat it as secure. */
export const insecureHost = "plain.example";

// A test whose node has another address of the loopback network names it as ownHost.
const ownHosts = ["127.0.0.1", insecureHost, input?.ownHost];

// The headless shell is the same engine without the browser's own windows, which take about half of the processor time.
const shell = `${process.env.CHROMIUM}-headless-shell`;

const browser = await chromium.launch({
  executablePath: existsSync(shell) ? shell : process.env.CHROMIUM,
  args: ["--no-proxy-server", `--host-resolver-rules=MAP ${insecureHost} 127.0.0.1`],
});
after(() => browser.close());

/** open returns a page in a new profile. The test fails on a script error, a dialog, a CSP report or a request to a third party. */
export async function open(t, options = {}) {
  const context = await browser.newContext(options);
  context.setDefaultTimeout(90_000);
  const page = await context.newPage();
  // A busy site refuses a reader after two seconds, and says when to come back.
  const goto = page.goto.bind(page);
  page.goto = async (...args) => {
    for (const end = Date.now() + 90_000; ; ) {
      const response = await goto(...args);
      const seconds = response?.status() === 503 && response.headers()["retry-after"];
      if (!seconds || Date.now() > end) return response;
      await page.waitForTimeout(1000 * seconds);
    }
  };
  const faults = [];
  const fault = (what) => faults.push(`${page.url()}: ${what}`);
  page.on("pageerror", fault);
  page.on("dialog", (d) => (fault("a dialog"), d.dismiss()));
  page.on("console", (m) => /Content.Security.Policy/i.test(m.text()) && fault(m.text()));
  page.on("request", (r) => /^http/.test(r.url()) && !ownHosts.includes(new URL(r.url()).hostname) && fault(r.url()));
  t.after(async () => {
    await context.close();
    assert.deepEqual(faults, []);
  });
  return page;
}

/** withoutMLDSA runs in a page, and takes ML-DSA out of its WebCrypto. */
export function withoutMLDSA() {
  const importKey = crypto.subtle.importKey.bind(crypto.subtle);
  crypto.subtle.importKey = (...args) => (args[2] === "ML-DSA-44" ? Promise.reject(new TypeError()) : importKey(...args));
}

/** withoutEd25519 does the same for Ed25519, as Chrome before version 137 answers. */
export function withoutEd25519() {
  const importKey = crypto.subtle.importKey.bind(crypto.subtle);
  const unknown = () => Promise.reject(new DOMException("Unrecognized name", "NotSupportedError"));
  crypto.subtle.importKey = (...args) => (args[2] === "Ed25519" ? unknown() : importKey(...args));
}

/** withoutWebGL runs in a page, which then keeps its drawings. Streets are slow to draw in software, and arrive at any moment. */
export function withoutWebGL() {
  HTMLCanvasElement.prototype.getContext = () => null;
}

// Each page that is checked must parse it, so it is the minified one.
const axeSource = readFileSync("node_modules/axe-core/axe.min.js", "utf8");

/** violations returns what axe finds: by the named rules, or else by WCAG 2.2 AA and best practice. */
export async function violations(page, rules, within = "html") {
  if (!(await page.evaluate(() => "axe" in window))) await page.evaluate(axeSource);
  const runOnly = rules ?? ["wcag2a", "wcag2aa", "wcag21a", "wcag21aa", "wcag22aa", "best-practice"];
  return page.evaluate(async ([within, runOnly]) => {
    const { violations } = await axe.run(within, { runOnly, resultTypes: ["violations"], preload: false });
    return violations.map((v) => `${v.id}: ${v.nodes[0].target}: ${v.nodes[0].failureSummary}`);
  }, [within, runOnly]);
}

/** outcome waits for the end of a check, and returns its state and words. */
export async function outcome(page) {
  const box = page.locator("[data-state]:not(tr, [data-state=unchecked], [data-state=checking])");
  return box.evaluate((e) => `${e.dataset.state}: ${e.textContent.replace(/\s+/g, " ").trim()}`);
}

export const press = (page, name) => page.getByRole("button", { name }).first().click();

/** download clicks, and returns the saved file in the form that setInputFiles takes. */
export async function download(page, locator) {
  const [saved] = await Promise.all([page.waitForEvent("download"), locator.click()]);
  const buffer = Buffer.concat(await (await saved.createReadStream()).toArray());
  return { name: saved.suggestedFilename(), mimeType: "application/octet-stream", buffer };
}

/** choose gives files to the verify form, and returns the outcome. */
export async function choose(page, ...files) {
  await page.locator(".cp-verdict").evaluate((e) => (e.dataset.state = "unchecked"));
  await page.locator("#files:enabled").setInputFiles(files);
  return outcome(page);
}

/** overflow runs in a page. It names an element that makes the page scroll sideways. */
export function overflow() {
  const { scrollWidth, clientWidth } = document.documentElement;
  if (scrollWidth <= clientWidth) return [];
  const outside = (box) => box.left < -1 || box.right > clientWidth + 1;
  const cause = [...document.querySelectorAll("body *")].find((e) => e.checkVisibility() && outside(e.getBoundingClientRect()));
  return [`${scrollWidth} px wide: ${cause?.outerHTML.slice(0, 120)}`];
}
