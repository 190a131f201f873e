// The puzzle's part of the WebAssembly module. Structured values travel as JSON.
import type { Layout } from "../lesson/types.js";
import type { Level, Line, Move, Turn, Verdict } from "../puzzle-types.js";
import { inSlices } from "../slices.js";
import type { Program } from "./edits.js";

interface SearchHandle {
  advance(): string | undefined;
  states(): number;
  free(): void;
}

interface PuzzleHandle {
  level(): string;
  describe(program: string): string;
  play(program: string, moves: string, layout: string): string;
  search(program: string, moves: string, forGoal: boolean): SearchHandle;
  adapt(program: string, order: string): string;
  go(program: string): string;
  free(): void;
}

export interface PuzzleEngine {
  PuzzleHandle: new (name: string, text: string, lang: string) => PuzzleHandle;
}

export interface PuzzleSource {
  name: string;
  text: string;
}

interface Search {
  program: Program;
  /** The search starts from the state after these moves. */
  moves?: readonly Move[];
  /** Looks for the level's goal instead of any failure. */
  forGoal?: boolean;
  signal: AbortSignal;
  onProgress?(states: number): void;
}

const json = JSON.stringify;

/** One puzzle in one language. */
export class Puzzle {
  readonly level: Level;
  readonly #handle: PuzzleHandle;

  constructor(engine: PuzzleEngine, { name, text }: PuzzleSource, lang: string) {
    this.#handle = new engine.PuzzleHandle(name, text, lang);
    this.level = JSON.parse(this.#handle.level());
  }

  describe(program: Program): Line[] {
    return JSON.parse(this.#handle.describe(json(program)));
  }

  play(program: Program, moves: readonly Move[], layout: Layout): Turn {
    return JSON.parse(this.#handle.play(json(program), json(moves), json(layout)));
  }

  /** The moves that play an order, which broke another program, on this one, and then finish the run. */
  adapt(program: Program, order: readonly Move[]): Move[] {
    return JSON.parse(this.#handle.adapt(json(program), json(order)));
  }

  go(program: Program): string {
    return this.#handle.go(json(program));
  }

  /** Searches in slices. The result is `undefined` if the search was cancelled. */
  async search({ program, moves = [], forGoal = false, signal, onProgress }: Search): Promise<Verdict | undefined> {
    const search = this.#handle.search(json(program), json(moves), forGoal);
    let verdict: string | undefined;
    const advance = () => {
      verdict = search.advance();
      return verdict !== undefined;
    };
    try {
      await inSlices(advance, { signal, onProgress: () => onProgress?.(search.states()) }, () => ({
        phase: "running",
      }));
    } catch (error) {
      // The page that owns the module restarts it after a trap.
      if (!signal.aborted) reportError(error);
    } finally {
      search.free();
    }
    return verdict === undefined || signal.aborted ? undefined : JSON.parse(verdict);
  }

  close(): void {
    this.#handle.free();
  }
}
