// Drains nodes with real kubectl, and saves each dump with the real outcome.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { ApiClient } from "./api-client.ts";
import { createNamespaces, registerNodes } from "./cluster.ts";
import type { ControlPlane } from "./control-plane.ts";
import { DRAIN_NAMESPACES, DrainCluster } from "./drain-cluster.ts";
import { type KubeObject, listJson, refOf } from "./objects.ts";
import { kill, track, waitFor } from "./processes.ts";
import { Random } from "./random.ts";

/** Longer than the 2 s between the writes of a terminating pod. */
const REST_SECONDS = 3;
/** Longer than two of kubectl's retries, which are 5 s apart. */
const BLOCKED_SECONDS = 11;
/** Longer than the period of the node lifecycle controller, which removes the taint of new nodes. */
const REGISTRATION_SECONDS = 6;
/** Owners come first, so that they do not replace their pods. */
const APP_KINDS = "deployments,replicasets,statefulsets,jobs,poddisruptionbudgets,pods";

export interface NodeDrain {
  node: string;
  end: "drained" | "blocked" | "refused" | "failed" | "not-started";
  /** What kubectl printed. */
  output: string[];
}

export interface DrainRecording {
  kubernetes: string;
  drains: NodeDrain[];
  /** The pods of the dump that kubectl evicted. */
  evicted: string[];
  /** The new pods that have no node. */
  pending: string[];
}

async function drainNode(plane: ControlPlane, node: string): Promise<NodeDrain> {
  const since = Date.now();
  const args = ["drain", node, "--ignore-daemonsets", "--delete-emptydir-data"];
  const child = track(spawn(plane.binaries.kubectl, args, { env: plane.environment("admin") }));
  const closed = once(child, "close");
  let text = "";
  for (const stream of [child.stdout, child.stderr]) {
    stream.on("data", (chunk) => {
      text += chunk;
    });
  }
  const isBlocked = () => text.includes("will retry") && plane.quietSeconds(since) >= BLOCKED_SECONDS;
  await waitFor(`the drain of ${node}`, () => child.exitCode !== null || isBlocked());
  await kill(child);
  await closed;
  const output = text.trimEnd().split("\n");
  if (child.exitCode === null) return { node, end: "blocked", output };
  if (child.exitCode === 0) return { node, end: "drained", output };
  if (text.includes("cannot delete")) return { node, end: "refused", output };
  if (text.includes("more than one PodDisruptionBudget")) return { node, end: "failed", output };
  throw new Error(`kubectl drain ${node} failed unexpectedly:\n${text}`);
}

/** Drains the nodes in turn, until one does not succeed. */
async function drainNodes(plane: ControlPlane, nodes: string[]): Promise<NodeDrain[]> {
  const drains: NodeDrain[] = [];
  for (const node of nodes) {
    const proceeds = drains.every(({ end }) => end === "drained");
    drains.push(proceeds ? await drainNode(plane, node) : { node, end: "not-started", output: [] });
  }
  return drains;
}

function outcome(drains: NodeDrain[], dump: KubeObject[], podsAfter: KubeObject[]) {
  const pods = dump.filter(({ kind }) => kind === "Pod");
  const lines = drains.flatMap(({ output }) => output);
  const uids = new Set(pods.map(({ metadata }) => metadata.uid));
  return {
    // kubectl omits the namespace here, but the generated names are unique in the cluster.
    evicted: pods.filter(({ metadata }) => lines.includes(`pod/${metadata.name} evicted`)).map(refOf),
    pending: podsAfter.filter(({ metadata, spec }) => !uids.has(metadata.uid) && !spec?.nodeName).map(refOf),
  };
}

/** Whether a write is due: a pod is starting or stopping, or a Job waits for its back-off. */
function isBusy(pods: KubeObject[], jobs: KubeObject[]): boolean {
  const isChanging = ({ metadata, spec, status }: KubeObject) =>
    metadata.deletionTimestamp || (spec?.nodeName && status?.phase === "Pending");
  return pods.some(isChanging) || jobs.some(({ status }) => !status?.active);
}

export async function recordDrains(
  plane: ControlPlane,
  api: ApiClient,
  { seed, count, folder }: { seed: string; count: number; folder: string },
): Promise<void> {
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder, { recursive: true });
  const random = new Random(`drains/${seed}`);
  const cluster = new DrainCluster(random);
  const kubernetes = await plane.version();
  const pods = await api.watch("/api/v1/pods");
  const jobs = await api.watch("/apis/batch/v1/jobs");
  const rest = (since: number) =>
    waitFor("the cluster to come to rest", async () => {
      await plane.settle(REST_SECONDS, since);
      return !isBusy(pods(), jobs());
    });
  async function dumpAtRest(): Promise<KubeObject[]> {
    for (const since = Date.now(); ;) {
      await rest(since);
      const started = Date.now();
      const objects = await plane.dump();
      if (plane.quietSeconds(since) * 1000 > Date.now() - started) return objects;
    }
  }

  await createNamespaces(plane, DRAIN_NAMESPACES);
  await registerNodes(plane, cluster.nodeManifests(kubernetes));
  await plane.create(cluster.permanentManifests());
  await plane.settle(REGISTRATION_SECONDS);
  for (let number = 1; number <= count; number++) {
    const { removedApps, manifests } = cluster.nextRound();
    const selector = `--selector=app in (${removedApps.join()})`;
    if (removedApps.length > 0) await plane.kubectl(["delete", APP_KINDS, "-A", selector, "--force", "--wait=false"]);
    if (manifests.length > 0) await plane.create(manifests);
    const dump = await dumpAtRest();
    const nodes = random.shuffled(cluster.nodes.map(({ name }) => name)).slice(0, random.percent(20) ? 2 : 1);
    const since = Date.now();
    const drains = await drainNodes(plane, nodes);
    await rest(since);
    const recording: DrainRecording = { kubernetes, drains, ...outcome(drains, dump, pods()) };
    const stem = join(folder, String(number).padStart(2, "0"));
    writeFileSync(`${stem}.dump.json`, listJson(dump));
    writeFileSync(`${stem}.after.json`, listJson(pods()));
    writeFileSync(`${stem}.outcome.json`, `${JSON.stringify(recording, null, 2)}\n`);
    const counts = `${recording.evicted.length} evicted, ${recording.pending.length} Pending`;
    console.log(`Recorded seed ${seed}, ${number}/${count}: ${listEnds(drains)} (${counts})`);
    await plane.kubectl(["uncordon", ...nodes]);
  }
}

export function listEnds(drains: { node: string; end: string }[]): string {
  return drains.map(({ node, end }) => `${node} ${end}`).join(", ");
}
