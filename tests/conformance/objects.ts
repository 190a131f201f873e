// The fields of Kubernetes objects that the suite reads.

export interface OwnerReference {
  apiVersion: string;
  kind: string;
  name: string;
  uid: string;
  controller?: boolean;
  blockOwnerDeletion?: boolean;
}

export interface Metadata {
  name: string;
  namespace?: string;
  uid: string;
  resourceVersion: string;
  labels?: Record<string, string>;
  annotations?: Record<string, string>;
  finalizers?: string[];
  ownerReferences?: OwnerReference[];
  creationTimestamp?: string;
  deletionTimestamp?: string;
  deletionGracePeriodSeconds?: number;
}

interface PodTemplate {
  metadata?: object;
  spec: object;
}

/** A reference to a ConfigMap or Secret, or to some of its keys. */
export interface Reference {
  name?: string;
  secretName?: string;
  key?: string;
  items?: { key: string }[];
  optional?: boolean;
}

export interface Probe {
  exec?: { command: string[] };
}

export interface Container {
  name: string;
  image: string;
  command?: string[];
  args?: string[];
  restartPolicy?: string;
  env?: { valueFrom?: { configMapKeyRef?: Reference; secretKeyRef?: Reference } }[];
  envFrom?: { configMapRef?: Reference; secretRef?: Reference }[];
  readinessProbe?: Probe;
  startupProbe?: Probe;
}

export interface KubeObject {
  apiVersion: string;
  kind: string;
  metadata: Metadata;
  data?: Record<string, string>;
  reclaimPolicy?: string;
  allowedTopologies?: { matchLabelExpressions: { key: string; values: string[] }[] }[];
  spec?: {
    nodeName?: string;
    taints?: { key: string; effect: string }[];
    restartPolicy?: string;
    containers?: Container[];
    initContainers?: Container[];
    readinessGates?: { conditionType: string }[];
    volumeName?: string;
    storageClassName?: string;
    accessModes?: string[];
    resources?: { requests: object };
    persistentVolumeReclaimPolicy?: string;
    replicas?: number;
    selector?: { matchLabels?: Record<string, string> };
    template?: PodTemplate;
    jobTemplate?: { spec: { template: PodTemplate } };
    resourceClaims?: object[];
    parallelism?: number;
    ttlSecondsAfterFinished?: number;
    backoffLimitPerIndex?: number;
    podFailurePolicy?: object;
    claimRef?: { namespace: string; name: string; uid?: string };
    volumes?: {
      name: string;
      persistentVolumeClaim?: { claimName: string };
      configMap?: Reference;
      secret?: Reference;
    }[];
    csi?: object;
    attacher?: string;
    source?: { persistentVolumeName?: string };
  };
  status?: {
    phase?: string;
    podIP?: string;
    attached?: boolean;
    containerStatuses?: object[];
    startTime?: string;
    replicas?: number;
    currentNumberScheduled?: number;
    desiredNumberScheduled?: number;
    readyReplicas?: number;
    numberReady?: number;
    ready?: number;
    active?: number;
    failed?: number;
    conditions?: { type: string; status: string }[];
  };
}

/** `Kind namespace/name`, as in a forecast. */
export function refOf({ kind, metadata: { namespace, name } }: KubeObject): string {
  return namespace ? `${kind} ${namespace}/${name}` : `${kind} ${name}`;
}

/** `Kind/namespace/name`, as `--delete` takes it. */
export function targetOf(object: KubeObject): string {
  return refOf(object).replace(" ", "/");
}

export function referenceTo({ apiVersion, kind, metadata }: KubeObject, controller: boolean): OwnerReference {
  return { apiVersion, kind, name: metadata.name, uid: metadata.uid, controller, blockOwnerDeletion: controller };
}

export function listJson(items: object[]): string {
  return JSON.stringify({ apiVersion: "v1", kind: "List", items });
}
