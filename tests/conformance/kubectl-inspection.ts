// The cluster of tests/kubectl/inspection.txt: common kinds, and objects that are stuck for different reasons.
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { createInfrastructure, registerNodes } from "./cluster.ts";
import type { ControlPlane } from "./control-plane.ts";
import { recordTranscript } from "./kubectl.ts";
import { HOLD, manifest, node } from "./manifests.ts";
import { listJson, referenceTo } from "./objects.ts";
import { GROUP, INDEX_CRD, Sandbox } from "./sandbox.ts";

const KINDS =
  "ns,nodes,leases,crd,apiservices,sc,pv,pvc,pods,deploy,rs,sts,ds,controllerrevisions,jobs,cj,pdb,cm,secrets,svc,sa,roles,indices";
/** Longer than the 5 s period of the node lifecycle controller. */
const QUIET_SECONDS = 6;
const ZONE = { "topology.kubernetes.io/zone": "zone-a" };

async function createWorkloads(shop: Sandbox): Promise<void> {
  await shop.createWorkload("Deployment", { name: "web", labels: { app: "web", tier: "front" } });
  await shop.createStatefulSet();
  await shop.createWorkload("DaemonSet", { name: "agent" }, { replicas: undefined });
  await shop.createIndex();
  await shop.createPodWithClaim();
  const containers = [{ name: "main", image: "example/app:1", command: ["true"] }];
  const job = { template: { spec: shop.podSpec({ restartPolicy: "Never", containers }) } };
  await shop.create("batch/v1", "Job", { name: "report" }, { spec: { ...job, ttlSecondsAfterFinished: 86_400 } });
  const cronJob = { schedule: "0 0 29 2 *", jobTemplate: { spec: job } };
  await shop.create("batch/v1", "CronJob", { name: "backup" }, { spec: cronJob });
  const matchExpressions = [
    { key: "tier", operator: "NotIn", values: ["b", "a"] },
    { key: "canary", operator: "DoesNotExist" },
  ];
  for (const [name, spec] of Object.entries({
    web: { minAvailable: 2, selector: { matchLabels: { app: "web" } } },
    db: { maxUnavailable: "50%", selector: { matchLabels: { app: "db" }, matchExpressions } },
  })) {
    await shop.create("policy/v1", "PodDisruptionBudget", { name }, { spec });
  }
  await shop.create("v1", "Service", { name: "web" }, { spec: { selector: { app: "web" }, ports: [{ port: 80 }] } });
  await shop.create("rbac.authorization.k8s.io/v1", "Role", { name: "reader" });
  const metadata = {
    name: "held",
    finalizers: [HOLD],
    ownerReferences: [referenceTo(await shop.get("deploy/web"), false)],
  };
  for (const kind of ["ConfigMap", "Secret"]) await shop.create("v1", kind, metadata);
  await shop.create(`${GROUP}/v1`, "Index", metadata);
  const tolerations = [{ key: "broken", operator: "Exists", effect: "NoExecute", tolerationSeconds: 3600 }];
  await shop.create("v1", "Pod", metadata, {
    spec: shop.podSpec({ nodeSelector: {}, nodeName: "spare", tolerations }),
  });
  await shop.kubectl("cordon", "spare");
  await shop.kubectl("set", "image", "deploy/web", "main=example/app:2");
}

async function createStuckObjects(plane: ControlPlane, shop: Sandbox): Promise<void> {
  const tolerations = [
    { key: "gpu", value: "a", effect: "NoSchedule" },
    { operator: "Exists", effect: "NoExecute" },
  ];
  const lost = new Sandbox(plane, "lost");
  const spec = lost.podSpec({ tolerations, volumes: [{ name: "scratch", emptyDir: {} }] });
  await shop.create("v1", "Pod", { name: "stranded" }, { spec });
  await shop.create("v1", "Pod", { name: "unscheduled" }, { spec: shop.podSpec({ schedulerName: "none" }) });
  await new Sandbox(plane, "closing").create("v1", "ConfigMap", { name: "held", finalizers: [HOLD] });
  await shop.kubectl("wait", "--for=condition=Ready", "pod/stranded", "--timeout=2m");
  lost.stopKubelet();
  // The Service does not exist, so the API server contacts nothing.
  const service = { namespace: "shop", name: "metrics" };
  const api = { group: "metrics.example.com", version: "v1", groupPriorityMinimum: 100, versionPriority: 100, service };
  await plane.create([
    manifest("apiregistration.k8s.io/v1", "APIService", { name: "v1.metrics.example.com" }, { spec: api }),
  ]);
  await plane.kubectl(["wait", "--for=condition=Ready=Unknown", "node/lost", "--timeout=3m"]);
  await shop.delete("pod/stranded", "pvc/data", "index/held", "namespace/closing");
  await plane.kubectl(["wait", "--for=condition=NamespaceFinalizersRemaining", "namespace/closing", "--timeout=2m"]);
}

export async function recordKubectlInspection(plane: ControlPlane, folder: string): Promise<void> {
  await createInfrastructure(plane, [INDEX_CRD], ["shop", "closing"]);
  const version = await plane.version();
  await registerNodes(plane, [
    node("shop", version, ZONE, []),
    node("spare", version, { ...ZONE, "node-role.kubernetes.io/edge": "" }, []),
    node("lost", version, ZONE, [{ key: "gpu", value: "a", effect: "NoSchedule" }]),
  ]);
  const shop = new Sandbox(plane, "shop");
  await createWorkloads(shop);
  await createStuckObjects(plane, shop);
  await plane.kubectl(["config", "set-context", "--current", "--namespace=shop"]);
  await plane.settle(QUIET_SECONDS);
  // The simulation does not read the Events of a dump.
  await plane.kubectl(["delete", "events", "--all", "-A", "--wait=false"]);
  const { items } = JSON.parse(await plane.kubectl(["get", KINDS, "-A", "-o", "json"]));
  for (const item of items) delete item.data;
  writeFileSync(join(folder, "inspection.json"), listJson(items));
  await recordTranscript(plane, join(folder, "inspection.txt"));
}
