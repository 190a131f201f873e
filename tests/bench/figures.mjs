// Loads the example article over a slow connection. Fails if it exceeds the transfer or layout shift budget.
import { ARTICLE, observeLayoutShift } from "../../web/npm/test/helpers/figures.mjs";
import { serveSite } from "../../web/npm/test/helpers/site.mjs";
import { launch } from "../e2e/helpers/browser.mjs";

const RUNS = 5;
const NETWORK = { offline: false, latency: 150, downloadThroughput: 1.6e6 / 8, uploadThroughput: 750e3 / 8 };
const BUDGET = { kilobytes: 100, seconds: 1.5, shift: 0.01 };

/** Runs in the page. Loads all figures at once, although a reader's browser loads only the nearby ones. */
function loadAllFigures() {
  globalThis.steppable = customElements.whenDefined("kube-loupe").then(async () => {
    await Promise.all([...document.querySelectorAll("kube-loupe")].map((figure) => figure.begin()));
    await new Promise((painted) => requestAnimationFrame(() => setTimeout(painted)));
    const requests = ["navigation", "resource"].flatMap((type) => performance.getEntriesByType(type));
    const bytes = requests.reduce((sum, request) => sum + request.transferSize, 0);
    return { seconds: performance.now() / 1000, kilobytes: bytes / 1000 };
  });
}

async function measure(browser, url, width) {
  const page = await browser.newPage({ viewport: { width, height: 900 } });
  const client = await page.context().newCDPSession(page);
  await client.send("Network.enable");
  await client.send("Network.emulateNetworkConditions", NETWORK);
  const layoutShift = await observeLayoutShift(page);
  await page.addInitScript(loadAllFigures);
  await page.goto(url);
  const result = { ...(await page.evaluate(() => globalThis.steppable)), shift: await layoutShift() };
  for (const figure of await page.locator("kube-loupe").all()) {
    await figure.locator(".next").dispatchEvent("click");
    await figure.locator('[data-frame="1"]').waitFor();
  }
  await page.close();
  return result;
}

const browser = await launch();
const cleanups = [() => browser.close()];
try {
  const site = await serveSite({ after: (close) => cleanups.push(close) }, {}, { folders: ARTICLE, gzip: true });
  console.log(`Five figures at 1.6 Mbit/s and 150 ms, empty cache; median time and worst shift of ${RUNS} runs`);
  console.log(`target   ${BUDGET.kilobytes} kB  ${BUDGET.seconds} s  layout shift below ${BUDGET.shift}`);
  for (const width of [700, 390]) {
    const runs = [];
    while (runs.length < RUNS) runs.push(await measure(browser, `${site.url}/index.html`, width));
    const { kilobytes, seconds } = runs.sort((a, b) => a.seconds - b.seconds)[RUNS >> 1];
    const shift = Math.max(...runs.map((run) => run.shift));
    console.log(`${width} px  ${kilobytes.toFixed(1)} kB  ${seconds.toFixed(2)} s  layout shift ${shift.toFixed(4)}`);
    if (kilobytes > BUDGET.kilobytes || shift >= BUDGET.shift) process.exitCode = 1;
  }
} finally {
  await Promise.all(cleanups.map((cleanup) => cleanup()));
}
