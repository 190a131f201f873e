// Manifest builders that make no random choices.
import type { Metadata } from "./objects.ts";

export const DRIVER = "disk.csi.example.com";
/** A driver whose volumes need a VolumeAttachment. */
export const ATTACHING_DRIVER = "san.csi.example.com";
/** An image that the kubelets cannot pull. */
export const MISSING_IMAGE = "example/missing:1";
/** A readiness probe that never succeeds. */
export const FAILING_PROBE = { exec: { command: ["false"] } };
export const PRIORITY_CLASSES = ["gold", "silver"];
/** A finalizer that no controller removes. */
export const HOLD = "example.com/hold";
/** The value in every generated Secret. The audit check searches responses for it. */
export const SECRET_DATA = btoa("conformance-secret-marker");

/** Two kinds share a group version, so deleting one of their CRDs keeps the APIService. */
export const CUSTOM_KINDS = [
  { kind: "Database", group: "data.example.com", scope: "Namespaced" },
  { kind: "Backup", group: "data.example.com", scope: "Namespaced" },
  { kind: "Pipeline", group: "ci.example.com", scope: "Namespaced" },
  { kind: "Tenant", group: "org.example.com", scope: "Cluster" },
];

export type NewMetadata = Partial<Metadata> & { name: string };

export function manifest(apiVersion: string, kind: string, metadata: NewMetadata, fields: object = {}): object {
  return { apiVersion, kind, metadata, ...fields };
}

export function crd({ kind, group, scope }: (typeof CUSTOM_KINDS)[number], plural = `${kind.toLowerCase()}s`): object {
  const versions = [{ name: "v1", served: true, storage: true, schema: { openAPIV3Schema: { type: "object" } } }];
  const spec = { group, scope, names: { kind, plural }, versions };
  return manifest("apiextensions.k8s.io/v1", "CustomResourceDefinition", { name: `${plural}.${group}` }, { spec });
}

export function node(
  name: string,
  version: string,
  labels: Record<string, string>,
  taints: object[],
  annotations?: Record<string, string>,
  capacity = { cpu: "16", memory: "64Gi", pods: "250" },
): object {
  const now = new Date().toISOString();
  const status = {
    capacity,
    addresses: [{ type: "InternalIP", address: "127.0.0.1" }],
    nodeInfo: { kubeletVersion: `v${version}.0` },
    conditions: [{ type: "Ready", status: "True", lastHeartbeatTime: now, lastTransitionTime: now }],
  };
  const metadata = { name, labels: { "kubernetes.io/hostname": name, ...labels }, annotations };
  return manifest("v1", "Node", metadata, { spec: { taints }, status });
}

export function storageClass(
  name: string,
  reclaimPolicy: string,
  volumeBindingMode: string,
  provisioner = DRIVER,
): object {
  const fields = { provisioner, reclaimPolicy, volumeBindingMode };
  return manifest("storage.k8s.io/v1", "StorageClass", { name }, fields);
}

export function staticVolume(name: string): object {
  const spec = {
    capacity: { storage: "1Gi" },
    accessModes: ["ReadWriteOnce"],
    storageClassName: "manual",
    persistentVolumeReclaimPolicy: "Retain",
    csi: { driver: DRIVER, volumeHandle: name },
  };
  return manifest("v1", "PersistentVolume", { name }, { spec });
}

export function claimSpec(storageClassName: string): object {
  return { storageClassName, accessModes: ["ReadWriteOnce"], resources: { requests: { storage: "1Gi" } } };
}

export function tokenSecret({ name, namespace }: NewMetadata): object {
  const metadata = { name: `${name}-token`, namespace, annotations: { "kubernetes.io/service-account.name": name } };
  return manifest("v1", "Secret", metadata, { type: "kubernetes.io/service-account-token" });
}
