// Chooses what to delete.
import { NAMESPACES } from "./cluster.ts";
import { CUSTOM_KINDS } from "./manifests.ts";
import type { KubeObject } from "./objects.ts";
import type { Random } from "./random.ts";
import { WORKLOAD_KINDS } from "./workloads.ts";

export const CASCADES = ["background", "foreground", "orphan"];

/** One round deletes one object per entry. Kinds with many different outcomes are repeated. */
export const ROUND: string[][] = [
  ...[
    ...WORKLOAD_KINDS,
    ...["Pod", "Pod", "Pod", "ReplicaSet", "StatefulSet"],
    ...["PersistentVolumeClaim", "PersistentVolumeClaim", "PersistentVolume"],
    ...["Service", "ServiceAccount", "CustomResourceDefinition", "Namespace", "Node"],
  ].map((kind) => [kind]),
  CUSTOM_KINDS.map(({ kind }) => kind),
  ["ConfigMap", "Secret"],
  ["ControllerRevision", "Endpoints", "EndpointSlice", "PodDisruptionBudget", "StorageClass"],
];

function isCandidate({ kind, metadata }: KubeObject): boolean {
  const namespace = kind === "Namespace" ? metadata.name : metadata.namespace;
  return !metadata.deletionTimestamp && (namespace === undefined || NAMESPACES.includes(namespace));
}

/** Picks a category first, so that the many pods of one workload kind do not crowd out the others. */
export function pickTarget(random: Random, objects: KubeObject[], kinds: string[]): KubeObject {
  const existing = (wanted: string[]) =>
    objects.filter((object) => wanted.includes(object.kind) && isCandidate(object));
  const preferred = existing(kinds);
  const candidates = preferred.length > 0 ? preferred : existing(ROUND.flat());
  const categoryOf = ({ kind, metadata, status }: KubeObject) => {
    const owner = WORKLOAD_KINDS.find((each) => each === metadata.ownerReferences?.[0]?.kind);
    return `${kind}/${owner}/${status?.phase === "Running"}`;
  };
  const category = random.pick([...new Set(candidates.map(categoryOf))].sort());
  return random.pick(candidates.filter((object) => categoryOf(object) === category));
}
