// The status that a kubelet would report for the containers of the scripts in tests/scripts. No command is executed.
import type { Container, KubeObject, Probe, Reference } from "./objects.ts";

/** How long the program of a Job takes, unless its command says otherwise. */
const JOB_SECONDS = 10;

/** The seconds after which a container exits, and its exit code. */
function outcome({ command = [], args = [] }: Pick<Container, "command" | "args">, isInJob: boolean): [number, number] {
  const words = [...command, ...args];
  let seconds = 0;
  for (const statement of (words[1] === "-c" ? (words[2] ?? "") : words.join(" ")).split(/;|&&/)) {
    const [program = "", argument] = statement.trim().split(" ");
    if (program === "sleep") seconds += argument === "infinity" ? Infinity : Number(argument);
    else if (program === "exit") return [seconds, Number(argument)];
    else if (program === "false") return [seconds, 1];
    else if (["while", "until", "tail"].includes(program)) return [Infinity, 0];
    else if (!["true", "echo", "date", "chown"].includes(program)) return [isInJob ? JOB_SECONDS : Infinity, 0];
  }
  return [seconds, 0];
}

/** What a kubelet looks up before it starts a container of one Pod. */
export interface Surroundings {
  find(kind: "ConfigMap" | "Secret", name: string | undefined): KubeObject | undefined;
  awaitsAttachment(claimName: string): boolean;
}

/** Whether a reference that is not optional names an absent object or key. */
function lacks({ find }: Surroundings, kind: "ConfigMap" | "Secret", reference?: Reference): boolean {
  if (!reference || reference.optional) return false;
  const object = find(kind, reference.name ?? reference.secretName);
  const keys = reference.items ?? [reference];
  return !object || keys.some(({ key }) => key !== undefined && object.data?.[key] === undefined);
}

function awaitsVolumes({ spec }: KubeObject, around: Surroundings): boolean {
  return (spec?.volumes ?? []).some(
    ({ configMap, secret, persistentVolumeClaim: claim }) =>
      lacks(around, "ConfigMap", configMap) ||
      lacks(around, "Secret", secret) ||
      (claim && around.awaitsAttachment(claim.claimName)),
  );
}

function lacksVariables({ env = [], envFrom = [] }: Container, around: Surroundings): boolean {
  const sources = env.map(({ valueFrom }) => ({
    configMapRef: valueFrom?.configMapKeyRef,
    secretRef: valueFrom?.secretKeyRef,
  }));
  return [...envFrom, ...sources].some(
    ({ configMapRef, secretRef }) => lacks(around, "ConfigMap", configMapRef) || lacks(around, "Secret", secretRef),
  );
}

const passes = (probe?: Probe) => !probe?.exec || outcome(probe.exec, false)[1] === 0;
const timestamp = (ms: number) => new Date(ms).toISOString();

/**
 * The status of a Pod that the kubelet first saw at `seenMs`. The function adds to `starts` the time at which each
 * container starts, because a running container no longer depends on its surroundings.
 */
export function scriptedStatus(pod: KubeObject, seenMs: number, starts: Map<string, number>, around: Surroundings) {
  const { containers = [], initContainers = [], restartPolicy, readinessGates = [] } = pod.spec ?? {};
  const isInJob = pod.metadata.ownerReferences?.[0]?.kind === "Job";
  const now = Date.now();
  const hasSandbox = starts.size > 0 || !awaitsVolumes(pod, around);
  let isInitialized = true;

  const obstacle = (container: Container) => {
    if (!hasSandbox || !isInitialized) return initContainers.length > 0 ? "PodInitializing" : "ContainerCreating";
    if (container.image.endsWith(":missing")) return "ImagePullBackOff";
    return !starts.has(container.name) && lacksVariables(container, around) ? "CreateContainerConfigError" : undefined;
  };
  const statusOf = (container: Container, isInit: boolean) => {
    const status = { name: container.name, image: container.image, ready: false, started: false, restartCount: 0 };
    const reason = obstacle(container);
    if (reason) return { ...status, state: { waiting: { reason } } };
    const start = starts.get(container.name) ?? now;
    starts.set(container.name, start);
    const [seconds, exitCode] = outcome(container, isInJob);
    const end = start + Math.max(seconds, isInit ? 0 : 1) * 1000;
    if (now < end) {
      const started = passes(container.startupProbe);
      const ready = started && passes(container.readinessProbe) && (!isInit || container.restartPolicy === "Always");
      return { ...status, ready, started, state: { running: { startedAt: timestamp(start) } } };
    }
    const times = { startedAt: timestamp(start), finishedAt: timestamp(end) };
    const terminated = { exitCode, reason: exitCode ? "Error" : "Completed", ...times };
    const restarts = exitCode ? restartPolicy !== "Never" : restartPolicy === "Always" && !isInit;
    if (!restarts) return { ...status, ready: isInit && !exitCode, state: { terminated } };
    // The first restart is immediate, and the delay then doubles from 10 s.
    const restartCount = 1 + Math.floor(Math.log2(1 + (now - end) / 10_000));
    return { ...status, restartCount, state: { waiting: { reason: "CrashLoopBackOff" } } };
  };
  const initContainerStatuses = initContainers.map((container) => {
    const status = statusOf(container, true);
    isInitialized = status.ready || (container.restartPolicy === "Always" && status.started);
    return status;
  });
  const containerStatuses = containers.map((container) => statusOf(container, false));

  let phase = "Running";
  if (initContainerStatuses.some(({ state }) => state.terminated?.exitCode)) phase = "Failed";
  else if (containerStatuses.some(({ state, restartCount }) => state.waiting && !restartCount)) phase = "Pending";
  else if (containerStatuses.every(({ state }) => state.terminated)) {
    phase = containerStatuses.some(({ state }) => state.terminated?.exitCode) ? "Failed" : "Succeeded";
    const terminated = { exitCode: 0, reason: "Completed" };
    for (const sidecar of initContainerStatuses.filter(({ state }) => state.running))
      Object.assign(sidecar, { ready: false, started: false, state: { terminated } });
  }
  const areGatesOpen = readinessGates.every(({ conditionType }) =>
    pod.status?.conditions?.some(({ type, status }) => type === conditionType && status === "True"),
  );
  const areReady = [...initContainerStatuses, ...containerStatuses].every(({ ready }) => ready);
  const conditions = Object.entries({
    PodReadyToStartContainers: hasSandbox && ["Pending", "Running"].includes(phase),
    Initialized: isInitialized,
    Ready: areReady && areGatesOpen,
    ContainersReady: areReady,
  }).map(([type, holds]) => ({
    type,
    status: holds ? "True" : "False",
    lastTransitionTime: timestamp(Math.max(seenMs, ...starts.values())),
  }));
  return { phase, startTime: timestamp(seenMs), conditions, initContainerStatuses, containerStatuses };
}
