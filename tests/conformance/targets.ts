// Chooses what to delete.
import { NAMESPACES } from "./cluster.ts";
import { CUSTOM_KINDS } from "./manifests.ts";
import type { KubeObject } from "./objects.ts";
import { Random } from "./random.ts";
import { SHAPES } from "./shapes.ts";
import type { TenantName } from "./tenants.ts";
import { WORKLOAD_KINDS } from "./workloads.ts";

export const CASCADES = ["background", "foreground", "orphan"];

/** Objects of some kinds. With `app`, only those of the workload with that name in `SHAPES`. */
export interface Choice {
  kinds: string[];
  app?: string;
  /** Only objects of this tenant, or the Namespace itself. The default is `NAMESPACES` and cluster-scoped objects. */
  tenant?: TenantName;
  /** Only objects whose name starts with this. */
  prefix?: string;
  /** Whether the deletion removes what other entries test, and therefore follows them. */
  last?: boolean;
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

const pod = (tenant: TenantName, prefix?: string): Choice => ({ kinds: ["Pod"], tenant, prefix });

const ADMISSION_AND_DEVICES: Choice[] = [
  pod("quota-full"),
  pod("quota-held"),
  pod("quota-requests"),
  { kinds: ["LimitRange"], tenant: "quota-requests" },
  { kinds: ["ResourceQuota"], tenant: "quota-held", last: true },
  { kinds: ["ResourceQuota"], tenant: "quota-full", last: true },
  { kinds: ["ConfigMap", "PersistentVolumeClaim"], tenant: "delete-deny", prefix: "protected" },
  { kinds: ["ConfigMap"], tenant: "delete-warn", prefix: "protected" },
  { kinds: ["ConfigMap"], tenant: "delete-deny", prefix: "owner" },
  { kinds: ["Namespace"], tenant: "delete-deny", last: true },
  pod("param-deny", "web"),
  pod("param-allow", "legacy"),
  { kinds: ["ConfigMap"], tenant: "param-deny", prefix: "rules" },
  { kinds: ["ConfigMap"], tenant: "param-allow", prefix: "rules" },
  { kinds: ["ValidatingAdmissionPolicy"], last: true },
  { kinds: ["ValidatingAdmissionPolicyBinding"], last: true },
  pod("baseline", "compliant"),
  pod("baseline", "violating"),
  pod("restricted", "compliant"),
  pod("restricted", "violating"),
  pod("devices", "own"),
  pod("devices", "shared"),
  pod("devices", "scarce"),
  { kinds: ["Deployment", "StatefulSet"], tenant: "devices" },
  { kinds: ["ResourceClaim"], tenant: "devices", prefix: "shared" },
  { kinds: ["ResourceClaim"], tenant: "devices", prefix: "own" },
  { kinds: ["ResourceClaimTemplate"], tenant: "devices" },
  { kinds: ["ResourceSlice"] },
  { kinds: ["DeviceClass"], last: true },
];

/** One round deletes one object per entry. */
export const ROUND: Choice[] = [
  ...KINDS.map((kinds) => ({ kinds })),
  ...Object.keys(SHAPES).map((app) => ({ kinds: ["Pod"], app })),
  { kinds: ["Node"], app: "policy" },
  ...ADMISSION_AND_DEVICES,
];

/** The `count` entries of the cluster at `position`. Each cluster continues the round where the previous one ends. */
export function choicesFor(random: Random, position: number, count: number): Choice[] {
  const round = new Random("round").shuffled(ROUND);
  const start = (position * count) % round.length;
  const share = [...round, ...round].slice(start, start + count);
  const shuffled = random.shuffled(ROUND).filter((choice) => share.includes(choice));
  return [...shuffled.filter(({ last }) => !last), ...shuffled.filter(({ last }) => last)];
}

function isCandidate({ kind, metadata }: KubeObject, tenant?: TenantName): boolean {
  if (kind === "PriorityClass" && metadata.name.startsWith("system-")) return false;
  const namespace = kind === "Namespace" ? metadata.name : metadata.namespace;
  if (metadata.deletionTimestamp) return false;
  return tenant ? namespace === tenant : namespace === undefined || NAMESPACES.includes(namespace);
}

/** Picks a category first, so that the many pods of one workload kind do not crowd out the others. */
export function pickTarget(random: Random, objects: KubeObject[], choice: Choice): KubeObject {
  const { kinds, app, prefix = "" } = choice;
  const existing = (wanted: string[], tenant?: TenantName) =>
    objects.filter((object) => wanted.includes(object.kind) && isCandidate(object, tenant));
  const pods = existing(["Pod"]).filter((pod) => pod.metadata.labels?.app === app && pod.status?.phase !== "Failed");
  const belongs = (object: KubeObject) =>
    pods.some((pod) => pod === object || (object.kind === "Node" && pod.spec?.nodeName === object.metadata.name));
  const preferred = existing(kinds, choice.tenant).filter(
    (object) => object.metadata.name.startsWith(prefix) && (!app || belongs(object)),
  );
  const candidates = preferred.length > 0 ? preferred : existing(KINDS.flat());
  const categoryOf = ({ kind, metadata, status }: KubeObject) => {
    const owner = WORKLOAD_KINDS.find((each) => each === metadata.ownerReferences?.[0]?.kind);
    return `${kind}/${owner}/${status?.phase === "Running"}`;
  };
  const category = random.pick([...new Set(candidates.map(categoryOf))].sort());
  return random.pick(candidates.filter((object) => categoryOf(object) === category));
}
