// The options that `figure` and `site` share.
import type { Arguments, Options } from "./arguments.js";
import { tr } from "./language.js";

export const BUILD_OPTIONS: Options = {
  strict: { help: tr("figure_option_strict") },
  "no-strict": { help: tr("figure_option_no_strict") },
  "include-private-values": { help: tr("figure_option_include_private_values") },
};

export interface BuildOptions {
  readonly strict: boolean;
  readonly includePrivateValues: boolean;
}

/** Of `--strict` and `--no-strict`, the last one counts. */
export function buildOptions(given: Arguments): BuildOptions {
  const names = given.list.flatMap((argument) => (argument.kind === "option" ? [argument.name] : []));
  return {
    strict: given.flag("strict") !== false && names.lastIndexOf("no-strict") <= names.lastIndexOf("strict"),
    includePrivateValues: given.flag("include-private-values") === true,
  };
}
