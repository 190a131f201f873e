import { Dump, type Deletion, type DiagnosisScope, type DrainQuestion, type TextForm } from "./dump.js";
import { type Data, type DumpInput, type ScenarioInput } from "./input.js";
import { type Language, type Order, type Version } from "./question.js";
import { type Simulation, type SimulationOptions } from "./simulation.js";
import { type LongCall } from "./slices.js";
import type { Diagnosis, ForecastReport, HashReport, ScenarioResult } from "./types.js";
/** Options for loading a dump. */
export interface LoadOptions extends SimulationOptions, LongCall {
    /** The time at which the dump was taken, in RFC 3339 format. By default it is the dump's newest timestamp. */
    readonly now?: string | undefined;
    /** The namespace of objects that have none, as for `kubectl apply -n`. `Dump.simulate` always uses `default`. */
    readonly namespace?: string | undefined;
}
/** The contents of the files that a scenario lists under `files`, by name. */
export interface ScenarioFiles {
    readonly files?: Readonly<Record<string, Data>> | undefined;
}
/** Options for running a scenario. */
export interface ScenarioOptions extends Version, Order, ScenarioFiles, LongCall {
    /** Includes every step and its effects in the result. */
    readonly trace?: boolean | undefined;
}
/** Options for hashing pod templates. */
export interface HashOptions extends LongCall {
    /** The version of the controller-manager, such as `1.37`, or `all`. */
    readonly kubernetes?: string | undefined;
    /** Overrides the object's `status.collisionCount`. */
    readonly collisionCount?: number | undefined;
    /** Adds what each field contributes, and the differences between revisions, two templates or two versions. */
    readonly explain?: boolean | undefined;
    /** The language of messages. */
    readonly lang?: Language | undefined;
}
/** The functions that the package exports. */
export interface Api {
    load(input: DumpInput, options?: LoadOptions): Promise<Dump>;
    forecast(input: DumpInput | Dump, question: (Deletion | DrainQuestion) & LoadOptions & TextForm): Promise<string>;
    forecast(input: DumpInput | Dump, question: (Deletion | DrainQuestion) & LoadOptions): Promise<ForecastReport>;
    diagnose(input: DumpInput | Dump, options: LoadOptions & DiagnosisScope & TextForm): Promise<string>;
    diagnose(input: DumpInput | Dump, options?: LoadOptions & DiagnosisScope): Promise<Diagnosis>;
    podTemplateHash(input: DumpInput, options?: HashOptions): Promise<HashReport>;
    run(scenario: ScenarioInput, options?: ScenarioOptions): Promise<ScenarioResult>;
    simulate(scenario: ScenarioInput, options?: Version & Order & ScenarioFiles): Promise<Simulation>;
    filesNeeded(scenario: ScenarioInput): Promise<readonly string[]>;
}
