// The cluster of tests/kubectl/drains.txt. Each situation has its own node, to which its pods are pinned.
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { createNamespaces, registerNodes } from "./cluster.ts";
import type { ControlPlane } from "./control-plane.ts";
import { recordTranscript } from "./kubectl.ts";
import { FAILING_PROBE, HOLD, MISSING_IMAGE, manifest, type NewMetadata, node } from "./manifests.ts";
import { listJson } from "./objects.ts";

const KINDS = "ns,nodes,pods,deploy,rs,sts,ds,controllerrevisions,pdb";
const NAMESPACES = ["shop", "other"];
/** Longer than the 5 s period of the node lifecycle controller, which removes the taint of new nodes. */
const QUIET_SECONDS = 6;
const SCRATCH = { volumes: [{ name: "scratch", emptyDir: {} }] };
const UNREADY = { container: { readinessProbe: FAILING_PROBE } };

interface Options {
  /** The value of the label `app`. The default is the name. */
  app?: string;
  replicas?: number;
  metadata?: Partial<NewMetadata>;
  spec?: object;
  container?: object;
}

function situations(): { nodes: Set<string>; manifests: object[] } {
  const nodes = new Set(["empty", "idle"]);
  const manifests: object[] = [];
  function add(kind: string, name: string, host: string, options: Options = {}): void {
    nodes.add(host);
    const labels = { app: options.app ?? name };
    const metadata = { name, namespace: "shop", labels, ...options.metadata };
    const spec = {
      containers: [{ name: "main", image: "example/app:1", ...options.container }],
      nodeSelector: { "kubernetes.io/hostname": host },
      automountServiceAccountToken: false,
      ...options.spec,
    };
    const matchLabels = { ...labels, name };
    const template = { metadata: { labels: matchLabels }, spec };
    const workload = { replicas: options.replicas, selector: { matchLabels }, template };
    manifests.push(
      kind === "Pod"
        ? manifest("v1", kind, metadata, { spec })
        : manifest("apps/v1", kind, metadata, { spec: workload }),
    );
  }
  function budget(name: string, fields: object, namespace = "shop"): void {
    const spec = { selector: { matchLabels: { app: name } }, ...fields };
    manifests.push(manifest("policy/v1", "PodDisruptionBudget", { name, namespace }, { spec }));
  }
  /** A ReplicaSet, a node and a budget of the same name. */
  function guarded(name: string, fields: object, options?: Options): void {
    add("ReplicaSet", name, name, options);
    budget(name, fields);
  }

  add("Deployment", "web", "plain");
  add("StatefulSet", "db", "stateful");
  add("DaemonSet", "agent", "daemon");
  add("Pod", "bare", "bare");
  add("ReplicaSet", "cache", "scratch", { spec: SCRATCH });
  for (const host of ["mixed", "forced"]) {
    add("DaemonSet", `${host}-agent`, host);
    add("Pod", `${host}-bare`, host);
    add("ReplicaSet", `${host}-cache`, host, { spec: SCRATCH });
  }
  add("Pod", "bare-cache", "bare-scratch", { spec: SCRATCH });
  const annotations = { "kubernetes.io/config.mirror": "1" };
  add("Pod", "static", "mirror", { metadata: { annotations }, spec: { nodeName: "mirror" } });
  add("Pod", "done", "finished", { spec: { ...SCRATCH, restartPolicy: "Never" }, container: { command: ["true"] } });
  add("Pod", "held", "held", { metadata: { finalizers: [HOLD] } });
  for (const name of ["first", "second", "pool-a", "pool-b", "graceless"]) add("ReplicaSet", name, name);
  add("ReplicaSet", "chosen", "selected");
  add("Pod", "ignored", "selected");

  for (const name of ["blocked", "bypassed"]) guarded(name, { minAvailable: 1 });
  guarded("allowed", { maxUnavailable: 1 });
  guarded("partial", { minAvailable: "50%" }, { replicas: 3 });
  guarded("overlap", { minAvailable: 0 });
  budget("overlap-too", { maxUnavailable: 1, selector: { matchLabels: { app: "overlap" } } });
  guarded("pending", { minAvailable: 1 }, { container: { image: MISSING_IMAGE } });
  guarded("unready-met", { minAvailable: 1, unhealthyPodEvictionPolicy: "IfHealthyBudget" }, UNREADY);
  add("ReplicaSet", "healthy", "spare", { app: "unready-met" });
  guarded("unready-unmet", { minAvailable: 1, unhealthyPodEvictionPolicy: "IfHealthyBudget" }, UNREADY);
  guarded("unready-zero", { maxUnavailable: 1 }, UNREADY);
  guarded("unready-always", { minAvailable: 1, unhealthyPodEvictionPolicy: "AlwaysAllow" }, UNREADY);
  add("Deployment", "rounded", "spare", { replicas: 3 });
  budget("rounded", { maxUnavailable: "34%" });
  budget("agent", { maxUnavailable: 1 });
  add("Pod", "unmanaged", "unmanaged");
  budget("unmanaged", { minAvailable: "50%" });
  budget("no-pods", { minAvailable: 1 });
  add("ReplicaSet", "tenant", "tenant", { metadata: { namespace: "other" } });
  budget("empty-selector", { minAvailable: 1, selector: {} }, "other");
  budget("no-selector", { minAvailable: 1, selector: undefined }, "other");
  return { nodes, manifests };
}

export async function recordKubectlDrains(plane: ControlPlane, folder: string): Promise<void> {
  const { nodes, manifests } = situations();
  const version = await plane.version();
  await createNamespaces(plane, NAMESPACES);
  await registerNodes(
    plane,
    [...nodes].map((name) => node(name, version, name.startsWith("pool-") ? { pool: "old" } : {}, [])),
  );
  await plane.settle(QUIET_SECONDS);
  await plane.create(manifests);
  await plane.kubectl(["config", "set-context", "--current", "--namespace=shop"]);
  await plane.settle(QUIET_SECONDS);
  const { items } = JSON.parse(await plane.kubectl(["get", KINDS, "-A", "-o", "json"]));
  writeFileSync(join(folder, "drains.json"), listJson(items));
  await recordTranscript(plane, join(folder, "drains.txt"));
}
