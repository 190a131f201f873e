// The harm that a deletion really did, from the dumps before and after it.
import { type KubeObject, refOf } from "./objects.ts";
import type { Recording } from "./outcome.ts";

export interface Observation {
  recording: Recording;
  before: KubeObject[];
  after: KubeObject[];
}

function byUid(objects: KubeObject[]): Map<string | undefined, KubeObject> {
  return new Map(objects.map((object) => [object.metadata.uid, object]));
}

export function controllerOf({ metadata }: KubeObject, objects: KubeObject[]): KubeObject | undefined {
  const uid = metadata.ownerReferences?.find(({ controller }) => controller)?.uid;
  return uid === undefined ? undefined : objects.find((object) => object.metadata.uid === uid);
}

/** The workloads that remain. A Deployment stands for its ReplicaSets, and a terminating Namespace deletes its own. */
function remainingWorkloads({ recording, after }: Observation): KubeObject[] {
  const active = new Set(recording.nextPods.after.map(({ uid }) => uid));
  const terminating = after
    .filter(({ kind, metadata }) => kind === "Namespace" && metadata.deletionTimestamp)
    .map(({ metadata }) => metadata.name);
  return after.filter(
    (object) =>
      active.has(object.metadata.uid) &&
      !terminating.includes(object.metadata.namespace ?? "") &&
      controllerOf(object, after)?.kind !== "Deployment",
  );
}

/** The workloads whose next pod was admitted before the deletion, and is refused after it. */
export function newlyRefused(observation: Observation): { workload: KubeObject; refusal: string }[] {
  const { before, after } = observation.recording.nextPods;
  return remainingWorkloads(observation).flatMap((workload) => {
    const [earlier, later] = [before, after].map((pods) => pods.find(({ uid }) => uid === workload.metadata.uid));
    return earlier && !earlier.refusal && later?.refusal ? { workload, refusal: later.refusal } : [];
  });
}

function hasReadyPod(workload: KubeObject, objects: KubeObject[]): boolean {
  const { status } = objects.find(({ metadata }) => metadata.uid === workload.metadata.uid) ?? {};
  return Boolean(status?.readyReplicas ?? status?.numberReady ?? status?.ready);
}

/** Volumes that held the data of a claim which no pod owns as its generic ephemeral volume. */
function destroyedVolumes({ before, after }: Observation): KubeObject[] {
  const [earlier, later] = [byUid(before), byUid(after)];
  return before.filter(({ kind, metadata, spec }) => {
    if (kind !== "PersistentVolume" || later.has(metadata.uid)) return false;
    const claim = earlier.get(spec?.claimRef?.uid);
    return spec?.persistentVolumeReclaimPolicy === "Delete" && claim && controllerOf(claim, before)?.kind !== "Pod";
  });
}

/** One line for each harmful effect. */
export function harms(observation: Observation): string[] {
  const { recording, before, after } = observation;
  const stuck = recording.objects.filter(({ fate, anyway }) => fate === "stuck" && !anyway);
  const down = remainingWorkloads(observation).filter(
    (workload) => hasReadyPod(workload, before) && !hasReadyPod(workload, after),
  );
  return [
    ...destroyedVolumes(observation).map((volume) => `${refOf(volume)} is destroyed`),
    ...stuck.map(({ ref }) => `${ref} is stuck`),
    ...down.map((workload) => `${refOf(workload)} loses its last ready pod`),
    ...newlyRefused(observation).map(({ workload }) => `${refOf(workload)} can no longer create pods`),
  ];
}
