import type { Arguments, Options } from "./arguments.js";
import { tr } from "./language.js";

/** The options with which a command is told what version of Kubernetes it simulates. */
export const VERSION_OPTIONS: Options = {
  kubernetes: { value: "1.NN", help: tr("option_kubernetes") },
  switch: { value: "NAME=on|off", help: tr("option_switch") },
  "feature-gate": { value: "NAME=true|false", help: tr("option_feature_gate") },
};

/** What those options say, as the engine takes it. */
export interface VersionWords {
  readonly kubernetes: string | undefined;
  readonly switches: string[];
  readonly gates: string[];
}

export function versionWords(given: Arguments): VersionWords {
  return {
    kubernetes: given.value("kubernetes"),
    switches: given.values("switch"),
    gates: given.values("feature-gate"),
  };
}
