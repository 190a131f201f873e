// Builds a seeded random cluster on a new control plane.
import { setTimeout as sleep } from "node:timers/promises";
import type { ApiClient } from "./api-client.ts";
import { attacher } from "./attacher.ts";
import type { Binaries } from "./binaries.ts";
import { ControlPlane } from "./control-plane.ts";
import { kubelets, microTime } from "./kubelets.ts";
import {
  CUSTOM_KINDS,
  crd,
  DRIVER,
  HOLD,
  MISSING_IMAGE,
  manifest,
  node,
  PRIORITY_CLASSES,
  staticVolume,
  storageClass,
} from "./manifests.ts";
import { type KubeObject, referenceTo } from "./objects.ts";
import { provisioner } from "./provisioner.ts";
import { Random } from "./random.ts";
import { SHAPES } from "./shapes.ts";
import { spareVolumes, storageManifests } from "./storage.ts";
import { createTenants, TENANT_NAMES } from "./tenants.ts";
import { WORKLOAD_KINDS, WorkloadGenerator } from "./workloads.ts";

/** The namespaces without admission objects or devices. */
export const NAMESPACES = ["alpha", "beta", "gamma"];
/** Longer than the 15 s resync period of the PersistentVolume binder. */
export const QUIET_SECONDS = 16;
/** Longer than the 30 s period at which the garbage collector refreshes discovery. */
export const DISCOVERY_SECONDS = 35;
/** Longer than the 30 s after which a deletion counts as stuck, plus the 10 s by which Leases can lag. */
export const STUCK_SECONDS = 42;

/** Calls `use` with an empty control plane and its stand-ins, then stops them. */
export async function withControlPlane<T>(
  binaries: Binaries,
  folder: string,
  use: (plane: ControlPlane, api: ApiClient) => Promise<T>,
): Promise<T> {
  const plane = new ControlPlane(binaries, folder);
  try {
    const api = await plane.start();
    runStandIns(api, plane).catch((error) => plane.fail(error));
    return await use(plane, api);
  } finally {
    await plane.stop();
  }
}

/** Calls `use` with the cluster at rest, then stops the control plane. */
export function withCluster<T>(
  binaries: Binaries,
  folder: string,
  seed: string,
  use: (plane: ControlPlane, api: ApiClient) => Promise<T>,
): Promise<T> {
  return withControlPlane(binaries, folder, async (plane, api) => {
    const random = new Random(`cluster/${seed}`);
    await createInfrastructure(
      plane,
      CUSTOM_KINDS.map((kind) => crd(kind)),
      [...NAMESPACES, ...TENANT_NAMES],
    );
    const discovered = sleep(DISCOVERY_SECONDS * 1000);
    const nodes = await createNodes(plane, random);
    await plane.create([
      ...storageManifests(random, nodes),
      ...PRIORITY_CLASSES.map((name, value) => manifest("scheduling.k8s.io/v1", "PriorityClass", { name }, { value })),
    ]);
    const objects: KubeObject[] = [];
    for (const namespace of NAMESPACES) objects.push(...(await populate(plane, random, namespace)));
    const restrictTenants = await createTenants(plane, new Random(`tenants/${seed}`));
    await plane.settle(3);
    for (const object of objects) await addHistory(plane, random, object);
    await plane.settle(QUIET_SECONDS);
    await restrictTenants();
    await addLateHistory(plane, random);
    await Promise.all([discovered, plane.settle(QUIET_SECONDS)]);
    return use(plane, api);
  });
}

/** Runs until a request or a watch fails, at the latest when the API server stops. */
async function runStandIns(api: ApiClient, plane: ControlPlane): Promise<never> {
  const standIns = [await kubelets(api, plane), await provisioner(api), await attacher(api)];
  return Promise.race(
    standIns.map(async (sync) => {
      for (;;) {
        await sync();
        await sleep(250);
      }
    }),
  );
}

/** Creates the Namespaces and waits until they can admit pods. */
export async function createNamespaces(plane: ControlPlane, namespaces: string[]): Promise<void> {
  await plane.create(namespaces.map((name) => manifest("v1", "Namespace", { name })));
  for (const namespace of namespaces) {
    await plane.kubectl(["wait", "--for=create", "serviceaccount/default", "-n", namespace, "--timeout=4m"]);
  }
}

export async function createInfrastructure(plane: ControlPlane, crds: object[], namespaces: string[]): Promise<void> {
  await plane.create([
    ...crds,
    manifest("storage.k8s.io/v1", "CSIDriver", { name: DRIVER }, { spec: { attachRequired: false } }),
    storageClass("standard", "Delete", "Immediate"),
    storageClass("retained", "Retain", "Immediate"),
    storageClass("delayed", "Delete", "WaitForFirstConsumer"),
    ...["static-1", "static-2"].map(staticVolume),
  ]);
  await createNamespaces(plane, namespaces);
  await plane.kubectl(["wait", "--for=condition=Established", "crd", "--all"]);
}

