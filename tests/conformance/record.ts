// Deletes objects one after another, and saves each dump with the real outcome.
import { mkdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { nextPods } from "./admission.ts";
import type { ApiClient } from "./api-client.ts";
import { attaches } from "./attacher.ts";
import { DISCOVERY_SECONDS, QUIET_SECONDS } from "./cluster.ts";
import type { ControlPlane } from "./control-plane.ts";
import { type KubeObject, listJson, targetOf } from "./objects.ts";
import { outcomeOf, type Recording } from "./outcome.ts";
import { Random } from "./random.ts";
import { finishRefusedDeletions, retryAdmitted } from "./retries.ts";
import { CASCADES, choicesFor, pickTarget } from "./targets.ts";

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
  for (let seconds = minimumSeconds; ;) {
    await plane.settle(seconds, since);
    const objects = await plane.dump();
    const unsettled = objects.filter(({ metadata }) => !settledJobs.has(metadata.resourceVersion));
    const required = Math.max(minimumSeconds, ...unsettled.map((object) => timerSeconds(object, objects)));
    // This also rejects a dump during which something was written.
    if (plane.quietSeconds(since) >= required) return objects;
    seconds = Math.max(minimumSeconds, Math.min(required, plane.quietSeconds(since) + QUIET_SECONDS));
  }
}

/** Triggers a sync now, so that its writes are not attributed to a later deletion. */
async function resyncStatefulSets(plane: ControlPlane): Promise<void> {
  await plane.kubectl(["label", "statefulsets", "--all", "-A", "--overwrite", `resync=${Date.now()}`]);
}

/** Returns the API server's message if admission refuses the deletion. */
async function requestDeletion(plane: ControlPlane, target: KubeObject, cascade: string): Promise<string | undefined> {
  const { name, namespace = "default" } = target.metadata;
  try {
    await plane.kubectl(["delete", target.kind, name, "-n", namespace, `--cascade=${cascade}`, "--wait=false"]);
    return undefined;
  } catch (error) {
    const refusal = /^.*(denied request|\(Forbidden\)).*$/m.exec(String(error))?.[0];
    if (!refusal) throw error;
    return refusal;
  }
}

/** The cluster at rest, after the workloads that admission no longer holds back have created their pods. */
async function observe(plane: ControlPlane, api: ApiClient, atRest: KubeObject[]) {
  const pods = await nextPods(api, atRest);
  if (!(await retryAdmitted(plane, atRest, pods))) return { objects: atRest, pods };
  const objects = await dumpAtRest(plane, atRest, QUIET_SECONDS);
  return { objects, pods: await nextPods(api, objects) };
}

interface Plan {
  seed: string;
  /** The index of the seed among those of the run. */
  position: number;
  count: number;
  folder: string;
}

export async function record(
  plane: ControlPlane,
  api: ApiClient,
  { seed, position, count, folder }: Plan,
): Promise<void> {
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder, { recursive: true });
  const random = new Random(`deletions/${seed}`);
  const kubernetes = await plane.version();
  let before = await observe(plane, api, await plane.dump());
  for (const [index, choice] of choicesFor(random, position, count).entries()) {
    const target = pickTarget(random, before.objects, choice);
    const cascade = random.pick(CASCADES);
    const refusal = await requestDeletion(plane, target, cascade);
    const seconds = PERIOD_SECONDS[target.kind] ?? QUIET_SECONDS;
    const after = await observe(plane, api, await dumpAtRest(plane, before.objects, seconds));
    const recording: Recording = {
      kubernetes,
      delete: targetOf(target),
      cascade,
      refusal,
      ...outcomeOf(before.objects, after.objects),
      nextPods: { before: before.pods, after: after.pods },
    };
    const stem = join(folder, String(index + 1).padStart(2, "0"));
    writeFileSync(`${stem}.dump.json`, listJson(before.objects));
    writeFileSync(`${stem}.after.json`, listJson(after.objects));
    writeFileSync(`${stem}.outcome.json`, `${JSON.stringify(recording, null, 2)}\n`);
    console.log(`Recorded seed ${seed}, ${index + 1}/${count}: ${recording.delete} (${cascade})`);

    const unwatched = UNWATCHED_KINDS.includes(target.kind);
    if (unwatched) await resyncStatefulSets(plane);
    const disturbed = (await finishRefusedDeletions(plane, after.objects)) || unwatched;
    before = disturbed ? await observe(plane, api, await dumpAtRest(plane, after.objects, QUIET_SECONDS)) : after;
  }
}
