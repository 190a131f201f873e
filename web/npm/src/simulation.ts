/// <reference lib="esnext.disposable" preserve="true" />
import * as messages from "../dist/locales/messages.js";
import type { SimulationHandle } from "../dist/wasm/engine.js";
import { disposable, release } from "./disposable.js";
import { type Bindings, using } from "./host.js";
import { type Source, bytesOf, handed } from "./input.js";
import { LONG_CALL, RUN } from "./option-names.js";
import { reportUnknown } from "./options.js";
import { type Order, type Version, asked } from "./question.js";
import { type LongCall, inSlices } from "./slices.js";
import type {
  Action,
  CallResult,
  EventResult,
  Eviction,
  ExpectationsRecord,
  GraphNode,
  InformerState,
  KubernetesObject,
  Metrics,
  NextDue,
  NodeView,
  ObjectIdentity,
  Queue,
  RequestInput,
  Scenario,
  Step,
  WorkloadReport,
  ZoneLabels,
  ZoneView,
} from "./types.js";
import { withZoneLabels } from "./zone-labels.js";

/** Options for starting a simulation. They mean the same as in a scenario file, but `snapshot: false` selects a listed start. */
export interface SimulationOptions
  extends Version,
    Order,
    Pick<Scenario, "controllers" | "snapshot" | "flags" | "latency" | "finalizers" | "kinds"> {}

/** Limits for `Simulation.run`. */
export interface RunOptions extends LongCall {
  /** The virtual time at which to stop, such as `90s`. */
  readonly until?: string | undefined;
  /** The maximum number of steps. */
  readonly maxSteps?: number | undefined;
}

/** The result of `Simulation.run`. */
export interface RunEnd {
  /** The number of steps in this run. */
  readonly steps: number;
  /** Virtual time. */
  readonly time: string;
  /** Whether the cluster has reached a steady state. */
  readonly atRest: boolean;
}

/** What views there are, and what they hold. */
interface Views {
  enabled: readonly Action[];
  objects: readonly KubernetesObject[];
  queues: readonly Queue[];
  graph: readonly GraphNode[];
  absentOwners: readonly ObjectIdentity[];
  informers: readonly InformerState[];
  metrics: Metrics;
  zones: readonly ZoneView[];
  nodes: readonly NodeView[];
  evictions: readonly Eviction[];
  expectations: readonly ExpectationsRecord[];
  nextDue: NextDue | null;
  calls: readonly CallResult[];
  events: readonly EventResult[];
}

/**
 * A simulated cluster that can be stepped forwards and backwards.
 *
 * A different action at an earlier step discards the later steps; call `fork()` first to keep them. Methods return
 * plain data that later steps do not change. Call `free()` to release the WebAssembly memory.
 */
export class Simulation {
  readonly #engine: Bindings;
  readonly #handle: SimulationHandle;
  readonly #stepRemarks: readonly string[];

  private constructor(engine: Bindings, handle: SimulationHandle, stepRemarks: readonly string[]) {
    this.#engine = engine;
    this.#handle = handle;
    this.#stepRemarks = stepRemarks;
  }

  /** @internal */
  static of(engine: Bindings, handle: SimulationHandle, stepRemarks: readonly string[]): Simulation {
    return new Simulation(engine, handle, stepRemarks);
  }

  /** The title of the scenario. */
  get title(): string {
    return this.#with((handle) => handle.title());
  }

  /** The minor version that is simulated. */
  get kubernetes(): string {
    return this.#with((handle) => handle.kubernetes());
  }

