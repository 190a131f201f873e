// What a deletion did, and how a forecast differs from that.
import { type KubeObject, refOf } from "./objects.ts";

export interface Outcome {
  /** `anyway` marks an object that was already stuck before the deletion. */
  objects: { ref: string; uid: string; fate: string; anyway?: boolean }[];
  created: { kind: string; namespace?: string; name: string }[];
}

export interface Recording extends Outcome {
  kubernetes: string;
  delete: string;
  cascade: string;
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

/** Converts the `objects` of a forecast. A `ref` is `Kind [namespace/]name[#uid]`. */
export function forecastOutcome(objects: Outcome["objects"]): Outcome {
  const created = objects
    .filter(({ fate }) => fate === "created")
    .map(({ ref }) => {
      const [, kind, namespace, name] = /^(\S+) (?:([^/]+)\/)?([^#]+)/.exec(ref) ?? [];
      if (!kind || !name) throw new Error(`The forecast has an invalid ref: ${ref}`);
      return { kind, namespace, name };
    });
  return { objects: objects.filter(({ fate }) => fate !== "created" && !UNCHANGED.includes(fate)), created };
}

/** One line for each difference. Generated names vary, so created objects are only counted. */
export function differences(expected: Outcome, forecast: Outcome): string[] {
  const lines: string[] = [];
  const unmatched = new Map(forecast.objects.map((object) => [object.uid, object]));
  for (const { ref, uid, fate, anyway } of expected.objects) {
    const predicted = unmatched.get(uid)?.fate ?? "untouched";
    unmatched.delete(uid);
    const accepted = [fate];
    if (fate === "adopted" || fate === "released") accepted.push("changed");
    if (fate === "stuck" && anyway) accepted.push("untouched");
    if (!accepted.includes(predicted)) lines.push(`${ref}: expected ${fate}, forecast ${predicted}`);
  }
  for (const { ref, fate } of unmatched.values()) lines.push(`${ref}: expected untouched, forecast ${fate}`);

  const groups = ({ created }: Outcome) =>
    created.map(({ kind, namespace }) => (namespace ? `${kind} in ${namespace}` : kind));
  for (const group of new Set([...groups(expected), ...groups(forecast)])) {
    const [wanted, predicted] = [expected, forecast].map(
      (side) => groups(side).filter((each) => each === group).length,
    );
    if (wanted !== predicted) lines.push(`${group}: expected ${wanted} created, forecast ${predicted}`);
  }
  return lines;
}
