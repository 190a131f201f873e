/// <reference lib="esnext.disposable" preserve="true" />
import type { Dump as LocalDump, ForecastQuestion, TextForm } from "./dump.js";
import type { HashOptions, LoadOptions, ScenarioFiles, ScenarioOptions } from "./api.js";
import type { DumpInput, ScenarioInput } from "./input.js";
import type { Language, Order, Version } from "./question.js";
import type { Simulation as LocalSimulation, RunEnd, RunOptions, SimulationOptions } from "./simulation.js";
import type { LongCall } from "./slices.js";
import type * as types from "./types.js";
export type { HashOptions, LoadOptions, ScenarioFiles, ScenarioOptions } from "./api.js";
export type { ForecastQuestion, TextForm } from "./dump.js";
export { type ErrorCode, InputError, KubeloupeError, ModuleError, OptionError, type Place, RejectedError, StoppedError, TargetError, } from "./errors.js";
export type { AnyObject, Data, DumpInput, NamedData, ScenarioInput } from "./input.js";
export type { Language, Order, Version } from "./question.js";
export type { RunEnd, RunOptions, SimulationOptions } from "./simulation.js";
export type { LongCall, Progress } from "./slices.js";
export type * from "./types.js";
/** Starts the engine before it is needed. Its module is looked for beside the worker's own file, or at this address. */
export declare function init(source?: string | URL | BufferSource | WebAssembly.Module): Promise<void>;
/** The same for the parser of YAML. */
export declare function initYaml(source?: string | URL | BufferSource | WebAssembly.Module): Promise<void>;
/** Ends the worker and everything in it; calls that are under way are rejected. The next call starts another one. */
export declare function terminate(): void;
/** Reads what kubectl prints, or objects, to be asked and simulated. */
export declare function load(input: DumpInput, options?: LoadOptions): Promise<Dump>;
/** Asks once what the deletion of objects does. */
export declare function forecast(input: DumpInput | Dump, question: ForecastQuestion & LoadOptions & TextForm): Promise<string>;
export declare function forecast(input: DumpInput | Dump, question: ForecastQuestion & LoadOptions): Promise<types.ForecastReport>;
/** Looks once for what is wrong. */
export declare function diagnose(input: DumpInput | Dump, options: LoadOptions & TextForm): Promise<string>;
export declare function diagnose(input: DumpInput | Dump, options?: LoadOptions): Promise<types.Diagnosis>;
/** The pod-template-hash of every object that has a pod template. */
export declare function podTemplateHash(input: DumpInput, options?: HashOptions): Promise<types.HashReport>;
/** Runs a scenario to its end, and checks what it expects. */
export declare function run(scenario: ScenarioInput, options?: ScenarioOptions): Promise<types.ScenarioResult>;
/** A simulation that begins with a scenario. */
export declare function simulate(scenario: ScenarioInput, options?: Version & Order & ScenarioFiles): Promise<Simulation>;
/** The files that a scenario names, which have to be given to run it. */
export declare function filesNeeded(scenario: ScenarioInput): Promise<readonly string[]>;
/** Something that stays in the worker. */
declare abstract class Remote {
    /** Gives the memory back. */
    free(): void;
    /** The same, for `using`. */
    [Symbol.dispose]: () => void;
    protected call<T>(method: string, ...args: readonly unknown[]): Promise<T>;
}
/** A dump that was read, in the worker. */
export declare class Dump extends Remote implements Asynchronous<LocalDump> {
    objects(): Promise<number>;
    remarks(): Promise<readonly string[]>;
    leftOut(): Promise<readonly types.LeftOut[]>;
    forecast(question: ForecastQuestion & TextForm): Promise<string>;
    forecast(question: ForecastQuestion): Promise<types.ForecastReport>;
    diagnose(question: LongCall & TextForm): Promise<string>;
    diagnose(question?: LongCall & {
        readonly lang?: Language | undefined;
    }): Promise<types.Diagnosis>;
    simulate(options?: SimulationOptions): Promise<Simulation>;
}
/** A simulation in the worker: the same as in the page, with a promise wherever something is returned. */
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
/** A class whose members have become methods that return promises; the compiler sees that none is missing. */
type Asynchronous<T> = {
    [Name in Exclude<keyof T, "free" | "diagnosed" | typeof Symbol.dispose>]: (...args: never[]) => Promise<unknown>;
};
