/// <reference lib="esnext.disposable" preserve="true" />
import { type DumpInput } from "./input.js";
import { type Language } from "./question.js";
import { Simulation, type SimulationOptions } from "./simulation.js";
import { type LongCall } from "./slices.js";
import type { Cascade, Diagnosis, ForecastReport, LeftOut } from "./types.js";
/** The deletion to forecast. */
export interface ForecastQuestion extends LongCall {
    /** The objects to delete, in order, as `KIND[.GROUP]/[NAMESPACE/]NAME`. Short names such as `deploy` work. */
    readonly delete: string | readonly string[];
    /** A label selector, as for `kubectl -l`. With it, `delete` names kinds, such as `deploy,svc` or `all`. */
    readonly selector?: string | undefined;
    /** Manifests whose objects are deleted, as for `kubectl delete -f`, or the output of `kubectl apply --prune --dry-run`. */
    readonly manifests?: DumpInput | undefined;
    /** Forecasts `helm uninstall`. `manifests` is then the output of `helm get manifest`, and the only selection. */
    readonly helmUninstall?: boolean | undefined;
    /** Skip targets that do not exist. */
    readonly ignoreNotFound?: boolean | undefined;
    /** The default namespace of the targets. If unset, all namespaces are searched. */
    readonly namespace?: string | undefined;
    /** The cascading deletion policy. If unset, all policies are forecast. */
    readonly cascade?: Cascade | undefined;
    /** Custom kinds, as `KIND[.GROUP]`, whose deletion is known to be harmless. The report lists their objects. */
    readonly assumeHarmless?: readonly string[] | undefined;
    /** Limits that are known to do no harm, as in `summary.notSimulated[].accept`. A final `*` matches any text. */
    readonly accept?: readonly string[] | undefined;
}
/** The deletion of the objects in manifests. */
export interface ManifestQuestion extends Partial<ForecastQuestion> {
    readonly manifests: DumpInput;
}
/** The drain of Nodes, as with `kubectl drain --ignore-daemonsets --delete-emptydir-data`. It takes no deletion. */
export interface DrainQuestion extends Partial<ForecastQuestion> {
    /** The names of the Nodes. Each is drained once the previous drain has succeeded. */
    readonly drain: string | readonly string[];
    readonly drainFlags?: DrainFlags | undefined;
}
/** The flags of `kubectl drain`. `ignoreDaemonSets` and `deleteEmptyDirData` are true by default. */
export interface DrainFlags {
    readonly ignoreDaemonSets?: boolean | undefined;
    readonly deleteEmptyDirData?: boolean | undefined;
    readonly force?: boolean | undefined;
    readonly disableEviction?: boolean | undefined;
    /** In seconds. */
    readonly gracePeriod?: number | undefined;
    /** A duration such as `5m`. */
    readonly timeout?: string | undefined;
    readonly podSelector?: string | undefined;
    /** In seconds. kubectl does not wait for a pod whose `deletionTimestamp` is older than this. */
    readonly skipWaitForDeleteTimeout?: number | undefined;
}
/** The objects to delete: by name, by label or by manifest. */
export type Deletion = ForecastQuestion | ManifestQuestion;
/** The scope of a diagnosis. */
export interface DiagnosisScope {
    /** Limits the findings to this namespace and what its objects wait for. */
    readonly namespace?: string | undefined;
}
/** Requests a formatted report instead of data. */
export interface TextForm {
    /** A table for terminals, or Markdown for tickets. */
    readonly format: "text" | "markdown";
    /** The language of the report. */
    readonly lang?: Language | undefined;
}
/** A loaded snapshot of a cluster's objects. Call `free()` to release its WebAssembly memory. */
export declare class Dump {
    #private;
    private constructor();
    /** The number of objects. */
    get objects(): number;
    /** Assumptions and warnings about the input. */
    get remarks(): readonly string[];
    /** The parts of the input that were skipped. */
    get leftOut(): readonly LeftOut[];
    /** Predicts the effects of a deletion. Rejects with a `TargetError` if a target is missing or ambiguous. */
    forecast(question: (Deletion | DrainQuestion) & TextForm): Promise<string>;
    forecast(question: Deletion | DrainQuestion): Promise<ForecastReport>;
    /** Finds stuck deletions, pending garbage collection and invalid owner references. */
    diagnose(question: LongCall & DiagnosisScope & TextForm): Promise<string>;
    diagnose(question?: LongCall & DiagnosisScope & {
        readonly lang?: Language | undefined;
    }): Promise<Diagnosis>;
    /** Starts a simulation from these objects. This reads the input again; a stream is kept for that up to 64 MiB. */
    simulate(options?: SimulationOptions): Promise<Simulation>;
    /** Releases the memory. The dump cannot be used afterwards, but simulations started from it can. */
    free(): void;
    /** Calls `free()` at the end of a `using` scope. */
    [Symbol.dispose]: () => void;
}
