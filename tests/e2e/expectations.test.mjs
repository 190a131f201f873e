import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { after, test } from "node:test";
import { copied, openApp } from "./helpers/app.mjs";
import { assertAccessible } from "./helpers/axe.mjs";
import { startBrowser } from "./helpers/browser.mjs";
import { eventuallyEqual } from "./helpers/eventually.mjs";
import { closePanel, openTab } from "./helpers/panel.mjs";
import { VARIATION } from "./helpers/sample.mjs";
import { chooseMore, chooseSource, openFiles } from "./helpers/shell.mjs";

const browser = await startBrowser(after);
const DESKTOP = {
  viewport: { width: 1280, height: 720 },
  permissions: ["clipboard-read", "clipboard-write"],
  reducedMotion: "reduce",
};

const lens = (page) => page.locator(".expectations-lens");
const dock = (page) => lens(page).locator(".dock");
const part = (page, key) => lens(page).locator(`[data-key="${key}"]`);
const control = (page, id) => lens(page).locator(`[data-control="${id}"]`);
const button = (page, name) => page.getByRole("button", { name, exact: true });
const item = (page, name) => lens(page).locator('[role^="menuitem"]').filter({ hasText: name }).first();
const simulated = (page) => lens(page).locator('.dock[data-complete="true"]').waitFor();
const texts = async (locator) => (await locator.allTextContents()).map((text) => text.trim());
const shows = (page, key, text) => eventuallyEqual(() => texts(part(page, key)), [text]);

/** The desired, stored and cached Pods of each ReplicaSet in each run, such as "3 3 0, 3 6 0". */
async function pods(page) {
  const sets = lens(page).locator('[data-key*=":set:"]');
  const labels = await sets.evaluateAll((groups) => groups.map((group) => group.ariaLabel));
  return labels.map((label) => label.match(/\d+/g).slice(-3).join(" ")).join(", ");
}

const hasPods = (page, expected) => eventuallyEqual(() => pods(page), expected);

async function open(t, options) {
  const page = await openApp(browser, t, { hash: "#/expectations", ...DESKTOP, ...options });
  await hasPods(page, "3 0 0, 3 0 0");
  await simulated(page);
  return page;
}

/** Steps to where the run without expectations has created the Pods twice. */
const showDuplicates = (page) => nextUntil(page, part(page, "1:stored-count").filter({ hasText: "6 Pods 3 too many" }));

async function choose(page, name, scenario) {
  await chooseSource(page, name);
  await page.locator(`.expectations-lens[data-scenario^="${scenario}"] .dock[data-complete="true"]`).waitFor();
}

/** Pauses at the start or the end. */
async function jump(page, key) {
  await simulated(page);
  await button(page, "Next").press(key);
  await eventuallyEqual(
    () => dock(page).evaluate(({ dataset }, key) => dataset.step === (key === "End" ? dataset.steps : "0"), key),
    true,
  );
}

async function nextUntil(page, locator) {
  while ((await locator.count()) === 0) {
    const step = await dock(page).getAttribute("data-step");
    await button(page, "Next").click();
    await lens(page).locator(`.dock:not([data-step="${step}"])`).waitFor();
  }
}

async function act(page, id, name) {
  await control(page, id).click();
  await item(page, name).click();
}

async function run(page, command) {
  const prompt = dock(page).locator('input:not([type="range"])');
  await prompt.fill(command);
  await prompt.press("Enter");
}

const moment = async (page) => [await dock(page).evaluate(({ dataset }) => ({ ...dataset })), await pods(page)];

