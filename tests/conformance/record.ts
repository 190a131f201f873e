// Deletes objects one after another, and saves each dump with the real outcome.
import { mkdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { attaches } from "./attacher.ts";
import { DISCOVERY_SECONDS, QUIET_SECONDS } from "./cluster.ts";
import type { ControlPlane } from "./control-plane.ts";
import { type KubeObject, listJson, targetOf } from "./objects.ts";
import { outcomeOf, type Recording } from "./outcome.ts";
import { Random } from "./random.ts";
import { CASCADES, pickTarget, ROUND } from "./targets.ts";

/** The StatefulSet controller does not watch these kinds. It re-creates such an object at its next sync. */
const UNWATCHED_KINDS = ["ControllerRevision", "PersistentVolumeClaim"];

/** Longer than the 60 s period of the attach/detach controller's checks. */
const ATTACHMENT_SECONDS = 70;
const MAX_IGNORED_FAILURES = 3;
/** Kinds whose deletion a controller notices only in a periodic pass, and a time longer than that period. */
const PERIOD_SECONDS: Record<string, number> = {
  CustomResourceDefinition: DISCOVERY_SECONDS,
  VolumeAttachment: ATTACHMENT_SECONDS,
};

/** Whether a pod on the attachment's node uses its volume. */
function isNeeded(attachment: KubeObject, all: KubeObject[]): boolean {
  const claim = all.find((volume) => volume.kind === "PersistentVolume" && attaches(attachment, volume))?.spec
    ?.claimRef;
  return all.some(
    ({ kind, metadata, spec, status }) =>
      kind === "Pod" &&
      metadata.namespace === claim?.namespace &&
      spec?.nodeName === attachment.spec?.nodeName &&
      (status?.phase === "Running" || status?.phase === "Pending") &&
      spec?.volumes?.some(
        ({ name, persistentVolumeClaim }) =>
          (persistentVolumeClaim?.claimName ?? `${metadata.name}-${name}`) === claim?.name,
      ),
  );
}

/** How long a controller may wait, without writing, before it acts on `object`. */
function timerSeconds(object: KubeObject, all: KubeObject[]): number {
  const { kind, metadata, spec, status } = object;
  // If a pod's claim was orphaned, only a periodic pass finds that its volume can be detached.
  if (kind === "VolumeAttachment") return isNeeded(object, all) ? 0 : ATTACHMENT_SECONDS;
  if (kind === "Pod" && spec?.nodeName && metadata.deletionGracePeriodSeconds !== 0) {
    // Pod GC checks every 20 s and quarantines a missing node for 40 s.
    return all.some((node) => node.kind === "Node" && node.metadata.name === spec.nodeName) ? 0 : 85;
  }
  // Pod GC also marks an unscheduled terminating pod as Failed, which its Job may wait for.
  if (kind === "Pod" && !spec?.nodeName && metadata.deletionTimestamp && status?.phase === "Pending") return 25;
  if (kind === "Job" && status && !metadata.deletionTimestamp) {
    // Ignored failures are not in the status, but they lengthen the delay too.
    const failures = (status.failed ?? 0) + (spec?.podFailurePolicy ? MAX_IGNORED_FAILURES : 0);
    // The delay before a replacement pod starts at 10 s and doubles with each failure.
    const stopped = status.conditions?.some((condition) => condition.status === "True");
    const missing = (status.active ?? 0) < (spec?.parallelism ?? 1);
    if (failures > 0 && !stopped && missing) return Math.min(10 * 2 ** (failures - 1), 160) + 5;
  }
  return 0;
}

/** Jobs that are unchanged since `previous`, the last dump at rest, have no running back-off. */
async function dumpAtRest(plane: ControlPlane, previous: KubeObject[], minimumSeconds: number): Promise<KubeObject[]> {
  const since = Date.now();
  const settledJobs = new Set(previous.filter(({ kind }) => kind === "Job").map((job) => job.metadata.resourceVersion));
  for (let seconds = minimumSeconds; ; ) {
    await plane.settle(seconds, since);
    const objects = await plane.dump();
    const unsettled = objects.filter(({ metadata }) => !settledJobs.has(metadata.resourceVersion));
    const required = Math.max(minimumSeconds, ...unsettled.map((object) => timerSeconds(object, objects)));
    // This also rejects a dump during which something was written.
    if (plane.quietSeconds(since) >= required) return objects;
    seconds = Math.max(minimumSeconds, Math.min(required, plane.quietSeconds(since) + QUIET_SECONDS));
  }
}

/** Triggers a sync now, so that its writes are not attributed to a later deletion. Returns the new dump. */
async function resyncStatefulSets(plane: ControlPlane, previous: KubeObject[]): Promise<KubeObject[]> {
  await plane.kubectl(["label", "statefulsets", "--all", "-A", "--overwrite", `resync=${Date.now()}`]);
  return dumpAtRest(plane, previous, QUIET_SECONDS);
}

export async function record(plane: ControlPlane, seed: string, count: number, folder: string): Promise<void> {
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder, { recursive: true });
  const random = new Random(`deletions/${seed}`);
  const kubernetes = await plane.version();
  let before = await plane.dump();
  for (const [index, choice] of random.shuffled(ROUND).slice(0, count).entries()) {
    const target = pickTarget(random, before, choice);
    const cascade = random.pick(CASCADES);
    const { name, namespace = "default" } = target.metadata;
    await plane.kubectl(["delete", target.kind, name, "-n", namespace, `--cascade=${cascade}`, "--wait=false"]);
    const after = await dumpAtRest(plane, before, PERIOD_SECONDS[target.kind] ?? QUIET_SECONDS);
    const recording: Recording = { kubernetes, delete: targetOf(target), cascade, ...outcomeOf(before, after) };
    const stem = join(folder, String(index + 1).padStart(2, "0"));
    writeFileSync(`${stem}.dump.json`, listJson(before));
    writeFileSync(`${stem}.outcome.json`, `${JSON.stringify(recording, null, 2)}\n`);
    console.log(`Recorded seed ${seed}, ${index + 1}/${count}: ${recording.delete} (${cascade})`);
    before = UNWATCHED_KINDS.includes(target.kind) ? await resyncStatefulSets(plane, after) : after;
  }
}
