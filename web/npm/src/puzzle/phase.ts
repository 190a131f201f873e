import type { Attempt } from "./attempt.js";
import type { Puzzle } from "./engine.js";
import type { View } from "./view.js";

/** Controls the view while its tab is selected. */
export interface Phase {
  hint(): void;
  /** Handles the left (-1) and right (1) arrow keys. Returns whether they did anything. */
  step?(direction: -1 | 1): boolean;
}

export interface PhaseContext {
  lang: string;
  puzzle: Puzzle;
  attempt: Attempt;
  view: View;
  /** Aborted when the phase ends. */
  signal: AbortSignal;
  /** Reports that the program or the moves have changed. */
  onChange(): void;
}
