// Forecasts a deletion from a large dump in a browser tab, with the app and with `kubeloupe/worker`.
//
//   node tests/bench/tab.mjs DUMP [--app FOLDER] [--only app|worker] [--profile]
//
// DUMP is a cluster from cluster.ts. `--profile` lists the functions in each long task, if the module has their names.
import { basename, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { serveSite } from "../../web/npm/test/helpers/site.mjs";
import { launch } from "../e2e/helpers/browser.mjs";
import { chooseSource } from "../e2e/helpers/shell.mjs";
import { peakMegabytes } from "./memory.mjs";

const BUDGET_MS = 50;
const CANCEL_AFTER_MS = 1000;
const TARGET = { kind: "Deployment", namespace: "team7", name: "web7" };

const { values: options, positionals } = parseArgs({
  allowPositionals: true,
  options: { app: { type: "string" }, only: { type: "string" }, profile: { type: "boolean" } },
});
const [dump] = positionals;
const app = resolve(options.app ?? fileURLToPath(new URL("../../dist/app", import.meta.url)));

const idle = (page) =>
  page.waitForFunction(() => document.querySelector('.busy[data-busy="true"]') === null, null, {
    polling: 100,
  });

const HOSTS = {
  app: {
    async open(page, url) {
      await page.goto(`${url}/app/#/deletion`);
      await page.locator("[data-control]").first().waitFor();
      await idle(page);
      await chooseSource(page, "Open files");
    },
    async forecast(page) {
      await page.locator('input[type="file"]').first().setInputFiles(dump);
      await page.waitForFunction(
        (name) => document.querySelector(".source").textContent.includes(name),
        basename(dump),
        {
          polling: 100,
        },
      );
      await idle(page);
      await page.getByRole("button", { name: /^Objects/ }).click();
      await page.getByRole("combobox").fill(Object.values(TARGET).join(" "));
      await page.getByRole("option").first().click();
      await page.getByRole("button", { name: "Close" }).click();
      await page.locator(`[data-control][data-subject="${TARGET.kind} ${TARGET.namespace}/${TARGET.name}"]`).click();
      // The last of the menu's forecasts.
      await page.getByRole("menuitem", { name: /^Orphan.*\d/ }).waitFor();
      await idle(page);
    },
    async cancel(page) {
      await page.locator('input[type="file"]').first().setInputFiles(dump);
      await page.locator(".busy button").waitFor();
      return page.evaluate(async (delay) => {
        const due = performance.now() + delay;
        await new Promise((next) => setTimeout(next, delay));
        document.querySelector(".busy button").click();
        while (document.querySelector('.busy[data-busy="true"]')) await new Promise(requestAnimationFrame);
        return performance.now() - due;
      }, CANCEL_AFTER_MS);
    },
  },
  worker: {
    async open(page, url) {
      await page.goto(`${url}/worker.html`);
      await page.locator("input").setInputFiles(dump);
      await page.evaluate(async (target) => {
        const { forecast, init } = await import("/kubeloupe/worker.js");
        await init();
        const [file] = document.querySelector("input").files;
        const onProgress = (progress) => {
          document.title = JSON.stringify(progress);
        };
        globalThis.ask = (signal) => forecast(file, { delete: target, cascade: "background", signal, onProgress });
      }, Object.values(TARGET).join("/"));
    },
    forecast: (page) => page.evaluate(async () => void (await globalThis.ask())),
    cancel: (page) =>
      page.evaluate(async (delay) => {
        const due = performance.now() + delay;
        await globalThis.ask(AbortSignal.timeout(delay)).catch(() => {});
        return performance.now() - due;
      }, CANCEL_AFTER_MS),
  },
};

/** Runs `work` in a new browser, so that the peak memory is its own. */
async function inTab(host, url, work) {
  const browser = await launch();
  try {
    const page = await browser.newPage({ viewport: { width: 1440, height: 900 }, serviceWorkers: "block" });
    page.setDefaultTimeout(600_000);
    const crashed = new Promise((_, reject) => page.on("pageerror", reject).on("crash", reject));
    await host.open(page, url);
    return await Promise.race([work(page, browser), crashed]);
  } finally {
    await browser.close();
  }
}

async function measure(host, page, browser) {
  const client = await page.context().newCDPSession(page);
  if (options.profile) {
    await client.send("Profiler.enable");
    await client.send("Profiler.start");
  }
  await browser.startTracing(page, { categories: ["toplevel", "blink.user_timing"] });
  await page.evaluate(() => performance.mark("start").name);
  const start = performance.now();
  await host.forecast(page);
  const seconds = (performance.now() - start) / 1000;
  const { processInfo } = await (await browser.newBrowserCDPSession()).send("SystemInfo.getProcessInfo");
  const renderers = new Map(processInfo.map(({ id, cpuTime }) => [id, { cpuTime, megabytes: peakMegabytes(id) }]));
  const profile = options.profile ? (await client.send("Profiler.stop")).profile : undefined;
  const { traceEvents } = JSON.parse(await browser.stopTracing());
  const mark = traceEvents.find(({ name }) => name === "start");
  const tasks = traceEvents.filter(
    ({ pid, tid, name, tdur }) => pid === mark.pid && tid === mark.tid && name.endsWith("RunTask") && tdur,
  );
  return { seconds, ...renderers.get(mark.pid), tasks, profile, origin: mark.ts };
}

/** The functions that were on the stack for at least a tenth of a task. */
function hotFunctions({ nodes, samples, timeDeltas, startTime }, task) {
  const byId = new Map(nodes.map((node) => [node.id, node]));
  const parents = new Map(nodes.flatMap(({ id, children = [] }) => children.map((child) => [child, id])));
  const counts = new Map();
  let [time, total] = [startTime, 0];
  for (const [index, sample] of samples.entries()) {
    time += timeDeltas[index];
    if (time < task.ts || time > task.ts + task.dur) continue;
    total++;
    const stack = new Set();
    for (let id = sample; id !== undefined; id = parents.get(id)) stack.add(byId.get(id).callFrame.functionName);
    for (const name of [...stack].reverse()) counts.set(name, (counts.get(name) ?? 0) + 1);
  }
  return [...counts]
    .filter(([name, count]) => count >= total / 10 && /kubeloupe|^\((program|garbage)/.test(name))
    .map(([name, count]) => `${Math.round((100 * count) / total)}% ${name.replace(/\[\w+\]|::h\w{16}$/g, "")}`);
}

const cleanups = [];
try {
  const pages = { "/worker.html": '<!doctype html><input type="file">' };
  const site = { policy: false, folders: { "/app/": app } };
  const { url } = await serveSite({ after: (close) => cleanups.push(close) }, pages, site);
  console.log(
    `${basename(dump)} in Chromium. Tasks are on the main thread, in CPU time. Memory is the tab's peak RSS.`,
  );
  for (const [name, host] of Object.entries(HOSTS).filter(([name]) => (options.only ?? name) === name)) {
    const result = await inTab(host, url, (page, browser) => measure(host, page, browser));
    const cancel = await inTab(host, url, host.cancel);
    const long = result.tasks.filter(({ tdur }) => tdur > BUDGET_MS * 1000);
    const longest = result.tasks.reduce((most, { tdur }) => Math.max(most, tdur), 0) / 1000;
    console.log(
      `${name.padEnd(6)}  ${result.seconds.toFixed(1)} s (CPU ${result.cpuTime.toFixed(1)} s)  ${result.megabytes.toFixed(0)} MB  ` +
        `longest task ${longest.toFixed(0)} ms  ${long.length} tasks over ${BUDGET_MS} ms  cancel ${cancel.toFixed(0)} ms`,
    );
    for (const task of long) {
      console.log(`  ${(task.tdur / 1000).toFixed(0)} ms at ${((task.ts - result.origin) / 1e6).toFixed(1)} s`);
      for (const line of result.profile ? hotFunctions(result.profile, task) : []) console.log(`      ${line}`);
    }
  }
} finally {
  await Promise.all(cleanups.map((cleanup) => cleanup()));
}
