/// <reference lib="esnext.disposable" preserve="true" />
import { type Order, type Version } from "./question.js";
import { type LongCall } from "./slices.js";
import type { Action, CallResult, EventResult, Eviction, ExpectationsRecord, GraphNode, InformerState, KubernetesObject, Metrics, NextDue, NodeView, ObjectIdentity, Queue, Request, Scenario, Step, ZoneView } from "./types.js";
/** How a simulation begins. Beside the order of its steps, everything that the head of a scenario file says. */
export interface SimulationOptions extends Version, Order, Pick<Scenario, "controllers" | "flags" | "latency" | "finalizers" | "kinds"> {
}
/** How far a run goes. */
export interface RunOptions extends LongCall {
    /** It stops at this time from the start, such as `90s`. */
    readonly until?: string | undefined;
    /** It takes no more than as many steps. */
    readonly maxSteps?: number | undefined;
}
/** How a run ended. */
export interface RunEnd {
    /** How many steps it took. */
    readonly steps: number;
    /** Virtual time. */
    readonly time: string;
    /** Nothing will ever change. */
    readonly atRest: boolean;
}
/**
 * A cluster that is stepped through, forwards and backwards. It is one line of steps: acting in the past forgets what came
 * after, and a fork keeps it. What its views return is plain data and stays as it is. It holds memory of the engine until
 * it is freed.
 */
export declare class Simulation {
    #private;
    private constructor();
    /** The title of the scenario. */
    get title(): string;
    /** The minor version that is simulated. */
    get kubernetes(): string;
    /** What the reader assumed, made up or left out, a sentence each. */
    get remarks(): readonly string[];
    /** How many steps were taken. */
    get position(): number;
    /** How many steps are known: after going back, more than were taken. */
    get length(): number;
    /** Virtual time since the start. */
    get time(): string;
    /** Whether nothing will ever change. */
    get isAtRest(): boolean;
    /** Every step that is possible now, in a fixed order. Requests and faults are always possible and are not listed. */
    enabled(): readonly Action[];
    /**
     * Takes a step: one of those that are possible, itself or its id; or a request or a fault as the actions of scenario files
     * are written. The id of a delivery with `drop` in place of `deliver` loses the event, and a refusal's reason behind the id
     * of a call is what the call is answered.
     */
    apply(action: Action | string | Request): Step;
    /** Takes the next step of the schedule or of the scenario's actions; `undefined` when there is none. */
    step(): Step | undefined;
    /** Takes steps until there is none, or as far as it is told. Aborted, it stays at the step that it has come to. */
    run({ until, maxSteps, ...call }?: RunOptions): Promise<RunEnd>;
    /** Goes to the state after as many steps, back or forth. */
    seek(step: number): void;
    /** A simulation of its own that has taken the first `step` steps of this one, all by default. */
    fork(step?: number): Simulation;
    /** What is stored. */
    objects(): readonly KubernetesObject[];
    /** The stored object that `ref` names: `Kind namespace/name`, `Kind name`, either with `#uid` behind it. */
    object(ref: string): KubernetesObject | undefined;
    /** The work queues of the controllers that run. */
    queues(): readonly Queue[];
    /** The garbage collector's graph. */
    graph(): readonly GraphNode[];
    /** The absent-owner cache, the most recent one first. */
    absentOwners(): readonly ObjectIdentity[];
    /** The informers of the controllers that run. */
    informers(): readonly InformerState[];
    /** The zones, where the node lifecycle controller runs. */
    zones(): readonly ZoneView[];
    /** The nodes, where a controller of nodes runs. */
    nodes(): readonly NodeView[];
    /** The pods that taint eviction will delete, the next one first. */
    evictions(): readonly Eviction[];
    /** What the ReplicaSet controller waits to see, where it runs. */
    expectations(): readonly ExpectationsRecord[];
    /** What the controllers' metrics say. */
    metrics(): Metrics;
    /** Every request up to now, in order. */
    calls(): readonly CallResult[];
    /** Every Event that a controller has recorded up to now. */
    events(): readonly EventResult[];
    /** The next thing that becomes due, and why. */
    nextDue(): NextDue | undefined;
    /** The digest of the whole state: equal states have equal digests on every machine. */
    digest(): string;
    /** Gives the memory back. The simulation cannot be used afterwards. */
    free(): void;
    /** The same, for `using`. */
    [Symbol.dispose]: () => void;
}
