// A stand-in for all kubelets. It only writes to the API server and runs no containers.
import type { ApiClient } from "./api-client.ts";
import { ATTACHMENTS, attaches, VOLUMES } from "./attacher.ts";
import { type Surroundings, scriptedStatus } from "./containers.ts";
import type { ControlPlane } from "./control-plane.ts";
import { MISSING_IMAGE } from "./manifests.ts";
import type { KubeObject } from "./objects.ts";

const LEASES = "/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases";
/** The attach/detach controller ignores a Node without this annotation. */
const MANAGED_ATTACHMENT = "volumes.kubernetes.io/controller-managed-attach-detach";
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
  const configuration = {
    ConfigMap: await api.watch("/api/v1/configmaps"),
    Secret: await api.watch("/api/v1/secrets"),
  };
  const volumes = await api.watch(VOLUMES);
  const attachments = await api.watch(ATTACHMENTS);
  const scripted = new Map<string, { seenMs: number; starts: Map<string, number>; podIP: string; reported?: string }>();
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

  function surroundings({ metadata: { namespace }, spec }: KubeObject): Surroundings {
    const isAttached = (volume: KubeObject) =>
      attachments().some(
        (one) => attaches(one, volume) && one.spec?.nodeName === spec?.nodeName && one.status?.attached,
      );
    return {
      find: (kind, name) =>
        configuration[kind]().find(({ metadata }) => metadata.namespace === namespace && metadata.name === name),
      awaitsAttachment(name) {
        const volume = volumes().find(
          ({ spec, status }) =>
            status?.phase === "Bound" && spec?.claimRef?.name === name && spec.claimRef.namespace === namespace,
        );
        return !volume || (volume.spec?.csi !== undefined && !isAttached(volume));
      },
    };
  }

  async function reportScripted(pod: KubeObject, path: string): Promise<void> {
    const { uid } = pod.metadata;
    const known = scripted.get(uid) ?? {
      seenMs: Date.now(),
      starts: new Map<string, number>(),
      podIP: allocateAddress(),
    };
    const status = { ...scriptedStatus(pod, known.seenMs, known.starts, surroundings(pod)), podIP: known.podIP };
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
    for (const { metadata } of plane.runsScripts ? nodes() : []) {
      if (metadata.annotations?.[MANAGED_ATTACHMENT]) continue;
      const annotations = { [MANAGED_ATTACHMENT]: "true" };
      await api.write("PATCH", `/api/v1/nodes/${metadata.name}`, { metadata: { annotations } });
    }
    for (const pod of pods()) {
      // On a busy machine, one pass over all pods can take longer than a node's grace period.
      await heartbeat(names);
      if (names.includes(pod.spec?.nodeName ?? "")) await syncPod(pod);
    }
  };
}
