/// <reference lib="esnext.disposable" preserve="true" />
import type { Dump as LocalDump, Deletion, DiagnosisScope, DrainQuestion, TextForm } from "./dump.js";
import type { HashOptions, LoadOptions, ScenarioFiles, ScenarioOptions } from "./api.js";
import { type DumpInput, type ScenarioInput } from "./input.js";
import type { Language, Order, Version } from "./question.js";
import type { Simulation as LocalSimulation, RunEnd, RunOptions, SimulationOptions } from "./simulation.js";
import type { LongCall } from "./slices.js";
import type * as types from "./types.js";
export type { HashOptions, LoadOptions, ScenarioFiles, ScenarioOptions } from "./api.js";
export type { Deletion, DiagnosisScope, DrainQuestion, ForecastQuestion, ManifestQuestion, TextForm } from "./dump.js";
export { type ErrorCode, InputError, KubeloupeError, ModuleError, OptionError, type Place, RejectedError, StoppedError, TargetError, } from "./errors.js";
export type { AnyObject, Data, DumpInput, NamedData, NamedStream, ScenarioInput, StreamedData, TypedObject } from "./input.js";
export type { Language, Order, Version } from "./question.js";
export type { RunEnd, RunOptions, SimulationOptions } from "./simulation.js";
export type { LongCall, Progress } from "./slices.js";
export type * from "./types.js";
/** Loads the engine early. By default, its module is next to the worker script. */
export declare function init(source?: string | URL | BufferSource | WebAssembly.Module): Promise<void>;
/** Like `init`, for the YAML parser. It is a separate module that is otherwise loaded for the first YAML input. */
export declare function initYaml(source?: string | URL | BufferSource | WebAssembly.Module): Promise<void>;
/** Terminates the worker, frees its objects and rejects pending calls. The next call starts a new worker. */
export declare function terminate(): void;
/** Loads kubectl output or objects, for forecasts, diagnoses and simulations. */
export declare function load(input: DumpInput, options?: LoadOptions): Promise<Dump>;
/** Predicts the effects of a deletion. To query the same input repeatedly, use `load`. */
export declare function forecast(input: DumpInput | Dump, question: (Deletion | DrainQuestion) & LoadOptions & TextForm): Promise<string>;
export declare function forecast(input: DumpInput | Dump, question: (Deletion | DrainQuestion) & LoadOptions): Promise<types.ForecastReport>;
/** Finds stuck deletions and invalid owner references. To query the same input repeatedly, use `load`. */
export declare function diagnose(input: DumpInput | Dump, options: LoadOptions & DiagnosisScope & TextForm): Promise<string>;
export declare function diagnose(input: DumpInput | Dump, options?: LoadOptions & DiagnosisScope): Promise<types.Diagnosis>;
/** Computes the hash of each pod template, and finds the Kubernetes versions that produce a ReplicaSet's label. */
export declare function podTemplateHash(input: DumpInput, options?: HashOptions): Promise<types.HashReport>;
/** Runs a scenario and checks its expected results. */
export declare function run(scenario: ScenarioInput, options?: ScenarioOptions): Promise<types.ScenarioResult>;
/** Starts a simulation from a scenario. Its actions are applied at their scheduled times. */
export declare function simulate(scenario: ScenarioInput, options?: Version & Order & ScenarioFiles): Promise<Simulation>;
/** Lists the files that a scenario refers to. Pass their contents in the `files` option. */
export declare function filesNeeded(scenario: ScenarioInput): Promise<readonly string[]>;
/** A handle to an object in the worker. */
declare abstract class Remote {
    /** Releases the memory. The object cannot be used afterwards. */
    free(): void;
    /** Calls `free()` at the end of a `using` scope. */
    [Symbol.dispose]: () => void;
    protected call<T>(method: string, ...args: readonly unknown[]): Promise<T>;
}
/** A `Dump` in the worker. Its properties are methods that return promises. */
export declare class Dump extends Remote implements Asynchronous<LocalDump> {
    objects(): Promise<number>;
    remarks(): Promise<readonly string[]>;
    leftOut(): Promise<readonly types.LeftOut[]>;
    forecast(question: (Deletion | DrainQuestion) & TextForm): Promise<string>;
    forecast(question: Deletion | DrainQuestion): Promise<types.ForecastReport>;
    diagnose(question: LongCall & DiagnosisScope & TextForm): Promise<string>;
    diagnose(question?: LongCall & DiagnosisScope & {
        readonly lang?: Language | undefined;
    }): Promise<types.Diagnosis>;
    simulate(options?: SimulationOptions): Promise<Simulation>;
}
/** A `Simulation` in the worker. Its properties are methods, and its methods return promises. */
export declare class Simulation extends Remote implements Asynchronous<LocalSimulation> {
    title(): Promise<string>;
    kubernetes(): Promise<string>;
    remarks(): Promise<readonly string[]>;
    position(): Promise<number>;
    length(): Promise<number>;
    time(): Promise<string>;
    isAtRest(): Promise<boolean>;
    enabled(): Promise<readonly types.Action[]>;
    apply(action: types.Action | string | types.Request): Promise<types.Step>;
    step(): Promise<types.Step | undefined>;
    run(options?: RunOptions): Promise<RunEnd>;
    seek(step: number): Promise<void>;
    fork(step?: number): Promise<Simulation>;
    objects(): Promise<readonly types.KubernetesObject[]>;
    object(ref: string): Promise<types.KubernetesObject | undefined>;
    queues(): Promise<readonly types.Queue[]>;
    graph(): Promise<readonly types.GraphNode[]>;
    absentOwners(): Promise<readonly types.ObjectIdentity[]>;
    informers(): Promise<readonly types.InformerState[]>;
    zones(): Promise<readonly types.ZoneView[]>;
    nodes(): Promise<readonly types.NodeView[]>;
    evictions(): Promise<readonly types.Eviction[]>;
    expectations(): Promise<readonly types.ExpectationsRecord[]>;
    metrics(): Promise<types.Metrics>;
    calls(): Promise<readonly types.CallResult[]>;
    events(): Promise<readonly types.EventResult[]>;
    nextDue(): Promise<types.NextDue | undefined>;
    digest(): Promise<string>;
}
/** Requires an asynchronous method for each public member of `T`. */
type Asynchronous<T> = {
    [Name in Exclude<keyof T, "free" | "diagnosed" | "withForecast" | typeof Symbol.dispose>]: (...args: never[]) => Promise<unknown>;
};
