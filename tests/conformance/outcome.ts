// What a deletion did, and how a forecast differs from that.
import type { NextPod } from "./admission.ts";
import { type KubeObject, refOf } from "./objects.ts";

export interface Outcome {
  /** `anyway` marks an object that was already stuck before the deletion. */
  objects: { ref: string; uid: string; fate: string; anyway?: boolean }[];
  created: { kind: string; namespace?: string; name: string }[];
}

export interface Question {
  kubernetes: string;
  delete: string;
  cascade: string;
}

export interface Recording extends Question, Outcome {
  /** The API server's message, if it refused the deletion. */
  refusal?: string;
  nextPods: { before: NextPod[]; after: NextPod[] };
}

/** Forecast fates which state that an object stays as it is. */
const UNCHANGED = ["untouched", "kept", "uncollectable"];

function fateOf(before: KubeObject, after: KubeObject | undefined): string | undefined {
  if (!after) return "deleted";
  if (after.metadata.deletionTimestamp) return "stuck";
  const owners = ({ metadata }: KubeObject) => (metadata.ownerReferences ?? []).map(({ uid }) => uid);
  if (owners(after).some((uid) => !owners(before).includes(uid))) return "adopted";
  if (owners(after).length < owners(before).length) return "orphaned";
  if (before.status?.phase !== after.status?.phase) return after.status?.phase === "Released" ? "released" : "changed";
  return before.metadata.finalizers?.join() === after.metadata.finalizers?.join() ? undefined : "changed";
}

export function outcomeOf(before: KubeObject[], after: KubeObject[]): Outcome {
  const unmatched = new Map(after.map((object) => [object.metadata.uid, object]));
  const objects: Outcome["objects"] = [];
  for (const object of before) {
    const { uid, deletionTimestamp } = object.metadata;
    const fate = fateOf(object, unmatched.get(uid));
    unmatched.delete(uid);
    if (fate) objects.push({ ref: refOf(object), uid, fate, anyway: fate === "stuck" && Boolean(deletionTimestamp) });
  }
  const created = [...unmatched.values()].map(({ kind, metadata: { namespace, name } }) => ({ kind, namespace, name }));
  return { objects, created };
}

/** A `ref` is `Kind [namespace/]name[#uid]`. */
export function parseRef(ref: string): Outcome["created"][number] {
  const [, kind, namespace, name] = /^(\S+) (?:([^/]+)\/)?([^#]+)/.exec(ref) ?? [];
  if (!kind || !name) throw new Error(`The forecast has an invalid ref: ${ref}`);
  return { kind, namespace, name };
}

/** Converts the `objects` of a forecast. */
export function forecastOutcome(objects: Outcome["objects"]): Outcome {
  const created = objects.filter(({ fate }) => fate === "created").map(({ ref }) => parseRef(ref));
  return { objects: objects.filter(({ fate }) => fate !== "created" && !UNCHANGED.includes(fate)), created };
}

export interface Difference {
  aspect: "fate" | "created" | "admission";
  kind: string;
  namespace?: string;
  realFate?: string;
  text: string;
}

function fateDifference(ref: string, realFate: string, predicted: string): Difference {
  return { ...parseRef(ref), aspect: "fate", realFate, text: `${ref}: expected ${realFate}, forecast ${predicted}` };
}

/** Generated names vary, so created objects are only counted. */
export function differences(expected: Outcome, forecast: Outcome): Difference[] {
  const found: Difference[] = [];
  const unmatched = new Map(forecast.objects.map((object) => [object.uid, object]));
  for (const { ref, uid, fate, anyway } of expected.objects) {
    const predicted = unmatched.get(uid)?.fate ?? "untouched";
    unmatched.delete(uid);
    const accepted = [fate];
    if (fate === "adopted" || fate === "released") accepted.push("changed");
    if (fate === "stuck" && anyway) accepted.push("untouched");
    if (!accepted.includes(predicted)) found.push(fateDifference(ref, fate, predicted));
  }
  for (const { ref, fate } of unmatched.values()) found.push(fateDifference(ref, "untouched", fate));

  const groupOf = ({ kind, namespace }: Outcome["created"][number]) => (namespace ? `${kind} in ${namespace}` : kind);
  const groups = new Map([...expected.created, ...forecast.created].map((object) => [groupOf(object), object]));
  for (const [group, { kind, namespace }] of groups) {
    const [wanted, predicted] = [expected, forecast].map(
      ({ created }) => created.filter((object) => groupOf(object) === group).length,
    );
    const text = `${group}: expected ${wanted} created, forecast ${predicted}`;
    if (wanted !== predicted) found.push({ aspect: "created", kind, namespace, text });
  }
  return found;
}
