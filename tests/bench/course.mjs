// Measures how soon the picture follows a slider or the scrubber, and whether a challenge waits for the simulator on a
// slow connection.
import { fileURLToPath } from "node:url";
import { serveSite } from "../../web/npm/test/helpers/site.mjs";
import { launch } from "../e2e/helpers/browser.mjs";
import { LESSONS } from "../e2e/helpers/lesson.mjs";

const APP = `${process.argv[2] ?? fileURLToPath(new URL("../../dist/app", import.meta.url))}/`;
const NETWORK = { offline: false, latency: 150, downloadThroughput: 1.6e6 / 8, uploadThroughput: 750e3 / 8 };
const READING_MS = 60_000;

/** Runs in the page. For each value or stop, the time from the input to the first frame of the new picture's motion. */
async function tryValues(player, { typed, scrubs } = {}) {
  const follow = async (change) => {
    const frame = () => new Promise(requestAnimationFrame);
    while (player.querySelector("[data-moving]")) await frame();
    const start = performance.now();
    const changed = new Promise((done) => {
      new MutationObserver(done).observe(player.querySelector(".picture"), { attributeFilter: ["data-moving"] });
      setTimeout(done, 1000);
    });
    change();
    await changed;
    await frame();
    return performance.now() - start;
  };
  const field = player.querySelector('.slider [type="text"]');
  const type = (text) => () => Object.assign(field, { value: text }).dispatchEvent(new Event("input"));
  const marks = [...player.querySelectorAll(".slider :is(.marks > span, button)")];
  const scrubber = player.querySelector(".scrubber input:enabled");
  const seek = (_, value) => () => Object.assign(scrubber, { value }).dispatchEvent(new Event("input"));
  const stops = Array.from({ length: scrubber ? Number(scrubber.max) + 1 : 0 }, seek);
  const times = [];
  for (const change of typed?.map(type) ?? (scrubs ? stops : marks.map((mark) => () => mark.click())))
    times.push(await follow(change));
  return times;
}

const summary = (times) => {
  const sorted = times.toSorted((a, b) => a - b);
  return `${sorted.length} values, median ${sorted[sorted.length >> 1].toFixed(0)} ms, worst ${sorted.at(-1).toFixed(0)} ms`;
};

const browser = await launch();
const cleanups = [() => browser.close()];
try {
  const { url } = await serveSite(
    { after: (close) => cleanups.push(close) },
    {},
    { folders: { "/": APP }, gzip: true },
  );
  const open = () =>
    browser.newPage({ viewport: { width: 1280, height: 720 }, locale: "en-US", serviceWorkers: "block" });
  const [page, listed, typed, stops] = [await open(), [], [], []];
  for (const { id, steps } of LESSONS) {
    const index = steps.findIndex(({ slider }) => slider);
    await page.goto(`${url}/#/learn/${id}?step=${index + 1}`);
    const player = page.locator('.loupe-player[data-kind="slider"]');
    await player.waitFor();
    await page.waitForTimeout(listed.length === 0 ? 4000 : 500);
    listed.push(...(await player.evaluate(tryValues)));
    stops.push(...(await player.evaluate(tryValues, { scrubs: true })));
    if (!steps[index].slider.editable) continue;
    await player.getByRole("textbox").focus();
    await page.waitForTimeout(2000);
    typed.push(...(await player.evaluate(tryValues, { typed: ["a", "ab", "abc", "abcd", "abcde"] })));
  }
  console.log(`Sliders of ${LESSONS.length} lessons: ${summary(listed)} (target 100 ms)`);
  console.log(`Their scrubbers: ${summary(stops)} (target 100 ms)`);
  console.log(`Typed text: ${summary(typed)}`);
  await page.close();

  const slow = await open();
  const client = await slow.context().newCDPSession(slow);
  await client.send("Network.enable");
  await client.send("Network.emulateNetworkConditions", NETWORK);
  const download = slow.waitForEvent("requestfinished", {
    predicate: (one) => /www.*\.wasm/.test(one.url()),
    timeout: READING_MS,
  });
  const start = performance.now();
  await slow.goto(`${url}/#/learn/${LESSONS[0].id}`);
  await download;
  console.log(
    `At 1.6 Mbit/s, the simulator arrives ${((performance.now() - start) / 1000).toFixed(1)} s after the first lesson is opened (target 60 s)`,
  );
} finally {
  await Promise.all(cleanups.map((cleanup) => cleanup()));
}
