// Plays one scenario on a real control plane, in its own namespace and zone.
import assert from "node:assert/strict";
import { setTimeout as sleep } from "node:timers/promises";
import { registerNodes } from "./cluster.ts";
import type { ControlPlane } from "./control-plane.ts";
import { manifest, node } from "./manifests.ts";
import { type KubeObject, refOf } from "./objects.ts";
import { waitFor } from "./processes.ts";
import { Sandbox } from "./sandbox.ts";

/** The kinds that are compared, with the paths of their collections. */
export const KINDS: Record<string, string> = {
  Node: "/api/v1/nodes",
  Pod: "/api/v1/namespaces/shop/pods",
  Job: "/apis/batch/v1/namespaces/shop/jobs",
  ReplicaSet: "/apis/apps/v1/namespaces/shop/replicasets",
  StatefulSet: "/apis/apps/v1/namespaces/shop/statefulsets",
};
const ZONE = "topology.kubernetes.io/zone";
/** A ReplicaSet deletes the newer of two Pods only if their ages differ by a factor of about two. */
const INITIAL_AGE_SECONDS = 60;
/** The time that real controllers get to react before the next action. */
const REACTION_SECONDS = 4;

interface Target {
  apiVersion?: string;
  kind: string;
  namespace?: string;
  name: string;
}

interface Action {
  at?: string | number;
  create?: KubeObject;
  delete?: Target;
  patch?: Target & { type?: string };
  fault?: { nodeOutage?: { node: string }; nodeRecovers?: { node: string } };
}

export interface Scenario {
  objects: KubeObject[];
  actions?: Action[];
}

export interface Checkpoint {
  seconds: number;
  state: string[];
}

/** Converts a scenario's duration, such as `1m30s`. */
export function seconds(duration: string | number = 0): number {
  if (typeof duration === "number") return duration;
  const units: Record<string, number> = { ns: 1e-9, us: 1e-6, ms: 1e-3, s: 1, m: 60, h: 3600 };
  const parts = [...duration.matchAll(/([\d.]+)([a-z]+)/g)];
  return parts.reduce((sum, [, amount, unit = ""]) => sum + Number(amount) * (units[unit] ?? Number.NaN), 0);
}

/** One line for each object. A Pod that is not in `initialUids` has no name, because most such names are random. */
export function describeState(objects: KubeObject[], initialUids: Set<string>): string[] {
  const compared = objects.filter(({ kind }) => Object.hasOwn(KINDS, kind));
  const lines = compared.map(({ kind, metadata: { name, uid, deletionTimestamp, ownerReferences = [] } }) => {
    const owners = ownerReferences.map(
      (owner) =>
        `owner ${owner.name}${owner.controller ? " controller" : ""}${owner.blockOwnerDeletion ? " blocking" : ""}`,
    );
    const subject = kind === "Pod" && !initialUids.has(uid) ? "new Pod" : `${kind} ${name}`;
    return [subject, ...(deletionTimestamp ? ["Terminating"] : []), ...owners].join(", ");
  });
  return lines.sort();
}

export class Replay {
  readonly #sandbox: Sandbox;
  /** The real UID for each one in the scenario. */
  readonly #uids = new Map<string, string>();
  #initialUids = new Set<string>();

  /** The scenario must use the namespace `shop`, and nodes named `node-N`. The first checkpoint is the start. */
  constructor(
    private readonly plane: ControlPlane,
    private readonly namespace: string,
    private readonly scenario: Scenario,
    readonly checkpoints: Checkpoint[],
  ) {
    this.#sandbox = new Sandbox(plane, namespace);
  }

