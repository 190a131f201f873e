// The commands that create the subjects of a random sequence; see command-sequence.ts.
import { apply, type Trait } from "./command-obstacles.ts";
import { claimSpec, DRIVER, manifest, storageClass } from "./manifests.ts";
import type { Random } from "./random.ts";

export const ZONE = "topology.kubernetes.io/zone";

/** Returns the arguments of the kubectl command that creates or updates one subject. */
export type Creator = (image: string, replicas: number) => string;

const labelled = (apiVersion: string, kind: string, name: string, spec: object) =>
  manifest(apiVersion, kind, { name, labels: { app: name } }, { spec });

function podSpec(image: string, { pod, container }: Trait, fields: object = {}, command?: string[]): object {
  const containers = [{ name: "nginx", image, command, ...container }];
  return { terminationGracePeriodSeconds: 2, containers, ...pod, ...fields };
}

/** A Pod that names its node, and so bypasses the scheduler. */
export const createPinnedPod = (nodeName: string) =>
  apply(labelled("v1", "Pod", "pinned", podSpec("nginx:1.27", {}, { nodeName })));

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
  if (random.percent(60)) {
    const mode = random.pick(["Immediate", "WaitForFirstConsumer"]);
    // With immediate binding, the driver would choose among several zones.
    const values = mode === "Immediate" ? zone.values : random.pick([zone.values, ["zone-b", "zone-a"]]);
    const allowedTopologies = [{ matchLabelExpressions: [{ key: ZONE, values }] }];
    return [{ ...storageClass("slow", "Delete", mode), allowedTopologies }];
  }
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
export function creators(random: Random, hasZones: boolean, trait: Trait): Record<string, Creator> {
  const workload = (kind: string, app: string, fields: object = {}): Creator => {
    const isDaemon = kind === "DaemonSet";
    const isLegacy = kind === "ReplicationController";
    const rules = hasZones && !isDaemon ? placement(random, app) : {};
    return (image, replicas) =>
      apply(
        labelled(isLegacy ? "v1" : "apps/v1", kind, app, {
          replicas: isDaemon ? undefined : replicas,
          selector: isLegacy ? undefined : { matchLabels: { app } },
          template: { metadata: { labels: { app } }, spec: podSpec(image, trait, rules) },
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
  const jobPod = podSpec("nginx:1.27", trait, { restartPolicy: "Never" }, command);
  const storage = random.percent(hasZones ? 80 : 50) ? slowStorage(random, hasZones) : [];
  const claim = (name: string) =>
    labelled("v1", "PersistentVolumeClaim", name, claimSpec(storage.length > 0 ? "slow" : "standard"));
  const mounting = (image: string, claimName: string) =>
    podSpec(image, {
      pod: { volumes: [{ name: "data", persistentVolumeClaim: { claimName } }] },
      container: { volumeMounts: [{ name: "data", mountPath: "/data" }] },
    });
  const job = (app: string) => ({ ...counts, template: { metadata: { labels: { app } }, spec: jobPod } });
  const storeStrategy = random.pick([undefined, undefined, { type: "Recreate" }]);
  // A schedule that fires would make the state depend on the time of day.
  const schedule = random.pick([{ schedule: "0 0 29 2 *" }, { schedule: "* * * * *", suspend: true }]);
  const history = random.pick([{}, { successfulJobsHistoryLimit: 1, failedJobsHistoryLimit: 0 }]);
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
    "job/task": () => apply(labelled("batch/v1", "Job", "task", job("task"))),
    "pvc/data": () => apply(...storage, claim("data"), labelled("v1", "Pod", "data", mounting("nginx:1.27", "data"))),
    "deployment/store": (image, replicas) =>
      apply(
        ...storage,
        claim("store"),
        labelled("apps/v1", "Deployment", "store", {
          replicas: Math.max(1, replicas - 1),
          strategy: storeStrategy,
          selector: { matchLabels: { app: "store" } },
          template: { metadata: { labels: { app: "store" } }, spec: mounting(image, "store") },
        }),
      ),
    "replicationcontroller/legacy": workload("ReplicationController", "legacy"),
    "cronjob/report": () =>
      apply(
        labelled("batch/v1", "CronJob", "report", { ...schedule, ...history, jobTemplate: { spec: job("report") } }),
      ),
  };
}
