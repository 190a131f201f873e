// The Nodes lens: its picture, faults, panel, prompt and sources.
import assert from "node:assert/strict";
import { after, test } from "node:test";
import { copied } from "./helpers/app.mjs";
import { assertAccessible } from "./helpers/axe.mjs";
import { startBrowser } from "./helpers/browser.mjs";
import { eventuallyEqual } from "./helpers/eventually.mjs";
import {
  button,
  DEFAULT_OUTCOME,
  openNodes,
  outcomeIs,
  stepThrough,
  texts,
  UNTIL_TAINTING_STOPS,
} from "./helpers/nodes.mjs";
import { closePanel, openTab } from "./helpers/panel.mjs";
import { VARIATION } from "./helpers/sample.mjs";
import { chooseSource, openFiles, openLastSaved, sourceShown } from "./helpers/shell.mjs";

const browser = await startBrowser(after);

const time = async (lens) => Number(await lens.locator(".dock").getAttribute("data-time")) / 1e9;
const jsonFile = (name, value) => ({ name, mimeType: "application/json", buffer: Buffer.from(JSON.stringify(value)) });

test("Play moves a node from the queue into the gate", async (t) => {
  const { page, lens } = await openNodes(browser, t, { reducedMotion: "no-preference" });
  await stepThrough(lens, ...UNTIL_TAINTING_STOPS);
  await lens.locator(".picture:not([data-moving])").waitFor();
  await page.clock.install();
  await page.clock.pauseAt(Date.now() + 60_000);
  await button(lens, "Play").click();
  const left = async () => (await lens.locator('[data-key="queued:7"]').boundingBox()).x;
  const start = await left();
  await eventuallyEqual(async () => {
    await page.clock.runFor(100);
    return (await left()) > start + 20;
  }, true);
  assert.equal(await lens.locator('[data-key="label:7"]', { hasText: "Unknown" }).count(), 1);
});

