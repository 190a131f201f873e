import { Dump, type ForecastQuestion, type TextForm } from "./dump.js";
import { type Data, type DumpInput, type ScenarioInput } from "./input.js";
import { type Language, type Order, type Version } from "./question.js";
import { type Simulation, type SimulationOptions } from "./simulation.js";
import { type LongCall } from "./slices.js";
import type { Diagnosis, ForecastReport, HashReport, ScenarioResult } from "./types.js";
/** How a dump is read. */
export interface LoadOptions extends SimulationOptions, LongCall {
}
/** The files that a scenario names, under the names by which it calls them. */
export interface ScenarioFiles {
    readonly files?: Readonly<Record<string, Data>> | undefined;
}
/** How a scenario is run. */
export interface ScenarioOptions extends Version, Order, ScenarioFiles, LongCall {
    /** Every step is told with its effects. */
    readonly trace?: boolean | undefined;
}
/** How templates are hashed. */
export interface HashOptions {
    /** The version of the controller-manager, such as `1.37`, or `all`. */
    readonly kubernetes?: string | undefined;
    /** The collisionCount, instead of that in the object's status. */
    readonly collisionCount?: number | undefined;
    /** What each field contributes, and what tells two templates or two versions apart. */
    readonly explain?: boolean | undefined;
    /** The language of sentences. */
    readonly lang?: Language | undefined;
}
/** What the package can do. */
export interface Api {
    load(input: DumpInput, options?: LoadOptions): Promise<Dump>;
    forecast(input: DumpInput | Dump, question: ForecastQuestion & LoadOptions & TextForm): Promise<string>;
    forecast(input: DumpInput | Dump, question: ForecastQuestion & LoadOptions): Promise<ForecastReport>;
    diagnose(input: DumpInput | Dump, options: LoadOptions & TextForm): Promise<string>;
    diagnose(input: DumpInput | Dump, options?: LoadOptions): Promise<Diagnosis>;
    podTemplateHash(input: DumpInput, options?: HashOptions): Promise<HashReport>;
    run(scenario: ScenarioInput, options?: ScenarioOptions): Promise<ScenarioResult>;
    simulate(scenario: ScenarioInput, options?: Version & Order & ScenarioFiles): Promise<Simulation>;
    filesNeeded(scenario: ScenarioInput): Promise<readonly string[]>;
}
