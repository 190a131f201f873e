import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { after, test } from "node:test";
import { copied, openApp } from "./helpers/app.mjs";
import { assertAccessible } from "./helpers/axe.mjs";
import { startBrowser } from "./helpers/browser.mjs";
import { eventuallyEqual } from "./helpers/eventually.mjs";

const browser = await startBrowser(after);
const WIDE = { viewport: { width: 1440, height: 900 }, permissions: ["clipboard-read", "clipboard-write"] };

/** Opens the lens, and waits until its scenario has been simulated. */
async function open(t, options = WIDE) {
  const page = await openApp(browser, t, { hash: "#/expectations", ...options });
  await simulated(page);
  return page;
}

const lens = (page) => page.locator(".expectations-lens");
const transport = (page) => lens(page).locator(".transport");

const simulated = (page) => lens(page).locator('.transport[data-complete="true"]').waitFor();

async function choose(page, slug) {
  await page.locator("#ex-source").selectOption(slug);
  await page.locator(`.expectations-lens[data-scenario="${slug.replace("cluster:", "")}"]`).waitFor();
  await simulated(page);
  await begin(page);
}

/** Goes to the beginning: a preset opens where expectations matter most. */
async function begin(page) {
  await page.keyboard.press("Home");
  await page.waitForFunction(() => document.querySelector(".expectations-lens .transport").dataset.step === "0");
}

/** Active pods at the API server and in the cache, with and without expectations. */
const pods = (page) =>
  page
    .locator(".ex-world")
    .evaluateAll((worlds) => worlds.map(({ dataset }) => [Number(dataset.active), Number(dataset.observed)]));

/** Both counters of the run with expectations. */
const counters = (page) => page.locator(".ex-world").first().locator(".ex-counter > p > b").allInnerTexts();

const verdict = (page) => page.locator(".ex-world").first().locator(".ex-status b").innerText();

/** Goes on, step by step, until `found` says so. */
async function walk(page, found, most = 400) {
  for (let step = 0; step < most; step += 1) {
    if (await found()) {
      return;
    }
    const before = await transport(page).getAttribute("data-step");
    await page.keyboard.press("ArrowRight");
    await page.waitForFunction(
      (before) => document.querySelector(".expectations-lens .transport").dataset.step !== before,
      before,
    );
  }
  assert.fail(`not found within ${most} steps`);
}

test("with a stale cache, Pods are created twice unless there are expectations", async (t) => {
  const page = await open(t);
  await assertAccessible(page);
  // It opens where the runs differ most.
  assert.deepEqual(await pods(page), [
    [3, 0],
    [6, 0],
  ]);
  await begin(page);
  await assertAccessible(page);
  assert.deepEqual(await pods(page), [
    [0, 0],
    [0, 0],
  ]);
  await walk(page, async () => (await counters(page))[0] === "3");
  // Expected before the first call is answered.
  assert.ok((await pods(page))[0][0] < 3);
  await walk(page, async () => (await pods(page))[1][0] === 6);
  assert.deepEqual((await pods(page))[0], [3, 0], "the real controller waits");
  assert.equal(await verdict(page), "Not satisfied");
  assert.match(
    await lens(page).locator(".ex-say p").innerText(),
    /will not scale until it observes 3 more Pod changes/,
  );
  assert.match(await page.locator(".ex-world.other .ex-over").innerText(), /3 extra Pods/);
  await assertAccessible(page);
  // The gap shows: three pods at the API server, none in the cache.
  const lane = (name) => page.locator(`.ex-world`).first().locator(`[data-lane=${name}] .ex-pod:not(.absent)`);
  assert.deepEqual([await lane("api").count(), await lane("watch").count(), await lane("cache").count()], [3, 3, 0]);
  await page.keyboard.press("End");
  await page.waitForFunction(() => document.querySelector(".ex-world").dataset.observed === "3");
  assert.deepEqual(await pods(page), [
    [3, 3],
    [3, 3],
  ]);
  assert.deepEqual(await counters(page), ["0", "0"]);
  // Stepping back shows the same states.
  await walkBack(page, async () => (await pods(page))[1][0] === 6);
  assert.deepEqual((await pods(page))[0][0], 3);
});

async function walkBack(page, found) {
  for (let step = 0; step < 400; step += 1) {
    if (await found()) {
      return;
    }
    await page.keyboard.press("ArrowLeft");
  }
  assert.fail("not found on the way back");
}

