import type { Move } from "../puzzle-types.js";
import { type Draft, isSame, type Program } from "./edits.js";

const MAX_UNDOS = 200;

/** The learner's program with its earlier versions, and the moves that were played on it. */
export class Attempt implements Draft {
  program: Program;
  selected = 0;
  moves: readonly Move[];
  /** The last order that broke a program. Edits keep it. */
  order: readonly Move[] | undefined;
  readonly #history: (Draft & { moves: readonly Move[] })[] = [];

  constructor(program: Program, moves: readonly Move[], order?: readonly Move[]) {
    this.program = program;
    this.moves = moves;
    this.order = order;
  }

  get canUndoEdit(): boolean {
    return this.#history.length > 0;
  }

  /** Clears the moves, because they may be impossible in another program. Returns whether the program changed. */
  edit({ program, selected }: Draft): boolean {
    if (isSame(program, this.program)) return false;
    this.#history.push({ program: this.program, selected: this.selected, moves: this.moves });
    if (this.#history.length > MAX_UNDOS) this.#history.shift();
    Object.assign(this, { program, selected, moves: [] });
    return true;
  }

  /** Also restores the moves that the edit cleared. */
  undoEdit(): void {
    Object.assign(this, this.#history.pop());
  }
}
