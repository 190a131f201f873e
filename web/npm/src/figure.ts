import { readFileSync } from "node:fs";
import { resolve } from "node:path";
import * as messages from "../dist/locales/messages.js";
import { release } from "./disposable.js";
import { FigureError, type FigureProblem } from "./figure-error.js";
import { isInside } from "./folder.js";
import type { Layouts, LessonFile } from "./lesson-types.js";
import { loadPlayer } from "./node-player.js";
import { type OptionNames, reportUnknown } from "./options.js";

export { FigureError, type FigureProblem };

/** The options of `figure`. */
export interface FigureOptions {
  /** The scenario's file name. It appears in errors and in the frame file. */
  readonly name?: string | undefined;
  /** The view. The default is `deletion`. */
  readonly lens?: "deletion" | "nodes" | "expectations" | "hash" | undefined;
  /** A language tag, which selects among a lesson's texts. Generated text is English or Chinese. The default is `en`. */
  readonly lang?: string | undefined;
  /** The frame that the still shows, from 0. The default is the first. */
  readonly step?: number | undefined;
  /** The colours of the still. The default, `auto`, follows the reader's colour scheme. */
  readonly theme?: "auto" | "light" | "dark" | undefined;
  /** The width of the still: `wide` (640 px, the default) or `narrow` (288 px). */
  readonly width?: "wide" | "narrow" | undefined;
  /** The stages that a lesson is drawn for. The default is 288 and 640 px wide. */
  readonly layouts?: Layouts | undefined;
  /** The folder that contains the scenario's `files`. Without it, no file is read. */
  readonly folder?: string | undefined;
}

const OPTIONS: OptionNames<FigureOptions> = {
  name: true,
  lens: true,
  lang: true,
  step: true,
  theme: true,
  width: true,
  layouts: true,
  folder: true,
};

/** A simulated and drawn scenario. */
export interface Figure {
  /** The frame file, as JSON. It contains the complete text of the scenario and its files. */
  readonly frames: string;
  /** The attributes for `<kube-loupe>`, other than `src` or `frames`. They reserve the figure's space. */
  readonly attributes: Readonly<Record<string, string>>;
  /** The still: one frame and its caption, as an SVG document. */
  readonly svg: string;
  /** Alternative text for the still. */
  readonly alt: string;
  /** The caption of each frame. */
  readonly captions: readonly string[];
  /** Likely mistakes in the scenario, such as a misspelled name. */
  readonly warnings: readonly FigureProblem[];
}

/**
 * Runs a scenario, given as YAML or JSON text, and draws its key frames or the steps of its `lesson` section.
 * It is synchronous and needs Node.
 *
 * @throws {FigureError} if the scenario or an option is invalid, or an expectation fails.
 */
export function figure(scenario: string, options: FigureOptions = {}): Figure {
  const { name = "scenario.yaml", lens = "", lang = "en", step = 0, theme = "auto", width, layouts, folder } = options;
  reportUnknown("figure", options, OPTIONS);
  const invalid = (message: string) => new FigureError("option", name, [{ message }]);
  if (typeof scenario !== "string") {
    throw invalid(messages.figure_needs_text(lang));
  }
  if (!/^[a-z]{2,3}(-[A-Za-z\d]{1,8})*$/.test(lang)) {
    throw invalid(messages.figure_invalid_lang(lang, { value: lang }));
  }
  const readFile = (file: string) => {
    if (folder === undefined || !isInside(folder, file)) {
      throw new Error(folder === undefined ? messages.figure_no_folder(lang) : messages.figure_file_outside(lang));
    }
    return new TextDecoder("utf-8", { fatal: true }).decode(readFileSync(resolve(folder, file)));
  };
  const { FigureHandle, isPuzzle } = loadPlayer();
  if (isPuzzle(scenario)) {
    throw new FigureError("input", name, [{ message: messages.figure_puzzle(lang) }]);
  }
  let handle: InstanceType<typeof FigureHandle> | undefined;
  try {
    // Earlier releases ignored the `lesson` section, so a mistake in it must not fail their builds.
    handle = new FigureHandle(name, scenario, lens, lang, readFile, layouts === undefined);
    const warnings: FigureProblem[] = JSON.parse(handle.warnings());
    const frames = handle.frames(layouts && JSON.stringify(layouts));
    const file: Omit<LessonFile, "lesson"> = JSON.parse(frames);
    const captions = file.frames.map(({ caption }) => caption);
    const svg = captions[step] === undefined ? undefined : handle.still(step, theme, width);
    if (svg === undefined) {
      throw invalid(messages.figure_invalid_step(lang, { last: captions.length - 1 }));
    }
    const [wide, narrow] = [file.wide ?? file.narrow, file.narrow ?? file.wide].map((sheet) => sheet?.height ?? 0);
    const style = `--picture-height:${wide}px;--picture-height-narrow:${narrow}px`;
    const alt = [file.title, captions[step]].filter(Boolean).join(": ");
    return { frames, attributes: { controls: "figure", style }, svg, alt, captions, warnings };
  } catch (error) {
    const cause = (error as { cause?: Pick<FigureError, "code" | "problems"> }).cause;
    throw cause?.problems === undefined ? error : new FigureError(cause.code, name, cause.problems);
  } finally {
    release(handle);
  }
}
