// Differences that forecasts do not announce, but that do not fail a run. Remove an entry when you fix its cause.
import type { Observation } from "./harm.ts";
import type { Difference } from "./outcome.ts";

export const KNOWN_IN_DELETIONS: Record<string, (difference: Difference, observation: Observation) => boolean> = {
  // A real cluster can delete the EndpointSlice that the forecast orphans.
  "orphaned-endpoint-slice": ({ kind, namespace, realFate }, { recording }) =>
    kind === "EndpointSlice" &&
    realFate === "deleted" &&
    recording.cascade === "orphan" &&
    recording.delete.startsWith(`Service/${namespace}/`),
  // A forecast misses that a CronJob's next pod needs a LimitRange's defaults to satisfy a quota.
  "cron-job-quota": ({ kind, namespace, text }, { recording }) =>
    kind === "CronJob" && text.includes("failed quota: ") && recording.delete.startsWith(`LimitRange/${namespace}/`),
};

/** How many pods are evicted before a budget blocks a drain depends on the nodes that the scheduler chooses. */
export function isKnownInDrain(lines: string[], ends: string[], verdict: string): boolean {
  return verdict === "harmful" && ends.includes("blocked") && lines.every((line) => line.startsWith("Evicted pods"));
}
