// Manifests for dynamic resource allocation. The scheduler allocates the devices; no driver runs.
import { manifest, type NewMetadata } from "./manifests.ts";
import { type KubeObject, referenceTo } from "./objects.ts";

const API_VERSION = "resource.k8s.io/v1";

/** A DeviceClass, and a ResourceSlice with `count` of its devices on each of `nodes`. */
export function deviceClass(name: string, nodes: KubeObject[], count: number): object[] {
  const driver = `${name}.example.com`;
  const selectors = [{ cel: { expression: `device.driver == "${driver}"` } }];
  const devices = Array.from({ length: count }, (_, index) => ({ name: `${name}-${index}` }));
  const slices = nodes.map((node) => {
    const nodeName = node.metadata.name;
    const metadata = { name: `${nodeName}-${name}`, ownerReferences: [referenceTo(node, true)] };
    const pool = { name: nodeName, generation: 1, resourceSliceCount: 1 };
    return manifest(API_VERSION, "ResourceSlice", metadata, { spec: { driver, nodeName, pool, devices } });
  });
  return [manifest(API_VERSION, "DeviceClass", { name }, { spec: { selectors } }), ...slices];
}

function request(deviceClassName: string): object {
  return { devices: { requests: [{ name: "device", exactly: { deviceClassName } }] } };
}

export function deviceClaim(metadata: NewMetadata, className: string): object {
  return manifest(API_VERSION, "ResourceClaim", metadata, { spec: request(className) });
}

export function deviceClaimTemplate(metadata: NewMetadata, className: string): object {
  return manifest(API_VERSION, "ResourceClaimTemplate", metadata, { spec: { spec: request(className) } });
}