  /** Assumptions and warnings about the input. */
  get remarks(): readonly string[] {
    const text = this.#with((handle) => handle.remarks());
    return [...(text === "" ? [] : text.split("\n")), ...this.#stepRemarks];
  }

  /** The current position, in steps from the start. */
  get position(): number {
    return this.#with((handle) => handle.position());
  }

  /** The number of recorded steps. It exceeds `position` after seeking backwards. */
  get length(): number {
    return this.#with((handle) => handle.length());
  }

  /** Virtual time since the start. */
  get time(): string {
    return this.#with((handle) => handle.time());
  }

  /** Whether the cluster has reached a steady state and the scenario has no more actions. */
  get isAtRest(): boolean {
    return this.#with((handle) => handle.isAtRest());
  }

  /** The actions that are possible now, in a fixed order. Requests and faults are always possible and are not listed. */
  enabled(): readonly Action[] {
    return this.#view("enabled");
  }

  /**
   * Applies an action from `enabled()`, its id, or a request or fault in the format of scenario files.
   *
   * To lose a watch event, replace `deliver` with `drop` in its id. To fail an API call, append a space and a
   * `Reason` to its id. Throws a `RejectedError` if the action is not possible.
   *
   * A request is applied now, so its `at` only causes a warning. To wait, call `run` with `until` first.
   *
   * A fault of several nodes of a zone takes one step for each node, and the last step is returned.
   */
  apply(action: Action | string | RequestInput): Step {
    const id = typeof action === "string" ? action : "id" in action ? action.id : undefined;
    if (id === undefined && Reflect.get(action as RequestInput, "at") !== undefined) console.warn(messages.api_at_ignored("en"));
    return this.#with((handle) => (id === undefined ? handle.requestValue(JSON.stringify(action)) : handle.applyValue(id)));
  }

  /** Takes the next step of the schedule or of the scenario's actions; `undefined` when there is none. */
  step(): Step | undefined {
    return this.#with((handle) => handle.stepValue()) ?? undefined;
  }

  /** Runs until the scenario ends or a limit is reached. An aborted run keeps the steps that it has taken. */
  async run(options: RunOptions = {}): Promise<RunEnd> {
    reportUnknown("Simulation.run", options, RUN, LONG_CALL);
    const { until, maxSteps = Infinity, ...call } = options;
    const start = this.position;
    const done = () => this.#with((handle) => handle.position()) - start;
    await inSlices(
      (budget) => {
        const steps = Math.min(budget, maxSteps - done());
        return steps < 1 || this.#with((handle) => handle.advance(steps, until));
      },
      call,
      () => ({ phase: "running", steps: done(), time: this.time }),
    );
    return { steps: done(), time: this.time, atRest: this.isAtRest };
  }

  /** Moves backwards or forwards to the state after `step` steps. */
  seek(step: number): void {
    this.#with((handle) => handle.seek(index(step)));
  }

  /** Copies the first `step` steps into an independent simulation. The default is the current position. */
  fork(step: number = this.position): Simulation {
    return new Simulation(this.#engine, this.#with((handle) => handle.fork(index(step))), this.#stepRemarks);
  }

  /** The objects in the API server. */
  objects(): readonly KubernetesObject[] {
    return this.#view("objects");
  }

  /** Looks up an object by `Kind namespace/name` or `Kind name`, optionally followed by `#uid`. A pod, claim or volume has `spec` and `status`. */
  object(ref: string): KubernetesObject | undefined {
    return this.#with((handle) => handle.objectValue(ref)) ?? undefined;
  }

  /** The work queues of the controllers that run. */
  queues(): readonly Queue[] {
    return this.#view("queues");
  }

  /** The garbage collector's graph. */
  graph(): readonly GraphNode[] {
    return this.#view("graph");
  }

  /** The absent-owner cache, the most recent one first. */
  absentOwners(): readonly ObjectIdentity[] {
    return this.#view("absentOwners");
  }

  /** The informers of the controllers that run. */
  informers(): readonly InformerState[] {
    return this.#view("informers");
  }

  /** The zones. Empty until the node lifecycle controller has seen the nodes, which takes the first steps. */
  zones(): readonly (ZoneView & ZoneLabels)[] {
    return this.#view("zones").map(withZoneLabels);
  }

  /** What node failures and drains have done to each workload up to now, with the worst first. Empty before the first. */
  workloads(): readonly WorkloadReport[] {
    return JSON.parse(this.#with((handle) => handle.workloads()));
  }

  /** What the results of `workloads()` assume. */
  workloadNotes(): readonly string[] {
    return this.#with((handle) => handle.workloadNotes());
  }

  /** The nodes. Empty unless a node controller runs. */
  nodes(): readonly NodeView[] {
    return this.#view("nodes");
  }

  /** The scheduled taint-based evictions, earliest first. */
  evictions(): readonly Eviction[] {
    return this.#view("evictions");
  }

  /** The ReplicaSet controller's expectations: the Pod creations and deletions that it has yet to observe. */
  expectations(): readonly ExpectationsRecord[] {
    return this.#view("expectations");
  }

  /** The current controller metrics. */
  metrics(): Metrics {
    return this.#view("metrics");
  }

  /** Every request up to now, in order. */
  calls(): readonly CallResult[] {
    return this.#view("calls");
  }

  /** Every Event that a controller has recorded up to now. */
  events(): readonly EventResult[] {
    return this.#view("events");
  }

  /** The next timer to fire. */
  nextDue(): NextDue | undefined {
    return this.#view("nextDue") ?? undefined;
  }

  /** A checksum that is the same on every platform. It omits some state, so different states can share a digest. */
  digest(): string {
    return this.#with((handle) => handle.digest());
  }

  /** Releases the memory. The object cannot be used afterwards. */
  free(): void {
    release(this.#handle);
  }

  /** Calls `free()` at the end of a `using` scope. */
  declare [Symbol.dispose]: () => void;

  #view<Name extends keyof Views>(name: Name): Views[Name] {
    return this.#with((handle) => handle.viewValue(name));
  }

  #with<T>(work: (handle: SimulationHandle) => T): T {
    return using(this.#engine, () => work(this.#handle));
  }
}

disposable(Simulation.prototype);

/** A step's number as the engine takes it. Whatever is none is beyond every history. */
function index(step: number): number {
  return Number.isInteger(step) && step >= 0 && step < 2 ** 32 ? step : 2 ** 32 - 1;
}

/**
 * A simulation of dumps, which are the files of a scenario without anything else.
 * @internal
 */
export function simulationOf(engine: Bindings, dumps: readonly Source[], options: SimulationOptions): Simulation {
  const { controllers, snapshot = true, flags, latency, finalizers, kinds } = options;
  // Names may be the same: the scenario calls them by numbers.
  const files = dumps.map((source, number) => ({ ...source, name: `${number}` }));
  const scenario = {
    kubeloupe: "v2",
    ...(snapshot ? { snapshot } : { start: "listed" }),
    controllers,
    flags,
    latency,
    finalizers,
    kinds,
    files: files.map(({ name }) => name),
  };
  return begun(engine, { name: "options", bytes: bytesOf(JSON.stringify(scenario)), found: false }, files, options);
}

/**
 * A simulation of a scenario.
 * @internal
 */
export function begun(engine: Bindings, scenario: Source, files: readonly Source[], options: Version & Order, stepRemarks: readonly string[] = []): Simulation {
  return using(engine, () => {
    const question = asked(engine, options, options);
    const sources = handed(engine, files);
    try {
      return Simulation.of(engine, new engine.SimulationHandle(scenario.name, scenario.bytes, sources, question), stepRemarks);
    } finally {
      release(sources, question);
    }
  });
}
