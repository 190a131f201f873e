// Removes from an exported scenario what a person would not have written.
import { isCrash } from "../crash.js";

export interface Manifest {
  apiVersion?: string;
  kind: string;
  metadata: {
    name: string;
    namespace?: string;
    uid?: string;
    finalizers?: string[];
    ownerReferences?: { uid: string; name: string; blockOwnerDeletion?: boolean }[];
    [field: string]: unknown;
  };
  [field: string]: unknown;
}

export interface Scenario {
  objects?: Manifest[];
  actions?: Record<string, unknown>[];
  kinds?: { kind: string; [field: string]: unknown }[];
  [field: string]: unknown;
}

type Change = (scenario: Scenario) => void;
type Fields = Record<string, unknown>;

const eachObject =
  (change: (object: Manifest) => void): Change =>
  ({ objects = [] }) => {
    for (const object of objects) change(object);
  };

/** Changes the value of each action's verb, such as `delete`. */
const eachTarget =
  (change: (target: Fields) => void): Change =>
  ({ actions = [] }) => {
    for (const { delete: deletion, patch, scale } of actions) change((deletion ?? patch ?? scale ?? {}) as Fields);
  };

const dropMetadata = (field: string) => eachObject(({ metadata }) => delete metadata[field]);

/** Each of these usually has no effect on a figure. The earlier of two alternatives is the shorter. */
const CHANGES: Change[] = [
  (scenario) => delete scenario.snapshot,
  (scenario) => delete scenario.controllers,
  (scenario) => {
    if (Array.isArray(scenario.controllers) && scenario.controllers.length > 6) scenario.controllers = ["*"];
  },
  ...["resourceVersion", "creationTimestamp", "generation", "generateName", "annotations"].map(dropMetadata),
  eachObject((object) => object.kind === "Pod" || delete object.status),
  eachObject(({ spec }) => {
    const fields = (spec ?? {}) as Fields;
    if (fields.terminationGracePeriodSeconds === 30) delete fields.terminationGracePeriodSeconds;
  }),
  shortenUids,
  ...[
    "env envFrom command args",
    "ports volumeMounts resources securityContext livenessProbe imagePullPolicy",
    "readinessProbe startupProbe lifecycle",
  ].map((fields) =>
    eachObject(({ spec }) => {
      const { containers = [] } = (spec as { template?: { spec?: { containers?: Fields[] } } })?.template?.spec ?? {};
      for (const container of containers) for (const field of fields.split(" ")) delete container[field];
    }),
  ),
  eachTarget((target) => delete target.apiVersion),
  ({ actions = [] }) => {
    for (const action of actions.filter(({ at }) => at === "0s")) delete action.at;
  },
  ({ actions = [] }) => {
    for (const action of actions) delete action.afterSteps;
  },
  (scenario) => {
    const text = JSON.stringify([scenario.objects, scenario.actions]);
    scenario.kinds = scenario.kinds?.filter(({ kind }) => text.includes(JSON.stringify(kind)));
  },
  ({ kinds = [] }) => {
    for (const kind of kinds) for (const field of ["resource", "served"]) delete kind[field];
  },
  ({ kinds = [] }) => {
    for (const kind of kinds.filter(({ namespaced }) => namespaced)) delete kind.namespaced;
  },
];

/** Nobody wrote a dump's fields for this figure, so each stays only if it has an effect. */
function dumpChanges({ objects = [] }: Scenario): Change[] {
  const ofKind = (kind: string, change: (object: Manifest) => void) =>
    eachObject((object) => object.kind === kind && change(object));
  return [...new Set(objects.map(({ kind }) => kind))].flatMap((kind) => {
    const fields = new Set(objects.flatMap((object) => (object.kind === kind ? Object.keys(object.spec ?? {}) : [])));
    return [
      ...[...fields].map((field) => ofKind(kind, ({ spec }) => spec && delete (spec as Fields)[field])),
      ofKind(kind, ({ metadata }) => delete metadata.labels),
      // Without its status, kubectl would show a running Pod as Pending.
      ofKind(kind, (object) => kind === "Pod" || delete object.status),
    ];
  });
}

/** Only owners need a UID, and their name makes a readable one. */
function shortenUids({ objects = [] }: Scenario): void {
  const short = new Map<string, string>();
  for (const reference of objects.flatMap(({ metadata }) => metadata.ownerReferences ?? [])) {
    let uid = short.get(reference.uid) ?? (reference.uid.length <= 8 ? reference.uid : reference.name);
    for (let count = 2; !short.has(reference.uid) && [...short.values()].includes(uid); count++) {
      uid = `${reference.name}-${count}`;
    }
    short.set(reference.uid, uid);
    reference.uid = uid;
  }
  for (const { metadata } of objects) metadata.uid = short.get(metadata.uid ?? "");
}

function withChanges(scenario: Scenario, changes: Change[]): Scenario {
  const copy = structuredClone(scenario);
  for (const change of changes) change(copy);
  for (const field of ["kinds", "actions", "objects"] as const) if (copy[field]?.length === 0) delete copy[field];
  eachObject((object) => JSON.stringify(object.spec) === "{}" && delete object.spec)(copy);
  return copy;
}

/** Returns `undefined` if the simulator rejects the file that `run` gives it. */
export function attempt<T>(run: () => T): T | undefined {
  try {
    return run();
  } catch (error) {
    if (isCrash(error)) throw error;
    return undefined;
  }
}

/** Makes each change after which `observe` still sees the same run. It throws if the scenario itself is invalid. */
export function shorten(original: Scenario, observe: (scenario: Scenario) => string, isDump = false): Scenario {
  const expected = observe(original);
  const isSameRun = (scenario: Scenario) => attempt(() => observe(scenario)) === expected;
  // Halving the list takes few simulations, because most changes are harmless.
  const apply = (scenario: Scenario, changes: Change[]): Scenario => {
    const changed = withChanges(scenario, changes);
    if (JSON.stringify(changed) === JSON.stringify(scenario) || isSameRun(changed)) return changed;
    if (changes.length < 2) return scenario;
    const half = changes.length >> 1;
    return apply(apply(scenario, changes.slice(0, half)), changes.slice(half));
  };
  return apply(original, isDump ? [...CHANGES, ...dumpChanges(original)] : CHANGES);
}
