// Generated from the Rust types by `cargo xtask bless typescript`. Do not edit.
import type { Clip } from "./figure-types.js";
import type { RichText } from "./lesson-types.js";

/** What a puzzle shows before the first move. */
export interface Level {
  readonly title: RichText,
  /** The question that the puzzle answers, for lists. */
  readonly question: RichText | null,
  /** The situation, in a sentence or two. */
  readonly story: RichText | null,
  /** A hint for the fix. */
  readonly hint: RichText | null,
  /** The rule to remember, shown once the learner has fixed the program. */
  readonly rule: RichText | null,
  /** The heading of the program, such as `Reconcile(orders)`. */
  readonly heading: string,
  /** The initial program. A line in a block starts with two spaces. */
  readonly program: ReadonlyArray<string>,
  /** The lines that the learner can add. */
  readonly palette: ReadonlyArray<Line>,
  readonly maxLines: number,
  readonly maxMoves: number,
  /** What the search assumes, as sentences. */
  readonly bounds: ReadonlyArray<string>,
}

/** A line of a program. */
export interface Line {
  /** The text without indentation. */
  readonly text: string,
  /** Whether it is in the block of the nearest `if` above. Blocks do not nest, and can be empty. */
  readonly nested: boolean,
  readonly opensBlock: boolean,
  /** What the line does. */
  readonly about: string,
  /** The text in pieces. */
  readonly parts: ReadonlyArray<Part>,
}

/** One step of one actor. */
export type Move = "run" | "deliver" | "overtake" | "collect" | "act" | "crash" | "fail" | "take" | "call" | "lose" | "startEmpty" | "takeName" | "deleteChild" | "deleteForeground" | "recreate" | "addFinalizer" | "removeFinalizer" | "refuseBucket" | "stripFinalizer";

/**
 * `open`: play continues. `broken`: the goal failure happened. `other`: another failure ended the run. `ended`: no
 * move is left.
 */
export type Outcome = "open" | "broken" | "other" | "ended";

/** A piece of a line. It is an argument if it has options. */
export interface Part {
  readonly text: string,
  /** Each value of the argument, including the current one, with the text of the line that results. */
  readonly options: ReadonlyArray<[string, string]>,
}


export type SearchResult = "holds" | "fails" | "tooLarge";

/** The state after a list of moves. */
export interface Turn {
  /** The animation of the last move. Its last drawing is the state. */
  readonly clip: Clip,
  /** What the last move did, and what follows from it. */
  readonly caption: string,
  /** The failure to cause. */
  readonly goal: string,
  /** The index of the line that runs next. */
  readonly next: number | null,
  /** The index of the first line that the last move ran, or of its last line if that is where the operator gives up. */
  readonly last: number | null,
  /** The possible moves with their button labels, primary button first. Empty unless the outcome is `open`. */
  readonly offers: ReadonlyArray<[Move, string]>,
  readonly outcome: Outcome,
}

/** The result of a search. */
export interface Verdict {
  readonly result: SearchResult,
  readonly states: number,
  /** The failing sequence of moves, after the moves that the search started from. */
  readonly moves: ReadonlyArray<Move>,
  /** How a failure relates to the puzzle's bug, as a sentence. It is empty for other results. */
  readonly heading: string,
  /** The failure, or the result with the number of states, as sentences. */
  readonly message: string,
}
