// What the player needs from the WebAssembly module. Structured values travel as JSON.
import type { FrameFile } from "./types.js";

/** A running challenge. `view`, `play`, `undo` and `reset` return a `Turn`. */
export interface ChallengeHandle {
  view(layout?: string): string;
  play(input: string): string;
  undo(): string;
  reset(): string;
  /** Runs one simulation of the search for a solution. Returns an `Outlook` once the search has ended. */
  search(): string | undefined;
  complete(line: string): string;
  scenario(): string;
  free(): void;
}

export interface FigureHandle {
  scenario(scene: number, variant: number): string;
  /** Returns a `DrawnValue`. */
  value(scene: number, text: string, layout: string): string;
  challenge(layout: string): ChallengeHandle;
  free(): void;
}

export interface LessonEngine {
  FigureHandle: new (
    name: string,
    text: string,
    lens: string,
    lang: string,
    readFile: (name: string) => string | undefined,
  ) => FigureHandle;
}

/** Loads the engine, with the YAML parser if the lesson needs it. */
export type LoadEngine = (onProgress: (fraction: number) => void) => Promise<LessonEngine>;

/** A text that needs the same parsers as the engine of this file does. A prompt reads YAML. */
export const textToParse = (file: FrameFile): string => (file.lesson?.challenge?.kubectl ? "yaml" : file.source.text);

/** The place at which the reader wants to continue in the workbench. */
export interface TryRequest {
  file: FrameFile;
  scene: number;
  /** The index of the last frame at or before the scene. */
  frame: number;
  /** The challenge with the reader's moves. */
  scenario?: string;
}

/** Simulates the source of a file. The caller frees the result. */
export function openFigure(engine: LessonEngine, file: FrameFile): FigureHandle {
  const { name, text, files } = file.source;
  return new engine.FigureHandle(name, text, "", file.lesson?.lang ?? file.lang, (name) => files[name]);
}

/** Simulates the source of a file for the duration of `use`. */
export function withFigure<T>(engine: LessonEngine, file: FrameFile, use: (figure: FigureHandle) => T): T {
  const figure = openFigure(engine, file);
  try {
    return use(figure);
  } finally {
    figure.free();
  }
}

/** The text of the scenario that the reader was looking at. */
export function scenarioOf(engine: LessonEngine, { file, scene, scenario }: TryRequest): string {
  if (!file.lesson) return file.source.text;
  const variant = file.lesson.scenes[scene]?.variant ?? 0;
  return scenario ?? withFigure(engine, file, (figure) => figure.scenario(scene, variant));
}