test("a quota: batches double, the first failure ends the sync, and rejected requests are counted", async (t) => {
  const page = await open(t);
  await choose(page, "quota");
  const world = page.locator(".ex-world").first();
  await walk(page, async () => (await world.locator(".ex-rejected").count()) === 1);
  assert.deepEqual(await world.locator(".ex-batch > small").allInnerTexts(), ["1", "2", "4", "8"]);
  assert.match(
    await world.locator(".ex-rejected").innerText(),
    /5 requests were rejected in a batch of 8.*Without slow start, 90 /s,
  );
  await walk(page, async () => /^1 request was/.test(await world.locator(".ex-rejected").innerText()));
  assert.match(await world.locator(".ex-rejected").innerText(), /in a batch of 1,/);
  await assertAccessible(page);
  await page.keyboard.press("End");
  await page.waitForFunction(() => document.querySelector(".ex-world").dataset.observed === "100");
  assert.equal(await page.locator(".ex-world .ex-dense").count(), 6, "many pods are drawn small");
  await assertAccessible(page);
});

test("a lost event blocks scaling until the first sync after expiry", async (t) => {
  const page = await open(t);
  await choose(page, "lost-add");
  await walk(
    page,
    async () =>
      (await verdict(page)) === "Not satisfied" &&
      /no watch event is pending/.test(await lens(page).locator(".ex-say p").innerText()),
  );
  assert.equal((await counters(page))[0], "1");
  await walk(page, async () => (await pods(page))[0][0] === 4);
  await page.keyboard.press("End");
  await page.waitForFunction(() => document.querySelector(".ex-world").dataset.active === "3");
});

test("user actions apply to both runs at the current step", async (t) => {
  const page = await open(t);
  await choose(page, "label-away");
  await page.keyboard.press("End");
  await page.waitForFunction(() => document.querySelector(".ex-world").dataset.observed === "3");
  const replicas = page.getByLabel("Replicas of web", { exact: true });
  await replicas.fill("5");
  await replicas.press("Enter");
  await simulated(page);
  await page.locator("body").click({ position: { x: 2, y: 300 } });
  await page.keyboard.press("End");
  await page.waitForFunction(() => document.querySelector(".ex-world").dataset.observed === "5");
  assert.deepEqual(await pods(page), [
    [5, 5],
    [5, 5],
  ]);
  await page.locator("[data-lane=api] .ex-pod.set0").first().click();
  await page.getByRole("button", { name: "Delete Pod" }).click();
  await simulated(page);
  assert.deepEqual(
    (await pods(page)).map(([active]) => active),
    [4, 4],
  );
  await page.getByRole("button", { name: "Add a second ReplicaSet" }).click();
  await simulated(page);
  await page.keyboard.press("End");
  await page.waitForFunction(() => document.querySelectorAll(".ex-world .ex-set").length === 4);
  await assertAccessible(page);
  await page.getByLabel("Compare without expectations").uncheck();
  await page.waitForFunction(() => document.querySelectorAll(".ex-world").length === 1);
  await assertAccessible(page);
});

test("playback does not overwrite typed replicas", async (t) => {
  const page = await open(t);
  await choose(page, "label-away");
  const replicas = page.getByLabel("Replicas of web", { exact: true });
  await lens(page).locator(".speed input").fill("2");
  await page.getByRole("button", { name: "Play", exact: true }).click();
  await replicas.fill("7");
  const typed = Number(await transport(page).getAttribute("data-step"));
  await page.waitForFunction(
    (typed) => Number(document.querySelector(".expectations-lens .transport").dataset.step) > typed,
    typed,
  );
  assert.equal(await replicas.inputValue(), "7");
  await replicas.press("Enter");
  await simulated(page);
  await page.locator("[data-lane=api]").first().waitFor();
  assert.equal(await replicas.inputValue(), "7");
  // An empty field returns to the current value.
  await replicas.fill("");
  await replicas.blur();
  await page.waitForFunction(() => document.querySelector(".ex-replicas input").value === "7");
});

test("the tracked key counts once, though a deletion has two events", async (t) => {
  const page = await open(t);
  await choose(page, "scale-down");
  await walk(page, async () => (await counters(page))[1] === "3");
  assert.equal(await page.locator(".ex-world").first().locator(".ex-tracked code").count(), 3);
  await page.keyboard.press("End");
  await page.waitForFunction(() => document.querySelector(".ex-world").dataset.observed === "3");
  assert.deepEqual(await counters(page), ["0", "0"]);
  const ledger = await page.locator(".ex-world").first().locator(".ex-counter").nth(1).innerText();
  assert.match(ledger, /±0/, "the removal is seen, and not counted again");
});

