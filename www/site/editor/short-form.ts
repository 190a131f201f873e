// Writes a cluster's objects in the short form.
import type { Manifest, Scenario } from "./shorten.js";

/** The fields that marks stand for, and those for which there is no mark. */
interface Spec {
  replicas?: number;
  minAvailable?: unknown;
  maxUnavailable?: unknown;
  terminationGracePeriodSeconds?: number;
  strategy?: { type?: string; rollingUpdate?: object };
  selector?: { matchLabels?: object };
  template?: { metadata?: { labels?: Record<string, string> }; spec?: Spec };
  volumes?: { persistentVolumeClaim?: { claimName: string } }[];
}

const specOf = ({ spec }: Manifest) => (spec ?? {}) as Spec;
const SCALED_KINDS = ["Deployment", "ReplicaSet", "StatefulSet"];
/** The kinds that the nodes and expectations views neither draw nor usually depend on. */
const UNDRAWN_KINDS = /^(Service(Account)?|ConfigMap|Secret|Ingress|NetworkPolicy|(Cluster)?Role(Binding)?)$/;
/** The fields that often affect a run, and have no mark. */
const UNMARKED_FIELDS =
  /"(volumeClaimTemplates|affinity|topologySpreadConstraints|nodeSelector|tolerations|jobTemplate|minReadySeconds|initialDelaySeconds)"/;

/** Ways to write a scenario with a `tree`, the shortest first. The caller checks whether one gives the same run. */
export function shortForms(scenario: Scenario, isGraph: boolean): Scenario[] {
  const { objects = [], kubeloupe, authored, kinds, controllers, finalizers, zones, ...rest } = scenario;
  const actions = JSON.stringify(rest.actions ?? []);
  const needed = objects.filter(({ kind }) => isGraph || !UNDRAWN_KINDS.test(kind) || actions.includes(`"${kind}"`));
  const tree = treeOf(needed, needed, finalizers as Delays);
  const listed = needed.filter((object) => UNMARKED_FIELDS.test(JSON.stringify(object.spec ?? {})));
  // A budget needs the labels of a listed workload.
  if (listed.length > 0) listed.push(...needed.filter(({ kind }) => kind === "PodDisruptionBudget"));
  const forms = [
    ...(isGraph ? [{ tree }, { tree, kinds }] : []),
    { tree, zones },
    { tree, kinds, zones },
    { tree, kinds, controllers: controllers ?? ["garbagecollector", "namespace", "kubelet"] },
    {
      tree: treeOf(
        needed.filter((object) => !listed.includes(object)),
        needed,
        finalizers as Delays,
      ),
      objects: listed,
      kinds,
      zones,
    },
  ];
  const texts = new Set(forms.map((fields) => JSON.stringify({ ...fields, ...rest })));
  return [...texts].map((text) => JSON.parse(text));
}

type Delays = Record<string, { after: string } | undefined>;

/** The marks for an object's `spec`. A Service or a budget names the workload in `cluster` that it selects. */
function specMarks(object: Manifest, cluster: Manifest[], hasDependents: boolean): string[] {
  const {
    replicas = 1,
    minAvailable,
    maxUnavailable,
    strategy,
    template,
    volumes = template?.spec?.volumes ?? [],
  } = specOf(object);
  const selected = (service: Manifest) => {
    const { selector, template } = specOf(service);
    const labels = template ? [] : Object.entries(selector?.matchLabels ?? selector ?? {});
    return cluster.filter(
      (other) =>
        labels.length > 0 && labels.every(([key, value]) => specOf(other).template?.metadata?.labels?.[key] === value),
    );
  };
  // Workloads that are selected together share the label of what selects them.
  const [workload = object] = selected(object);
  const app = (cluster.find((other) => selected(other).length > 1 && selected(other).includes(workload)) ?? workload)
    .metadata.name;
  const gracePeriod = template?.spec?.terminationGracePeriodSeconds;
  const marks = {
    replicas: SCALED_KINDS.includes(object.kind) && object.spec && !hasDependents ? replicas : undefined,
    app: app === object.metadata.name ? undefined : app,
    // Equal templates would have the same hash.
    "spec.template.metadata.labels.name": template && app !== object.metadata.name ? object.metadata.name : undefined,
    minAvailable,
    maxUnavailable,
    ...strategy?.rollingUpdate,
    "spec.strategy.type": strategy?.type === "Recreate" ? strategy.type : undefined,
    "spec.template.spec.terminationGracePeriodSeconds": gracePeriod === 30 ? undefined : gracePeriod,
  };
  return [
    ...Object.entries(marks).flatMap(([key, value]) => (value === undefined ? [] : `${key}=${value}`)),
    ...volumes.flatMap(({ persistentVolumeClaim: claim }) => (claim ? `claim=${claim.claimName}` : [])),
  ];
}

/** The lines of `tree` for some objects of a cluster. */
export function treeOf(objects: Manifest[], cluster: Manifest[], delays: Delays = {}): string {
  const ownersOf = ({ metadata }: Manifest) =>
    (metadata.ownerReferences ?? []).flatMap((reference) => {
      const owner = objects.find((other) => other.metadata.uid === reference.uid);
      return owner ? { ...reference, owner } : [];
    });
  const written = new Set<Manifest>();
  const linesOf = (object: Manifest, indent: string): string[] => {
    if (written.has(object)) return [];
    written.add(object);
    const [owners, isIndented] = [ownersOf(object), written.has(ownersOf(object)[0]?.owner as Manifest)];
    const marks = [
      ...(isIndented && !owners[0]?.blockOwnerDeletion ? ["nonblocking"] : []),
      ...owners.slice(isIndented ? 1 : 0).map(({ owner }) => `owner=${owner.kind}/${owner.metadata.name}`),
      ...(object.metadata.finalizers ?? [])
        .filter((name) => !/^kubernetes\.io\/pvc?-protection$/.test(name))
        .map((name) => `finalizer=${name}${delays[name] ? `:${delays[name].after}` : ""}`),
      ...specMarks(
        object,
        cluster,
        objects.some((other) => ownersOf(other)[0]?.owner === object),
      ),
    ];
    const isBelow = (other: Manifest) =>
      object.kind === "Namespace"
        ? other.metadata.namespace === object.metadata.name && ownersOf(other).length === 0
        : ownersOf(other)[0]?.owner === object;
    const line = indent + [`${object.kind}/${object.metadata.name}`, ...marks].join(" ");
    return [line, ...objects.filter(isBelow).flatMap((other) => linesOf(other, `${indent}  `))];
  };
  const namespaces = [...new Set(objects.flatMap(({ metadata }) => metadata.namespace ?? []))].filter(
    (name) => name !== "default",
  );
  const roots = [
    ...namespaces.map((name) => ({ kind: "Namespace", metadata: { name } })),
    ...objects
      .filter(({ kind }) => kind !== "Namespace")
      .sort((one, other) => ownersOf(one).length - ownersOf(other).length),
  ];
  return roots
    .flatMap((object) => linesOf(object, ""))
    .map((line) => `${line}\n`)
    .join("");
}
