// The dump of a healthy cluster with three zones.

const time = "2026-01-01T00:00:00Z";
const conditions = [{ type: "Ready", status: "True", lastTransitionTime: time }];
const containers = [{ name: "app", image: "app:1", resources: { requests: { cpu: "100m", memory: "128Mi" } } }];
const tolerations = ["not-ready", "unreachable"].map((key) => ({
  key: `node.kubernetes.io/${key}`,
  operator: "Exists",
  effect: "NoExecute",
  tolerationSeconds: 300,
}));

/** Each Deployment has ten Pods, and each Node about fifty. */
export function healthyDump(pods: number): object {
  const items: object[] = [];
  /** Returns the owner references for the object's dependents. */
  const add = (apiVersion: string, kind: string, name: string, metadata: object, fields: object): object[] => {
    const uid = `uid-${items.length}`;
    const assigned = { name, uid, resourceVersion: "1", generation: 1, creationTimestamp: time };
    items.push({ apiVersion, kind, metadata: { ...metadata, ...assigned }, ...fields });
    return [{ apiVersion, kind, name, uid, controller: true }];
  };
  const nodes = Math.ceil(pods / 150) * 3;
  for (let index = 0; index < nodes; index++) {
    const name = `node-${index}`;
    const labels = { "kubernetes.io/hostname": name, "topology.kubernetes.io/zone": `zone-${"abc"[index % 3]}` };
    add(
      "v1",
      "Node",
      name,
      { labels },
      { status: { conditions, allocatable: { cpu: "16", memory: "64Gi", pods: "110" } } },
    );
  }
  const workload = (labels: object) => ({
    spec: { replicas: 10, selector: { matchLabels: labels }, template: { metadata: { labels }, spec: { containers } } },
    status: { replicas: 10, updatedReplicas: 10, readyReplicas: 10, availableReplicas: 10, observedGeneration: 1 },
  });
  for (let first = 0; first < pods; first += 10) {
    const [app, namespace] = [`app-${first}`, "shop"];
    const labels = { app, "pod-template-hash": "5d8f7c9b64" };
    const deployment = add("apps/v1", "Deployment", app, { namespace }, workload({ app }));
    const set = add(
      "apps/v1",
      "ReplicaSet",
      `${app}-set`,
      { namespace, labels, ownerReferences: deployment },
      workload(labels),
    );
    for (let index = first; index < first + 10; index++) {
      const spec = { nodeName: `node-${index % nodes}`, containers, tolerations };
      add(
        "v1",
        "Pod",
        `pod-${index}`,
        { namespace, labels, ownerReferences: set },
        { spec, status: { phase: "Running", conditions } },
      );
    }
  }
  return { apiVersion: "v1", kind: "List", items };
}
