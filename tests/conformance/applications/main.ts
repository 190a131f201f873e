// Opens local copies of public applications in the app, and reports whose workloads all run. See README.md.
import { readdirSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { parseArgs } from "node:util";
import type { Page } from "playwright-core";
import { parseAllDocuments } from "yaml";
import { launch } from "../../e2e/helpers/browser.mjs";
import { idle } from "../../e2e/helpers/shell.mjs";
import applications from "./applications.json";

const USAGE = "Arguments: COPIES SET URL [--only NAME]... [--screenshots FOLDER] [--timeout SECONDS]";
const LENS = "[data-main]:not([hidden])";
const ERROR = '[role="alert"]:not(:empty):visible';
const MESSAGES = `${ERROR}, dialog[open], ${LENS} :is(.notices > *, .empty-lens > p):visible`;
const COLUMNS = "KIND:.kind,NAME:.metadata.name,READY:.status.readyReplicas,WANTED:.spec.replicas";

interface Manifest {
  kind?: string;
  metadata?: { name?: string; namespace?: string; annotations?: Record<string, string> };
  spec?: { replicas?: number };
  items?: Manifest[];
}

interface Workload {
  /** The kind and name. The namespace is left out, because the app may choose one. */
  id: string;
  wanted: number;
}

interface SimulatedWorkload extends Workload {
  ready: number;
}

function filesIn(folder: string): string[] {
  const paths = readdirSync(folder, { recursive: true, encoding: "utf8" }).map((path) => join(folder, path));
  return paths.filter((path) => statSync(path).isFile()).sort();
}

/** The parser recovers from syntax errors, so a workload with such an error is still expected. */
function readManifests(file: string): Manifest[] {
  // A warning would quote the file, which may hold a Secret.
  return parseAllDocuments(readFileSync(file, "utf8"), { merge: true, logLevel: "silent" }).flatMap((document) => {
    const manifest: Manifest | null = document.toJS();
    return manifest?.items ?? manifest ?? [];
  });
}

/** If a workload is defined twice in one namespace, the last definition counts, as with `kubectl apply`. */
function expectedWorkloads(files: string[]): Workload[] {
  const workloads = new Map<string, Workload>();
  for (const { kind, metadata, spec } of files.flatMap(readManifests)) {
    if (kind !== "Deployment" && kind !== "StatefulSet") continue;
    if (/\btest\b/.test(metadata?.annotations?.["helm.sh/hook"] ?? "")) continue;
    const id = `${kind}/${metadata?.name}`;
    workloads.set(`${metadata?.namespace}/${id}`, { id, wanted: spec?.replicas ?? 1 });
  }
  if (workloads.size === 0) throw new Error("the files have no Deployment or StatefulSet");
  return [...workloads.values()];
}

/** Opens the files from the home page, and waits for the first screen. Returns false if the app refuses them. */
async function openManifests(page: Page, url: string, files: string[]): Promise<boolean> {
  await page.goto(url);
  const [chooser] = await Promise.all([
    page.waitForEvent("filechooser"),
    page.getByRole("button", { name: "Open your manifests" }).click(),
  ]);
  await chooser.setFiles(files);
  const result = page.locator(`${LENS} :is(.dock[data-complete="true"], .empty-lens):visible`);
  // The app can show its sample until it has read the files.
  await page.locator(`.top[data-objects]:not([data-source="web-app"]), ${ERROR}`).first().waitFor();
  if ((await page.locator(".top[data-objects]").count()) === 0) return false;
  await result.first().waitFor();
  await idle(page);
  return true;
}

async function simulatedWorkloads(page: Page): Promise<SimulatedWorkload[]> {
  const lens = page.locator(LENS);
  const prompt = lens.getByRole("textbox", { name: "Simulated kubectl command" });
  // The Nodes lens has no prompt if the cluster is large or has no Nodes.
  if (!(await prompt.isVisible())) await page.locator('.lenses a[href="#/deletion"]').press("Enter");
  await prompt.fill(`kubectl get deploy,sts -A --no-headers -o custom-columns=${COLUMNS}`);
  await prompt.press("Enter");
  const output = (await lens.locator(".prompt-entry pre").last().textContent()) ?? "";
  if (await lens.locator(".prompt-entry pre.failed").count()) throw new Error(`kubectl failed: ${output}`);
  const rows = output.matchAll(/^(Deployment|StatefulSet) +(\S+) +(\S+) +(\S+)/gm);
  return Array.from(rows, ([, kind, name, ready, wanted]) => ({
    id: `${kind}/${name}`,
    ready: Number(ready) || 0,
    wanted: Number(wanted) || 0,
  }));
}

/** Describes each absent or incomplete workload. Workloads that share a kind and name are paired in order of size. */
function findMisses(expected: Workload[], simulated: SimulatedWorkload[]): string[] {
  const largestFirst = (a: Workload, b: Workload) => b.wanted - a.wanted;
  const unpaired = simulated.toSorted(largestFirst);
  return expected.toSorted(largestFirst).flatMap(({ id, wanted }) => {
    const found = unpaired.find((workload) => workload.id === id);
    if (!found) return `absent: ${id}`;
    unpaired.splice(unpaired.indexOf(found), 1);
    const replicas = Math.max(wanted, found.wanted);
    return found.ready >= replicas ? [] : `incomplete: ${id} (${found.ready}/${replicas} ready)`;
  });
}

async function main(): Promise<void> {
  const { positionals, values } = parseArgs({
    allowPositionals: true,
    options: {
      only: { type: "string", multiple: true },
      screenshots: { type: "string" },
      timeout: { type: "string", default: "180" },
    },
  });
  const [copies, set, url] = positionals;
  if (!copies || !set || !url || !(Number(values.timeout) > 0)) throw new Error(USAGE);
  const chosen = applications.filter((entry) => entry.set === set && (values.only?.includes(entry.name) ?? true));
  if (chosen.length === 0) throw new Error("No application in applications.json matches the set and names.");

  const browser = await launch();
  let complete = 0;
  for (const { name, category } of chosen) {
    const viewport = { width: 1280, height: 720 };
    const page = await browser.newPage({ viewport, locale: "en-US", reducedMotion: "reduce", serviceWorkers: "block" });
    page.setDefaultTimeout(Number(values.timeout) * 1000);
    let messages: string[] = [];
    try {
      const files = filesIn(join(copies, set, name));
      const expected = expectedWorkloads(files);
      const isOpen = await openManifests(page, url, files);
      messages = await page.locator(MESSAGES).allInnerTexts();
      if (values.screenshots) await page.screenshot({ path: join(values.screenshots, `${name}.png`) });
      const misses = findMisses(expected, isOpen ? await simulatedWorkloads(page) : []);
      if (misses.length === 0) complete += 1;
      const count = `${expected.length - misses.length} of ${expected.length} workloads complete`;
      console.log(`${misses.length === 0 ? "ok   " : "MISS "} ${name} (${category}): ${count}`);
      for (const miss of misses) console.log(`      ${miss}`);
    } catch (error) {
      console.log(`ERROR ${name} (${category}): ${error}`);
      process.exitCode = 1;
    }
    for (const message of messages) console.log(`      first screen: ${message.replace(/\s+/g, " ").trim()}`);
    await page.close();
  }
  await browser.close();
  console.log(`\n${complete} of ${chosen.length} applications have every Deployment and StatefulSet complete.`);
}

main().catch((error) => {
  console.error(String(error));
  process.exit(1);
});
