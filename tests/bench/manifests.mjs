// Measures how the Nodes lens opens a release bundle, and how that grows with the bundle's size.
import { mkdirSync, writeFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { serveSite } from "../../web/npm/test/helpers/site.mjs";
import { launch } from "../e2e/helpers/browser.mjs";
import { dock, idle, objectCount, openFiles } from "../e2e/helpers/shell.mjs";
import { peakMegabytes } from "./memory.mjs";

const APP = `${process.argv[2] ?? fileURLToPath(new URL("../../dist/app", import.meta.url))}/`;
const FOLDER = fileURLToPath(new URL("../../target/bench", import.meta.url));
const COMPONENT_BYTES = 2 ** 18;
const RUNS = 3;

/** A controller that lacks its Secret and its node pool. As in real bundles, most of the text is a CRD's schema. */
function component(index) {
  const name = `operator-${index}`;
  let text = `---
{ apiVersion: v1, kind: ServiceAccount, metadata: { name: ${name} } }
---
{ apiVersion: v1, kind: Service, metadata: { name: ${name} }, spec: { selector: { app: ${name} }, ports: [{ port: 80 }] } }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: ${name} }
spec:
  replicas: 2
  selector: { matchLabels: { app: ${name} } }
  template:
    metadata: { labels: { app: ${name} } }
    spec:
      serviceAccountName: ${name}
      nodeSelector: { pool: system }
      containers:
      - { name: main, image: "operator:1", envFrom: [{ secretRef: { name: ${name} } }], resources: { requests: { cpu: 100m } } }
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: { name: caches.${name}.example.com }
spec:
  group: ${name}.example.com
  scope: Namespaced
  names: { kind: Cache, plural: caches }
  versions:
  - name: v1
    served: true
    storage: true
    schema:
      openAPIV3Schema:
        properties:
`;
  for (let field = 0; text.length < COMPONENT_BYTES; field++) {
    text += `          field${field}:
            description: This sentence describes one setting of the cache, and its default.
            type: string
`;
  }
  return text;
}

/** Runs in the page. Waits for the first frame with the whole run, and counts the states of the progress bar until then. */
function watch(name) {
  const frame = () => new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
  const chosen = new Promise((resolve) => addEventListener("change", resolve, { capture: true, once: true }));
  window.opened = chosen.then(async ({ timeStamp }) => {
    const states = new Set();
    const parts = [
      `.top[data-source="${name}"]`,
      '.busy[data-busy="false"]',
      '.nodes-lens .dock[data-complete="true"]',
    ];
    do {
      await frame();
      for (const bar of document.querySelectorAll('.busy[data-busy="true"]')) states.add(bar.innerHTML);
    } while (!parts.every((selector) => document.querySelector(selector)));
    return { seconds: (performance.now() - timeStamp) / 1000, updates: states.size };
  });
}

/** Uses a new browser, so that the peak memory is this bundle's own. */
async function measure(url, name) {
  const browser = await launch();
  try {
    const viewport = { width: 1280, height: 720 };
    const page = await browser.newPage({ viewport, locale: "en-US", serviceWorkers: "block" });
    const session = await browser.newBrowserCDPSession();
    const tab = async () => {
      const { processInfo } = await session.send("SystemInfo.getProcessInfo");
      return processInfo.filter(({ type }) => type === "renderer").sort((a, b) => b.cpuTime - a.cpuTime)[0];
    };
    await page.goto(`${url}/#/nodes`);
    await idle(page);
    await dock(page, '[data-complete="true"]').waitFor();
    await page.waitForTimeout(2000);
    await page.evaluate(watch, name);
    const before = await tab();
    await openFiles(page, `${FOLDER}/${name}`);
    const opened = await page.evaluate(() => window.opened);
    const { id, cpuTime } = await tab();
    return { ...opened, cpu: cpuTime - before.cpuTime, megabytes: peakMegabytes(id), objects: await objectCount(page) };
  } finally {
    await browser.close();
  }
}

const cleanups = [];
try {
  const { url } = await serveSite({ after: (close) => cleanups.push(close) }, {}, { folders: { "/": APP } });
  mkdirSync(FOLDER, { recursive: true });
  for (const mebibytes of [3, 5, 30]) {
    const [name, length] = [`bundle-${mebibytes}.yaml`, (mebibytes * 2 ** 20) / COMPONENT_BYTES];
    writeFileSync(`${FOLDER}/${name}`, Array.from({ length }, (_, index) => component(index)).join(""));
    const runs = [];
    while (runs.length < RUNS) runs.push(await measure(url, name));
    const median = (key) => runs.map((run) => run[key]).sort((a, b) => a - b)[RUNS >> 1];
    console.log(
      `${mebibytes} MiB, ${median("objects")} objects: ${median("seconds").toFixed(1)} s, CPU ${median("cpu").toFixed(1)} s, ` +
        `${median("megabytes").toFixed(0)} MB, ${median("updates")} updates of the progress bar`,
    );
  }
} finally {
  for (const cleanup of cleanups) await cleanup();
}
