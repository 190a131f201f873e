import * as messages from "../dist/locales/messages.js";
import { release } from "./disposable.js";
import type { Bindings } from "./host.js";
import { OptionError } from "./errors.js";
import type { Scenario } from "./types.js";

/** The language of messages. */
export type Language = "en" | "zh";

/** The simulated Kubernetes version and the language of messages. */
export interface Version {
  /** The minor version, such as `1.37`. By default it is inferred from a dump, or else 1.37. */
  readonly kubernetes?: string | undefined;
  /** Overrides of the behaviours that `kubeloupe versions` lists, as an object or as `NAME=on` strings. */
  readonly switches?: Readonly<Record<string, boolean>> | readonly string[] | undefined;
  /** Feature gates, as an object or as `NAME=true` strings. */
  readonly featureGates?: Readonly<Record<string, boolean>> | readonly string[] | undefined;
  /** English by default. */
  readonly lang?: Language | undefined;
}

/** The order in which concurrent controller steps run. */
export interface Order {
  /** `fair` by default. */
  readonly schedule?: "fair" | "random" | undefined;
  /** The seed of random schedules. */
  readonly seed?: number | bigint | undefined;
}

const words = (settings: Readonly<Record<string, boolean>> | readonly string[] | undefined): string[] =>
  Array.isArray(settings) ? [...settings] : Object.entries(settings ?? {}).map(([name, on]) => `${name}=${on}`);

/**
 * The question in the engine; it has to be freed.
 * @internal
 */
export function asked(engine: Bindings, version: Version, { schedule, seed }: Order = {}) {
  // The engine stops on a value that is not a string, so an untyped caller's value is converted for it to judge.
  const question = new engine.Question(
    version.lang?.toString() ?? "en",
    version.kubernetes?.toString(),
    words(version.switches),
    words(version.featureGates),
  );
  try {
    question.schedule(schedule?.toString(), seed === undefined ? undefined : checkSeed(seed, version.lang));
  } catch (error) {
    release(question);
    throw error;
  }
  return question;
}

/**
 * The same for a dump or a live cluster, with the controllers to simulate.
 * @internal
 */
export function askedOfSnapshot(engine: Bindings, options: Version & Pick<Scenario, "controllers"> & { readonly now?: string | undefined; readonly namespace?: string | undefined }) {
  const question = asked(engine, options);
  try {
    question.controllers([...(options.controllers ?? ["*"])]);
    if (options.now !== undefined) {
      question.now(String(options.now));
    }
    if (options.namespace) {
      question.defaultNamespace(String(options.namespace));
    }
  } catch (error) {
    release(question);
    throw error;
  }
  return question;
}

function checkSeed(seed: number | bigint, lang: Language = "en"): bigint {
  if ((typeof seed === "number" && !Number.isSafeInteger(seed)) || seed < 0 || seed >= 2n ** 64n) {
    throw new OptionError(messages.api_invalid_seed(lang, { seed: `${seed}` }), "option");
  }
  return BigInt(seed);
}
