import type { ScenarioResult } from "../types.js";
import { tr } from "./language.js";
import { abbreviated } from "./milestones.js";

/** The unfinished rollouts and the pods that cannot start, one line each. */
export function unfinished({ unfinishedRollouts = [], pendingPods = [] }: ScenarioResult): string[] {
  const rollouts = unfinishedRollouts.map(({ ref, desired, updated, old, available, reason, blockedBy = "" }) => {
    const counts = { desired: `${desired}`, updated: `${updated}`, old: `${old}`, available: `${available}` };
    const sentence = tr("run_rollout_unfinished", { ref, ...counts });
    return reason === undefined ? sentence : tr("run_rollout_blocked", { sentence, reason, blockedBy });
  });
  const pods = pendingPods.map(({ ref, reason, blockedBy = "" }) => tr("run_pod_pending", { ref, reason, blockedBy }));
  return [...abbreviated(rollouts), ...abbreviated(pods)];
}