test("faults and commands apply at the shown time, and survive a link and a reload", async (t) => {
  const { page, lens } = await openNodes(browser, t, { permissions: ["clipboard-read", "clipboard-write"] });
  await stepThrough(lens, ...UNTIL_TAINTING_STOPS);
  await button(lens, "Recover: zone-b").click();
  await outcomeIs(lens, "3 Pods evicted from zone-c");
  await lens.locator(".dock-caption", { hasText: "You recover zone-b" }).waitFor();

  await lens.locator('[data-control="node:0"]').focus();
  await page.keyboard.press("Enter");
  await lens.getByRole("menu", { name: "zone-a-01" }).waitFor();
  await assertAccessible(page);
  await page.keyboard.press("Enter");
  await outcomeIs(lens, "6 Pods evicted from zone-a and zone-c, none from zone-b");

  const run = async (command, hasText) => {
    await lens.locator(".prompt input").fill(command);
    await page.keyboard.press("Enter");
    await lens.locator(".prompt-entry", { hasText }).waitFor();
  };
  await run("kubectl get node zone-c-01", /zone-c-01\s+NotReady/);
  await run("kubectl delete node zone-a-06", 'node "zone-a-06" deleted');
  await lens.locator('[data-key="Node zone-a-06"][aria-label*="Node does not exist"]').waitFor();
  // The open log makes the picture smaller, and so changes its labels.
  await page.keyboard.press("Escape");
  await lens.locator(".picture", { hasText: "All nodes are ready." }).waitFor();

  const shown = async (lens) => [
    await time(lens),
    await lens.locator('.outcome [data-complete="true"], .picture').allTextContents(),
  ];
  await outcomeIs(lens, "6 Pods evicted");
  const expected = await shown(lens);
  await button(page, "Share").click();
  await button(page, "Copy link").click();
  const linked = await openNodes(browser, t, { hash: new URL(await copied(page, /#v5\//)).hash });
  await eventuallyEqual(() => shown(linked.lens), expected);
  await page.reload();
  await eventuallyEqual(() => shown(lens), expected);
});

test("Settings changes faults and flags, and compares two runs", async (t) => {
  const { page, lens } = await openNodes(browser, t);
  await openTab(page, "Settings");
  await button(lens, 'Remove "You fail zone-b" at 11 s').click();
  await outcomeIs(lens, "3 Pods evicted from zone-c");
  await lens.getByText("Rare faults and orders").click();
  await lens.getByText("Add a fault at any time").click();
  await lens.getByRole("spinbutton", { name: "Nodes", exact: true }).fill("2");
  await lens.getByLabel("Start time").fill("20");
  await button(lens, "Add fault").click();
  await outcomeIs(lens, "9 Pods evicted from zone-a and zone-c");
  await assertAccessible(page);

  await lens.getByLabel("Compare two sets of settings").check();
  await lens.getByRole("slider", { name: "--unhealthy-zone-threshold" }).press("End");
  await outcomeIs(lens, "18 Pods evicted from zone-a and zone-c");
  await lens.getByRole("radio", { name: "Settings A" }).click();
  await outcomeIs(lens, "9 Pods evicted");

  await chooseSource(page, "circuit breaker on");
  await outcomeIs(lens, "all nodes stay ready");
  await stepThrough(lens, "stops receiving", "only get older", "pauses health checks");
  await eventuallyEqual(() => texts(lens, "breaker"), ["Circuit breaker: health checks paused"]);
  await lens.getByRole("radio", { name: "B: breaker off" }).click();
  await outcomeIs(lens, /up to \d+ nodes not ready/);
  await eventuallyEqual(() => texts(lens, "breaker"), ["Circuit breaker: disabled"]);
});

test("an opened dump or scenario replaces the sample", async (t) => {
  const { page, lens } = await openNodes(browser, t);
  const node = (name, status) => ({
    apiVersion: "v1",
    kind: "Node",
    metadata: { name, uid: name, labels: { "topology.kubernetes.io/zone": "west" } },
    status: { conditions: [{ type: "Ready", status }] },
  });
  const items = [node("dead", "Unknown"), node("b", "True"), node("c", "True")];
  await openFiles(page, jsonFile("nodes.json", { apiVersion: "v1", kind: "List", items }));
  await lens.getByRole("button", { name: /^dead: .*No heartbeats/ }).waitFor();
  await openTab(page, "Object");
  await lens.getByText("the controllers were already running").waitFor();
  await lens.getByText("1 zone, 3 nodes, 0 pods").waitFor();
  await chooseSource(page, "Three zones");
  await outcomeIs(lens, DEFAULT_OUTCOME);

  const scenario = {
    kubeloupe: "v1",
    controllers: ["kubelet", "nodelifecycle", "tainteviction"],
    generate: { nodesPerZone: 6, podsPerNode: 3 },
    actions: [{ at: "9s", fault: { zoneOutage: { zone: "zone-a", count: 2 } } }],
  };
  await openFiles(page, jsonFile("two.json", scenario));
  await outcomeIs(lens, "6 workloads down");
  await openTab(page, "Settings");
  await lens.getByRole("button", { name: /^9\ss You fail zone-a/ }).waitFor();
  const loaded = await page.evaluate(() => performance.getEntriesByType("resource").map(({ name }) => name));
  assert.ok(!loaded.some((name) => /yaml.*\.wasm/.test(name)), "JSON needs no YAML module");
});

test("zones stack on a phone, in Chinese and in the dark, and respond to touch", VARIATION, async (t) => {
  const phone = { viewport: { width: 390, height: 844 }, hasTouch: true, locale: "zh-CN", colorScheme: "dark" };
  const { page, lens } = await openNodes(browser, t, phone);
  await eventuallyEqual(() => texts(lens, "state:"), ["正常", "正常", "正常"]);
  const [first, second] = await Promise.all(
    [0, 1].map((zone) => lens.locator(`[data-key^="zone:${zone}"]`).boundingBox()),
  );
  assert.ok(first.x === second.x && second.y > first.y + first.height && first.x + first.width <= 390);
  await lens.locator('[data-control="zone:0"]').tap();
  await lens.getByRole("menuitem", { name: "让可用区故障" }).tap();
  await lens.locator('[data-control="recover:0"]').waitFor();
  await eventuallyEqual(() => lens.getAttribute("data-faults"), "1");
  await assertAccessible(page);

  // The replacements crowd zone-c, and the Pods are still drawn.
  await lens.locator('[data-control="fail:1"]').tap();
  await outcomeIs(lens, "36");
  await eventuallyEqual(() => lens.locator('[data-key^="pod:"]').count(), 54);
  await button(lens, "重新开始").tap();
  await outcomeIs(lens, "21");
  await button(lens, "重新开始").waitFor({ state: "detached" });
});

test("a budget's gate holds a drain until a replacement is ready", async (t) => {
  const { page, lens } = await openNodes(browser, t);
  await chooseSource(page, "A blocked drain");
  await outcomeIs(lens, "web-budget still blocks the drain");
  await stepThrough(lens, "web-c is not ready");
  await lens.locator('[data-key="budget:0"]', { hasText: "refuses web-a" }).waitFor();
  await lens.locator('[data-key^="eviction:"]', { hasText: "429" }).waitFor();
  await assertAccessible(page);
  await lens.locator(".prompt input").fill("kubectl delete pod web-c");
  await page.keyboard.press("Enter");
  await outcomeIs(lens, "The drain of node-1 has ended");
  await page.keyboard.press("Escape");
  await lens.getByRole("button", { name: /^node-1: / }).press("Enter");
  await lens.getByRole("menuitem", { name: "Stop the drain" }).click();
  await outcomeIs(lens, "The drain of node-1 is stopped");
  await lens.getByRole("button", { name: /^node-1: .*Cordoned/ }).press("Enter");
  await lens.getByRole("menuitem", { name: "Uncordon" }).click();
  await button(lens, "node-1: Ready").waitFor();
});

test("a drain of the open cluster is a forecast with its budgets", async (t) => {
  const { page, lens } = await openNodes(browser, t);
  await openFiles(page, new URL("../forecasts/160-a-drain-cannot-be-forecast.yaml", import.meta.url).pathname);
  await page.evaluate(() => (location.hash = "#/nodes"));
  await lens.getByRole("button", { name: /^w1: / }).press("Enter");
  await lens.getByRole("menuitem", { name: "Forecast a drain" }).click();
  await lens.locator(".harm-verdict", { hasText: "Harmful" }).waitFor();
  await lens.getByText(/infra\/resolver-budget needs 1 ready/).waitFor();
  await assertAccessible(page);
});

/** Chooses an item of a zone's menu, and enters the number that it asks for. */
async function setCount(lens, zone, item, count) {
  await lens.locator(`[data-control="zone:${zone}"]`).press("Enter");
  await lens.getByRole("menuitem", { name: item }).click();
  await lens.locator(".rename input").fill(String(count));
  await lens.locator(".rename input").press("Enter");
  await lens.locator(".rename").waitFor({ state: "detached" });
}

test("a built zone of 60 nodes slows down, and one of 4 stops", VARIATION, async (t) => {
  const { page, lens } = await openNodes(browser, t);
  await chooseSource(page, "New cluster");
  await outcomeIs(lens, "all nodes stay ready");
  await setCount(lens, 0, /^Number of nodes/, 60);
  await lens.getByText("0 of 60 not ready").waitFor();
  await setCount(lens, 1, /^Number of nodes/, 4);
  await lens.getByText("0 of 4 not ready").waitFor();
  await setCount(lens, 0, /^Fail some/, 40);
  await setCount(lens, 1, /^Fail some/, 3);
  await lens.locator('.dock[data-complete="true"]').waitFor();
  await stepThrough(lens, /./);
  await (await openTab(page, "Steps")).getByRole("button", { name: /zone-b stops tainting/ }).waitFor();
  await lens.locator(".step-list button", { hasText: /zone-a slows to/ }).waitFor();
  await button(lens, "Next").press("End");
  const states = ["Partial disruption", "Partial disruption", "Normal"];
  await eventuallyEqual(() => texts(lens, "state:"), states);
  const rates = await texts(lens, "rate:");
  assert.match(rates[0], /100 s/);
  assert.equal((await texts(lens, "token:"))[1], "Closed");
  await assertAccessible(page);

  await t.test("a reload and an example keep it", async () => {
    await page.reload();
    await eventuallyEqual(() => texts(lens, "state:"), states);
    await chooseSource(page, "One node fails");
    await eventuallyEqual(async () => (await texts(lens, "state:"))[0], "Normal");
    await openLastSaved(page);
    await sourceShown(page, "My cluster");
    await lens.getByText(/ of 60 not ready/).waitFor();
  });
});

test("the zones, nodes, Pods and budgets of an example are added and removed, with Undo", async (t) => {
  const { page, lens } = await openNodes(browser, t);
  const size = await openTab(page, "Object");
  const choose = async (opener, name) => {
    await opener.press("Enter");
    await lens.getByRole("menuitem", { name }).first().click();
  };
  await choose(button(lens, "Add"), "Zone");
  await size.getByText("4 zones, 24 nodes").waitFor();
  await choose(lens.locator('[data-control="zone:0"]'), /^Remove/);
  await size.getByText("3 zones, 18 nodes, 54 pods").waitFor();
  await choose(button(lens, "Add"), "zone-b");
  await size.getByText("3 zones, 19 nodes").waitFor();
  await page.getByRole("button", { name: /^Undo/ }).click();
  await size.getByText("3 zones, 18 nodes, 54 pods").waitFor();
  await closePanel(page);
  await choose(lens.locator('[data-control="node:0"]'), "Add a Pod");
  await eventuallyEqual(() => lens.locator('[data-key^="pod:"]').count(), 55);
  await choose(button(lens, "Add"), "PodDisruptionBudget");
  await choose(lens.getByRole("button", { name: /^Budget app-1/ }), /^Remove/);
  await lens.getByRole("button", { name: /^Budget/ }).waitFor({ state: "detached" });
});

test("a Pod shows its name and its fate", async (t) => {
  const { page, lens } = await openNodes(browser, t);
  await button(lens, "Pod zone-b-01-pod-1: Ready").click();
  await lens.locator(".menu-pod", { hasText: /zone-b-01-pod-1 It is evicted at 5 min 55/ }).waitFor();
  await assertAccessible(page);
});
