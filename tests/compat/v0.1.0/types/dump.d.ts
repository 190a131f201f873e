/// <reference lib="esnext.disposable" preserve="true" />
import { type Language } from "./question.js";
import { Simulation, type SimulationOptions } from "./simulation.js";
import { type LongCall } from "./slices.js";
import type { Cascade, Diagnosis, ForecastReport, LeftOut } from "./types.js";
/** What is asked of a dump: the deletion of these objects. */
export interface ForecastQuestion extends LongCall {
    /** The objects to delete, in order: `KIND[.GROUP]/[NAMESPACE/]NAME`, with kinds as kubectl takes them. */
    readonly delete: string | readonly string[];
    /** The namespace of objects that are named without one; otherwise they are looked for in all of them. */
    readonly namespace?: string | undefined;
    /** One policy instead of all of them. */
    readonly cascade?: Cascade | undefined;
}
/** The form in which people get a report. */
export interface TextForm {
    /** A table for terminals, or Markdown for tickets. */
    readonly format: "text" | "markdown";
    /** The language of its sentences. */
    readonly lang?: Language | undefined;
}
/** A dump that was read: objects of a cluster, ready to be asked. It holds memory of the engine until it is freed. */
export declare class Dump {
    #private;
    private constructor();
    /** How many objects there are. */
    get objects(): number;
    /** What the reader assumed, made up or left out, a sentence each. */
    get remarks(): readonly string[];
    /** What was in the input and is not among the objects. */
    get leftOut(): readonly LeftOut[];
    /** What the deletion of objects does, under one policy or all of them. */
    forecast(question: ForecastQuestion & TextForm): Promise<string>;
    forecast(question: ForecastQuestion): Promise<ForecastReport>;
    /** What is stuck, what will be deleted though nobody asks for it now, and which owner references are wrong. */
    diagnose(question: LongCall & TextForm): Promise<string>;
    diagnose(question?: LongCall & {
        readonly lang?: Language | undefined;
    }): Promise<Diagnosis>;
    /** A simulation that begins with these objects. */
    simulate(options?: SimulationOptions): Promise<Simulation>;
    /** Gives the memory back. The dump cannot be used afterwards; simulations that began with it can. */
    free(): void;
    /** The same, for `using`. */
    [Symbol.dispose]: () => void;
}
