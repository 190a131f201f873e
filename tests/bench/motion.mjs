// Measures the frame rate of the stage during Play: node tests/bench/motion.mjs [APP FOLDER]
import { resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { serveSite } from "../../web/npm/test/helpers/site.mjs";
import { launch } from "../e2e/helpers/browser.mjs";
import { dock, idle, openFiles, sourceShown } from "../e2e/helpers/shell.mjs";

const SECONDS = 20;
const app = resolve(process.argv[2] ?? fileURLToPath(new URL("../../dist/app", import.meta.url)));

function object(apiVersion, kind, name, owner) {
  const reference = owner && {
    apiVersion: owner.apiVersion,
    kind: owner.kind,
    name: owner.metadata.name,
    uid: owner.metadata.uid,
  };
  return {
    apiVersion,
    kind,
    metadata: { name, namespace: "shop", uid: name, ownerReferences: reference && [reference] },
  };
}

/** The largest whole cluster that is animated: an owner of 9 ReplicaSets with 50 Pods, which is deleted in the foreground. */
function deletion() {
  const root = object("apps/v1", "Deployment", "web");
  const sets = Array.from({ length: 9 }, (_, index) => object("apps/v1", "ReplicaSet", `web-${index}`, root));
  const pods = Array.from({ length: 50 }, (_, index) =>
    object("v1", "Pod", `web-${index % 9}-${index}`, sets[index % 9]),
  );
  const target = { kind: "Deployment", namespace: "shop", name: "web", propagationPolicy: "Foreground" };
  const controllers = ["garbagecollector", "namespace", "kubelet"];
  return {
    kubeloupe: "v2",
    start: "listed",
    controllers,
    objects: [root, ...sets, ...pods],
    actions: [{ delete: target }],
  };
}

/** Zones of equal size with two Pods on each node. One zone fails. */
function outage(zones, nodesPerZone) {
  return {
    kubeloupe: "v2",
    start: "listed",
    controllers: ["kubelet", "nodelifecycle", "tainteviction"],
    generate: { zones, nodesPerZone, podsPerNode: 2 },
    actions: [{ at: "5s", fault: { zoneOutage: { zone: "zone-a" } } }],
  };
}

const CASES = [
  ["deletion", "60 objects", deletion()],
  ["nodes", "18 nodes"],
  ["nodes", "120 nodes", outage(2, 60)],
  ["nodes", "1,000 nodes", outage(4, 250)],
  ["expectations", "two runs"],
];

/** Runs in the page. Returns the intervals between the frames during which the picture moves. */
async function sample(seconds) {
  const picture = [...document.querySelectorAll(".picture")].find((element) => element.checkVisibility());
  const intervals = [];
  let previous;
  for (const end = performance.now() + seconds * 1000; performance.now() < end;) {
    const now = await new Promise(requestAnimationFrame);
    if (previous !== undefined) intervals.push(now - previous);
    previous = picture.hasAttribute("data-moving") ? now : undefined;
  }
  return intervals;
}

const browser = await launch();
const cleanups = [() => browser.close()];
try {
  const { url } = await serveSite({ after: (cleanup) => cleanups.push(cleanup) }, {}, { folders: { "/app/": app } });
  console.log("| View | Frames per second | Interval: p50 / p95 / max (ms) |\n|---|---|---|");
  for (const [view, size, scenario] of CASES) {
    const page = await browser.newPage({
      viewport: { width: 1280, height: 720 },
      locale: "en-US",
      serviceWorkers: "block",
    });
    await page.goto(`${url}/app/index.html#/${view}`);
    await idle(page);
    if (scenario) {
      await openFiles(page, {
        name: "large.json",
        mimeType: "application/json",
        buffer: Buffer.from(JSON.stringify(scenario)),
      });
      await sourceShown(page, "large.json");
      await dock(page, '[data-complete="true"]').waitFor();
      await idle(page);
    }
    await page.getByRole("button", { name: "Play", exact: true }).click();
    const intervals = (await page.evaluate(sample, SECONDS)).sort((one, other) => one - other);
    const rate = (1000 * intervals.length) / intervals.reduce((sum, interval) => sum + interval, 0);
    const quantiles = [0.5, 0.95, 1].map((share) => intervals[Math.floor(share * (intervals.length - 1))].toFixed(0));
    console.log(`| ${view}, ${size} | ${rate.toFixed(1)} | ${quantiles.join(" / ")} |`);
    await page.close();
  }
} finally {
  for (const cleanup of cleanups) await cleanup();
}
