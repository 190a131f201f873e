// Measures a change of lens, and the 50th kubectl command, in a cluster of 200 objects, the table of zones, a zone failure,
// Make a figure, and the steps of the Code tab.
import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { serveSite } from "../../web/npm/test/helpers/site.mjs";
import { launch } from "../e2e/helpers/browser.mjs";
import { finish } from "../e2e/helpers/deletion-stage.mjs";
import { button } from "../e2e/helpers/editor.mjs";
import { eventuallyEqual } from "../e2e/helpers/eventually.mjs";
import { chooseSource, idle, objectCount, openPasted } from "../e2e/helpers/shell.mjs";

const APP = `${process.argv[2] ?? fileURLToPath(new URL("../../dist/app", import.meta.url))}/`;
const LENSES = ["deletion", "nodes", "expectations"];
const SHOWN = "[data-main]:not([hidden])";

const times = (count, make) => Array.from({ length: count }, (_, index) => make(index));
const node = (index) => ({ apiVersion: "v1", kind: "Node", metadata: { name: `node-${index}` } });

function deployment(index) {
  const labels = { app: `app-${index}` };
  const template = { metadata: { labels }, spec: { containers: [{ name: "app", image: "nginx:1.27" }] } };
  const spec = { replicas: 10, selector: { matchLabels: labels }, template };
  return { apiVersion: "apps/v1", kind: "Deployment", metadata: { name: labels.app }, spec };
}

/** Runs in the page. Gives the times from the next key or click to the first frame of `lens`, and to its outcome. */
function watch([shown, lens]) {
  const find = (part) => document.querySelector(`${shown}.${lens}-lens ${part}, ${shown} .${lens}-lens ${part}`);
  const hasRun = () => (lens === "hash" ? find(".picture [data-key]") : find('.dock[data-complete="true"]'));
  const frame = () => new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
  window.elapsed = new Promise((resolve) => {
    const stop = new AbortController();
    const measure = async ({ timeStamp }) => {
      stop.abort();
      do await frame();
      while (!find(""));
      const response = performance.now() - timeStamp;
      while (!hasRun() || document.querySelector('.busy[data-busy="true"]')) await frame();
      resolve(`${response.toFixed(0)} / ${(performance.now() - timeStamp).toFixed(0)} ms`);
    };
    for (const type of ["keydown", "click"]) addEventListener(type, measure, { capture: true, signal: stop.signal });
  });
}

async function timed(page, lens, act) {
  await page.evaluate(watch, [SHOWN, lens]);
  await act();
  return page.evaluate(() => window.elapsed);
}

async function measure(page, lens) {
  const link = (name) => page.locator(`.lenses a[href="#/${name}"]`);
  await idle(page);
  const items = [...times(8, node), ...times(16, deployment)];
  await openPasted(page, JSON.stringify({ apiVersion: "v1", kind: "List", items }));
  await eventuallyEqual(() => objectCount(page), 200);
  await link(lens).click();

  const prompt = page.locator(SHOWN).getByRole("textbox", { name: "Simulated kubectl command" });
  let last;
  for (let index = 0; index < 50; index++) {
    await prompt.fill(`kubectl scale deploy app-${index % 16} --replicas=${11 - (Math.floor(index / 16) % 2)}`);
    await page.waitForTimeout(index === 49 ? 2000 : 300);
    last = await timed(page, lens, () => prompt.press("Enter"));
  }
  await measureLines(page, lens, "200 objects");
  const changes = [];
  for (const shown of [...LENSES.filter((other) => other !== lens), "hash", lens]) {
    await page.waitForTimeout(2000);
    changes.push(`${await timed(page, shown, () => link(shown).click())} to ${shown}`);
  }
  console.log(
    `${lens}: the 50th command has its response / outcome after ${last}, and a change of lens ${changes.join(", ")}`,
  );
}

/** Presses Previous line, Next line, Back and Next with the Code tab open, from the end of the run. */
async function measureLines(page, lens, cluster) {
  await page.locator(`${SHOWN} .panel-tabs > button`, { hasText: "Code" }).click();
  await page.locator(`${SHOWN} .code-tab button`).last().focus();
  await page.keyboard.press("End");
  await page.waitForTimeout(1000);
  const results = [];
  for (const [key, count] of [
    ["ArrowLeft", 5],
    [",", 60],
    [".", 40],
    ["ArrowRight", 4],
  ]) {
    for (let index = 0; index < count; index++) {
      results.push(Number.parseInt(await timed(page, lens, () => page.keyboard.press(key)), 10));
      await page.waitForTimeout(100);
    }
  }
  results.sort((one, other) => one - other);
  const median = results[results.length >> 1];
  console.log(`${lens}, ${cluster}: a step in Code responds in ${median} ms, and at most ${results.at(-1)} ms`);
  await page.keyboard.press("End");
  await page.locator(`${SHOWN} .panel-tabs > button`, { hasText: "Steps" }).click();
}

