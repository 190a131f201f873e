import * as messages from "../dist/locales/messages.js";
import { nearest } from "./nearest.js";

/** The names that Kubernetes and kubectl use for some options. */
const SYNONYMS: Readonly<Record<string, string>> = {
  propagationPolicy: "cascade",
  labelSelector: "selector",
  filename: "manifests",
  output: "format",
  version: "kubernetes",
};

const reported = new Set<string>();

/**
 * Every option of `T`, as keys. The compiler rejects a list that lacks one.
 * @internal
 */
export type OptionNames<T> = Readonly<Record<keyof T, true>>;

/**
 * Warns on the console about each unknown option, once. It does not throw, because released programs may pass some.
 * @internal
 */
export function reportUnknown(call: string, options: object, ...known: readonly object[]): void {
  const names = known.flatMap(Object.keys);
  const lang = "lang" in options && options.lang === "zh" ? "zh" : "en";
  for (const [option, value] of Object.entries(options)) {
    if (value === undefined || names.includes(option) || reported.has(`${call} ${option}`)) continue;
    reported.add(`${call} ${option}`);
    const name = names.find((name) => name === SYNONYMS[option]) ?? nearest(option, names);
    console.warn(
      name === undefined
        ? messages.api_unknown_option(lang, { call, option, names: [...new Set(names)].sort().join(", ") })
        : messages.api_misspelled_option(lang, { call, option, name }),
    );
  }
}

/**
 * The options that `known` lists.
 * @internal
 */
export function only<T extends object>(options: T, known: object): T {
  return Object.fromEntries(Object.keys(known).map((name) => [name, Reflect.get(options, name)])) as T;
}
