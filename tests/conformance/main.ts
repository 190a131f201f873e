// Entry point of `cargo xtask conformance`. See docs/conformance.md.
import { execFileSync } from "node:child_process";
import { existsSync } from "node:fs";
import { join, resolve } from "node:path";
import { parseArgs } from "node:util";
import { launch } from "../e2e/helpers/browser.mjs";
import { appChecks } from "./app.ts";
import { findBinaries } from "./binaries.ts";
import { withCluster, withControlPlane } from "./cluster.ts";
import { checkCommands } from "./commands.ts";
import { compare } from "./compare.ts";
import { checkDiagnosis } from "./diagnosis.ts";
import { recordDrains } from "./drain-record.ts";
import { compareDrains } from "./drains.ts";
import { recordKubectl } from "./kubectl.ts";
import { recordKubectlDrains } from "./kubectl-drains.ts";
import { recordKubectlInspection } from "./kubectl-inspection.ts";
import { recordKubectlRepairs } from "./kubectl-repairs.ts";
import { checkLessons } from "./lessons.ts";
import { prepareLive, runChecks } from "./live.ts";
import { compareOutages } from "./nodes.ts";
import { recordOutages } from "./outages.ts";
import { pluginChecks } from "./plugin.ts";
import { findGo } from "./puzzle-go.ts";
import { checkPuzzles } from "./puzzles.ts";
import { record } from "./record.ts";
import { recordSchema } from "./schema.ts";
import { recordScripts } from "./scripts.ts";
import { ROUND } from "./targets.ts";

const KUBECTL_CLUSTERS = {
  main: recordKubectl,
  drains: recordKubectlDrains,
  inspection: recordKubectlInspection,
  repairs: recordKubectlRepairs,
};
const SUITES = ["commands", "deletions", "drains", "diagnosis", "nodes", "plugin", "app", "lessons", "puzzles"];
const DEFAULT_DRAINS = 14;
const MAX_DRAINS = 99;
const MAX_RANGE = 1000;
const USAGE = `cargo xtask conformance [commands] [deletions] [drains] [diagnosis] [nodes] [plugin] [app] [lessons] [puzzles] [option…]

Runs all suites unless some are named.

  --seeds A,B,…      one cluster for each seed; A-B is a range of numbers (default: 1,2,3)
  --deletions N      deletions in each cluster (default and maximum: ${ROUND.length})
  --drains N         drains in each cluster (default: ${DEFAULT_DRAINS}, maximum: ${MAX_DRAINS})
  --recordings DIR   where dumps and outcomes are saved (default: target/conformance/recordings)
  --compare-only     compare saved recordings; start no control plane
  --record-kubectl C record tests/kubectl again, and run no suite; C is all, ${Object.keys(KUBECTL_CLUSTERS).join(", ")}
  --record-scripts R record the files in tests/scripts that match the regular expression R, and run no suite
  --record-schema    record the fields that the API server accepts, and run no suite
  --built DIR        use web/npm/dist and dist/app of this checkout instead of building them

The Kubernetes binaries are taken from KUBE_BIN, or from the PATH. The puzzles suite also needs Go.`;

function parseSeeds(text: string): string[] {
  if (/^\w+$/.test(text)) return [text];
  const [first = 0, last = -1] = /^(\d{1,9})-(\d{1,9})$/.exec(text)?.slice(1).map(Number) ?? [];
  if (last < first || last - first >= MAX_RANGE) {
    throw new Error(`--seeds takes a list such as 1,2,3, or a range such as 10-19 of at most ${MAX_RANGE} seeds.`);
  }
  return Array.from({ length: last - first + 1 }, (_, index) => String(first + index));
}

function parseOptions() {
  const { values, positionals } = parseArgs({
    allowPositionals: true,
    options: {
      seeds: { type: "string", default: "1,2,3" },
      deletions: { type: "string", default: String(ROUND.length) },
      drains: { type: "string", default: String(DEFAULT_DRAINS) },
      recordings: { type: "string", default: join(__dirname, "recordings") },
      "compare-only": { type: "boolean" },
      "record-kubectl": { type: "string" },
      "record-scripts": { type: "string" },
      "record-schema": { type: "boolean" },
      built: { type: "string" },
      help: { type: "boolean", short: "h" },
    },
  });
  const available = values["compare-only"] ? ["commands", "deletions", "drains", "nodes"] : SUITES;
  const unknown = positionals.find((name) => !available.includes(name));
  if (unknown) throw new Error(`Cannot run the suite "${unknown}". Choose from: ${available.join(", ")}.`);
  const cluster = values["record-kubectl"] ?? "all";
  if (cluster !== "all" && !(cluster in KUBECTL_CLUSTERS)) throw new Error(`Unknown cluster "${cluster}". See --help.`);
  const deletions = Number(values.deletions);
  if (!Number.isInteger(deletions) || deletions < 1 || deletions > ROUND.length) {
    throw new Error(`--deletions takes a number from 1 to ${ROUND.length}. For more deletions, add seeds.`);
  }
  const drains = Number(values.drains);
  if (!Number.isInteger(drains) || drains < 1 || drains > MAX_DRAINS) {
    throw new Error(`--drains takes a number from 1 to ${MAX_DRAINS}. For more drains, add seeds.`);
  }
  const suites = positionals.length > 0 ? positionals : values["compare-only"] ? ["deletions"] : SUITES;
  return { ...values, deletions, drains, suites, seeds: [...new Set(values.seeds.split(",").flatMap(parseSeeds))] };
}

