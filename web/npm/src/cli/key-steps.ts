// What happened in a run, as sentences in chronological order.
import type { ScenarioResult } from "../types.js";
import { lang, tr } from "./language.js";

/** The numbers of steps, and of objects in one step, that are listed. */
const [MAX_STEPS, MAX_NAMES] = [14, 4];

type OwnerChange = NonNullable<ScenarioResult["ownerChanges"]>[number];

/** An action of the scenario, which follows the first `callCount` API calls. */
export interface TitledAction {
  at: string;
  callCount: number;
  title: string;
}

/** Steps with the same `group` share a sentence if they happen within a second. */
interface Step {
  at: string;
  /** Orders the steps of one time. A step without it comes last. */
  order?: number;
  group: string;
  refs: string[];
  describe(objects: string, time: string): string;
}

const seconds = (time: string) => Number.parseFloat(time);

function names(refs: string[]): string {
  const listed = refs.slice(0, MAX_NAMES).join(lang === "zh" ? "、" : ", ");
  return refs.length > MAX_NAMES ? tr("run_and_more", { names: listed, count: `${refs.length - MAX_NAMES}` }) : listed;
}

/** An eviction is a request to create a subresource of the pod. */
export function isEviction({ drains = [] }: ScenarioResult, { verb, ref }: { verb: string; ref: string }): boolean {
  const hasPod = ({ evicted, held }: (typeof drains)[number]) =>
    evicted.includes(ref) || held.some((pod) => pod.ref === ref);
  return verb === "create" && drains.some(hasPod);
}

export function describeOwnerChange({ at, by, change, owner, ref }: OwnerChange, objects = ref): string {
  const cause = by === "client" || by === "garbagecollector" ? by : "controller";
  return tr("run_owner_change", { time: at, cause: `${change}-${cause}`, owner, objects });
}

function requests(result: ScenarioResult): Step[] {
  return result.calls.flatMap(({ at, by, verb, ref, code }, order) => {
    const isEvicted = ["client", "drain"].includes(by) && isEviction(result, { verb, ref });
    const isConflict = by === "garbagecollector" && verb === "delete" && code === 409;
    // A kubelet only completes deletions. Actions and evictions for taints have sentences of their own.
    const isKey = isEvicted || (/^(create|delete)/.test(verb) && !["client", "kubelet", "tainteviction"].includes(by));
    if (!isKey || (code >= 300 && !isConflict)) return [];
    const action = isEvicted ? "evict" : isConflict ? "conflict" : verb;
    const describe = (objects: string, time: string) =>
      tr("run_controller_request", { time, by, verb: action, objects });
    return { at, order, group: `${by} ${action}`, refs: [ref], describe };
  });
}

/** The objects that go some time after the request to delete them. */
function removals({ objects }: ScenarioResult): Step[] {
  return objects.flatMap(({ ref, fate, at, why }) => {
    const start = why.find(({ of }) => of === undefined)?.at;
    if (fate !== "deleted" || !at || !start || seconds(at) - seconds(start) < 1) return [];
    const describe = (objects: string, time: string) => tr("run_removed", { time, objects });
    return { at, group: "removed", refs: [ref.replace(/#.*/, "")], describe };
  });
}

/** A rollout repeats these steps for every pod, so three or more of them share a sentence. */
const isRoutine = ({ group, refs }: Step) =>
  (group === "removed" || group.startsWith("replicaset ")) && refs.every((ref) => ref.startsWith("Pod "));

export function keySteps(result: ScenarioResult & { actions: TitledAction[] }): string[] {
  const actions = result.actions.map(({ at, callCount, title }, index) => ({
    at,
    order: callCount - 0.5,
    group: `action ${index}`,
    refs: [],
    describe: () => tr("run_action", { time: at, title: title.replace(/^./, (first) => first.toLowerCase()) }),
  }));
  const callKey = ({ at, by, ref }: { at: string; by: string; ref: string }) => `${at} ${by} ${ref}`;
  const patches = new Map(
    result.calls.flatMap((call, index) => (call.verb === "patch" ? [[callKey(call), index]] : [])),
  );
  const ownerChanges = (result.ownerChanges ?? [])
    .filter(({ by }) => by !== "client")
    .map((change) => ({
      order: patches.get(callKey(change)) ?? result.calls.length,
      at: change.at,
      group: `${change.by} ${change.change} ${change.owner}`,
      refs: [change.ref],
      describe: (objects: string) => describeOwnerChange(change, objects),
    }));
  const seen = new Set<string>();
  const warnings = result.events
    .filter(({ type, ref, reason }) => type === "Warning" && seen.size < seen.add(`${ref} ${reason}`).size)
    .map(({ at, ref, reason, message }) => ({
      at,
      group: reason,
      refs: [ref],
      describe: (objects: string, time: string) => tr("run_warning", { time, objects, reason, message }),
    }));
  const all: Step[] = [...actions, ...requests(result), ...ownerChanges, ...warnings, ...removals(result)];
  const [steps, latest] = [[] as Step[], new Map<string, Step>()];
  const order = (step: Step) => step.order ?? result.calls.length;
  for (const step of all.sort(
    (first, second) => seconds(first.at) - seconds(second.at) || order(first) - order(second),
  )) {
    // What an action causes must not join a sentence that precedes it.
    if (step.refs.length === 0) latest.clear();
    const earlier = latest.get(step.group);
    if (earlier && seconds(step.at) - seconds(earlier.at) < 1) {
      earlier.refs.push(...step.refs);
    } else {
      steps.push(step);
      latest.set(step.group, step);
    }
  }
  const lines = steps.flatMap((step) => {
    const sentence = step.describe(names([...new Set(step.refs)]), step.at);
    const [first, ...later] = isRoutine(step)
      ? steps.filter((other) => other.group === step.group && isRoutine(other))
      : [];
    if (later.length < 2) return [sentence];
    const repeated = { sentence, count: `${later.flatMap(({ refs }) => refs).length}`, time: later.at(-1)?.at ?? "" };
    return step === first ? [tr("run_repeated", repeated)] : [];
  });
  const count = lines.length - MAX_STEPS;
  return count > 0 ? [...lines.slice(0, MAX_STEPS), tr("run_more", { count: `${count}` })] : lines;
}
