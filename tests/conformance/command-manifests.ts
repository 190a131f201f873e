// The commands that create the subjects of a random sequence; see command-sequence.ts.
import { claimSpec, DRIVER, manifest, storageClass } from "./manifests.ts";
import type { Random } from "./random.ts";

export const ZONE = "topology.kubernetes.io/zone";

/** Returns the arguments of the kubectl command that creates or updates one subject. */
export type Creator = (image: string, replicas: number) => string;

const apply = (...objects: object[]) =>
  `apply -f - <<'EOF'\n${objects.map((object) => `---\n${JSON.stringify(object)}\n`).join("")}EOF`;

const labelled = (apiVersion: string, kind: string, name: string, spec: object) =>
  manifest(apiVersion, kind, { name, labels: { app: name } }, { spec });

const podSpec = (image: string, fields: object = {}, command?: string[]) => ({
  terminationGracePeriodSeconds: 2,
  containers: [{ name: "nginx", image, command }],
  ...fields,
});

/** A cordoned Node, with the status that its kubelet would register. */
export function createNode(name: string, zone: string): string {
  const labels = { "kubernetes.io/hostname": name, "kubernetes.io/os": "linux", [ZONE]: zone };
  const status = {
    capacity: { cpu: "4", memory: "16Gi", pods: "110" },
    conditions: [{ type: "Ready", status: "True" }],
  };
  return apply(manifest("v1", "Node", { name, labels }, { spec: { unschedulable: true }, status }));
}

/** The fields of a Pod that spread it, or confine it to a zone. */
function placement(random: Random, app: string): object {
  const labelSelector = { matchLabels: { app } };
  const spread = (fields: object) => ({
    topologySpreadConstraints: [
      {
        topologyKey: ZONE,
        maxSkew: random.pick([1, 1, 2]),
        whenUnsatisfiable: "DoNotSchedule",
        labelSelector,
        ...fields,
      },
    ],
  });
  const term = { labelSelector, topologyKey: random.pick([ZONE, "kubernetes.io/hostname"]) };
  return random.pick([
    spread({}),
    spread({ topologyKey: "kubernetes.io/hostname" }),
    spread({ nodeTaintsPolicy: "Honor" }),
    spread({ minDomains: 3 }),
    spread({ matchLabelKeys: ["pod-template-hash"] }),
    spread({ whenUnsatisfiable: "ScheduleAnyway" }),
    { affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [term] } } },
    { nodeSelector: { [ZONE]: random.pick(["zone-a", "zone-b"]) } },
  ]);
}

/** The objects that a claim of the class `slow` needs. Its volume is either provisioned, or exists in one zone. */
function slowStorage(random: Random, hasZones: boolean): object[] {
  if (!hasZones) return [storageClass("slow", random.pick(["Delete", "Retain"]), "WaitForFirstConsumer")];
  const zone = { key: ZONE, operator: "In", values: [random.pick(["zone-a", "zone-a", "zone-b"])] };
  const spec = {
    capacity: { storage: "1Gi" },
    accessModes: ["ReadWriteOnce"],
    storageClassName: "slow",
    csi: { driver: DRIVER, volumeHandle: "zonal" },
    nodeAffinity: { required: { nodeSelectorTerms: [{ matchExpressions: [zone] }] } },
  };
  return [
    storageClass("slow", "Retain", "WaitForFirstConsumer", "kubernetes.io/no-provisioner"),
    manifest("v1", "PersistentVolume", { name: "zonal" }, { spec }),
  ];
}

/** The creator of each subject, by its `KIND/NAME`. A creator always repeats its own random choices. */
export function creators(random: Random, hasZones: boolean): Record<string, Creator> {
  const workload = (kind: string, app: string, fields: object = {}): Creator => {
    const isDaemon = kind === "DaemonSet";
    const rules = hasZones && !isDaemon ? placement(random, app) : {};
    return (image, replicas) =>
      apply(
        labelled("apps/v1", kind, app, {
          replicas: isDaemon ? undefined : replicas,
          selector: { matchLabels: { app } },
          template: { metadata: { labels: { app } }, spec: podSpec(image, rules) },
          ...fields,
        }),
      );
  };
  const claims = { volumeClaimTemplates: [{ metadata: { name: "disk" }, spec: claimSpec("standard") }] };
  const retention = { whenDeleted: random.pick(["Delete", "Retain"]), whenScaled: random.pick(["Delete", "Retain"]) };
  const [command, counts] = random.pick<[string[], object]>([
    [["sleep", "3600"], { parallelism: 2, completions: 4 }],
    [["sleep", "3600"], {}],
    [["true"], { completions: 2 }],
    [["false"], { backoffLimit: 0 }],
  ]);
  const jobPod = podSpec("nginx:1.27", { restartPolicy: "Never" }, command);
  const storage = random.percent(50) ? slowStorage(random, hasZones) : [];
  const volumes = [{ name: "data", persistentVolumeClaim: { claimName: "data" } }];
  return {
    "deployment/web": workload(
      "Deployment",
      "web",
      random.pick([
        {},
        {},
        { strategy: { type: "Recreate" } },
        { strategy: { rollingUpdate: { maxSurge: 0, maxUnavailable: 1 } } },
        { revisionHistoryLimit: 1 },
      ]),
    ),
    "deployment/api": (image, replicas) => `create deployment api --image=${image} --replicas=${replicas}`,
    "replicaset/cache": workload("ReplicaSet", "cache"),
    "statefulset/db": workload("StatefulSet", "db", {
      serviceName: "db",
      ...random.pick([{}, {}, { podManagementPolicy: "Parallel" }]),
      ...random.pick([{}, claims, { ...claims, persistentVolumeClaimRetentionPolicy: retention }]),
      updateStrategy: random.pick([
        undefined,
        undefined,
        { type: "RollingUpdate" },
        { rollingUpdate: { partition: 1 } },
      ]),
    }),
    "daemonset/agent": workload("DaemonSet", "agent", {
      updateStrategy: random.pick([undefined, undefined, { rollingUpdate: { maxSurge: 1, maxUnavailable: 0 } }]),
    }),
    "job/task": () =>
      apply(
        labelled("batch/v1", "Job", "task", {
          ...counts,
          template: { metadata: { labels: { app: "task" } }, spec: jobPod },
        }),
      ),
    "pvc/data": () =>
      apply(
        ...storage,
        labelled("v1", "PersistentVolumeClaim", "data", claimSpec(storage.length > 0 ? "slow" : "standard")),
        labelled("v1", "Pod", "data", podSpec("nginx:1.27", { volumes })),
      ),
  };
}