/** Returns the names of the nodes. */
async function createNodes(plane: ControlPlane, random: Random): Promise<string[]> {
  const version = await plane.version();
  const names = Array.from({ length: random.integer(4, 5) }, (_, index) => `node-${index}`);
  const manifests = names.map((name, index) => {
    const labels = { disk: index % 2 ? "hdd" : "ssd", "topology.kubernetes.io/zone": random.pick(["a", "b"]) };
    const tainted = index >= 3 && random.percent(60);
    const taints = tainted ? [{ key: "dedicated", effect: random.pick(["NoSchedule", "NoExecute"]) }] : [];
    return node(name, version, labels, taints, { "volumes.kubernetes.io/controller-managed-attach-detach": "true" });
  });
  await registerNodes(plane, manifests);
  return names;
}

/** Creates the Nodes and their Leases. */
export async function registerNodes(plane: ControlPlane, manifests: object[]): Promise<void> {
  const leases = (await plane.create(manifests)).map((owner) => {
    const { name } = owner.metadata;
    const metadata = { name, namespace: "kube-node-lease", ownerReferences: [referenceTo(owner, false)] };
    // The node lifecycle controller ignores all renewals of a Lease that it first sees without renewTime.
    const spec = { holderIdentity: name, leaseDurationSeconds: 40, renewTime: microTime() };
    return manifest("coordination.k8s.io/v1", "Lease", metadata, { spec });
  });
  await plane.create(leases);
}

async function populate(plane: ControlPlane, random: Random, namespace: string): Promise<KubeObject[]> {
  const owners: KubeObject[] = [];
  for (const { kind, group, scope } of random.shuffled(CUSTOM_KINDS).slice(0, 3)) {
    const namespaced = scope === "Namespaced";
    const owned = namespaced && owners.length > 0 && random.percent(40);
    const metadata = {
      name: `${namespace}-${kind.toLowerCase()}`,
      namespace: namespaced ? namespace : undefined,
      finalizers: random.percent(20) ? [HOLD] : [],
      ownerReferences: owned ? [referenceTo(random.pick(owners), true)] : [],
    };
    owners.push(...(await plane.create([manifest(`${group}/v1`, kind, metadata)])));
  }
  const generator = new WorkloadGenerator(random, namespace, owners);
  const extra = Array.from({ length: random.integer(1, 4) }, () =>
    random.pick(["Deployment", "StatefulSet", "Job"] as const),
  );
  for (const [index, kind] of [...WORKLOAD_KINDS, ...extra].entries()) {
    generator.addWorkload(kind, `${kind.toLowerCase()}${index}`);
  }
  for (const [name, shape] of Object.entries(SHAPES)) generator.addShape(name, shape(random));
  generator.addUnused("unused");
  return plane.create(generator.manifests);
}

/** Adds what clusters accumulate: old revisions, claims of removed replicas, and the Jobs of CronJobs. */
async function addHistory(plane: ControlPlane, random: Random, { kind, metadata }: KubeObject): Promise<void> {
  const target = `${kind.toLowerCase()}/${metadata.name}`;
  const kubectl = (...args: string[]) => plane.kubectl([...args, `--namespace=${metadata.namespace}`]);
  if (kind === "CronJob") {
    for (let count = metadata.name === "history" ? 3 : random.integer(1, 2); count > 0; count--) {
      await kubectl("create", "job", `${metadata.name}-${count}`, `--from=${target}`);
      // The history is ordered by start time, in whole seconds.
      await kubectl("wait", "--for=jsonpath={.status.ready}", `job/${metadata.name}-${count}`).catch(() => {});
      await sleep(1100);
    }
  } else if (kind === "Deployment" && metadata.name === "stalled") {
    await kubectl("set", "image", target, `main=${MISSING_IMAGE}`);
  } else if (kind === "StatefulSet" && random.percent(25)) {
    await kubectl("scale", target, "--replicas=1");
  } else if (["Deployment", "StatefulSet", "DaemonSet"].includes(kind) && random.percent(40)) {
    await kubectl("set", "image", target, "main=example/app:2");
  }
}

/** Adds what needs settled workloads: spare volumes, failed Jobs in a history, and TTLs that outlast the run. */
async function addLateHistory(plane: ControlPlane, random: Random): Promise<void> {
  await plane.create(spareVolumes());
  for (const { kind, metadata, status } of await plane.dump()) {
    if (kind !== "Job") continue;
    const kubectl = (...args: string[]) => plane.kubectl([...args, `--namespace=${metadata.namespace}`]);
    const finished = status?.conditions?.some(({ type }) => type === "Complete" || type === "Failed");
    if (metadata.name === "history-3") {
      await kubectl("delete", "pods", "--selector=job-name=history-3", "--wait=false");
    } else if (finished && !metadata.deletionTimestamp && random.percent(50)) {
      await kubectl(
        "patch",
        `job/${metadata.name}`,
        "-p",
        JSON.stringify({ spec: { ttlSecondsAfterFinished: 86400 } }),
      );
    }
  }
}
