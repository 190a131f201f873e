/// <reference lib="esnext.disposable" preserve="true" />
import { type Order, type Version } from "./question.js";
import { type LongCall } from "./slices.js";
import type { Action, CallResult, EventResult, Eviction, ExpectationsRecord, GraphNode, InformerState, KubernetesObject, Metrics, NextDue, NodeView, ObjectIdentity, Queue, Request, Scenario, Step, ZoneView } from "./types.js";
/** Options for starting a simulation. They mean the same as in a scenario file. */
export interface SimulationOptions extends Version, Order, Pick<Scenario, "controllers" | "snapshot" | "flags" | "latency" | "finalizers" | "kinds"> {
}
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
/**
 * A simulated cluster that can be stepped forwards and backwards.
 *
 * A different action at an earlier step discards the later steps; call `fork()` first to keep them. Methods return
 * plain data that later steps do not change. Call `free()` to release the WebAssembly memory.
 */
export declare class Simulation {
    #private;
    private constructor();
    /** The title of the scenario. */
    get title(): string;
    /** The minor version that is simulated. */
    get kubernetes(): string;
    /** Assumptions and warnings about the input. */
    get remarks(): readonly string[];
    /** The current position, in steps from the start. */
    get position(): number;
    /** The number of recorded steps. It exceeds `position` after seeking backwards. */
    get length(): number;
    /** Virtual time since the start. */
    get time(): string;
    /** Whether the cluster has reached a steady state and the scenario has no more actions. */
    get isAtRest(): boolean;
    /** The actions that are possible now, in a fixed order. Requests and faults are always possible and are not listed. */
    enabled(): readonly Action[];
    /**
     * Applies an action from `enabled()`, its id, or a request or fault in the format of scenario files.
     *
     * To lose a watch event, replace `deliver` with `drop` in its id. To fail an API call, append a space and a
     * `Reason` to its id. Throws a `RejectedError` if the action is not possible.
     */
    apply(action: Action | string | Request): Step;
    /** Takes the next step of the schedule or of the scenario's actions; `undefined` when there is none. */
    step(): Step | undefined;
    /** Runs until the scenario ends or a limit is reached. An aborted run keeps the steps that it has taken. */
    run(options?: RunOptions): Promise<RunEnd>;
    /** Moves backwards or forwards to the state after `step` steps. */
    seek(step: number): void;
    /** Copies the first `step` steps into an independent simulation. The default is the current position. */
    fork(step?: number): Simulation;
    /** The objects in the API server. */
    objects(): readonly KubernetesObject[];
    /** Looks up an object by `Kind namespace/name` or `Kind name`, optionally followed by `#uid`. A pod, claim or volume has `spec` and `status`. */
    object(ref: string): KubernetesObject | undefined;
    /** The work queues of the controllers that run. */
    queues(): readonly Queue[];
    /** The garbage collector's graph. */
    graph(): readonly GraphNode[];
    /** The absent-owner cache, the most recent one first. */
    absentOwners(): readonly ObjectIdentity[];
    /** The informers of the controllers that run. */
    informers(): readonly InformerState[];
    /** The zones. Empty unless the node lifecycle controller runs. */
    zones(): readonly ZoneView[];
    /** The nodes. Empty unless a node controller runs. */
    nodes(): readonly NodeView[];
    /** The scheduled taint-based evictions, earliest first. */
    evictions(): readonly Eviction[];
    /** The ReplicaSet controller's expectations: the Pod creations and deletions that it has yet to observe. */
    expectations(): readonly ExpectationsRecord[];
    /** The current controller metrics. */
    metrics(): Metrics;
    /** Every request up to now, in order. */
    calls(): readonly CallResult[];
    /** Every Event that a controller has recorded up to now. */
    events(): readonly EventResult[];
    /** The next timer to fire. */
    nextDue(): NextDue | undefined;
    /** A checksum that is the same on every platform. It omits some state, so different states can share a digest. */
    digest(): string;
    /** Releases the memory. The object cannot be used afterwards. */
    free(): void;
    /** Calls `free()` at the end of a `using` scope. */
    [Symbol.dispose]: () => void;
}