for (const [name, options] of [
  ["narrow", { viewport: { width: 360, height: 740 } }],
  ["dark", { ...WIDE, colorScheme: "dark" }],
]) {
  test(`the lens is accessible and fits: ${name}`, async (t) => {
    const page = await open(t, options);
    await walk(page, async () => (await pods(page))[0][0] === 3);
    await assertAccessible(page);
    const overflow = await page.evaluate(() => document.documentElement.scrollWidth - window.innerWidth);
    assert.ok(overflow <= 0, `${overflow} px too wide`);
  });
}

test("the lens speaks Chinese", async (t) => {
  const page = await open(t);
  await page.getByRole("button", { name: "中文" }).click();
  await page.getByRole("heading", { name: "启用预期", exact: true }).waitFor();
  await page.keyboard.press("ArrowRight");
  await assertAccessible(page);
});

const shown = async (page) => ({
  source: await page.locator("#ex-source").inputValue(),
  step: await transport(page).evaluate(({ dataset }) => ({ ...dataset })),
  text: await page.locator(".ex-deck").innerText(),
});

/** Checks that a link in a fresh browser and a reload both show the same moment. Returns the link's fragment. */
async function assertRestored(t, page, { isFile = false } = {}) {
  await simulated(page);
  const expected = await shown(page);
  await page.getByRole("button", { name: "Share", exact: true }).click();
  if (isFile) await page.getByLabel("so that a reload restores them").check();
  await page.getByRole("button", { name: "Copy link" }).click();
  const { hash } = new URL(await copied(page, /#/));
  await page.reload();
  for (const restored of [page, await openApp(browser, t, { ...WIDE, hash })]) {
    const { step, steps } = expected.step;
    await lens(restored).locator(`[data-complete="true"][data-step="${step}"][data-steps="${steps}"]`).waitFor();
    await eventuallyEqual(() => shown(restored), expected);
  }
  return hash;
}

test("a preset needs no YAML parser, and its short link and a reload keep the user's actions", async (t) => {
  const page = await open(t);
  const loaded = await page.evaluate(() => performance.getEntriesByType("resource").map(({ name }) => name));
  assert.doesNotMatch(loaded.join(), /yaml[^,]*\.wasm/);
  await choose(page, "scale-down");
  await page.getByRole("checkbox", { name: "All steps" }).check();
  await page.getByRole("checkbox", { name: "All steps" }).blur();
  await walk(page, async () => (await pods(page))[0][0] === 5);
  await page.getByRole("button", { name: "Recreate Pod" }).click();
  const hash = await assertRestored(t, page);
  assert.ok(hash.length < 300, hash);
});

test("a ReplicaSet of the open cluster can be scaled, exported and shared", async (t) => {
  const page = await open(t);
  const option = page.locator('option[value^="cluster:shop/api-"]').first();
  await choose(page, await option.getAttribute("value"));
  const [[before]] = await pods(page);
  assert.ok(before > 0);
  await page.keyboard.press("End");
  await page.locator(".ex-choice select").nth(1).selectOption("5000");
  await page.getByRole("button", { name: new RegExp(`^Scale .* to ${before + 1}$`) }).click();
  await simulated(page);
  await walk(page, async () => (await pods(page))[1][0] === before + 2);
  assert.deepEqual((await pods(page))[0], [before + 1, before]);
  await assertRestored(t, page);

  await page.getByRole("button", { name: "Share", exact: true }).click();
  const download = page.waitForEvent("download");
  await page.getByRole("button", { name: "Save scenario" }).click();
  const { objects, actions } = JSON.parse(await readFile(await (await download).path(), "utf8"));
  assert.deepEqual([objects.length, actions[1].scale.replicas], [before + 1, before + 1]);
});

test("a scenario file whose Deployment creates the ReplicaSet is played and shared", async (t) => {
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
  await page.locator("button.source").click();
  await page
    .locator("input[type=file]")
    .first()
    .setInputFiles({ name: "cart.yaml", mimeType: "text/yaml", buffer: Buffer.from(text) });
  await page.locator('[data-scenario="cart.yaml"]').waitFor();
  await simulated(page);
  assert.match(await page.locator(".ex-planned").innerText(), /Scale cart to 4/);
  await page.keyboard.press("End");
  await page.locator('.ex-world:not(.other)[data-observed="4"]').waitFor();
  await page.getByRole("button", { name: "Delete Pod" }).click();
  await assertRestored(t, page, { isFile: true });
  assert.deepEqual((await pods(page))[0], [3, 4]);
});
