import type { LoadOptions } from "../api.js";
import type { Dump } from "../dump.js";
import type { Controller } from "../types.js";
import type { Arguments, Options } from "./arguments.js";
import { lang, tr } from "./language.js";
import type { Terminal } from "./terminal.js";
import { VERSION_OPTIONS, versionWords } from "./version.js";

/** Where `forecast` and `diagnose` get their objects: from dump files or from a live cluster. */
export interface SnapshotSource {
  /** Whether positional arguments can name dumps. */
  readonly takesFiles: boolean;
  /** Help text about the input. */
  readonly details: string;
  readonly options: Options;
  open(paths: readonly string[], given: Arguments, terminal: Terminal): Promise<Snapshot>;
}

export interface Snapshot {
  readonly dump: Dump;
  /** The namespace of the command, unless `--all-namespaces` is given. */
  readonly namespace: string | undefined;
}

/** The options that configure the simulation of a snapshot. */
export const SIMULATION_OPTIONS: Options = {
  controllers: { value: "A,B", help: tr("option_controllers") },
  ...VERSION_OPTIONS,
};

export function loadOptions(given: Arguments): LoadOptions {
  const { kubernetes, switches, gates } = versionWords(given);
  return {
    kubernetes,
    switches,
    featureGates: gates,
    now: given.value("now"),
    namespace: given.value("namespace"),
    lang,
    // The engine validates the names.
    controllers: given.has("controllers") ? (given.items("controllers") as Controller[]) : undefined,
  };
}
