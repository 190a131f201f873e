// Scenario files in the Deletion lens.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, test } from "node:test";
import { copied } from "./helpers/app.mjs";
import { assertAccessible } from "./helpers/axe.mjs";
import { startBrowser } from "./helpers/browser.mjs";
import { eventuallyEqual } from "./helpers/eventually.mjs";
import { dropFiles, isOpen, openDeletion, openTab, previewDeletion, shows } from "./helpers/panel.mjs";
import { everyNth, VARIATION } from "./helpers/sample.mjs";
import { chooseSource, openScenario, setVersion } from "./helpers/shell.mjs";

const browser = await startBrowser(after);
const TITLE = "a rollout and its end";

/** A Deployment creates its Pods and is deleted with them. The first request names a Pod that does not exist. */
const ROLLOUT = `kubeloupe: v1
title: a rollout and its end
controllers: [garbagecollector, namespace, deployment, replicaset]
objects:
- apiVersion: apps/v1
  kind: Deployment
  metadata: { name: web, namespace: shop, uid: u-web }
  spec:
    replicas: 2
    selector: { matchLabels: { app: web } }
    template:
      metadata: { labels: { app: web } }
      spec: { containers: [{ name: web, image: nginx }] }
actions:
- { at: 5s, delete: { kind: Pod, namespace: shop, name: early } }
- { at: 20s, delete: { kind: Deployment, apiVersion: apps/v1, namespace: shop, name: web, propagationPolicy: Foreground } }
expect:
  objects:
  - { ref: Deployment shop/web, fate: deleted, at: ">= 20s" }
`;

/** Selects a step in the list, and waits until it is the current one. */
async function selectStep(page, hasText) {
  await (await openTab(page, "Steps")).locator(".step-list > li > button", { hasText }).first().click();
  await shows(page, ".step-list [aria-current]", hasText);
}

const position = (page) => page.locator(".dock").evaluate(({ dataset }) => [dataset.step, dataset.digest]);
const checksPass = (page) => page.locator(".toolbar .check-passed").waitFor();

async function play(t, text, options) {
  const page = await openDeletion(browser, t, options);
  await dropFiles(page, { "rollout.yaml": text });
  await isOpen(page, TITLE);
  return page;
}

test("a scenario's actions are steps of the list, and a link keeps that step", async (t) => {
  const page = await play(t, ROLLOUT);
  await checksPass(page);
  const outcome = await openTab(page, "Outcome");
  await shows(outcome, "h3", "1 of 1 check passed");
  await assertAccessible(page);
  await selectStep(page, "in the foreground");
  await selectStep(page, "early");
  await shows(page, ".step-list .ahead", "in the foreground");

  await page.getByRole("button", { name: "Share", exact: true }).click();
  await page.getByRole("button", { name: "Copy link" }).click();
  const fresh = await openDeletion(browser, t, { hash: new URL(await copied(page, /#v\d\//)).hash });
  await eventuallyEqual(() => position(fresh), await position(page));
  await isOpen(fresh, TITLE);
});

test("another deletion or version can be tried, and the scenario stays open", async (t) => {
  const page = await play(t, ROLLOUT);
  await (await openTab(page, "Outcome")).getByRole("button", { name: "Try a deletion" }).click();
  await shows(await previewDeletion(page, "deploy/web"), "[role=radio]", /Foreground.*deleted/);
  await (await openTab(page, "Outcome")).getByRole("button", { name: "Back to the scenario" }).click();
  await selectStep(page, "in the foreground");
  await setVersion(page, "1.30");
  await checksPass(page);
});

test("a failed expectation is shown with the actual outcome, on a phone and in Chinese", VARIATION, async (t) => {
  const options = { locale: "zh-CN", colorScheme: "dark", viewport: { width: 360, height: 780 } };
  const page = await play(t, ROLLOUT.replace("fate: deleted", "fate: orphaned"), options);
  await shows(page, ".toolbar .check-failed", "0/1");
  await shows(await openTab(page, "Outcome"), ".scenario-checks li", /Deployment shop\/web.*orphaned.*deleted.*✗/);
  assert.ok((await page.evaluate(() => document.documentElement.scrollWidth)) <= 360);
  await assertAccessible(page);
});

test("a scenario needs the files that it references", async (t) => {
  const page = await openDeletion(browser, t);
  const name = "34-five-of-eight-unreachable.b.scenario.yaml";
  const read = (file) => readFileSync(new URL(`../cases/${file}`, import.meta.url), "utf8");
  await dropFiles(page, { "s.yaml": "kubeloupe: v1\ntitle: With a file\nfiles: [one.yaml]\n" });
  await shows(page, ".problem", /^(?=.*files\[0\])(?=.*together with the files it references)/s);
  await isOpen(page, "web-app");
  const files = [...read(name).matchAll(/^files: \[(.*)\]$/gm)].flatMap(([, list]) => list.split(", "));
  await dropFiles(page, Object.fromEntries([name, ...files].map((file) => [file, read(file)])));
  await checksPass(page);
});

test("the example scenarios meet their expectations", VARIATION, async (t) => {
  const page = await openDeletion(browser, t);
  await chooseSource(page, "More examples");
  await page.locator("[data-scenario]").first().waitFor();
  const examples = await page
    .locator("[data-scenario]")
    .evaluateAll((all) => all.map((example) => [example.dataset.scenario, example.querySelector("b").textContent]));
  assert.ok(examples.length >= 6);
  await page.locator(".sheet").getByRole("button", { name: "Close" }).click();
  for (const [slug, title] of everyNth(examples, 4)) {
    await openScenario(page, slug);
    await isOpen(page, title);
    await checksPass(page);
  }
});
