// The element's puzzles. Only `player.ts` imports this, so that it loads with the engine and not with figures.
import * as messages from "../../dist/locales/messages.js";
import { isPuzzle, lessonList, lessonSource, PuzzleHandle } from "../../dist/wasm/player.js";
import { isPuzzleName } from "../lesson/course-file.js";
import { plain } from "../lesson/script.js";
import type { PuzzlePlayerOptions } from "../puzzle/player.js";
import styles from "../puzzle/styles.js";
import { readLevel, resumePuzzle } from "../puzzle-host.js";
import type { Source } from "./source.js";

export type Puzzle = NonNullable<ReturnType<typeof findPuzzle>>;

let sheet: CSSStyleSheet | undefined;

/** The puzzle in a source, if it has one. Throws an error for people if it is unknown or invalid. */
export function findPuzzle(found: Source, lang: string) {
  const source = found.type === "puzzle" ? builtIn(found.name, lang) : found;
  if (source.type !== "text" || !(source.isPuzzle ?? isPuzzle(source.text))) return undefined;
  const base = { engine: { PuzzleHandle }, source, lang };
  if (sheet === undefined) {
    sheet = new CSSStyleSheet();
    sheet.replaceSync(styles);
  }
  return {
    sheet,
    title: plain(readLevel(base).title),
    createPlayer: (options: Pick<PuzzlePlayerOptions, "kicker" | "onward" | "start" | "emit">) =>
      resumePuzzle({ ...base, layout: "embedded", ...options }),
  };
}

function builtIn(name: string, lang: string): Source {
  const text = lessonSource(`puzzles/${name}`);
  if (text !== undefined) return { type: "text", name, text };
  const ids: string[] = JSON.parse(lessonList()).map(({ id }: { id: string }) => id);
  const names = ids.filter(isPuzzleName).join(", ").replaceAll("puzzles/", "");
  throw new Error(messages.element_unknown_puzzle(lang, { name, names }));
}
