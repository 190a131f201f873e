// Stops kubelet stand-ins and records what the real node controllers do.
import { mkdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import type { ApiClient } from "./api-client.ts";
import { registerNodes } from "./cluster.ts";
import type { ControlPlane } from "./control-plane.ts";
import { manifest, node } from "./manifests.ts";
import { type Change, changeDetector } from "./node-changes.ts";
import type { KubeObject } from "./objects.ts";
import { Sandbox } from "./sandbox.ts";

/** The cluster of each outage, as the `generate` field of a scenario. */
export const TOPOLOGY = { zones: 2, nodesPerZone: 4, podsPerNode: 5, tolerationSeconds: 30 };
const NODES = ["a", "b"].flatMap((zone) => [1, 2, 3, 4].map((number) => `zone-${zone}-0${number}`));

interface Outage {
  /** The nodes that stop. */
  nodes: string[];
  /** How long to watch after their last heartbeat. */
  seconds: number;
  /** Whether they recover while their pods still tolerate the taint. */
  recovers?: boolean;
}

export const OUTAGES: Record<string, Outage> = {
  "one-node": { nodes: NODES.slice(4, 5), seconds: 95 },
  recovery: { nodes: NODES.slice(4, 5), seconds: 95, recovers: true },
  "partial-disruption": { nodes: NODES.slice(4, 7), seconds: 95 },
  "whole-zone": { nodes: NODES.slice(4), seconds: 125 },
  "all-zones": { nodes: NODES, seconds: 95 },
};

export interface OutageRecording extends Outage {
  kubernetes: string;
  /** The time of the recovery, since the last heartbeat. */
  recoveredAt?: number;
  changes: Change[];
}

/** From the first change to the recovery. It falls between two monitor passes, so that the next one is certain. */
const RECOVERY_SECONDS = 12;
/** Longer than the period of the node lifecycle controller, which must see the new nodes as ready. */
const REGISTRATION_SECONDS = 6;

/** Creates the nodes and pods of `TOPOLOGY`, with `name` as their namespace and as the prefix of nodes and zones. */
async function populate(plane: ControlPlane, name: string, kubernetes: string): Promise<void> {
  await plane.create([manifest("v1", "Namespace", { name })]);
  await plane.kubectl(["wait", "--for=create", "serviceaccount/default", `--namespace=${name}`, "--timeout=4m"]);
  const labels = (each: string) => ({ "topology.kubernetes.io/zone": `${name}-${each.slice(0, -3)}` });
  await registerNodes(
    plane,
    NODES.map((each) => node(`${name}-${each}`, kubernetes, labels(each), [])),
  );
  await plane.settle(REGISTRATION_SECONDS);
  const tolerations = ["not-ready", "unreachable"].map((taint) => ({
    key: `node.kubernetes.io/${taint}`,
    operator: "Exists",
    effect: "NoExecute",
    tolerationSeconds: TOPOLOGY.tolerationSeconds,
  }));
  const pods = NODES.flatMap((each) => {
    const spec = { nodeName: `${name}-${each}`, tolerations, containers: [{ name: "main", image: "example/app:1" }] };
    return Array.from({ length: TOPOLOGY.podsPerNode }, (_, index) =>
      manifest("v1", "Pod", { namespace: name, name: `${spec.nodeName}-pod-${index + 1}` }, { spec }),
    );
  });
  await plane.create(pods);
  await plane.settle(REGISTRATION_SECONDS);
}

/** Returns the changes until `outage.seconds` after the last heartbeat. */
async function observe(plane: ControlPlane, name: string, outage: Outage, objects: () => KubeObject[]) {
  const boxes = outage.nodes.map((each) => new Sandbox(plane, `${name}-${each}`));
  const detect = changeDetector(objects);
  for (const box of boxes) box.stopKubelet();
  // A round of renewals may be in progress.
  await sleep(2000);
  const lease = ["get", "lease", `${name}-${outage.nodes[0]}`, "--namespace=kube-node-lease"];
  const lastHeartbeat = Date.parse(await plane.kubectl([...lease, "-o", "jsonpath={.spec.renewTime}"]));
  const now = () => (Date.now() - lastHeartbeat) / 1000;
  const changes: Change[] = [];
  let awaitsRecovery = outage.recovers;
  while (now() < outage.seconds) {
    changes.push(...detect().map((what) => ({ seconds: now(), what })));
    if (awaitsRecovery && changes[0] && now() > changes[0].seconds + RECOVERY_SECONDS) {
      awaitsRecovery = false;
      // Not awaited, so that changes are still detected on time.
      Promise.all(boxes.map((box) => box.startKubelet())).catch((error) => plane.fail(error));
    }
    await sleep(50);
  }
  // This fails if a component has failed meanwhile.
  await plane.settle(0);
  return { changes, recoveredAt: changes.find(({ what }) => what.endsWith("Ready True"))?.seconds };
}

/** Runs each outage on new nodes, and saves it as `NAME.json` in `folder`. */
export async function recordOutages(plane: ControlPlane, api: ApiClient, folder: string): Promise<void> {
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder, { recursive: true });
  const kubernetes = await plane.version();
  const [nodes, pods] = [await api.watch("/api/v1/nodes"), await api.watch("/api/v1/pods")];
  for (const [name, outage] of Object.entries(OUTAGES)) {
    console.log(`Recording the outage ${name}`);
    await populate(plane, name, kubernetes);
    const observed = await observe(plane, name, outage, () => [...nodes(), ...pods()]);
    const recording: OutageRecording = { kubernetes, ...outage, ...observed };
    writeFileSync(join(folder, `${name}.json`), JSON.stringify(recording));
    await plane.kubectl(["delete", "pods", "--all", `--namespace=${name}`, "--force", "--wait=false"]);
    await plane.kubectl(["delete", "nodes", "--all"]);
  }
}
