// Measures the time from Check to the verdict for each built-in puzzle: node tests/bench/puzzles.mjs [APP FOLDER]
import { resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { serveSite } from "../../web/npm/test/helpers/site.mjs";
import { launch } from "../e2e/helpers/browser.mjs";
import { fixing, PUZZLES, storeWork } from "../e2e/helpers/puzzle-files.mjs";

const TARGET_MS = 1000;
/** Browsers report only tasks that take at least this long. */
const LONG_TASK_MS = 50;
const app = resolve(process.argv[2] ?? fileURLToPath(new URL("../../dist/app", import.meta.url)));

/** Runs in the page. Selects Check, and waits until the verdict is painted. */
async function measure(check) {
  const painted = () => new Promise((resume) => requestAnimationFrame(() => setTimeout(resume)));
  // The player does not show the number of states of a failing program, so it is read from the module's result.
  const [bindings] = JSON.parse(document.getElementById("assets").textContent)["kubeloupe-www.js"];
  const { prototype } = (await import(new URL(bindings, document.baseURI))).SearchHandle;
  const [{ advance }, finished] = [prototype, Promise.withResolvers()];
  prototype.advance = function () {
    const verdict = advance.call(this);
    if (verdict !== undefined) finished.resolve(JSON.parse(verdict));
    return verdict;
  };
  await painted();
  const tasks = [];
  const observer = new PerformanceObserver((list) => tasks.push(...list.getEntries()));
  observer.observe({ type: "longtask" });
  const start = performance.now();
  setTimeout(() => check.click());
  const { result, states } = await finished.promise;
  await painted();
  const millis = performance.now() - start;
  const longest = Math.max(0, ...[...tasks, ...observer.takeRecords()].map(({ duration }) => duration));
  return { result, states, millis, longest };
}

const browser = await launch();
const cleanups = [() => browser.close()];
try {
  const { url } = await serveSite({ after: (cleanup) => cleanups.push(cleanup) }, {}, { folders: { "/app/": app } });
  const page = await browser.newPage({
    viewport: { width: 1280, height: 720 },
    locale: "en-US",
    serviceWorkers: "block",
  });
  await page.goto(`${url}/app/index.html#/learn`);
  console.log("| Puzzle | Program | Verdict | States | Time (ms) | Longest task (ms) |\n|---|---|---|---|---|---|");
  let [count, missed] = [0, 0];
  for (const { id, program, fixes = [] } of PUZZLES) {
    for (const [index, text] of [program, ...fixes].entries()) {
      await storeWork(page, `puzzles/${id}`, fixing(text));
      // The new query loads the page again, so that no search warms up the next one.
      await page.goto(`${url}/app/index.html?${++count}#/learn/puzzles/${id}`);
      const check = page.getByRole("button", { name: "Check", exact: true });
      const { result, states, millis, longest } = await check.evaluate(measure);
      const cells = [id, index ? `fix ${index}` : "original", result, states.toLocaleString("en"), millis.toFixed(0)];
      console.log(`| ${cells.join(" | ")} | ${longest ? longest.toFixed(0) : `under ${LONG_TASK_MS}`} |`);
      if (millis > TARGET_MS || longest > LONG_TASK_MS) missed++;
    }
  }
  console.log(
    `\n${count - missed} of ${count} verdicts took at most ${TARGET_MS} ms, with no task over ${LONG_TASK_MS} ms.`,
  );
} finally {
  for (const cleanup of cleanups) await cleanup();
}