/** Takes the suggested action of a lens in the first sample. */
async function measureSample(page, lens) {
  await idle(page);
  await page.locator(`.lenses a[href="#/${lens}"]`).click();
  await page.waitForTimeout(1000);
  await page.locator(`${SHOWN} .dock .primary`).click();
  await page.waitForTimeout(1000);
  await measureLines(page, lens, "the first sample");
}

/** Shows the Nodes lens, and measures the time until the table is there, and the longest task until then. */
async function measureTable(page) {
  await page.evaluate(() => {
    const frame = () => new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
    const click = new Promise((resolve) => addEventListener("click", resolve, { capture: true, once: true }));
    window.elapsed = click.then(async ({ timeStamp }) => {
      const tasks = [0];
      new PerformanceObserver((list) => tasks.push(...list.getEntries().map(({ duration }) => duration))).observe({
        type: "longtask",
      });
      while (!document.querySelector(".zone-table tbody tr")) await frame();
      return [performance.now() - timeStamp, Math.max(...tasks)];
    });
  });
  await page.locator('.lenses a[href="#/nodes"]').click();
  const [elapsed, longest] = (await page.evaluate(() => window.elapsed)).map(Math.round);
  console.log(`the table of zones takes ${elapsed} ms, and its longest task ${longest || "less than 50"} ms`);
}

/** Fails a zone under 60 Pods. The response is the first frame after the click, and the outcome the first that counts the workloads. */
async function measureFailure(page) {
  await idle(page);
  await openPasted(page, readFileSync(new URL("application.json", import.meta.url), "utf8"));
  await eventuallyEqual(() => objectCount(page), 66);
  await measureTable(page);
  await page.getByRole("button", { name: "Show the nodes" }).click();
  await page.waitForTimeout(2000);
  await page.evaluate((shown) => {
    const frame = () => new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
    const hasOutcome = () =>
      document.querySelector(`${shown} .outcome [data-complete="true"]`)?.textContent.includes("workload");
    const click = new Promise((resolve) => addEventListener("click", resolve, { capture: true, once: true }));
    window.elapsed = click.then(async ({ timeStamp }) => {
      await frame();
      const response = performance.now() - timeStamp;
      while (!hasOutcome()) await frame();
      return [response, performance.now() - timeStamp];
    });
  }, SHOWN);
  await page.locator(`${SHOWN} .picture`).getByRole("button", { name: /^Fail/ }).first().click();
  const [response, outcome] = (await page.evaluate(() => window.elapsed)).map(Math.round);
  console.log(`a zone failure responds in ${response} ms, and has its outcome after ${outcome} ms`);
  await measureFigure(page, "a zone failure");
}

/** Creates a Deployment of three Pods, changes its image, and undoes that. */
async function measureRollback(page) {
  await idle(page);
  await chooseSource(page, "New cluster");
  await idle(page);
  const prompt = page.locator(SHOWN).getByRole("textbox", { name: "Simulated kubectl command" });
  for (const command of [
    "create deployment web --image=nginx:1.27 --replicas=3",
    "set image deployment/web nginx=nginx:1.28",
    "rollout undo deployment/web",
  ]) {
    await prompt.fill(`kubectl ${command}`);
    await prompt.press("Enter");
    await finish(page);
  }
  await measureFigure(page, "a rollback");
}

/** Measures the time from the click to the first frame in which the editor shows the figure, and the longest task until then. */
async function measureFigure(page, run) {
  await button(page, "Share").click();
  await page.waitForTimeout(2000);
  await page.evaluate(() => {
    const frame = () => new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
    const tasks = [];
    const observer = new PerformanceObserver((list) => tasks.push(...list.getEntries()));
    observer.observe({ type: "longtask" });
    const click = new Promise((resolve) => addEventListener("click", resolve, { capture: true, once: true }));
    window.elapsed = click.then(async ({ timeStamp }) => {
      do await frame();
      while (!document.querySelector(".editor-card") || !document.querySelector(".editor-canvas [data-key]"));
      const elapsed = performance.now() - timeStamp;
      await frame();
      return [elapsed, Math.max(0, ...[...tasks, ...observer.takeRecords()].map(({ duration }) => duration))];
    });
  });
  await button(page, "Make a figure").click();
  const [elapsed, longest] = (await page.evaluate(() => window.elapsed)).map(Math.round);
  console.log(`Make a figure takes ${elapsed} ms after ${run}, and its longest task ${longest || "less than 50"} ms`);
}

const browser = await launch();
const cleanups = [() => browser.close()];
try {
  const { url } = await serveSite({ after: (close) => cleanups.push(close) }, {}, { folders: { "/": APP } });
  const inLenses = [measureSample, measure].flatMap((run) => LENSES.map((lens) => (page) => run(page, lens)));
  for (const run of [measureFailure, measureRollback, ...inLenses]) {
    const viewport = { width: 1280, height: 720 };
    const page = await browser.newPage({ viewport, locale: "en-US", serviceWorkers: "block" });
    await page.goto(`${url}/#/deletion`);
    await run(page);
    await page.close();
  }
} finally {
  for (const cleanup of cleanups) await cleanup();
}
