// The options with which `figure` and `site` decide whether a false figure fails.
import type { Arguments, Options } from "./arguments.js";
import { tr } from "./language.js";

export const STRICT_OPTIONS: Options = {
  strict: { help: tr("figure_option_strict") },
  "no-strict": { help: tr("figure_option_no_strict") },
};

/** If both options are given, the last one counts. */
export function isStrict(given: Arguments): boolean {
  const names = given.list.flatMap((argument) => (argument.kind === "option" ? [argument.name] : []));
  return given.flag("strict") !== false && names.lastIndexOf("no-strict") <= names.lastIndexOf("strict");
}
