// The findings in the Outcome tab.
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { after, test } from "node:test";
import { copied } from "./helpers/app.mjs";
import { assertAccessible } from "./helpers/axe.mjs";
import { startBrowser } from "./helpers/browser.mjs";
import { eventuallyEqual } from "./helpers/eventually.mjs";
import { hasOutcome, isOpen, openDeletion, openDetails, openTab, seekEnd, shows } from "./helpers/panel.mjs";
import { VARIATION } from "./helpers/sample.mjs";
import { chooseSource } from "./helpers/shell.mjs";

const browser = await startBrowser(after);

async function openStuckSample(t, options) {
  const page = await openDeletion(browser, t, options);
  await chooseSource(page, "stuck");
  await isOpen(page, "stuck-cluster");
  return page;
}

const expand = (page, cause) => page.locator(".cause", { hasText: cause }).click();

test("root causes have evidence and remedies, which can be copied", async (t) => {
  const page = await openStuckSample(t);
  const findings = await openTab(page, "Outcome");
  await eventuallyEqual(() => findings.locator(".cause").count(), 11);
  await findings.getByRole("button", { name: "Copy report (Markdown)" }).click();
  await copied(page, /^# /);
  await expand(page, "node-2");
  const evidence =
    /Lease was last renewed 17m ago.*Pod data\/pg-0, which uses it.*Confirm.*Last resort.*Risk:.*--force/s;
  await shows(findings, ".cause-details", evidence);
  await assertAccessible(page);
  await findings.getByRole("button", { name: "Copy command" }).first().click();
  await copied(page, /^kubectl /);

  await findings.getByRole("button", { name: "Pod data/pg-0", exact: true }).click();
  await page.getByRole("heading", { name: "Pod data/pg-0" }).waitFor();
  await (await openDetails(page, "kind:namespace legacy")).getByRole("button", { name: /related finding/ }).click();
  await shows(page, '.cause[aria-expanded="true"]', "broken.example.com");
});

test("a simulated fix updates the findings, and is part of the exports", async (t) => {
  const page = await openStuckSample(t);
  for (const [cause, summary] of [
    ["example.com/backup", "1 resolved, 26 remain"],
    ["broken.example.com", "3 resolved, 24 remain"],
  ]) {
    await openTab(page, "Outcome");
    await expand(page, cause);
    await page.getByRole("button", { name: "Simulate this fix" }).first().click();
    await shows(await openTab(page, "Outcome"), ".callout", summary);
  }
  await seekEnd(page);
  await shows(await openDetails(page, "kind:namespace legacy"), ".object-status", "Now: deleted.");
  await page.getByRole("button", { name: "Share", exact: true }).click();
  const saved = async (name) => {
    const download = page.waitForEvent("download");
    await page.getByRole("button", { name }).first().click();
    return readFile(await (await download).path(), "utf8");
  };
  const { actions } = JSON.parse(await saved("Save cluster"));
  assert.deepEqual([actions[0].patch.name, actions[1].fault], ["held", { discoveryRecovers: {} }]);
  assert.match(
    await saved("Markdown"),
    /Risk:.*3 resolved, 24 remain.*discoveryRecovers.*Diagnosis for Kubernetes.*\n1\. /s,
  );
});

test("a fix shows its actor and the remaining blocker, also after a reload", async (t) => {
  const page = await openStuckSample(t);
  await (await openDetails(page, "kind:namespace team-x")).getByRole("button", { name: /related finding/ }).click();
  await page.getByRole("button", { name: "Simulate this fix" }).first().click();
  await hasOutcome(page, "1 deleted, 1 stuck");
  await seekEnd(page);
  await shows(page, ".dock", /team-x is stuck in Terminating\. API discovery fails for broken\.example\.com/);
  await page.reload();
  await hasOutcome(page, "1 deleted, 1 stuck");
  await page.locator(".dock:visible").getByRole("slider").fill("1");
  await shows(page, ".dock", "The restored controller finishes its cleanup");
  assert.doesNotMatch(await page.locator(".dock:visible").innerHTML(), /kubectl patch/);
});

test("findings fit a phone, in Chinese and in the dark theme", VARIATION, async (t) => {
  const page = await openStuckSample(t, {
    viewport: { width: 360, height: 740 },
    locale: "zh-CN",
    colorScheme: "dark",
  });
  const findings = await openTab(page, "Outcome");
  await expand(page, "node-2");
  await shows(findings, ".cause-details h3", "处理方法");
  await assertAccessible(page);
  assert.ok(await findings.evaluate((body) => body.scrollWidth <= body.clientWidth));
});