/** Checks that a link in a new browser and a reload both show the same moment. Returns the link's fragment. */
async function assertRestored(t, page) {
  await simulated(page);
  const expected = await moment(page);
  await button(page, "Share").click();
  await button(page, "Copy link").click();
  const { hash } = new URL(await copied(page, /#/));
  await page.reload();
  for (const restored of [page, await openApp(browser, t, { ...DESKTOP, hash })]) {
    await eventuallyEqual(() => moment(restored), expected);
  }
  return hash;
}

test("the examples show the whole loop without scrolling", async (t) => {
  const page = await open(t);
  await dock(page).getByText("needs 3 Pods and has none").waitFor();
  await showDuplicates(page);
  await shows(page, "0:counter:0", "3 creations");
  await lens(page).getByText("Outcome: 3 Pods created with expectations, 9 without").waitFor();
  const stage = await lens(page)
    .locator(".stage-picture")
    .evaluate((stage) => [stage.scrollHeight - stage.clientHeight, stage.clientWidth * stage.clientHeight]);
  assert.ok(stage[0] === 0 && stage[1] >= 0.55 * 1280 * 720, String(stage));
  await assertAccessible(page);
  const loaded = await page.evaluate(() => performance.getEntriesByType("resource").map(({ name }) => name));
  assert.doesNotMatch(loaded.join(), /yaml[^,]*\.wasm/);

  await nextUntil(page, part(page, "1:decision").filter({ hasText: "Delete 3" }));
  await nextUntil(page, part(page, "1:stored-count").filter({ hasText: "+3 terminating" }));
  await jump(page, "End");
  await hasPods(page, "3 3 3, 3 3 3");
  await dock(page).getByText("removed 0. Without expectations, it created 9 and removed 6.").waitFor();

  await choose(page, "Quota and slow start", "quota");
  await nextUntil(page, part(page, "0:totals").filter({ hasText: "10 created, 5 rejected, 85 not sent" }));
  await eventuallyEqual(() => texts(lens(page).locator('[data-key^="0:batch:"]')), ["1", "2", "4", "8"]);
  await jump(page, "End");
  await shows(page, "0:stored", "×100");
  await openTab(page, "Outcome");
  await page
    .getByRole("cell", { name: /Created 0 of 90 Pods/ })
    .first()
    .waitFor();
  await assertAccessible(page);
});

test("Next plays the requests, and Play reaches the next key steps", async (t) => {
  const page = await open(t, { reducedMotion: "no-preference" });
  await choose(page, "Quota and slow start", "quota");
  await jump(page, "Home");
  await lens(page).locator(".picture:not([data-moving])").waitFor();
  await page.clock.install();
  await page.clock.pauseAt(Date.now() + 60_000);
  await button(page, "Play").click();
  const requests = new Set();
  await eventuallyEqual(async () => {
    await page.clock.runFor(250);
    for (const text of await texts(lens(page).locator('[data-key^="0:request:"]'))) requests.add(text);
    return [...requests];
  }, ["POST", "POST ×3", "POST ×7", "POST ×15"]);
});

test("an event can be dropped in flight, and a short link keeps the actions", async (t) => {
  const page = await open(t);
  await showDuplicates(page);
  await control(page, "0:event:2").click();
  await item(page, /Drop the next event: ADDED for web-/).waitFor();
  await item(page, "Drop the next ADDED event").click();
  await shows(page, "0:loss", "drops next add");
  await nextUntil(page, lens(page).locator('[data-key^="0:event:"][aria-label$="lost"]'));
  await control(page, "0:controller").press("Enter");
  await assertAccessible(page);
  await item(page, "Wait 5 minutes").click();
  await eventuallyEqual(async () => Number(await dock(page).getAttribute("data-time")) > 300e9, true);
  assert.ok((await assertRestored(t, page)).length < 300);
});

test("controls and commands change both runs at the shown step", async (t) => {
  const page = await open(t);
  await jump(page, "End");
  await control(page, "0:more:0").click();
  await control(page, "1:more:0").click();
  await eventuallyEqual(async () => (await pods(page))[0], "5");
  await jump(page, "End");
  await hasPods(page, "5 5 5, 5 5 5");

  await act(page, "0:api-server", "At most 2 Pods");
  await shows(page, "1:quota", "Quota: 2");
  await control(page, "0:pod:1").click();
  await item(page, /kubectl delete pod web-\w+ --force --grace-period=0 -n shop/).click();
  await jump(page, "End");
  await hasPods(page, "5 4 4, 5 4 4");

  await run(page, "kubectl scale rs web --replicas=1");
  await dock(page).getByText("replicaset.apps/web scaled").waitFor();
  await jump(page, "End");
  await hasPods(page, "1 1 1, 1 1 1");

  await act(page, "0:api-server", "Add a second ReplicaSet");
  await openTab(page, "Settings");
  await page.getByLabel("Compare without expectations").click();
  await part(page, "1:api-server").waitFor({ state: "detached" });
  await assertAccessible(page);
  await closePanel(page);
  await jump(page, "End");
  await hasPods(page, "1 1 1, 1 1 1");
  await part(page, "0:set:1").waitFor();
  await button(page, "Start over").click();
  await hasPods(page, "3 0 0");
  await button(page, "Undo: Start over").click();
  await hasPods(page, "1 1 1, 1 1 1");
});

test("a button shows the difference while another lens's action has steps left", async (t) => {
  const page = await openApp(browser, t, { ...DESKTOP, hash: "#/deletion" });
  await page.getByRole("link", { name: "Template hash" }).click();
  await page.locator(".hash-answer").getByRole("button", { name: "Next" }).click();
  await page.getByRole("link", { name: "Expectations" }).click();
  await lens(page).locator(".panel-body").getByText("You set the image to web:next").waitFor();
  await button(page, "Show the difference").click();
  await shows(page, "1:stored-count", "8 Pods 3 too many");
  await shows(page, "0:stored-count", "5 Pods");
  await part(page, "0:run").getByText("stale cache check of Kubernetes").waitFor();
});

test("on a phone the runs are stacked, and touch opens the menus", VARIATION, async (t) => {
  const page = await open(t, { viewport: { width: 360, height: 740 }, colorScheme: "dark", hasTouch: true });
  const [first, second] = await Promise.all([0, 1].map((run) => part(page, `${run}:api-server`).boundingBox()));
  assert.ok(first.x === second.x && second.y > first.y && first.x + first.width <= 360);
  await nextUntil(page, dock(page).getByText("first differ"));
  await eventuallyEqual(async () => (await part(page, "1:api-server").boundingBox()).y < 370, true);
  const counts = lens(page).locator(".ex-counts dd");
  await eventuallyEqual(() => texts(counts), ["3 Pods", "6 Pods 3 too many"]);
  assert.ok((await counts.last().boundingBox()).y < 370);
  await control(page, "0:watch").tap();
  await item(page, "Relist Pods").tap();
  await chooseMore(page, "中文");
  await shows(page, "0:title:api-server", "API 服务器");
  await assertAccessible(page);
});

test("a ReplicaSet of a dump can be scaled, exported and shared", VARIATION, async (t) => {
  const page = await open(t);
  await openFiles(page, new URL("../../www/samples/shop.json", import.meta.url).pathname);
  await page.locator('[data-scenario^="shop/"] .dock[data-complete="true"]').waitFor();
  const count = Number((await pods(page)).split(" ")[0]);
  await act(page, "0:watch", "5 s");
  await control(page, "0:more:0").click();
  await lens(page).locator(".outcome", { hasText: "1 Pod created with" }).waitFor();
  await jump(page, "End");
  await eventuallyEqual(async () => (await pods(page)).startsWith(`${count + 1} `), true);
  await assertRestored(t, page);

  await button(page, "Share").click();
  const download = page.waitForEvent("download");
  await page.getByRole("button", { name: "Save cluster" }).click();
  const { objects, actions } = JSON.parse(await readFile(await (await download).path(), "utf8"));
  assert.deepEqual([actions[1].scale.kind, actions[1].scale.replicas], ["Deployment", count + 1]);
  assert.ok(objects.some(({ kind }) => kind === "StatefulSet"));
});

test("a scenario file whose Deployment creates the ReplicaSet is played and shared", VARIATION, async (t) => {
  const page = await open(t);
  const text = `kubeloupe: v1
controllers: [deployment, replicaset, kubelet]
objects:
- apiVersion: apps/v1
  kind: Deployment
  metadata: { name: cart, namespace: demo }
  spec:
    selector: { matchLabels: { app: cart } }
    template: { metadata: { labels: { app: cart } }, spec: { containers: [{ name: cart, image: nginx }] } }
actions:
- { at: 10s, scale: { kind: Deployment, namespace: demo, name: cart, replicas: 4 } }
`;
  await openFiles(page, { name: "cart.yaml", mimeType: "text/yaml", buffer: Buffer.from(text) });
  await page.locator('[data-scenario="cart.yaml"]').waitFor();
  await openTab(page, "Settings");
  await page.getByRole("button", { name: /^Cancel: You scale cart from \d to 4$/ }).waitFor();
  await closePanel(page);
  await jump(page, "End");
  await hasPods(page, "4 4 4, 4 4 4");
  await run(page, "kubectl scale deploy cart --replicas=2");
  await button(page, "Start over").waitFor();
  await jump(page, "End");
  await hasPods(page, "2 2 2, 2 2 2");
  await assertRestored(t, page);
});
