// Controllers retry a refused request with a back-off that grows to 1000 s. These steps keep a late retry from being
// attributed to another deletion. Each returns whether it wrote anything.
import type { NextPod } from "./admission.ts";
import type { ControlPlane } from "./control-plane.ts";
import type { KubeObject } from "./objects.ts";
import { PROTECTED } from "./policies.ts";
import { TENANT_NAMES } from "./tenants.ts";

function argumentsFor({ kind, metadata: { name, namespace = "default" } }: KubeObject): string[] {
  return [kind, name, "-n", namespace];
}

/** Runs `kubectl label` or `kubectl annotate`. A controller's own retry can delete the object first. */
async function mark(plane: ControlPlane, verb: string, object: KubeObject, change: string): Promise<void> {
  await plane.kubectl([verb, ...argumentsFor(object), "--overwrite", change]).catch((error: Error) => {
    if (!error.message.includes("not found")) throw error;
  });
}

function triggerSync(plane: ControlPlane, object: KubeObject): Promise<void> {
  return mark(plane, "annotate", object, `resync=${Date.now()}`);
}

function lacksPods({ kind, spec, status }: KubeObject): boolean {
  if (kind === "DaemonSet") return (status?.currentNumberScheduled ?? 0) < (status?.desiredNumberScheduled ?? 0);
  if (kind === "Job") return !status?.active;
  return (kind === "ReplicaSet" || kind === "StatefulSet") && (status?.replicas ?? 0) < (spec?.replicas ?? 0);
}

/** Triggers a sync of the tenants' workloads that lack a pod which would now be admitted. */
export async function retryAdmitted(plane: ControlPlane, objects: KubeObject[], pods: NextPod[]): Promise<boolean> {
  const admitted = new Set(pods.filter(({ refusal }) => !refusal).map(({ uid }) => uid));
  const waiting = objects.filter(
    (object) =>
      TENANT_NAMES.some((name) => name === object.metadata.namespace) &&
      admitted.has(object.metadata.uid) &&
      lacksPods(object),
  );
  for (const workload of waiting) await triggerSync(plane, workload);
  return waiting.length > 0;
}

/** Deletes the protected objects that the garbage collector or the namespace controller is trying to delete. */
export async function finishRefusedDeletions(plane: ControlPlane, objects: KubeObject[]): Promise<boolean> {
  const live = new Set(
    objects.filter(({ metadata }) => !metadata.deletionTimestamp).map(({ metadata }) => metadata.uid),
  );
  const terminating = objects.filter(({ kind, metadata }) => kind === "Namespace" && metadata.deletionTimestamp);
  const refused = objects.filter(
    ({ metadata: { labels, namespace, ownerReferences } }) =>
      labels?.[PROTECTED] &&
      (terminating.some(({ metadata }) => metadata.name === namespace) ||
        ownerReferences?.some(({ uid }) => !live.has(uid))),
  );
  for (const object of refused) {
    await mark(plane, "label", object, `${PROTECTED}-`);
    await plane.kubectl(["delete", ...argumentsFor(object), "--wait=false", "--ignore-not-found"]);
  }
  for (const namespace of terminating) {
    if (refused.some(({ metadata }) => metadata.namespace === namespace.metadata.name)) {
      await triggerSync(plane, namespace);
    }
  }
  return refused.length > 0;
}
