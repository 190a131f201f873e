// Runs the patches of a `kubeloupe zones --json --patches` report, and records a real zone failure afterwards.
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { type Binaries, findBinaries } from "../binaries.ts";
import { withControlPlane } from "../cluster.ts";
import type { ControlPlane } from "../control-plane.ts";
import type { KubeObject } from "../objects.ts";
import { waitFor } from "../processes.ts";
import { createZones, hasCondition, isInZone, nodesIn, PODS, RECORDINGS, ZONES } from "./zoned-cluster.ts";

const FOLDER = join(RECORDINGS, "patches");
const SCRATCH = resolve("target/conformance/control-planes/zone-patches");
const FAILED_ZONE = "zone-a";
/** These flags shorten the failure. The defaults are 300 s and 50 s. */
const FLAGS = {
  "kube-apiserver": ["--default-not-ready-toleration-seconds=5", "--default-unreachable-toleration-seconds=5"],
  "kube-controller-manager": ["--node-monitor-grace-period=25s"],
};
/** Longer than the toleration above, and than the scheduler's longest back-off of 10 s. */
const QUIET_SECONDS = 12;

interface Report {
  workloads: { patch?: { commands: string[] } }[];
}

interface Deployment {
  metadata: { name: string };
  spec: { replicas: number; template: { spec: { topologySpreadConstraints?: object[] } } };
}

interface Autoscaler {
  spec: { minReplicas: number; scaleTargetRef: { name: string } };
}

/** Replaces the binaries in `FLAGS` with scripts that add the flags. */
function binariesWithFlags(): Binaries {
  const binaries = findBinaries();
  mkdirSync(`${SCRATCH}-bin`, { recursive: true });
  for (const name of Object.keys(FLAGS) as (keyof typeof FLAGS)[]) {
    const script = join(`${SCRATCH}-bin`, name);
    writeFileSync(script, `#!/bin/sh\nexec '${binaries[name]}' "$@" ${FLAGS[name].join(" ")}\n`, { mode: 0o755 });
    binaries[name] = script;
  }
  return binaries;
}

async function list<T>(plane: ControlPlane, resource: string): Promise<T[]> {
  return JSON.parse(await plane.kubectl(["get", resource, "-o", "json"])).items;
}

/** Applies and patches the application, restarts it, and returns the failures. */
async function deploy(plane: ControlPlane, commands: string[]): Promise<string[]> {
  const failures: string[] = [];
  const attempt = (description: string, action: Promise<string>) =>
    action.catch((error) => failures.push(`${description}: ${error.message.trim()}`));
  const rollOut = async (stage: string) => {
    const rollouts = (await list<Deployment>(plane, "deployments")).map(({ metadata: { name } }) =>
      attempt(
        `The rollout of ${name} did not finish after ${stage}`,
        plane.kubectl(["rollout", "status", `deployment/${name}`, "--timeout=60s"]),
      ),
    );
    await Promise.all(rollouts);
    // Old Pods take 4 s to disappear, with a write every 2 s.
    await plane.settle(3);
  };

  await plane.kubectl(["apply", "-f", join(FOLDER, "application.yaml")]);
  await rollOut("its creation");
  for (const command of commands) await attempt("A patch was not applied", plane.shell(command, "admin"));
  for (const { spec } of await list<Autoscaler>(plane, "horizontalpodautoscalers")) {
    const { name } = spec.scaleTargetRef;
    const condition = `--for=jsonpath={.spec.replicas}=${spec.minReplicas}`;
    await attempt(
      `The autoscaler did not bring ${name} to its minReplicas`,
      plane.kubectl(["wait", condition, `deployment/${name}`, "--timeout=40s"]),
    );
  }
  await rollOut("the patches");
  await plane.kubectl(["rollout", "restart", "deployment"]);
  await rollOut("the restart");
  return failures;
}

/** Stops the zone's kubelets, and calls `sample` until the evictions are over and the cluster is at rest. */
async function failZone(plane: ControlPlane, nodes: () => KubeObject[], sample: () => void): Promise<void> {
  for (const name of nodesIn(FAILED_ZONE)) plane.stoppedNodes.add(name);
  const timer = setInterval(sample, 20);
  const failed = () => nodes().filter(({ metadata }) => plane.stoppedNodes.has(metadata.name));
  await waitFor("the NoExecute taints", () =>
    failed().every(({ spec }) => spec?.taints?.some(({ effect }) => effect === "NoExecute")),
  );
  await plane.settle(QUIET_SECONDS);
  clearInterval(timer);
}

const [reportPath] = process.argv.slice(2);
if (!reportPath) {
  console.error("Pass the path of a report from `kubeloupe zones FILE --json --patches`.");
  process.exit(2);
}
const report: Report = JSON.parse(readFileSync(reportPath, "utf8"));
const commands = report.workloads.flatMap(({ patch }) => patch?.commands ?? []);

withControlPlane(binariesWithFlags(), SCRATCH, async (plane, api) => {
  const kubernetes = await createZones(plane);
  const [nodes, pods] = [await api.watch("/api/v1/nodes"), await api.watch(PODS)];
  const workingPods = (name: string) =>
    pods().filter(
      (pod) =>
        pod.metadata.labels?.app === name &&
        hasCondition(pod, "Ready", "True") &&
        !pod.metadata.deletionTimestamp &&
        !plane.stoppedNodes.has(pod.spec?.nodeName ?? ""),
    );

  const failures = await deploy(plane, commands);
  const results = (await list<Deployment>(plane, "deployments")).map(({ metadata: { name }, spec }) => {
    const working = workingPods(name);
    const result = {
      replicas: spec.replicas,
      topologySpreadConstraints: spec.template.spec.topologySpreadConstraints ?? [],
      ready: Object.fromEntries(ZONES.map((zone) => [zone, working.filter((pod) => isInZone(pod, zone)).length])),
      leastWorking: working.length,
      workingAtEnd: working.length,
    };
    return [name, result] as const;
  });
  await failZone(plane, nodes, () => {
    for (const [name, result] of results) {
      result.workingAtEnd = workingPods(name).length;
      result.leastWorking = Math.min(result.leastWorking, result.workingAtEnd);
    }
  });

  for (const [name, { replicas, ready, leastWorking, workingAtEnd }] of results) {
    console.log(name, JSON.stringify({ replicas, ready, leastWorking, workingAtEnd }));
    if (leastWorking === 0) failures.push(`${name} had no working Pod during the failure.`);
    if (workingAtEnd < replicas) failures.push(`${name} ends with ${workingAtEnd} of ${replicas} working Pods.`);
  }
  const deployments = Object.fromEntries(results);
  const recording = { kubernetes, flags: FLAGS, failedZone: FAILED_ZONE, commands, deployments, failures };
  writeFileSync(join(FOLDER, "recording.json"), `${JSON.stringify(recording, null, 2)}\n`);
  for (const failure of failures) console.log(`FAIL ${failure}`);
  process.exitCode = failures.length > 0 ? 1 : 0;
});
