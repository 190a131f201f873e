// Workloads that depend on a particular field or kind. Each namespace has one of each, and each round deletes a pod of each.
import { claimSpec, PRIORITY_CLASSES } from "./manifests.ts";
import type { Random } from "./random.ts";
import type { Shape } from "./workloads.ts";

/** A dump does not show whether a container exits on SIGTERM (143) or is killed (137), so no rule separates them. */
const SIGNALLED = { operator: "In", values: [137, 143] };
const DISRUPTED = [{ type: "DisruptionTarget" }];

function failurePolicy(random: Random, actions: string[]): object {
  const requirements = [
    { onPodConditions: DISRUPTED },
    { onExitCodes: SIGNALLED },
    { onExitCodes: { operator: "In", values: [42] } },
    { onExitCodes: { containerName: "main", operator: "NotIn", values: [1, 42] } },
  ];
  const chosen = random.shuffled(requirements).slice(0, random.integer(2, 4));
  return { rules: chosen.map((requirement) => ({ action: random.pick(actions), ...requirement })) };
}

/** For pods whose outcome would otherwise depend on the node that the scheduler prefers. */
function pinned(random: Random): object {
  return { nodeSelector: { "kubernetes.io/hostname": `node-${random.integer(0, 2)}` } };
}

function ephemeral(spec: object): object {
  return { volumes: [{ name: "scratch", ephemeral: { volumeClaimTemplate: { spec } } }] };
}

function statefulSet(random: Random, storageClass: string): Shape {
  const spec = {
    replicas: 2,
    persistentVolumeClaimRetentionPolicy: { whenDeleted: random.pick(["Retain", "Delete"]) },
    volumeClaimTemplates: [{ metadata: { name: "data" }, spec: claimSpec(storageClass) }],
  };
  return { kind: "StatefulSet", spec };
}

const attachedClass = (random: Random) => random.pick(["attached", "attached-retained"]);

export const SHAPES: Record<string, (random: Random) => Shape> = {
  attached: (random) => statefulSet(random, attachedClass(random)),
  shared: (random) => ({
    kind: "Deployment",
    spec: { replicas: random.integer(1, 2) },
    pod: pinned(random),
    claim: claimSpec(attachedClass(random)),
  }),
  pool: (random) => {
    const selector = random.percent(40) ? { matchLabels: { tier: "fast" } } : undefined;
    const resources = { requests: { storage: random.pick(["1Gi", "1.5Gi", "2G"]) } };
    return { kind: "Deployment", spec: { replicas: 1 }, pod: ephemeral({ ...claimSpec("pool"), selector, resources }) };
  },
  local: (random) =>
    random.percent(50)
      ? statefulSet(random, "local")
      : { kind: "Deployment", spec: { replicas: 1 }, pod: { ...pinned(random), ...ephemeral(claimSpec("local")) } },
  ttl: (random) => ({
    kind: "Job",
    spec: { parallelism: random.integer(1, 2), backoffLimit: 0, ttlSecondsAfterFinished: random.pick([0, 5, 10]) },
  }),
  history: (random) => ({
    kind: "CronJob",
    spec: { failedJobsHistoryLimit: random.pick([0, 1, 1, 1, 2]), suspend: random.percent(30) },
  }),
  policy: (random) => ({
    kind: "Job",
    spec: {
      parallelism: 2,
      backoffLimit: random.pick([0, 0, 6]),
      podFailurePolicy: failurePolicy(random, ["Ignore", "Ignore", "FailJob", "Count"]),
    },
  }),
  indexed: (random) => ({
    kind: "Job",
    spec: {
      completionMode: "Indexed",
      parallelism: 2,
      completions: random.integer(2, 3),
      backoffLimitPerIndex: random.pick([0, 0, 1]),
      maxFailedIndexes: random.pick([undefined, undefined, 0, 1]),
      podFailurePolicy: random.percent(40) ? failurePolicy(random, ["Ignore", "FailIndex", "Count"]) : undefined,
    },
  }),
  stalled: (random) => ({ kind: "Deployment", spec: { replicas: random.integer(1, 3) } }),
  admitted: (random) => ({
    kind: "Deployment",
    spec: { replicas: 1 },
    pod: { priorityClassName: random.pick(PRIORITY_CLASSES) },
    account: true,
  }),
};
