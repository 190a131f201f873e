// Writes random figures of an application whose manifests are in `files`, and whose Nodes fail.

const ZONE = "topology.kubernetes.io/zone";
const CLAIM = { accessModes: ["ReadWriteOnce"], resources: { requests: { storage: "1Gi" } } };
const VOLUMES = {
  claim: { persistentVolumeClaim: { claimName: "uploads" } },
  secret: { secret: { secretName: "login" } },
  configmap: { configMap: { name: "login" } },
};

const manifest = (kind, name, fields) => ({ apiVersion: "v1", kind, metadata: { name }, ...fields });

function workload(kind, name, spec, podSpec, container) {
  const labels = { app: name };
  const containers = [{ name, image: `${name}:1`, ...container }];
  const template = { metadata: { labels }, spec: { ...podSpec, containers } };
  return manifest(kind, name, {
    apiVersion: "apps/v1",
    spec: { ...spec, selector: { matchLabels: labels }, template },
  });
}

function randomProbe({ pick, oneIn }) {
  if (oneIn(2)) return {};
  const probe = { tcpSocket: { port: 80 }, initialDelaySeconds: pick([1, 10, 30]) };
  return { [pick(["readinessProbe", "startupProbe", "livenessProbe"])]: probe };
}

/** `repair` is the command that creates a Secret or ConfigMap that the manifests lack. */
function randomManifests(random) {
  const { below, pick, oneIn } = random;
  const volume = pick([undefined, ...Object.keys(VOLUMES)]);
  const volumeMounts = [{ name: "data", mountPath: "/data" }];
  const labelSelector = { matchLabels: { app: "web" } };
  const spread = { topologyKey: ZONE, maxSkew: 1, whenUnsatisfiable: "DoNotSchedule", labelSelector };
  const podSpec = {
    ...(volume && { volumes: [{ name: "data", ...VOLUMES[volume] }] }),
    ...(oneIn(4) && { topologySpreadConstraints: [spread] }),
  };
  const container = { ...randomProbe(random), ...(volume && !oneIn(5) && { volumeMounts }) };
  const objects = [
    workload("Deployment", "web", { replicas: volume === "claim" ? 1 : 1 + below(3) }, podSpec, container),
  ];
  if (oneIn(3)) {
    const spec = {
      replicas: 2,
      serviceName: "db",
      volumeClaimTemplates: [{ metadata: { name: "data" }, spec: CLAIM }],
    };
    objects.push(workload("StatefulSet", "db", spec, {}, { ...randomProbe(random), volumeMounts }));
  }
  if (volume === "claim") objects.push(manifest("PersistentVolumeClaim", "uploads", { spec: CLAIM }));
  if (volume === undefined || volume === "claim") return { objects };
  if (oneIn(2)) return { objects, repair: `kubectl create ${volume === "secret" ? "secret generic" : volume} login` };
  return { objects: [...objects, manifest(volume === "secret" ? "Secret" : "ConfigMap", "login")] };
}

function randomNodeCreation({ pick }) {
  const node = manifest("Node", "spare", { metadata: { name: "spare", labels: { [ZONE]: "zone-b" } } });
  return pick([
    { create: "Node/spare" },
    { actions: [{ create: node }] },
    { kubectl: `kubectl apply -f - <<'EOF'\n${JSON.stringify(node)}\nEOF` },
  ]);
}

function randomSteps(random) {
  const { pick } = random;
  const failed = pick(["zone-a", "zone-b-01", "1 of zone-a"]);
  const scale = { kubectl: "COUNT=4\nkubectl scale deployment web --replicas=$COUNT && kubectl get pods" };
  return pick([
    [{ fail: failed }, { recover: failed }],
    [{ fail: failed, at: "2m" }, { recover: failed }],
    [{ fail: failed }, randomNodeCreation(random)],
    [randomNodeCreation(random), scale],
    [randomNodeCreation(random), scale, { fail: "spare" }],
    [{ kubectl: "kubectl delete pod web@1" }, scale],
    [{ kubectl: "kubectl set image deployment/web web=web:2" }, { kubectl: "kubectl delete -f app.yaml" }],
    [{ kubectl: "kubectl drain zone-a-01\nsleep 5\nkubectl uncordon zone-a-01" }],
  ]);
}

/** Returns the figure's source, and the text of each file that it reads. */
export function applicationFigure(random) {
  const { objects, repair } = randomManifests(random);
  const steps = [{}, ...(repair ? [{ kubectl: repair }] : []), ...randomSteps(random)];
  const figure = {
    zones: { "zone-a": 1 + random.below(2), "zone-b": { nodes: 1, cpu: 2 } },
    files: ["app.yaml"],
    steps: steps.map((step) => ({ ...step, say: "A caption." })),
  };
  const text = objects.map((object) => `---\n${JSON.stringify(object)}\n`).join("");
  return { source: JSON.stringify(figure), files: { "app.yaml": text } };
}
