import {
  claimSpec,
  HOLD,
  manifest,
  type NewMetadata,
  PRIORITY_CLASSES,
  SECRET_DATA,
  tokenSecret,
} from "./manifests.ts";
import { type KubeObject, referenceTo } from "./objects.ts";
import type { Random } from "./random.ts";

export const WORKLOAD_KINDS = [
  "Deployment",
  "ReplicaSet",
  "ReplicationController",
  "StatefulSet",
  "DaemonSet",
  "Job",
  "CronJob",
  "Pod",
] as const;
export type WorkloadKind = (typeof WORKLOAD_KINDS)[number];

export interface Shape {
  kind: WorkloadKind;
  spec: object;
  /** Fields of the pod spec. */
  pod?: object;
  /** The spec of a claim that all pods mount. */
  claim?: object;
  /** Whether the pods have their own ServiceAccount. */
  account?: boolean;
}

/** Half a year away, so that the schedule never fires during a run. */
const DISTANT_SCHEDULE = `0 3 1 ${((new Date().getMonth() + 6) % 12) + 1} *`;

/** Generates the random workloads of one namespace, and the objects that they use. */
export class WorkloadGenerator {
  /** In creation order: admission rejects a pod whose ServiceAccount does not exist yet. */
  readonly manifests: object[] = [];

  constructor(
    private readonly random: Random,
    private readonly namespace: string,
    private readonly owners: KubeObject[],
  ) {}

