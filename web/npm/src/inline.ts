import * as glue from "../dist/wasm/engine.js";
import base64 from "../dist/wasm/engine_bg.wasm";
import * as yamlGlue from "../dist/wasm/yaml.js";
import yamlBase64 from "../dist/wasm/yaml_bg.wasm";
import { type Api, api } from "./api.js";
import { Once, hostOf } from "./host.js";
import type { ModuleSource } from "./loader.js";
import * as playerGlue from "./player-bindings.js";
import { playerLoader } from "./steps.js";
import { type Zones, zonesIn } from "./zones.js";

export * from "./public.js";

const bytes = (text: string) => Uint8Array.from(atob(text), (letter) => letter.charCodeAt(0));
const engine = new Once(
  async () => glue,
  () => bytes(base64),
);
const parser = new Once(
  async () => yamlGlue,
  () => bytes(yamlBase64),
);
const host = hostOf(engine, parser);

/** Starts the engine that is embedded in this file. Further calls do nothing. */
export async function init(source?: ModuleSource): Promise<void> {
  await engine.start(source);
}

// The player's module is too large to embed. Its path is an argument, so that bundlers do not look for the file.
const beside = (path: string) => new URL(path, import.meta.url);
const player = new Once(
  async () => playerGlue,
  () => beside("./wasm/player_bg.wasm"),
);

/** Loads the player's module, which performs a figure's steps. It is not embedded, so a bundled program must supply it. */
export async function initPlayer(source?: ModuleSource): Promise<void> {
  await player.start(source);
}

const own = api(host, playerLoader(player, parser, () => beside("./texts/zh-Hans.ftl.js")));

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