function locateProduct(built: string | undefined, suites: string[]) {
  const { KUBELOUPE_ROOT = ".", KUBELOUPE_XTASK = "xtask" } = process.env;
  if (built === undefined) execFileSync(KUBELOUPE_XTASK, ["dist"], { stdio: "inherit" });
  const npmPackage = resolve(built ?? KUBELOUPE_ROOT, "web/npm");
  const app = resolve(built ?? KUBELOUPE_ROOT, "dist/app");
  const required = [join(npmPackage, "dist/cli.js")];
  if (suites.includes("plugin")) required.push(join(npmPackage, "dist/kubectl-loupe.js"));
  if (suites.includes("app")) required.push(join(app, "index.html"));
  const missing = required.find((file) => !existsSync(file));
  if (missing) throw new Error(`${missing} does not exist. Run \`cargo xtask dist\` in that checkout.`);
  return { npmPackage, app };
}

async function main(): Promise<boolean> {
  const { suites, seeds, ...options } = parseOptions();
  if (options.help) {
    console.log(USAGE);
    return true;
  }
  const scratch = (name: string) => join(__dirname, "control-planes", name);
  const inProject = (path: string) => resolve(process.env.KUBELOUPE_ROOT ?? ".", path);
  if (options["record-scripts"]) {
    const pattern = new RegExp(options["record-scripts"]);
    await recordScripts(findBinaries(), scratch("scripts"), inProject("tests/scripts"), pattern);
    return true;
  }
  if (options["record-schema"]) {
    await withControlPlane(findBinaries(), scratch("schema"), async (plane, api) =>
      recordSchema(api, await plane.version(), inProject("formats/src/manifest/schema.json")),
    );
    return true;
  }
  if (options["record-kubectl"]) {
    const folder = inProject("tests/kubectl");
    for (const [name, recordCluster] of Object.entries(KUBECTL_CLUSTERS)) {
      if (!["all", name].includes(options["record-kubectl"])) continue;
      await withControlPlane(findBinaries(), scratch(`kubectl-${name}`), (plane) => recordCluster(plane, folder));
    }
    return true;
  }
  const binaries = options["compare-only"] ? undefined : findBinaries();
  // Report a missing browser or Go before the long steps.
  if (suites.includes("app")) await (await launch()).close();
  if (suites.includes("puzzles")) await findGo();
  const results: boolean[] = [];
  if (suites.includes("commands")) {
    const folder = resolve(options.recordings, "commands");
    results.push(await checkCommands({ binaries, root: inProject("."), scratch: scratch("commands"), folder, seeds }));
    // This suite needs no build of the package.
    if (suites.length === 1) return results.every(Boolean);
  }
  const { npmPackage, app } = locateProduct(options.built, suites);
  const recordings = (seed: string) => resolve(options.recordings, `seed-${seed}`);

  if (suites.includes("deletions")) {
    if (binaries) {
      console.log(`Building a cluster for each seed: ${seeds.join(", ")}`);
      const recordSeed = (seed: string, position: number) =>
        withCluster(binaries, scratch(`seed-${seed}`), seed, (plane, api) =>
          record(plane, api, { seed, position, count: options.deletions, folder: recordings(seed) }),
        );
      await Promise.all(seeds.map(recordSeed));
    }
    results.push(await compare(npmPackage, seeds.map(recordings)));
  }
  if (suites.includes("drains")) {
    const folder = (seed: string) => resolve(options.recordings, "drains", `seed-${seed}`);
    if (binaries) {
      // One cluster at a time: under load, a slow controller could be mistaken for a cluster at rest.
      for (const seed of seeds) {
        await withControlPlane(binaries, scratch(`drains-${seed}`), (plane, api) =>
          recordDrains(plane, api, { seed, count: options.drains, folder: folder(seed) }),
        );
      }
    }
    results.push(await compareDrains(npmPackage, seeds.map(folder)));
  }
  if (binaries && suites.includes("diagnosis")) {
    console.log("Building a cluster for the diagnosis");
    const folder = resolve(options.recordings, "diagnosis");
    results.push(
      await withControlPlane(binaries, scratch("diagnosis"), (plane) => checkDiagnosis(plane, npmPackage, folder)),
    );
  }
  if (suites.includes("nodes")) {
    const folder = resolve(options.recordings, "nodes");
    if (binaries) await withControlPlane(binaries, scratch("nodes"), (plane, api) => recordOutages(plane, api, folder));
    results.push(await compareOutages(npmPackage, folder));
  }
  if (binaries && (suites.includes("plugin") || suites.includes("app"))) {
    console.log("Building a cluster for the live readers");
    await withCluster(binaries, scratch("live"), seeds.join(), async (plane) => {
      const live = await prepareLive(plane, npmPackage);
      if (suites.includes("plugin")) results.push(await runChecks(pluginChecks(live)));
      if (suites.includes("app")) results.push(await runChecks(appChecks(live, app)));
    });
  }
  if (binaries && suites.includes("lessons")) {
    console.log("Replaying the lessons");
    results.push(await withControlPlane(binaries, scratch("lessons"), (plane) => checkLessons(plane, npmPackage)));
  }
  if (binaries && suites.includes("puzzles")) {
    console.log("Replaying the puzzles");
    results.push(await checkPuzzles(binaries, scratch("puzzles"), npmPackage));
  }
  return results.every(Boolean);
}

main().then(
  (passed) => {
    process.exitCode = passed ? 0 : 1;
  },
  (error: Error) => {
    console.error(error.message);
    process.exit(2);
  },
);
