import assert from "node:assert/strict";
import { eventuallyEqual } from "./eventually.mjs";

/** The address of the app: what `cargo xtask test` serves, or `cargo xtask serve` by default. */
export const APP_URL = process.env.KUBELOUPE_URL ?? "http://127.0.0.1:8080";

/** The route of the workbench. The bare address shows the home screen. */
export const WORKBENCH = "#/deletion";

/**
 * Opens the app, by default at the workbench. The test fails if the page throws, logs an error other than an `expected`
 * one, or sends a request to another origin. `before` receives the page while it is still blank.
 */
export async function openApp(
  browser,
  t,
  { hash = WORKBENCH, url = `${APP_URL}/`, expected, before, ...context } = {},
) {
  // The service worker would slow down every page. offline.test.mjs covers it.
  const page = await (await browser.newContext({ serviceWorkers: "block", ...context })).newPage();
  const faults = [];
  page.on("pageerror", (error) => faults.push(`thrown: ${error.message}`));
  page.on("console", (message) => {
    if (message.type() === "error" && !expected?.test(message.text())) {
      faults.push(`logged: ${message.text()}`);
    }
  });
  page.on("request", (request) => {
    const target = request.url();
    if (!target.startsWith(new URL(url).origin) && !target.startsWith("blob:") && !target.startsWith("data:")) {
      faults.push(`requested ${target}`);
    }
  });
  t.after(async () => {
    await page.context().close();
    assert.deepEqual(faults, []);
  });
  await before?.(page);
  await page.goto(`${url}${hash}`, { waitUntil: "load" });
  return page;
}

/** Waits until the clipboard matches `pattern`, and returns its text. */
export async function copied(page, pattern) {
  await eventuallyEqual(
    async () => new RegExp(pattern.source, "m").test(await page.evaluate(() => navigator.clipboard.readText())),
    true,
  );
  return page.evaluate(() => navigator.clipboard.readText());
}
