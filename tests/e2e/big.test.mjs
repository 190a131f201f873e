// The canvas of large clusters: groups, keyboard, gestures, playback and export.
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { after, test } from "node:test";
import { openApp } from "./helpers/app.mjs";
import { assertAccessible } from "./helpers/axe.mjs";
import { startBrowser } from "./helpers/browser.mjs";
import { dropCluster, opened } from "./helpers/clusters.mjs";
import { box, DESKTOP, finish, menuItem } from "./helpers/deletion-stage.mjs";
import { eventuallyEqual } from "./helpers/eventually.mjs";
import { flick } from "./helpers/flick.mjs";
import { closePanel, openDetails } from "./helpers/panel.mjs";
import { IS_EXHAUSTIVE } from "./helpers/sample.mjs";
import { idle, sourceName } from "./helpers/shell.mjs";

const browser = await startBrowser(after);

const canvas = (page) => page.locator(".graph-canvas canvas");
const button = (page, name) => page.getByRole("button", { name, exact: true });
const boxCount = async (page) =>
  Number(await page.locator('.graph-canvas[aria-busy="false"]').getAttribute("data-boxes"));
const showWholeCluster = (page) => page.getByRole("button", { name: /whole cluster/i }).click();

const paintedScale = (page) => canvas(page).evaluate((element) => element.getContext("2d").getTransform().a);

async function arrow(page, key, announcement) {
  await canvas(page).press(key);
  await page.locator(".graph-canvas [aria-live]").filter({ hasText: announcement }).waitFor();
}

async function select(page, words) {
  await openDetails(page, words);
  await closePanel(page);
}

test("a cluster of 20,000 objects", async (t) => {
  const page = await openApp(browser, t, { ...DESKTOP, hasTouch: true });
  await idle(page);
  await dropCluster(page, { objects: 20_000, pods: 248 });
  await opened(page);
  await showWholeCluster(page);
  const initial = await boxCount(page);

  await t.test("opens in few boxes, which expand and collapse", async () => {
    assert.ok(initial >= 8 && initial <= 24, `${initial} boxes`);
    await assertAccessible(page);
    await button(page, "Expand all groups").click();
    await eventuallyEqual(async () => (await boxCount(page)) > 19_000, true);
    await page.getByText("The remaining groups stay collapsed").waitFor();
    await button(page, "Collapse all groups").click();
    // Eight namespaces, and the group of their Namespace objects.
    await eventuallyEqual(() => boxCount(page), 9);
  });

  await t.test("selecting an object expands the groups around it", async () => {
    await select(page, "app-41-5d8f-177");
    await eventuallyEqual(async () => (await boxCount(page)) > 248, true);
    await arrow(page, "ArrowUp", /248 × Pod, group, expanded/);
    await canvas(page).press("Enter");
    await eventuallyEqual(async () => (await boxCount(page)) < 248, true);
    await arrow(page, "ArrowUp", /^ReplicaSet/);
    await arrow(page, "ArrowUp", /^Deployment app-41/);
  });

  await t.test("two fingers and the wheel zoom", async () => {
    const expectScale = (scale) => eventuallyEqual(async () => (await paintedScale(page)).toFixed(2), scale.toFixed(2));
    await expectScale(1.1);
    const session = await page.context().newCDPSession(page);
    const touch = (type, ...xs) =>
      session.send("Input.dispatchTouchEvent", { type, touchPoints: xs.map((x, id) => ({ x, y: 300, id })) });
    await touch("touchStart", 340, 460);
    await touch("touchMove", 280, 520);
    await touch("touchEnd");
    await expectScale(2.2);
    await page.mouse.move(400, 300);
    await page.mouse.wheel(0, 200);
    await expectScale(2.2 * Math.exp(-0.5));
  });

  await t.test("a tap works right after a flick", async () => {
    const scale = await paintedScale(page);
    await flick(page, { x: 400, y: 300 }, { x: 440, y: 300 });
    await button(page, "Zoom in").tap({ force: true });
    await eventuallyEqual(async () => (await paintedScale(page)) > scale, true);
  });

  await t.test("the object menu starts a deletion, which a group counts", async () => {
    await canvas(page).press("Enter");
    await menuItem(page, "Background").getByText("250 deleted").waitFor();
    await menuItem(page, "Background").click();
    await eventuallyEqual(() => boxCount(page), 3);
    await finish(page);
    await arrow(page, "ArrowDown", /^ReplicaSet/);
    await arrow(page, "ArrowDown", /248 × Pod, group, collapsed, 248 deleted/);
    await page.locator('[data-key="attemptToDelete"]').waitFor();
  });

  await t.test("the canvas is exported as SVG", async () => {
    await page.keyboard.press("s");
    const download = page.waitForEvent("download");
    await page.getByRole("button", { name: "SVG", exact: true }).click();
    assert.match(await readFile(await (await download).path(), "utf8"), /^<svg .*>app-41<\/text>.*248 × Pod/s);
  });
});

test("opening 100,000 objects can be cancelled, and one of them can be found", { skip: !IS_EXHAUSTIVE }, async (t) => {
  const page = await openApp(browser, t, DESKTOP);
  await idle(page);
  const sample = await sourceName(page);
  await page.evaluate(() => {
    new MutationObserver((_, observer) => {
      const cancel = document.querySelector(".busy:has(progress) button");
      if (cancel === null) return;
      observer.disconnect();
      cancel.click();
      window.cancelled = true;
    }).observe(document.body, { childList: true, subtree: true, attributes: true });
  });
  await dropCluster(page, { objects: 100_000, pods: 98 });
  await page.waitForFunction(() => window.cancelled);
  await idle(page);
  assert.equal(await sourceName(page), sample);
  await dropCluster(page, { objects: 100_000, pods: 98 });
  await opened(page);
  await select(page, "app-999-5d8f-77");
  await box(page, "Deployment team-7/app-999").waitFor();
});
