// Generates a small, nearly full cluster, and replaces some of its workloads before each drain.
import { FAILING_PROBE, manifest, node } from "./manifests.ts";
import type { Random } from "./random.ts";

export const DRAIN_NAMESPACES = ["shop", "data"];
const HOSTNAME = "kubernetes.io/hostname";
const ZONE = "topology.kubernetes.io/zone";
const PRIORITY_CLASS = "high";
const REPLACED_APPS = 3;
/** How many random apps are tried to fill the cluster. */
const ATTEMPTS = 20;

/** In millicores, MiB and pods. */
type Resources = Record<"cpu" | "memory" | "pods", number>;
const RESOURCES = ["cpu", "memory", "pods"] as const;
const AGENT: Resources = { cpu: 100, memory: 128, pods: 1 };

/** Workloads and their budgets, which all have the label `app=NAME`. */
interface App {
  name: string;
  manifests: object[];
  requests: Resources;
}

function container(name: string, { cpu, memory }: Omit<Resources, "pods">): object {
  return { name, image: "example/app:1", resources: { requests: { cpu: `${cpu}m`, memory: `${memory}Mi` } } };
}

function workload(kind: string, name: string, namespace: string, app: string, pod: object, fields = {}): object {
  const labels = { app, workload: name };
  const metadata = { name, namespace, labels };
  if (kind === "Pod") return manifest("v1", kind, metadata, { spec: pod });
  const template = { metadata: { labels }, spec: pod };
  if (kind === "Job") return manifest("batch/v1", kind, metadata, { spec: { template } });
  return manifest("apps/v1", kind, metadata, { spec: { selector: { matchLabels: labels }, template, ...fields } });
}

export class DrainCluster {
  readonly nodes: { name: string; capacity: Resources }[];
  /** Oldest first. */
  readonly #apps: App[] = [];
  /** A Job and a bare pod last for one drain: a Job's back-off doubles, and a bare pod refuses every drain. */
  #transient: App[] = [];
  #appCount = 0;

  constructor(private readonly random: Random) {
    this.nodes = Array.from({ length: random.integer(4, 6) }, (_, index) => ({
      name: `w${index + 1}`,
      capacity: { cpu: random.pick([3000, 4000, 4000]), memory: random.pick([6144, 8192]), pods: random.integer(7, 9) },
    }));
  }

  nodeManifests(version: string): object[] {
    return this.nodes.map(({ name, capacity: { cpu, memory, pods } }, index) => {
      const labels = { [ZONE]: index % 2 ? "b" : "a", disk: index < 3 ? "ssd" : "hdd" };
      return node(name, version, labels, [], {}, { cpu: `${cpu}m`, memory: `${memory}Mi`, pods: String(pods) });
    });
  }

  /** The objects that are never replaced. */
  permanentManifests(): object[] {
    return [
      manifest("scheduling.k8s.io/v1", "PriorityClass", { name: PRIORITY_CLASS }, { value: 1000 }),
      workload("DaemonSet", "agent", "kube-system", "agent", {
        containers: [container("main", AGENT)],
        priorityClassName: "system-node-critical",
      }),
    ];
  }

