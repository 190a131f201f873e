// The cluster that both zone checks use: three zones of four Nodes.
import { registerNodes } from "../cluster.ts";
import type { ControlPlane } from "../control-plane.ts";
import { node } from "../manifests.ts";
import type { KubeObject } from "../objects.ts";

export const RECORDINGS = "tests/recordings/zone-spread";
export const PODS = "/api/v1/namespaces/default/pods";
export const ZONES = ["zone-a", "zone-b", "zone-c"];
export const CAPACITY = { cpu: "4", memory: "16Gi", pods: "110" };

export function nodesIn(zone: string): string[] {
  return [1, 2, 3, 4].map((number) => `${zone}-0${number}`);
}

export function isInZone(pod: KubeObject, zone: string): boolean {
  return nodesIn(zone).includes(pod.spec?.nodeName ?? "");
}

export function hasCondition(pod: KubeObject, type: string, status: string): boolean {
  return pod.status?.conditions?.some((each) => each.type === type && each.status === status) ?? false;
}

/** Registers the Nodes, waits until Pods can run on them, and returns the server's version, such as `1.34.3`. */
export async function createZones(plane: ControlPlane): Promise<string> {
  const minor = await plane.version();
  const nodes = ZONES.flatMap((zone) => {
    const labels = { "topology.kubernetes.io/zone": zone, "failure-domain.beta.kubernetes.io/zone": zone };
    return nodesIn(zone).map((name) => node(name, minor, labels, [], undefined, CAPACITY));
  });
  await registerNodes(plane, nodes);
  await plane.kubectl(["wait", "--for=create", "serviceaccount/default", "--timeout=4m"]);
  // Longer than the period of the node lifecycle controller, which removes the taint of a new Node.
  await plane.settle(6);
  return JSON.parse(await plane.kubectl(["get", "--raw", "/version"])).gitVersion.slice(1);
}
