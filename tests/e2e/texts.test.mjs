// Chinese messages, the larger samples and the rule table load on demand.
import assert from "node:assert/strict";
import { after, test } from "node:test";
import { startBrowser } from "./helpers/browser.mjs";
import { isOpen, openDeletion, openTab, shows } from "./helpers/panel.mjs";
import { chooseMore, chooseSource, dock, dockState, next } from "./helpers/shell.mjs";

const browser = await startBrowser(after);
const TEXTS = /\/(zh-Hans|rules|shop|stuck)[^/]*\.(ftl|json)$/;
const CHINESE = /\p{Script=Han}/u;

test("texts load when they are needed, and results that were computed before are translated", async (t) => {
  const requested = [];
  let isOnline = false;
  const before = (page) =>
    page.route(TEXTS, (route) => {
      requested.push(TEXTS.exec(route.request().url())[1]);
      return isOnline ? route.continue() : route.abort();
    });
  const page = await openDeletion(browser, t, { locale: "en-US", before, expected: /ERR_FAILED/ });
  assert.deepEqual(requested, []);
  await chooseSource(page, "stuck");
  await shows(page, "[role=alert]", "stuck.json could not be loaded");

  isOnline = true;
  await chooseSource(page, "stuck");
  await isOpen(page, "stuck-cluster");
  await next(page);
  await page.evaluate(() => location.assign("#/nodes"));
  await page.locator('.nodes-lens .dock[data-complete="true"]').waitFor();
  const nodes = await next(page);

  await chooseMore(page, "中文");
  await shows(dock(page, `[data-step="${nodes.step}"]`), ".dock-caption", CHINESE);
  await page.evaluate(() => location.assign("#/deletion"));
  await page.locator(".nodes-lens").waitFor({ state: "hidden" });
  await shows(dock(page), ".dock-caption", CHINESE);
  // The moment that Nodes showed is after the end of this run.
  const { step, steps } = await dockState(page);
  assert.equal(step, steps);
  const findings = await openTab(page, "Outcome");
  await findings.locator(".cause", { hasText: "node-2" }).click();
  await shows(findings, ".cause-details li", CHINESE);
  assert.deepEqual(requested, ["stuck", "stuck", "zh-Hans"]);
});
