// Chooses what to delete.
import { NAMESPACES } from "./cluster.ts";
import { CUSTOM_KINDS } from "./manifests.ts";
import type { KubeObject } from "./objects.ts";
import type { Random } from "./random.ts";
import { SHAPES } from "./shapes.ts";
import { WORKLOAD_KINDS } from "./workloads.ts";

export const CASCADES = ["background", "foreground", "orphan"];

/** Objects of some kinds. With `app`, only those of the workload with that name in `SHAPES`. */
export interface Choice {
  kinds: string[];
  app?: string;
}

/** Kinds with many different outcomes are repeated. */
const KINDS: string[][] = [
  ...[
    ...WORKLOAD_KINDS,
    ...["Pod", "Pod", "Pod", "ReplicaSet", "StatefulSet"],
    ...["PersistentVolumeClaim", "PersistentVolumeClaim", "PersistentVolume"],
    ...["Service", "ServiceAccount", "CustomResourceDefinition", "Namespace", "Node"],
    ...["VolumeAttachment", "PriorityClass"],
  ].map((kind) => [kind]),
  CUSTOM_KINDS.map(({ kind }) => kind),
  ["ConfigMap", "Secret"],
  ["ControllerRevision", "Endpoints", "EndpointSlice", "PodDisruptionBudget", "StorageClass"],
];

/** One round deletes one object per entry. */
export const ROUND: Choice[] = [
  ...KINDS.map((kinds) => ({ kinds })),
  ...Object.keys(SHAPES).map((app) => ({ kinds: ["Pod"], app })),
  { kinds: ["Node"], app: "policy" },
];

function isCandidate({ kind, metadata }: KubeObject): boolean {
  if (kind === "PriorityClass" && metadata.name.startsWith("system-")) return false;
  const namespace = kind === "Namespace" ? metadata.name : metadata.namespace;
  return !metadata.deletionTimestamp && (namespace === undefined || NAMESPACES.includes(namespace));
}

/** Picks a category first, so that the many pods of one workload kind do not crowd out the others. */
export function pickTarget(random: Random, objects: KubeObject[], { kinds, app }: Choice): KubeObject {
  const existing = (wanted: string[]) =>
    objects.filter((object) => wanted.includes(object.kind) && isCandidate(object));
  const pods = existing(["Pod"]).filter((pod) => pod.metadata.labels?.app === app && pod.status?.phase !== "Failed");
  const belongs = (object: KubeObject) =>
    pods.some((pod) => pod === object || (object.kind === "Node" && pod.spec?.nodeName === object.metadata.name));
  const preferred = existing(kinds).filter((object) => !app || belongs(object));
  const candidates = preferred.length > 0 ? preferred : existing(KINDS.flat());
  const categoryOf = ({ kind, metadata, status }: KubeObject) => {
    const owner = WORKLOAD_KINDS.find((each) => each === metadata.ownerReferences?.[0]?.kind);
    return `${kind}/${owner}/${status?.phase === "Running"}`;
  };
  const category = random.pick([...new Set(candidates.map(categoryOf))].sort());
  return random.pick(candidates.filter((object) => categoryOf(object) === category));
}
