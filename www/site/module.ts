// Loads the app's WebAssembly module, which has the workbench and the engine.
import { policyProblem } from "../../web/npm/src/policy.js";
import { DockPrompt } from "../../web/npm/src/shell/dock-prompt.js";
import { Stage } from "../../web/npm/src/stage/stage.js";
import { assetBytes, fetchAsset, importAsset, worksOffline } from "./assets.js";
import { watchForCrashes } from "./crash.js";

export type Module = typeof import("../../web/npm/dist/wasm/player.js");
type YamlModule = typeof import("../../web/npm/dist/wasm/yaml.js");
export type OnProgress = (fraction: number) => void;

const MODULE = "kubeloupe-www_bg.wasm";

let loading: Promise<Module> | undefined;
let yamlLoading: Promise<YamlModule> | undefined;
let received = 0;
const listeners = new Set<OnProgress>();

/** The module, ready for use in a language. A call after a failure tries again. */
export async function prepare(lang: string, onProgress: OnProgress = () => {}): Promise<Module> {
  loading ??= load(lang).catch((error: unknown) => {
    [loading, received] = [undefined, 0];
    throw error;
  });
  listeners.add(onProgress);
  onProgress(received);
  const module = await loading.finally(() => listeners.delete(onProgress));
  await module.loadMessages(lang);
  return module;
}

/** Like `prepare`, and the module can also parse these texts. */
export async function prepareFor(texts: string[], lang: string, onProgress?: OnProgress): Promise<Module> {
  const module = await prepare(lang, onProgress);
  if (!texts.every(isJson)) module.setYamlParser(await loadYaml());
  return module;
}

export const loadPuzzlePlayer = () => importAsset<typeof import("./puzzle-player.js")>("puzzle-player.js");

function isJson(text: string): boolean {
  try {
    JSON.parse(text);
    return true;
  } catch {
    return false;
  }
}

/** The bindings of the YAML parser, which is a module of its own. */
function loadYaml(): Promise<YamlModule> {
  yamlLoading ??= Promise.all([importAsset<YamlModule>("kubeloupe-yaml.js"), fetchAsset("kubeloupe-yaml_bg.wasm")])
    .then(([yaml, response]) => yaml.default({ module_or_path: response }).then(() => yaml))
    .catch((error: unknown) => {
      yamlLoading = undefined;
      throw error;
    });
  return yamlLoading;
}

async function load(lang: string): Promise<Module> {
  const problem = await policyProblem(lang);
  if (problem !== undefined) throw new Error(problem);
  // The low priority lets a lesson's file overtake the download.
  const [module, response] = await Promise.all([
    importAsset<Module>("kubeloupe-www.js"),
    fetchAsset(MODULE, { priority: "low" }),
  ]);
  // The browser caches compiled code only for the original response. If the download fails, its reader reports that.
  reportProgress(response.clone()).catch(() => {});
  await module.default({ module_or_path: response });
  module.setStageClass(Stage);
  module.setPromptClass(DockPrompt);
  module.useYaml(loadYaml);
  module.setTextLoader(async (name: string) => (await fetchAsset(name)).text());
  watchForCrashes(module.rescue);
  // The worker downloads the whole site, so it starts last. If it is refused, the app still works online.
  if (worksOffline) navigator.serviceWorker?.register("./offline.js", { scope: "./" }).catch(() => {});
  return module;
}

async function reportProgress(response: Response): Promise<void> {
  // Content-Length is the compressed size, if the server compresses.
  const total = assetBytes(MODULE) ?? Number(response.headers.get("Content-Length"));
  const write = (chunk: Uint8Array) => {
    received = Math.min(1, received + chunk.length / total);
    for (const listener of listeners) listener(received);
  };
  await response.body?.pipeTo(new WritableStream({ write }));
}
