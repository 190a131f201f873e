// Compares recorded node outages with `kubeloupe run`.
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { cli } from "./compare.ts";
import { largestDifference, listChanges, simulatedChanges } from "./node-changes.ts";
import { OUTAGES, type OutageRecording, TOPOLOGY } from "./outages.ts";

const TOLERANCE_SECONDS = 2;
/** A cluster does not show when its monitor passes run, so the outage is simulated in each second of their period. */
const LAST_HEARTBEATS = [20, 21, 22, 23, 24];

function scenario(recording: OutageRecording, lastHeartbeat: number, taintDuringPass: boolean): object {
  const { kubernetes, nodes, seconds, recoveredAt } = recording;
  const faults = (fault: string, after: number) =>
    nodes.map((node) => ({ at: `${lastHeartbeat + after}s`, fault: { [fault]: { node } } }));
  // The simulated kubelets report on whole seconds, so each fault comes half a second before a report.
  const recovery = recoveredAt === undefined ? [] : faults("nodeRecovers", Math.round(recoveredAt) - 0.5);
  return {
    kubeloupe: "v2",
    start: "listed",
    kubernetes,
    controllers: ["kubelet", "nodelifecycle", "tainteviction"],
    generate: TOPOLOGY,
    nodes: { leaseRenewInterval: "1s", taintDuringPass },
    actions: [...faults("nodeOutage", 0.5), ...recovery],
    until: `${lastHeartbeat + seconds}s`,
  };
}

/** The simulation that is closest to the recording. The default order wins if it is within the tolerance. */
async function closestRun(npmPackage: string, recording: OutageRecording, file: string) {
  const runs = [];
  for (const taintDuringPass of [true, false]) {
    for (const lastHeartbeat of LAST_HEARTBEATS) {
      writeFileSync(file, JSON.stringify(scenario(recording, lastHeartbeat, taintDuringPass)));
      const changes = simulatedChanges(JSON.parse(await cli(npmPackage, ["run", file])), lastHeartbeat);
      runs.push({ taintDuringPass, changes, difference: largestDifference(recording.changes, changes) });
    }
    if (runs.some(({ difference }) => difference <= TOLERANCE_SECONDS)) break;
  }
  return runs.reduce((best, run) => (run.difference < best.difference ? run : best));
}

/** Prints one line for each outage in `folder`, and returns whether all agree. */
export async function compareOutages(npmPackage: string, folder: string): Promise<boolean> {
  let passed = true;
  for (const name of Object.keys(OUTAGES)) {
    const file = join(folder, `${name}.json`);
    if (!existsSync(file)) throw new Error(`${file} does not exist. Run the nodes suite without --compare-only.`);
    const recording: OutageRecording = JSON.parse(readFileSync(file, "utf8"));
    const { taintDuringPass, changes, difference } = await closestRun(
      npmPackage,
      recording,
      join(folder, "scenario.json"),
    );
    if (difference <= TOLERANCE_SECONDS) {
      const order = taintDuringPass ? "" : ", without taintDuringPass";
      console.log(`ok   ${name}: ${changes.length} changes within ${difference.toFixed(1)}s${order}`);
    } else {
      passed = false;
      console.log(`FAIL ${name}\nReal:\n${listChanges(recording.changes)}\nSimulated:\n${listChanges(changes)}`);
    }
  }
  return passed;
}
