import { type Api, api } from "./api.js";
import { engine, host, parser } from "./engines.js";
import { Once } from "./host.js";
import type { ModuleSource } from "./loader.js";
import { playerLoader } from "./steps.js";
import { type Zones, zonesIn } from "./zones.js";

export * from "./public.js";

/**
 * Loads the engine early, or from a custom location. Other functions load it on demand, so importing the package
 * has no side effects. After a success, further calls do nothing; after a failure, they retry.
 */
export async function init(source?: ModuleSource): Promise<void> {
  await engine.start(source);
}

/** Like `init`, for the YAML parser. It is a separate module that is otherwise loaded for the first YAML input. */
export async function initYaml(source?: ModuleSource): Promise<void> {
  await parser.start(source);
}

const player = new Once(
  () => import("./player-bindings.js"),
  () => new URL("./wasm/player_bg.wasm", import.meta.url),
);

/** Like `init`, for the player's module. It is otherwise loaded for the first figure whose steps are performed. */
export async function initPlayer(source?: ModuleSource): Promise<void> {
  await player.start(source);
}

const own = api(host, playerLoader(player, parser, () => new URL("./texts/zh-Hans.ftl.js", import.meta.url)));

/** Loads kubectl output or objects, for forecasts, diagnoses and simulations. */
export const load: Api["load"] = own.load;

/** Predicts the effects of a deletion. To query the same input repeatedly, use `load`. */
export const forecast: Api["forecast"] = own.forecast;

/** Finds stuck deletions and invalid owner references. To query the same input repeatedly, use `load`. */
export const diagnose: Api["diagnose"] = own.diagnose;

/** Computes the hash of each pod template, and finds the Kubernetes versions that produce a ReplicaSet's label. */
export const podTemplateHash: Api["podTemplateHash"] = own.podTemplateHash;

/** Runs a scenario and checks its expected results. */
export const run: Api["run"] = own.run;

/** Starts a simulation from a scenario. Its actions are applied at their scheduled times. */
export const simulate: Api["simulate"] = own.simulate;

/** Lists the files that a scenario refers to. Pass their contents in the `files` option. */
export const filesNeeded: Api["filesNeeded"] = own.filesNeeded;

/** Fails each zone in turn under manifests or a dump, and gives each workload its worst result. */
export const zones: Zones = zonesIn(host);
