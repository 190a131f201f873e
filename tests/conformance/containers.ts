// The status that a kubelet would report for the containers of the scripts in tests/scripts. No command is executed.
import type { Container, KubeObject } from "./objects.ts";

/** How long the program of a Job takes, unless its command says otherwise. */
const JOB_SECONDS = 10;

/** The seconds after which a container exits, and its exit code. */
function outcome({ command = [], args = [] }: Container, isInJob: boolean): [number, number] {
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

/** The reason for which a container cannot be created. `exists` looks for a ConfigMap or Secret. */
function obstacle(pod: KubeObject, container: Container, exists: (name: string) => boolean): string | undefined {
  const lacks = (names: (string | undefined)[] = []) => names.some((name) => name && !exists(name));
  if (lacks(pod.spec?.volumes?.map((one) => one.configMap?.name ?? one.secret?.secretName))) return "ContainerCreating";
  if (container.image.endsWith(":missing")) return "ImagePullBackOff";
  return lacks(container.envFrom?.map((one) => one.configMapRef?.name)) ? "CreateContainerConfigError" : undefined;
}

/** The status of a Pod that the kubelet first saw at `startMs`. */
export function scriptedStatus(pod: KubeObject, startMs: number, exists: (name: string) => boolean) {
  const { containers = [], initContainers = [], restartPolicy, readinessGates = [] } = pod.spec ?? {};
  const isInJob = pod.metadata.ownerReferences?.[0]?.kind === "Job";
  const time = (seconds: number) => new Date(startMs + seconds * 1000).toISOString();
  const elapsed = (Date.now() - startMs) / 1000;
  let start = 0;

  const statusOf = (container: Container, isInit: boolean) => {
    const isSidecar = container.restartPolicy === "Always";
    const [seconds, exitCode] = outcome(container, isInJob);
    const end = start + Math.max(seconds, isInit ? 0 : 1);
    const reason = start > elapsed ? "PodInitializing" : obstacle(pod, container, exists);
    const status = { name: container.name, image: container.image, ready: false, started: false, restartCount: 0 };
    if (isInit && !isSidecar) start = exitCode === 0 && !reason ? end : Infinity;
    if (reason) return { ...status, state: { waiting: { reason } } };
    if (elapsed < end) {
      return { ...status, ready: !isInit || isSidecar, started: true, state: { running: { startedAt: time(0) } } };
    }
    const terminated = { exitCode, reason: exitCode ? "Error" : "Completed", finishedAt: time(end) };
    const restarts = exitCode ? restartPolicy !== "Never" : restartPolicy === "Always" && !isInit;
    if (!restarts) return { ...status, state: { terminated } };
    // The first restart is immediate, and the delay then doubles from 10 s.
    const restartCount = 1 + Math.floor(Math.log2(1 + (elapsed - end) / 10));
    return { ...status, restartCount, state: { waiting: { reason: "CrashLoopBackOff" } } };
  };
  const initContainerStatuses = initContainers.map((container) => statusOf(container, true));
  const containerStatuses = containers.map((container) => statusOf(container, false));

  let phase = "Running";
  if (initContainerStatuses.some(({ state }) => state.terminated?.exitCode)) phase = "Failed";
  else if (containerStatuses.some(({ state, restartCount }) => state.waiting && !restartCount)) phase = "Pending";
  else if (containerStatuses.every(({ state }) => state.terminated)) {
    phase = containerStatuses.some(({ state }) => state.terminated?.exitCode) ? "Failed" : "Succeeded";
    const terminated = { exitCode: 0, reason: "Completed" };
    for (const one of initContainerStatuses)
      Object.assign(one, { ready: false, started: false, state: { terminated } });
  }
  const areGatesOpen = readinessGates.every(({ conditionType }) =>
    pod.status?.conditions?.some(({ type, status }) => type === conditionType && status === "True"),
  );
  const isReady = areGatesOpen && containerStatuses.every(({ ready }) => ready);
  const conditions = [{ type: "Ready", status: isReady ? "True" : "False", lastTransitionTime: time(0) }];
  return { phase, startTime: time(0), conditions, initContainerStatuses, containerStatuses };
}
