import { nearest } from "../nearest.js";
import { tr } from "./language.js";

/** Prefixes `remedy` with "Did you mean …?" if `word` resembles a known word. */
export function suggest(word: string, known: readonly string[], remedy: string, prefix = ""): string {
  const near = nearest(word, known);
  return near === undefined ? remedy : tr("cli_did_you_mean", { name: prefix + near, remedy });
}
