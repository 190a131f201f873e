import { type Api } from "./api.js";
import type { ModuleSource } from "./loader.js";
export * from "./public.js";
/** Starts the engine, which is part of this file, as its parser of YAML is. Every call after the first does nothing. */
export declare function init(source?: ModuleSource): Promise<void>;
/** Reads what kubectl prints, or objects, to be asked and simulated. */
export declare const load: Api["load"];
/** Asks once what the deletion of objects does. `load` keeps the objects for more questions. */
export declare const forecast: Api["forecast"];
/** Looks once for what is wrong. `load` keeps the objects for more questions. */
export declare const diagnose: Api["diagnose"];
/** The pod-template-hash of every object that has a pod template, and which version made the label of a ReplicaSet. */
export declare const podTemplateHash: Api["podTemplateHash"];
/** Runs a scenario to its end, and checks what it expects. */
export declare const run: Api["run"];
/** A simulation that begins with a scenario. Its actions are taken when their time has come. */
export declare const simulate: Api["simulate"];
/** The files that a scenario names, which have to be given to run it. */
export declare const filesNeeded: Api["filesNeeded"];
