// A stand-in for all kubelets. It only writes to the API server and runs no containers.
import type { ApiClient } from "./api-client.ts";
import { scriptedStatus } from "./containers.ts";
import type { ControlPlane } from "./control-plane.ts";
import { MISSING_IMAGE } from "./manifests.ts";
import type { KubeObject } from "./objects.ts";

const LEASES = "/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases";
const HEARTBEAT_MS = 10_000;
const SHUTDOWN_MS = 2_000;
/** The time between a pod's last status and its removal, in which its volumes are unmounted. */
const CLEANUP_MS = 2_000;
const SIGTERM_EXIT_CODE = 143;
/** Commands that exit immediately. All others run until the pod is deleted. */
const EXIT_CODES: Record<string, number> = { true: 0, false: 1 };

/** The current time in the format of a Lease. */
export const microTime = () => new Date().toISOString().replace("Z", "000Z");

/** The status of a pod that is running, or that has exited with `exitCode`. */
function podStatus(pod: KubeObject, podIP: string, exitCode?: number): object {
  const now = new Date().toISOString();
  const startedAt = pod.status?.startTime ?? now;
  const running = exitCode === undefined;
  const ready = running && pod.spec?.containers?.[0]?.readinessProbe?.exec?.command[0] !== "false";
  const finalPhase = exitCode === 0 ? "Succeeded" : "Failed";
  const state = running ? { running: { startedAt } } : { terminated: { exitCode, startedAt, finishedAt: now } };
  return {
    phase: running ? "Running" : finalPhase,
    podIP,
    podIPs: [{ ip: podIP }],
    startTime: startedAt,
    conditions: ["ContainersReady", "Ready"].map((type) => ({
      type,
      status: ready ? "True" : "False",
      lastTransitionTime: now,
    })),
    containerStatuses: pod.spec?.containers?.map(({ name, image }) => ({
      name,
      image,
      ready,
      started: running,
      state,
    })),
  };
}

function imagePullStatus(pod: KubeObject): object {
  const state = { waiting: { reason: "ImagePullBackOff" } };
  return {
    conditions: [{ type: "Ready", status: "False", lastTransitionTime: new Date().toISOString() }],
    containerStatuses: pod.spec?.containers?.map(({ name, image }) => ({ name, image, ready: false, state })),
  };
}

/** Returns the sync function of the kubelets. It skips the nodes that are stopped at the time. */
export async function kubelets(api: ApiClient, plane: ControlPlane): Promise<() => Promise<void>> {
  const allNodes = await api.watch("/api/v1/nodes");
  const nodes = () => allNodes().filter((node) => !plane.stoppedNodes.has(node.metadata.name));
  const pods = await api.watch("/api/v1/pods");
  const leases = await api.watch(LEASES);
  const configuration = [await api.watch("/api/v1/configmaps"), await api.watch("/api/v1/secrets")];
  const scripted = new Map<string, { startMs: number; podIP: string; reported?: string }>();
  const shutdownDeadlines = new Map<string, number>();
  const cleanupDeadlines = new Map<string, number>();
  let lastHeartbeat = 0;
  let addresses = 0;

  function allocateAddress(): string {
    addresses += 1;
    return `10.244.${addresses >> 8}.${addresses & 255}`;
  }

  async function heartbeat(names: string[]): Promise<void> {
    if (Date.now() - lastHeartbeat <= HEARTBEAT_MS) return;
    lastHeartbeat = Date.now();
    const spec = { renewTime: microTime() };
    for (const name of names) {
      await api.write("PATCH", `${LEASES}/${name}`, { spec });
    }
    // A Node that a script has created has no Lease. Any other gets one together with the Node.
    for (const { metadata } of plane.runsScripts ? nodes() : []) {
      const isOld = Date.now() - Date.parse(metadata.creationTimestamp ?? "") > HEARTBEAT_MS;
      if (isOld && !leases().some((lease) => lease.metadata.name === metadata.name)) {
        await api.write("POST", LEASES, { metadata: { name: metadata.name }, spec });
      }
    }
  }

  async function reportScripted(pod: KubeObject, path: string): Promise<void> {
    const { uid, namespace } = pod.metadata;
    const known = scripted.get(uid) ?? { startMs: Date.now(), podIP: allocateAddress() };
    const exists = (name: string) =>
      configuration.some((list) =>
        list().some(({ metadata }) => metadata.namespace === namespace && metadata.name === name),
      );
    const status = { ...scriptedStatus(pod, known.startMs, exists), podIP: known.podIP };
    const reported = JSON.stringify(status);
    scripted.set(uid, { ...known, reported });
    if (reported !== known.reported) await api.write("PATCH", `${path}/status`, { status });
  }

  async function syncPod(pod: KubeObject): Promise<void> {
    const { namespace, name, uid, resourceVersion, deletionTimestamp, deletionGracePeriodSeconds } = pod.metadata;
    const path = `/api/v1/namespaces/${namespace}/pods/${name}`;
    const command = pod.spec?.containers?.[0]?.command?.[0] ?? "";
    const phase = pod.status?.phase;
    const report = (exitCode?: number) =>
      api.write("PATCH", `${path}/status`, {
        metadata: { resourceVersion },
        status: podStatus(pod, pod.status?.podIP ?? allocateAddress(), exitCode),
      });
    if (deletionTimestamp) {
      // As PID 1, `sleep` ignores SIGTERM and runs until the grace period ends.
      const shutdownMs =
        command === "sleep" && !plane.runsScripts ? (deletionGracePeriodSeconds ?? 0) * 1000 : SHUTDOWN_MS;
      const deadline = shutdownDeadlines.get(uid) ?? Date.now() + shutdownMs;
      shutdownDeadlines.set(uid, deadline);
      if (Date.now() < deadline) return;
      if (phase === "Pending" || phase === "Running") {
        await report(pod.spec?.restartPolicy === "Always" ? 0 : SIGTERM_EXIT_CODE);
        cleanupDeadlines.set(uid, Date.now() + CLEANUP_MS);
      } else if (deletionGracePeriodSeconds && Date.now() >= (cleanupDeadlines.get(uid) ?? 0)) {
        await api.write("DELETE", path, { gracePeriodSeconds: 0, preconditions: { uid } });
      }
    } else if (plane.runsScripts) {
      await reportScripted(pod, path);
    } else if (pod.spec?.containers?.[0]?.image === MISSING_IMAGE) {
      if (!pod.status?.containerStatuses) await api.write("PATCH", `${path}/status`, { status: imagePullStatus(pod) });
    } else if (phase === "Pending") {
      await report();
    } else if (phase === "Running") {
      const exitCode = EXIT_CODES[command];
      if (exitCode !== undefined) await report(exitCode);
    }
  }

  return async () => {
    const lost = nodes().find((node) => node.status?.conditions?.some(({ status }) => status === "Unknown"));
    if (lost) throw new Error(`Node ${lost.metadata.name} missed its heartbeats. Retry with fewer seeds or less load.`);
    const names = nodes().map((node) => node.metadata.name);
    await heartbeat(names);
    for (const pod of pods()) {
      // On a busy machine, one pass over all pods can take longer than a node's grace period.
      await heartbeat(names);
      if (names.includes(pod.spec?.nodeName ?? "")) await syncPod(pod);
    }
  };
}
