// The cluster states that the diagnosis suite builds. Each key is the name of a sandbox.
import { setTimeout as sleep } from "node:timers/promises";
import { type KubeObject, referenceTo } from "./objects.ts";
import { GROUP, type Sandbox } from "./sandbox.ts";

type Action = (box: Sandbox) => unknown;

export interface State {
  /** Creates healthy objects. */
  create?: Action;
  /** Starts the deletion or the failure. */
  trigger: Action;
}

export interface StuckState extends State {
  /** The id of the expected cause. */
  cause: string;
  /** The stuck object. Defaults to the sandbox's Namespace. */
  object?: [kind: string, name: string];
  /** Selects the objects that are left out of the dump. */
  omit?: (object: KubeObject) => boolean;
  /** Performs the fix that has no command. Without it, that fix is skipped. */
  manualFix?: Action;
  /** Requires that no changing command is printed. */
  readOnly?: boolean;
  /** Creates the freed object again. The last printed command must then fail. */
  recreate?: Action;
  /** Blocks every namespace, so it is triggered only after the states before it are checked. */
  clusterWide?: boolean;
}

const deleteNamespace: Action = (box) => box.delete("namespace", box.name);

/** Deletions that finish without help. */
export const ORDINARY: Record<string, State> = {
  "ordinary-namespace": {
    create: (box) => Promise.all([box.createWorkload("Deployment", { name: "web" }), box.createPodWithClaim()]),
    trigger: deleteNamespace,
  },
  "ordinary-deployment": {
    create: (box) => box.createWorkload("Deployment", { name: "web" }),
    trigger: (box) => box.delete("deployment/web", "--cascade=foreground"),
  },
  "ordinary-statefulset": { create: (box) => box.createStatefulSet(), trigger: (box) => box.delete("statefulset/db") },
  "ordinary-job": {
    create: (box) =>
      box.create(
        "batch/v1",
        "Job",
        { name: "import" },
        { spec: { template: { spec: box.podSpec({ restartPolicy: "Never" }) } } },
      ),
    trigger: (box) => box.delete("job/import", "--cascade=foreground"),
  },
  "ordinary-operator": {
    create: (box) => box.createIndex(),
    async trigger(box) {
      await box.delete("index/books");
      sleep(15_000)
        .then(() => box.finalize("index/books"))
        .catch((error) => box.plane.fail(error));
    },
  },
};

const mountedClaim: StuckState = {
  cause: "claim-in-use",
  object: ["PersistentVolumeClaim", "data"],
  create: (box) => box.createPodWithClaim(),
  trigger: (box) => box.delete("pvc/data"),
};

const missingOperator: StuckState = {
  cause: "finalizer",
  object: ["Index", "books"],
  create: (box) => box.createIndex(),
  trigger: (box) => box.delete("index/books"),
};

const deadNode: StuckState = {
  ...mountedClaim,
  cause: "node-down",
  trigger(box) {
    box.stopKubelet();
    return box.delete("pod/writer", "pvc/data");
  },
};

/** The garbage collector breaks a cycle that exists before the deletion, so this one is closed afterwards. */
async function deleteCycle(box: Sandbox): Promise<void> {
  const sides = [
    ["left", "right"],
    ["right", "left"],
  ];
  await box.delete("configmap", "left", "right", "--cascade=foreground");
  for (const [name, other] of sides) {
    const ownerReferences = [referenceTo(await box.get(`configmap/${other}`), true)];
    await box.patch(`configmap/${name}`, { metadata: { ownerReferences } });
  }
  for (const [name] of sides) await box.finalize(`configmap/${name}-anchor`);
}

export const STUCK: Record<string, StuckState> = {
  "claim-pod": mountedClaim,
  "claim-statefulset": {
    cause: "claim-in-use",
    object: ["PersistentVolumeClaim", "data-db-0"],
    create: (box) => box.createStatefulSet(),
    trigger: (box) => box.delete("pvc/data-db-0"),
  },
  "operator-missing": {
    ...missingOperator,
    omit: ({ kind }) => kind === "CustomResourceDefinition",
    recreate: (box) => box.createIndex(),
  },
  "operator-restored": { ...missingOperator, manualFix: (box) => box.finalize("index/books") },
  "node-dead": deadNode,
  "node-restored": { ...deadNode, manualFix: (box) => box.startKubelet() },
  "node-tolerated": {
    cause: "node-down",
    object: ["Pod", "agent"],
    create: (box) =>
      box.create("v1", "Pod", { name: "agent" }, { spec: box.podSpec({ tolerations: [{ operator: "Exists" }] }) }),
    trigger: (box) => box.stopKubelet(),
  },
  "webhook-namespace": {
    cause: "webhook",
    create: (box) => box.create("v1", "ConfigMap", { name: "settings" }),
    async trigger(box) {
      await box.createWebhook("Validating", "DELETE", "", "configmaps");
      await deleteNamespace(box);
    },
  },
  "webhook-finalizer": {
    ...missingOperator,
    cause: "webhook",
    async trigger(box) {
      await box.createWebhook("Mutating", "UPDATE", GROUP, "indices");
      await box.delete("index/books");
    },
  },
  cycle: {
    cause: "cycle",
    object: ["ConfigMap", "left"],
    async create(box) {
      for (const name of ["left", "right"]) {
        const ownerReferences = [referenceTo(await box.create("v1", "ConfigMap", { name }), true)];
        await box.create("v1", "ConfigMap", { name: `${name}-anchor`, ownerReferences, finalizers: [box.finalizer] });
      }
    },
    trigger: deleteCycle,
  },
  "namespace-finalizer": {
    cause: "namespace-finalizer",
    async create(box) {
      const namespace = await box.get(`namespace/${box.name}`);
      const input = JSON.stringify({ ...namespace, spec: { finalizers: [box.finalizer, "kubernetes"] } });
      await box.plane.kubectl(["replace", "--raw", `/api/v1/namespaces/${box.name}/finalize`, "-f", "-"], { input });
    },
    trigger: deleteNamespace,
    recreate: (box) => box.create("v1", "Namespace", { name: box.name }, { spec: { finalizers: [box.finalizer] } }),
  },
  "namespace-content": {
    cause: "namespace-content",
    create: (box) => box.createIndex(),
    trigger: deleteNamespace,
    omit: ({ metadata }) => metadata.namespace === "namespace-content",
    readOnly: true,
  },
  "api-unavailable": {
    cause: "api-unavailable",
    clusterWide: true,
    async trigger(box) {
      const name = "v1.metrics.example.com";
      const service = { namespace: "default", name: box.name };
      const spec = {
        group: "metrics.example.com",
        version: "v1",
        service,
        groupPriorityMinimum: 1,
        versionPriority: 1,
      };
      await box.create("apiregistration.k8s.io/v1", "APIService", { name }, { spec });
      await box.kubectl("wait", "--for=condition=Available=False", `apiservice/${name}`);
      await deleteNamespace(box);
    },
  },
};
