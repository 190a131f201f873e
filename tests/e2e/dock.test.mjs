// What the three lenses with a timeline share: playback, captions that follow the picture, and the picture's size.
import assert from "node:assert/strict";
import { after, test } from "node:test";
import { openApp } from "./helpers/app.mjs";
import { assertAccessible } from "./helpers/axe.mjs";
import { startBrowser } from "./helpers/browser.mjs";
import { choose, DESKTOP } from "./helpers/deletion-stage.mjs";
import { eventuallyEqual } from "./helpers/eventually.mjs";
import { once } from "./helpers/sample.mjs";
import { dock, dockState, idle, next } from "./helpers/shell.mjs";

const browser = await startBrowser(after);

const LENSES = ["deletion", "nodes", "expectations"];
const COMMANDS = {
  deletion: "kubectl delete deployment api",
  nodes: "kubectl delete node zone-a-01",
  expectations: "kubectl scale rs web --replicas=5",
};

const playButton = (page) => dock(page).locator(".dock-buttons > :nth-child(2)");
const stage = (page) => page.locator("[data-main]:not([hidden]) .stage-picture");

async function open(t, lens, options) {
  const page = await openApp(browser, t, { ...DESKTOP, hash: `#/${lens}`, ...options });
  await idle(page);
  await stage(page).locator("[data-control]").first().waitFor({ state: "attached" });
  if (lens !== "deletion") await dock(page, '[data-complete="true"]').waitFor();
  return page;
}

for (const lens of LENSES) {
  test(`in ${lens}, the slider pauses playback, and a command leaves it paused`, once("slider"), async (t) => {
    const page = await open(t, lens);
    await next(page);
    await playButton(page).click();
    await playButton(page).getByText("Pause").waitFor();
    await dock(page).getByRole("slider").fill("2");
    await playButton(page).getByText("Play").waitFor();
    const prompt = dock(page).getByRole("textbox");
    await prompt.fill(COMMANDS[lens]);
    await prompt.press("Enter");
    await page
      .getByRole("button", { name: /^Undo|^Start over/ })
      .first()
      .waitFor();
    await dock(page, '[data-complete="true"]').waitFor();
    await idle(page);
    assert.equal(await playButton(page).textContent(), "Play");
  });

  test(
    `in ${lens}, the picture has 180 px and the caption is whole in small windows`,
    once("small windows"),
    async (t) => {
      const page = await open(t, lens);
      for (const [width, height] of [
        [640, 360],
        [667, 375],
        [390, 740],
      ]) {
        await page.setViewportSize({ width, height });
        for (let step = 0; step < 2; step++) {
          await next(page);
          const caption = await dock(page)
            .locator(".dock-caption")
            .evaluate((box) => box.scrollHeight - box.clientHeight);
          assert.ok(caption <= 1 && (await stage(page).boundingBox()).height >= 180, `${width}x${height}`);
        }
        if (width === 640) await assertAccessible(page);
      }
    },
  );
}

test("Play starts the planned deletion and continues past its first step", async (t) => {
  const page = await open(t, "deletion");
  await playButton(page).click();
  await eventuallyEqual(async () => Number((await dockState(page)).step) > 1, true);
});

test("deleting an object in a paused run leaves it paused on that request", async (t) => {
  const page = await open(t, "deletion");
  await next(page);
  const { step } = await next(page);
  await choose(page, "Deployment shop/api", "Background");
  await dock(page, `[data-step="${Number(step) + 1}"]`).waitFor();
  await idle(page);
  assert.equal(await playButton(page).textContent(), "Play");
  assert.match(await dock(page).locator(".dock-caption").textContent(), /Deployment api/);
});

test("the clock never runs backwards, and a result is not stated before its time", async (t) => {
  const page = await open(t, "nodes", { reducedMotion: "no-preference" });
  await next(page);
  await page.locator(".nodes-lens .picture:not([data-moving])").waitFor();
  await dock(page).evaluate((element) => {
    const read = (selector) => element.querySelector(selector).textContent;
    globalThis.readings = [];
    new MutationObserver(() =>
      globalThis.readings.push([Number.parseFloat(read(".dock-clock")), read(".dock-caption")]),
    ).observe(element, { subtree: true, childList: true, characterData: true });
  });
  const { time } = await next(page);
  await eventuallyEqual(() => dock(page).locator(".dock-clock").textContent(), "55 s");
  await page.locator(".nodes-lens .picture:not([data-moving])").waitFor();
  assert.equal((await dockState(page)).time, time);
  const readings = await page.evaluate(() => globalThis.readings);
  const seconds = readings.map(([clock]) => clock);
  assert.deepEqual(
    seconds,
    seconds.toSorted((a, b) => a - b),
  );
  for (const [clock, caption] of readings.filter(([clock]) => clock > 11 && clock < 54)) {
    assert.match(caption, /^10 nodes send no heartbeats, but stay Ready/, `${clock} s`);
  }
  assert.match(readings.at(-1)[1], /^3 nodes are Unknown/);
});

for (const [lens, caption, key, width, height] of [
  ["deletion", "A worker deletes the ReplicaSet", "check:1", 390, 740],
  ["nodes", "zone-c-04 is tainted", "Node zone-c-04", 640, 360],
  ["nodes", "zone-b-02 is tainted", "rate:1", 640, 360],
  ["expectations", "A sync of web counts", "0:decision", 390, 740],
  ["expectations", "first differ", "1:api-server", 640, 360],
]) {
  test(`at ${width}x${height}, the stage scrolls to "${caption}"`, once("scrolling"), async (t) => {
    const page = await open(t, lens, { viewport: { width, height } });
    while (!(await dock(page).locator(".dock-caption").textContent()).includes(caption)) await next(page);
    const isInView = async () => {
      const part = await stage(page).locator(`[data-key="${key}"]`).boundingBox();
      const view = await stage(page).boundingBox();
      const middle = part.y + part.height / 2;
      return middle > view.y && middle < view.y + view.height;
    };
    await eventuallyEqual(isInView, true);
  });
}
