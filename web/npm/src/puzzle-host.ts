// What the app and the element both need in order to show a puzzle.
import { PuzzlePlayer, type PuzzlePlayerOptions } from "./puzzle/player.js";
import type { Level } from "./puzzle-types.js";

/** Throws an error for people if the file is invalid. */
export function readLevel({ engine, source, lang }: Pick<PuzzlePlayerOptions, "engine" | "source" | "lang">): Level {
  const puzzle = new engine.PuzzleHandle(source.name, source.text, lang);
  const level = JSON.parse(puzzle.level());
  puzzle.free();
  return level;
}

/** Creates a player, which starts over if `start` is invalid, for example because the puzzle has changed since. */
export function resumePuzzle({ start, ...options }: PuzzlePlayerOptions, onInvalid?: () => void): PuzzlePlayer {
  try {
    return new PuzzlePlayer({ ...options, start });
  } catch (error) {
    if (start === undefined || error instanceof WebAssembly.RuntimeError) throw error;
    onInvalid?.();
    return new PuzzlePlayer(options);
  }
}
