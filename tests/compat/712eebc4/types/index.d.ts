import { type Api } from "./api.js";
import type { ModuleSource } from "./loader.js";
export * from "./public.js";
/**
 * Loads the engine early, or from a custom location. Other functions load it on demand, so importing the package
 * has no side effects. After a success, further calls do nothing; after a failure, they retry.
 */
export declare function init(source?: ModuleSource): Promise<void>;
/** Like `init`, for the YAML parser. It is a separate module that is otherwise loaded for the first YAML input. */
export declare function initYaml(source?: ModuleSource): Promise<void>;
/** Loads kubectl output or objects, for forecasts, diagnoses and simulations. */
export declare const load: Api["load"];
/** Predicts the effects of a deletion. To query the same input repeatedly, use `load`. */
export declare const forecast: Api["forecast"];
/** Finds stuck deletions and invalid owner references. To query the same input repeatedly, use `load`. */
export declare const diagnose: Api["diagnose"];
/** Computes the hash of each pod template, and finds the Kubernetes versions that produce a ReplicaSet's label. */
export declare const podTemplateHash: Api["podTemplateHash"];
/** Runs a scenario and checks its expected results. */
export declare const run: Api["run"];
/** Starts a simulation from a scenario. Its actions are applied at their scheduled times. */
export declare const simulate: Api["simulate"];
/** Lists the files that a scenario refers to. Pass their contents in the `files` option. */
export declare const filesNeeded: Api["filesNeeded"];