  addWorkload(kind: WorkloadKind, name: string): void {
    const [apiVersion, spec] = this.#workloadSpec(kind, name);
    this.#add(apiVersion, kind, name, { spec });
    if (apiVersion === "batch/v1") return;
    if (this.random.percent(50)) {
      const clusterIP = kind === "StatefulSet" ? "None" : undefined;
      this.#add("v1", "Service", name, { spec: { clusterIP, selector: { app: name }, ports: [{ port: 80 }] } });
    }
    if (this.random.percent(15)) {
      this.#add("policy/v1", "PodDisruptionBudget", name, {
        spec: { minAvailable: 1, selector: { matchLabels: { app: name } } },
      });
    }
  }

  /** Adds a workload whose pods can run, and the objects that it needs. */
  addShape(name: string, { kind, spec, pod, claim, account }: Shape): void {
    if (claim) this.#add("v1", "PersistentVolumeClaim", name, { spec: claim });
    if (account) this.#addServiceAccount(name);
    const isJob = kind === "Job" || kind === "CronJob";
    const template = {
      metadata: { labels: { app: name } },
      spec: {
        containers: [{ name: "main", image: "example/app:1", command: ["serve"] }],
        restartPolicy: isJob ? "Never" : "Always",
        volumes: claim && [{ name: "files", persistentVolumeClaim: { claimName: name } }],
        serviceAccountName: account ? name : undefined,
        ...pod,
      },
    };
    if (kind === "CronJob") {
      const jobTemplate = { spec: { backoffLimit: 0, template } };
      this.#add("batch/v1", kind, name, { spec: { schedule: DISTANT_SCHEDULE, jobTemplate, ...spec } });
    } else if (kind === "Job") {
      this.#add("batch/v1", kind, name, { spec: { template, ...spec } });
    } else {
      this.#add("apps/v1", kind, name, { spec: { selector: { matchLabels: { app: name } }, template, ...spec } });
    }
  }

  /** Adds objects that no pod uses. */
  addUnused(name: string): void {
    this.#add("v1", "PersistentVolumeClaim", name, { spec: this.#claimSpec("manual") });
    this.#add("v1", "Secret", name, { data: { value: SECRET_DATA } });
    this.#addServiceAccount(name);
  }

  #workloadSpec(kind: WorkloadKind, name: string): [apiVersion: string, spec: object] {
    const { random } = this;
    const selector = { matchLabels: { app: name } };
    const replicas = random.pick([0, 1, 1, 2, 2, 2, 3, 3]);
    switch (kind) {
      case "Deployment": {
        const strategy = { type: random.pick(["RollingUpdate", "Recreate"]) };
        return ["apps/v1", { replicas, selector, strategy, template: this.#template(name) }];
      }
      case "ReplicaSet":
        return ["apps/v1", { replicas, selector, template: this.#template(name) }];
      case "ReplicationController":
        return ["v1", { replicas, template: this.#template(name) }];
      case "StatefulSet": {
        const retention = () => random.pick(["Retain", "Delete"]);
        const claims = random.pick([[], ["data"], ["data"], ["data", "log"]]);
        const spec = {
          replicas,
          selector,
          serviceName: name,
          podManagementPolicy: random.pick(["OrderedReady", "Parallel"]),
          persistentVolumeClaimRetentionPolicy: { whenDeleted: retention(), whenScaled: retention() },
          volumeClaimTemplates: claims.map((claim) => ({
            metadata: { name: claim },
            spec: this.#claimSpec("attached"),
          })),
          template: this.#template(name),
        };
        return ["apps/v1", spec];
      }
      case "DaemonSet":
        return ["apps/v1", { selector, template: this.#template(name) }];
      case "Job":
        return ["batch/v1", this.#jobSpec(name)];
      case "CronJob": {
        const jobTemplate = { spec: this.#jobSpec(name) };
        const failedJobsHistoryLimit = random.pick([undefined, 0, 2]);
        return [
          "batch/v1",
          { schedule: DISTANT_SCHEDULE, suspend: random.percent(30), failedJobsHistoryLimit, jobTemplate },
        ];
      }
      case "Pod":
        return ["v1", this.#template(name).spec];
    }
  }

  #jobSpec(name: string): object {
    const { random } = this;
    const command = random.pick(["serve", "serve", "serve", "true", "true", "false"]);
    const parallelism = random.integer(1, 3);
    const completions = random.pick([undefined, parallelism, parallelism + 1]);
    return {
      parallelism,
      completions,
      completionMode: completions && random.percent(25) ? "Indexed" : "NonIndexed",
      // A failing Job would otherwise retry for minutes.
      backoffLimit: command === "false" ? 0 : random.pick([0, 1, 2, 6]),
      suspend: random.percent(10),
      ttlSecondsAfterFinished: command === "serve" ? random.pick([undefined, undefined, 0, 5]) : undefined,
      template: this.#template(name, command, "Never"),
    };
  }

  #template(name: string, command = "serve", restartPolicy = "Always") {
    const { random } = this;
    const volumes: object[] = [];
    if (random.percent(30)) {
      this.#add("v1", "PersistentVolumeClaim", name, { spec: this.#claimSpec() });
      volumes.push({ name: "files", persistentVolumeClaim: { claimName: name } });
    }
    if (random.percent(20)) {
      volumes.push({
        name: "scratch",
        ephemeral: { volumeClaimTemplate: { spec: this.#claimSpec("attached", "pool") } },
      });
    }
    if (random.percent(25)) {
      this.#add("v1", "ConfigMap", name, { data: { mode: "normal" } });
      volumes.push({ name: "config", configMap: { name } });
    }
    const hasAccount = random.percent(15);
    if (hasAccount) this.#addServiceAccount(name);
    const spec = {
      containers: [{ name: "main", image: "example/app:1", command: [command] }],
      restartPolicy,
      volumes,
      serviceAccountName: hasAccount ? name : undefined,
      priorityClassName: random.percent(15) ? random.pick(PRIORITY_CLASSES) : undefined,
      // No node has a tape, so those pods stay Pending.
      nodeSelector: random.percent(30) ? { disk: random.pick(["ssd", "ssd", "hdd", "hdd", "tape"]) } : undefined,
      tolerations: random.percent(35) ? [{ key: "dedicated", operator: "Exists" }] : undefined,
    };
    return { metadata: { labels: { app: name } }, spec };
  }

  #claimSpec(...moreClasses: string[]): object {
    return claimSpec(this.random.pick(["standard", "retained", "delayed", ...moreClasses]));
  }

  #addServiceAccount(name: string): void {
    this.#add("v1", "ServiceAccount", name, {});
    if (this.random.percent(70)) this.manifests.push(tokenSecret({ name, namespace: this.namespace }));
  }

  #add(apiVersion: string, kind: string, name: string, fields: object): void {
    const { random, namespace } = this;
    const owners = random.shuffled(this.owners).slice(0, random.pick([0, 0, 0, 0, 1, 1, 2]));
    const metadata: NewMetadata = {
      name,
      namespace,
      labels: { app: name },
      finalizers: random.percent(6) ? [HOLD] : [],
      ownerReferences: owners.map((owner, index) => referenceTo(owner, index === 0 && random.percent(70))),
    };
    this.manifests.push(manifest(apiVersion, kind, metadata, fields));
  }
}
