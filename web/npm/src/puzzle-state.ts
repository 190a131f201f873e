import type { Move } from "./puzzle-types.js";

export type PhaseName = "break" | "fix";

/** The learner's work on a puzzle, as a link or the browser's storage keeps it. */
export interface PuzzleState {
  phase: PhaseName;
  program: string[];
  moves: Move[];
  /** The last order with which the learner broke a program. A fix that holds replays it. */
  order?: Move[];
}