  /** Creates the objects. Pods come first and without owners, so that their real controllers adopt them. */
  async setUp(): Promise<void> {
    await this.plane.create([manifest("v1", "Namespace", { name: this.namespace })]);
    await this.#sandbox.kubectl("wait", "--for=create", "serviceaccount/default", "--timeout=4m");
    const ofKind = (...kinds: string[]) => this.scenario.objects.filter(({ kind }) => kinds.includes(kind));
    const [firstNode = "node-1", ...otherNodes] = ofKind("Node").map(({ metadata }) => metadata.name);
    await this.#addNode(firstNode);
    for (const object of [...ofKind("Pod"), ...ofKind("Job", "ReplicaSet", "StatefulSet")]) await this.#create(object);
    for (const { metadata } of ofKind("Pod")) {
      const { name, ownerReferences } = this.#localize(metadata);
      if (ownerReferences?.some(({ controller }) => !controller)) {
        await this.#sandbox.patch(`pod/${name}`, { metadata: { ownerReferences } });
      }
    }
    // Each node gets the next Pod of a StatefulSet, as in the simulation.
    const podCount = this.checkpoints[0]?.state.filter((line) => line.startsWith("Pod ")).length ?? 0;
    for (const [index, name] of otherNodes.entries()) {
      await waitFor(`the Pods of ${this.namespace}`, async () => {
        const running = (await this.#list()).filter(({ status }) => status?.phase === "Running");
        return running.length >= Math.min(index + 1, podCount);
      });
      await this.#addNode(name);
    }
  }

  /** Performs the actions at their times, and throws at the first checkpoint that differs. */
  async play(): Promise<void> {
    await sleep(INITIAL_AGE_SECONDS * 1000);
    this.#initialUids = new Set((await this.#list()).map(({ metadata }) => metadata.uid));
    const checks = this.checkpoints.map((checkpoint) => ({
      at: checkpoint.seconds,
      run: () => this.#check(checkpoint),
    }));
    const actions = (this.scenario.actions ?? []).map((action) => ({
      at: seconds(action.at),
      run: () => this.#perform(action),
    }));
    let [previous, since] = [0, Date.now()];
    for (const { at, run } of [...checks, ...actions].sort((a, b) => a.at - b.at)) {
      if (at > previous)
        await sleep(Math.max(0, since + Math.max(at - previous, REACTION_SECONDS) * 1000 - Date.now()));
      [previous, since] = [at, Date.now()];
      await run();
    }
  }

  async #check({ seconds, state }: Checkpoint): Promise<void> {
    const real = describeState(await this.#list(), this.#initialUids);
    const renamed = real.map((line) => line.replace(`${this.namespace}-`, ""));
    assert.deepEqual(
      renamed,
      state,
      `At ${seconds} s\nreal:      ${renamed.join("; ")}\nsimulated: ${state.join("; ")}`,
    );
  }

  async #perform(action: Action): Promise<void> {
    const { delete: deletion, patch, fault } = this.#localize(action);
    if (action.create) {
      await this.#create(action.create);
    } else if (deletion) {
      // kubectl's own flags cannot leave out the propagation policy.
      const { apiVersion, kind, namespace, name, ...options } = deletion;
      const path = `${KINDS[kind]?.replace("shop", this.namespace)}/${name}`;
      await this.plane.kubectl(["delete", "--raw", path, "-f", "-"], { input: JSON.stringify(options) });
    } else if (patch) {
      const { apiVersion, kind, namespace, name, type = "merge", ...body } = patch;
      await this.#sandbox.kubectl("patch", kind, name, `--type=${type}`, "-p", JSON.stringify(body));
    } else if (fault?.nodeOutage) {
      new Sandbox(this.plane, fault.nodeOutage.node).stopKubelet();
    } else if (fault?.nodeRecovers) {
      await new Sandbox(this.plane, fault.nodeRecovers.node).startKubelet();
    } else {
      throw new Error(`Cannot replay ${JSON.stringify(action)}.`);
    }
  }

  async #addNode(name: string): Promise<void> {
    const labels = { [ZONE]: this.namespace };
    await registerNodes(this.plane, [node(this.#localize(name), await this.plane.version(), labels, [])]);
  }

  async #create(object: KubeObject): Promise<void> {
    const { status, metadata, ...fields } = this.#localize(object);
    const { uid, ownerReferences, ...newMetadata } = metadata;
    const [created] = await this.plane.create([{ ...fields, metadata: newMetadata }]);
    assert.ok(created, `${refOf(object)} was not created.`);
    if (uid) this.#uids.set(uid, created.metadata.uid);
  }

  /** Substitutes names and UIDs. Each Pod takes its whole grace period, and is scheduled alone on a node of the zone. */
  #localize<T>(value: T): T {
    const alone = { topologyKey: "kubernetes.io/hostname", labelSelector: {} };
    const placement = {
      nodeSelector: { [ZONE]: this.namespace },
      affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [alone] } },
    };
    return JSON.parse(JSON.stringify(value), (key, field) => {
      if (key === "namespace") return this.namespace;
      if (key === "uid") return this.#uids.get(field) ?? field;
      if (key === "containers") return field.map((container: object) => ({ ...container, command: ["sleep"] }));
      if (field?.containers) return { ...field, ...placement };
      return typeof field === "string" && /^node-\d+$/.test(field) ? `${this.namespace}-${field}` : field;
    });
  }

  /** The compared objects. Nodes count only if the scenario lists any. */
  async #list(): Promise<KubeObject[]> {
    const { items } = JSON.parse(await this.#sandbox.kubectl("get", Object.keys(KINDS).join(), "-o", "json"));
    const hasNodes = this.scenario.objects.some(({ kind }) => kind === "Node");
    return items.filter(
      ({ kind, metadata }: KubeObject) => kind !== "Node" || (hasNodes && metadata.labels?.[ZONE] === this.namespace),
    );
  }
}