  /** Removes the oldest apps, and adds apps until the pods would nearly fill all nodes but one. */
  nextRound(): { removedApps: string[]; manifests: object[] } {
    const removed = [...this.#transient, ...this.#apps.splice(0, REPLACED_APPS)];
    this.#transient = ["Job", "Pod"].filter(() => this.random.percent(35)).map((kind) => this.#app(kind));
    const added = [...this.#transient];
    // Fragmentation and placement rules leave pods Pending well before the remaining nodes are full.
    const limit = (this.random.integer(60, 90) / 100) * (1 - 1 / this.nodes.length);
    for (let attempt = 0; attempt < ATTEMPTS; attempt++) {
      const app = this.#app(this.random.percent(70) ? "Deployment" : "StatefulSet");
      if (this.#utilization([...this.#apps, ...this.#transient, app]) > limit) continue;
      this.#apps.push(app);
      added.push(app);
    }
    return { removedApps: removed.map(({ name }) => name), manifests: added.flatMap(({ manifests }) => manifests) };
  }

  /** The requested share of the scarcest resource. */
  #utilization(apps: App[]): number {
    const shares = RESOURCES.map(
      (resource) =>
        apps.reduce((sum, { requests }) => sum + requests[resource], 0) /
        this.nodes.reduce((sum, { capacity }) => sum + capacity[resource] - AGENT[resource], 0),
    );
    return Math.max(...shares);
  }

  #app(kind: string): App {
    const { random } = this;
    const name = `${kind.toLowerCase()}${++this.#appCount}`;
    const namespace = random.pick(DRAIN_NAMESPACES);
    const replicated = kind === "Deployment" || kind === "StatefulSet";
    const antiAffinity = replicated && random.percent(25) ? random.pick([HOSTNAME, HOSTNAME, ZONE]) : undefined;
    const replicas = !replicated ? 1 : antiAffinity === ZONE ? 2 : random.pick([1, 2, 2, 3, 3, 4]);
    const main = { cpu: random.pick([250, 500, 750, 1000]), memory: random.pick([256, 512, 1024, 2048]) };
    const init = random.percent(20) ? { cpu: random.pick([100, 1250]), memory: 512 } : undefined;
    const labelSelector = { matchLabels: { workload: name } };
    const spread = { labelSelector, topologyKey: ZONE, maxSkew: 1, whenUnsatisfiable: "DoNotSchedule" };
    const pod = {
      containers: [container("main", main)],
      initContainers: init && [container("init", init)],
      restartPolicy: kind === "Job" ? "Never" : "Always",
      affinity: antiAffinity && {
        podAntiAffinity: {
          requiredDuringSchedulingIgnoredDuringExecution: [{ labelSelector, topologyKey: antiAffinity }],
        },
      },
      nodeSelector: random.percent(12) ? random.pick([{ disk: "ssd" }, { [ZONE]: "a" }, { [ZONE]: "b" }]) : undefined,
      volumes: random.percent(20) ? [{ name: "scratch", emptyDir: {} }] : undefined,
      topologySpreadConstraints: replicated && random.percent(6) ? [spread] : undefined,
      priorityClassName: random.percent(6) ? PRIORITY_CLASS : undefined,
    };
    const podManagementPolicy = kind === "StatefulSet" ? random.pick(["OrderedReady", "Parallel"]) : undefined;
    const manifests = [workload(kind, name, namespace, name, pod, { replicas, podManagementPolicy })];
    const requests = {
      cpu: replicas * Math.max(main.cpu, init?.cpu ?? 0),
      memory: replicas * Math.max(main.memory, init?.memory ?? 0),
      pods: replicas,
    };
    if (replicated && random.percent(12)) {
      const containers = [{ name: "main", image: "example/app:2", readinessProbe: FAILING_PROBE }];
      manifests.push(workload("Deployment", `${name}-canary`, namespace, name, { containers }));
      requests.pods += 1;
    }
    const guarded = replicated && random.percent(replicas > 1 ? 55 : 30);
    const budgets = !guarded ? [] : random.percent(5) ? [name, `${name}-too`] : [name];
    for (const budget of budgets) {
      const metadata = { name: budget, namespace, labels: { app: name } };
      const spec = { selector: { matchLabels: { app: name } }, ...this.#budgetLimits(replicas) };
      manifests.push(manifest("policy/v1", "PodDisruptionBudget", metadata, { spec }));
    }
    return { name, manifests, requests };
  }

  #budgetLimits(replicas: number): object {
    const strict = [{ maxUnavailable: 0 }, { minAvailable: "100%" }, { minAvailable: replicas }];
    const usual = [
      ...[1, 2, "25%", "50%"].map((maxUnavailable) => ({ maxUnavailable })),
      ...[replicas - 1, 1, "30%", "50%"].map((minAvailable) => ({ minAvailable })),
    ];
    return {
      ...this.random.pick<object>(this.random.percent(4) ? strict : usual),
      unhealthyPodEvictionPolicy: this.random.pick([undefined, "IfHealthyBudget", "AlwaysAllow"]),
    };
  }
}
