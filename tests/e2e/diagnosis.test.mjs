import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { after, test } from "node:test";
import { copied, openApp } from "./helpers/app.mjs";
import { assertAccessible } from "./helpers/axe.mjs";
import { startBrowser } from "./helpers/browser.mjs";

const browser = await startBrowser(after);
const WIDE = { viewport: { width: 1440, height: 900 } };

const atRest = (page) =>
  page.waitForFunction(
    () => document.querySelector(".deck:not(.empty)") !== null && document.querySelector(".busy").dataset.busy === "false",
  );

/** Opens the sample in which deletions do not end. */
async function openStuck(page) {
  await atRest(page);
  await page.locator(".source").click();
  await page.getByRole("button", { name: /stuck-cluster/ }).click();
  await page.locator(".source b", { hasText: "stuck-cluster" }).waitFor();
  await atRest(page);
}

const expand = (page, cause) => page.locator(".finding", { hasText: cause }).click();

test("root causes are the first thing to see, with their evidence and steps", async (t) => {
  const page = await openApp(browser, t, WIDE);
  await openStuck(page);
  assert.equal(await page.locator(".finding").count(), 11);
  await expand(page, "node-2");
  const details = await page.locator(".finding-details").innerText();
  assert.match(details, /Lease was last renewed 17m ago.*Pod data\/pg-0, which uses it.*Confirm.*Fix.*Last resort.*Risk:.*--force/s);
  assert.match(await page.locator(".inspector .title").innerText(), /pg-0/);
  await assertAccessible(page);
});

test("after a fix, outcomes and findings are recomputed, and exports include it", async (t) => {
  const page = await openApp(browser, t, WIDE);
  await openStuck(page);
  for (const [cause, count, summary] of [
    ["example.com/backup", 22, "1 resolved, 21 remain"],
    ["broken.example.com", 21, "3 resolved, 19 remain"],
  ]) {
    await page.getByRole("radio", { name: new RegExp(`^Findings.*${count}`) }).click();
    await expand(page, cause);
    await page.getByRole("button", { name: "Simulate this fix" }).first().click();
    await page.locator(".aftermath", { hasText: summary }).waitFor();
  }
  await page.getByRole("button", { name: "To the end" }).click();
  await page.locator('.node[data-live="gone"]', { hasText: "legacy" }).waitFor();
  assert.match(await page.locator(".say").innerText(), /3 resolved, 19 remain/);
  assert.match(await page.locator(".objects footer").innerText(), /19 findings/);
  assert.doesNotMatch(await page.locator(".inspector").innerText(), /Stuck/);
  await page.getByRole("button", { name: "Share", exact: true }).click();
  const saved = async (name) => {
    const download = page.waitForEvent("download");
    await page.getByRole("button", { name, exact: true }).first().click();
    return readFile(await (await download).path(), "utf8");
  };
  const { actions } = JSON.parse(await saved("JSON"));
  assert.deepEqual([actions[0].patch.name, actions[1].fault], ["held", { discoveryRecovers: {} }]);
  assert.match(await saved("Markdown"), /Risk:.*3 resolved, 19 remain.*discoveryRecovers.*Findings: 19/s);
});

test("command and report can be copied, and other things are reached by their names", async (t) => {
  const page = await openApp(browser, t, { ...WIDE, permissions: ["clipboard-read", "clipboard-write"] });
  await openStuck(page);
  await page.getByRole("button", { name: "Copy report (Markdown)" }).click();
  await copied(page, /^# /);
  await expand(page, "example.com/backup");
  await page.locator(".finding-details").getByRole("button", { name: "Copy command" }).first().click();
  await copied(page, /^kubectl /);
  // From an object back to what is found about it.
  await page.keyboard.press("g");
  await page.getByRole("button", { name: /related finding/ }).click();
  await page.locator(".finding-details").waitFor();
});

test("a healthy cluster shows its question first", async (t) => {
  const page = await openApp(browser, t, WIDE);
  await atRest(page);
  assert.equal(await page.getByRole("radio", { name: "Owner graph" }).getAttribute("aria-checked"), "true");
  await page.keyboard.press("d");
  await page.locator(".findings-head").waitFor();
  await assertAccessible(page);
});

for (const [what, options] of [
  ["dark", { ...WIDE, colorScheme: "dark" }],
  ["narrow", { viewport: { width: 360, height: 740 } }],
  ["Chinese", { ...WIDE, locale: "zh-CN" }],
]) {
  test(`the rules of accessibility hold for findings: ${what}`, async (t) => {
    const page = await openApp(browser, t, options);
    await openStuck(page);
    await expand(page, "node-2");
    await page.locator(".finding-details").waitFor();
    await assertAccessible(page);
    // Nothing is wider than the page.
    assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= window.innerWidth));
  });
}
