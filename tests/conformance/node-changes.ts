// The changes that the node controllers make, as a cluster shows them and as a scenario's result lists them.
import type { KubeObject } from "./objects.ts";

export interface Change {
  /** The time since the last heartbeat of the nodes that stopped. */
  seconds: number;
  /** Such as `zone-b: Ready Unknown`. It names no node, because the order within a zone's queue is not defined. */
  what: string;
}

interface ScenarioResult {
  nodes?: { at: string; node: string; change: string; status?: string; taint?: string }[];
  calls: { at: string; by: string; verb: string; ref: string }[];
}

const zoneOf = (name: string) => /zone-[a-z](?=-\d)/.exec(name)?.[0];

/** The Ready status and taints of a Node, or the eviction of a Pod. */
function stateOf({ kind, metadata, spec, status }: KubeObject): string[] {
  if (kind === "Pod") return metadata.deletionTimestamp ? ["pod evicted"] : [];
  const taints = (spec?.taints ?? []).map(({ key, effect }) => `taint ${key}:${effect}`);
  return [`Ready ${status?.conditions?.find(({ type }) => type === "Ready")?.status}`, ...taints];
}

/** Returns a function that lists what has changed in `objects` since its previous call. */
export function changeDetector(objects: () => KubeObject[]): () => string[] {
  const snapshot = () => new Map(objects().map((object) => [object.metadata.name, stateOf(object)]));
  let previous = snapshot();
  return () => {
    const current = snapshot();
    const changes = [...current].flatMap(([name, after]) => {
      const before = previous.get(name) ?? [];
      const added = after.filter((each) => !before.includes(each));
      const removed = before.filter((each) => each.startsWith("taint") && !after.includes(each));
      return [...added, ...removed.map((taint) => `un${taint}`)].map((what) => `${zoneOf(name)}: ${what}`);
    });
    previous = current;
    return changes;
  };
}

export function simulatedChanges({ nodes = [], calls }: ScenarioResult, lastHeartbeat: number): Change[] {
  const change = (at: string, name: string, what: string) => ({
    seconds: Number.parseFloat(at) - lastHeartbeat,
    what: `${zoneOf(name)}: ${what}`,
  });
  const evictions = calls.filter(({ by, verb }) => by === "tainteviction" && verb === "delete");
  return [
    ...nodes.map((each) =>
      change(each.at, each.node, each.taint ? `${each.change} ${each.taint}` : `Ready ${each.status}`),
    ),
    ...evictions.map(({ at, ref }) => change(at, ref, "pod evicted")),
  ];
}

const sorted = (changes: Change[]) => changes.toSorted((a, b) => a.what.localeCompare(b.what) || a.seconds - b.seconds);

/** The largest difference in time between matching changes, or infinity if the changes themselves differ. */
export function largestDifference(real: Change[], simulated: Change[]): number {
  if (real.length !== simulated.length) return Number.POSITIVE_INFINITY;
  const others = sorted(simulated);
  const differences = sorted(real).map(({ what, seconds }, index) => {
    const other = others[index];
    return other?.what === what ? Math.abs(other.seconds - seconds) : Number.POSITIVE_INFINITY;
  });
  return Math.max(0, ...differences);
}

export function listChanges(changes: Change[]): string {
  return sorted(changes)
    .map(({ seconds, what }) => `  ${seconds.toFixed(1).padStart(6)}s  ${what}`)
    .join("\n");
}
