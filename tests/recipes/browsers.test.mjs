// The same journeys in Firefox and WebKit. All other browser tests use Chromium.
import assert from "node:assert/strict";
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { pathToFileURL } from "node:url";
import pixelmatch from "pixelmatch";
import { PNG } from "pngjs";
import { open } from "./helpers/browsers.mjs";
import { serveArticle } from "./helpers/figure.mjs";
import { inCheckout, install, kubeloupe, setting } from "./helpers/project.mjs";

/** Exports an animation with two steps. Returns the URL of the page that `toPage` makes of its `<img>` or its SVG. */
async function animationPage(t, toPage) {
  const [project, lesson] = [await install(t), "lesson: { steps: [{ say: A }, { at: end, say: B }] }"];
  await writeFile(join(project, "a.yaml"), `${await readFile(inCheckout("web/npm/examples/owner.yaml"))}${lesson}`);
  const image = await kubeloupe(project, "figure", "a.yaml", "-o", "a.svg", "--animate");
  const svg = await readFile(join(project, "a.svg"), "utf8");
  await writeFile(join(project, "a.html"), `<!doctype html><html><meta charset="utf-8">${toPage({ image, svg })}`);
  return pathToFileURL(join(project, "a.html")).href;
}

/** Runs in the page. Plays until `seconds` into a loop, or before it if negative, because a seek would hide faults. */
async function playUntil(loop, seconds) {
  const svg = document.querySelector("svg");
  const time = loop * svg.querySelector("set[id]").getSimpleDuration() + seconds;
  svg.unpauseAnimations();
  while (svg.getCurrentTime() < time) await new Promise(requestAnimationFrame);
  svg.pauseAnimations();
}

/** Ignores anti-aliasing, because WebKit does not smooth an edge in the same way each time. */
function differentPixels(...screenshots) {
  const [first, second] = screenshots.map((screenshot) => PNG.sync.read(Buffer.from(screenshot, "base64")));
  return pixelmatch(first.data, second.data, null, first.width, first.height, { threshold: 0.02 });
}

for (const browser of ["firefox", "webkit"]) {
  test(`${browser}: a figure steps and opens the player`, async (t) => {
    const page = await open(t, browser, await serveArticle(t, await install(t)));
    const first = await page.find('kube-loupe >>> .figure[data-frame="0"] .caption');
    await page.click("kube-loupe >>> .next");
    assert.notEqual((await page.find('kube-loupe >>> .figure[data-frame="1"] .caption')).text, first.text);
    await page.click("kube-loupe >>> .try");
    await page.find("kube-loupe >>> .loupe-frame .dock[data-step]");
  });

  test(`${browser}: an animated SVG plays in an image, and loops`, { timeout: 180_000 }, async (t) => {
    const page = await open(t, browser, await animationPage(t, ({ image }) => image));
    // The picture must come back after another one.
    const shown = [];
    while (new Set(shown).size === shown.length) {
      t.signal.throwIfAborted();
      const picture = await page.screenshot();
      if (picture !== shown.at(-1)) shown.push(picture);
    }
    assert.ok(shown.length >= 3);
  });

  test(`${browser}: the later loops of an animated SVG look like the first`, async (t) => {
    const paused = ({ svg }) => `${svg}<script>document.querySelector("svg").pauseAnimations()</script>`;
    const page = await open(t, browser, await animationPage(t, paused));
    const pictureAt = (loop, seconds) => page.evaluate(playUntil, loop, seconds).then(page.screenshot);
    const [start, end] = [await pictureAt(0, 0.3), await pictureAt(1, -1.8)];
    assert.ok(differentPixels(start, end) > 0, "the animation does not play");
    for (const loop of [1, 2]) {
      assert.equal(differentPixels(await pictureAt(loop, 0.3), start), 0, `the start of loop ${loop + 1} differs`);
      assert.equal(differentPixels(await pictureAt(loop + 1, -1.8), end), 0, `the end of loop ${loop + 1} differs`);
    }
  });

  test(`${browser}: the app plays its demo, opens a lesson and steps a simulation`, async (t) => {
    const page = await open(t, browser, setting("URL"));
    await page.focus(".home-demo >>> .slider input");
    await page.press("ArrowRight");
    await page.find(".home-demo >>> *", "6 of 10 not ready");

    await page.click('.hero a[href="#/learn"]');
    await page.click(".lesson-list .lessons a");
    await page.find('.lesson-screen >>> .loupe-player[data-page="0"] svg text');

    await page.evaluate(() => location.assign("#/expectations"));
    await page.find('.expectations-lens .dock[data-complete="true"]');
    await page.press("Home");
    await page.find('.expectations-lens .dock[data-step="0"]');
    await page.press("ArrowRight");
    await page.find('.expectations-lens .dock:not([data-step="0"])');
  });

  test(`${browser}: dragging from an object to its new owner selects no text`, async (t) => {
    const page = await open(t, browser, `${setting("URL")}/#/deletion`);
    const box = (subject) => page.find(`.deletion-lens [data-subject="${subject}"]`);
    const [from, to] = [await box("Secret shop/token"), await box("ReplicaSet shop/web-1")];
    await page.drag(from, { x: from.x, y: from.y - 40 }, to);
    await page.find('[data-arrow][aria-label*="web-1 owns Secret shop/token"]');
    assert.equal(await page.evaluate(() => String(getSelection())), "");
  });
}
