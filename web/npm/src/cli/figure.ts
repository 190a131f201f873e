import { existsSync } from "node:fs";
import { mkdir, readFile, stat, writeFile } from "node:fs/promises";
import { basename, dirname, extname } from "node:path";
import { isFigureName } from "../built-in-figures.js";
import { figure as draw, type Figure, FigureError, type FigureOptions } from "../figure.js";
import { describeProblem } from "../figure-error.js";
import { sourceOfSvg } from "../image/source.js";
import type { FrameFile } from "../lesson/types.js";
import { withoutValues } from "../lesson/values.js";
import { startTag } from "../markup.js";
import { snippet } from "../snippet.js";
import type { Arguments } from "./arguments.js";
import { BUILD_OPTIONS, buildOptions } from "./build-options.js";
import type { Command } from "./command.js";
import { Failure } from "./failure.js";
import { lang, tr } from "./language.js";
import { readSource, textOf } from "./sources.js";

/** `kubeloupe figure` */
export const figure: Command = {
  name: "figure",
  synopsis:
    "SCENARIO|NAME -o NAME.json|NAME.svg [--lens NAME] [--animate | --step N|auto|all] [--theme NAME] [--width NAME] [--no-strict] [--include-private-values]",
  summary: tr("figure_summary"),
  details: tr("figure_details"),
  options: {
    output: { value: "FILE", short: "o", help: tr("figure_option_output") },
    lens: { value: "NAME", choices: ["deletion", "nodes", "expectations", "hash"], help: tr("figure_option_lens") },
    animate: { help: tr("figure_option_animate") },
    step: { value: "N|auto|all", help: tr("figure_option_step") },
    theme: { value: "NAME", choices: ["auto", "light", "dark"], help: tr("figure_option_theme") },
    width: { value: "NAME", choices: ["wide", "narrow"], help: tr("figure_option_width") },
    lang: { value: "TAG", help: tr("figure_option_lang") },
    ...BUILD_OPTIONS,
  },
  async run(given, terminal) {
    const { input, json, svg } = paths(given);
    const isBuiltIn = isFigureName(input) && !existsSync(input);
    // A scenario's own still has always shown the first frame.
    const defaultStep = !given.has("animate") && (isBuiltIn || json !== undefined) ? "auto" : undefined;
    const word = (["all", "auto"] as const).find((word) => word === given.value("step"));
    const step = word ?? given.integer("step", 32n) ?? defaultStep;
    const { name, bytes } = isBuiltIn ? { name: input, bytes: Buffer.from(input) } : await readSource(input);
    const text = textOf({ name, bytes });
    let result: Figure;
    try {
      result = draw(sourceOfSvg(text) ?? text, {
        // The name is published in the frame file, so it omits the author's folders.
        name: basename(name),
        folder: dirname(input),
        lang: given.value("lang") ?? lang,
        width: given.value("width") as FigureOptions["width"],
        lens: given.value("lens") as FigureOptions["lens"],
        theme: given.value("theme") as FigureOptions["theme"],
        step: typeof step === "bigint" ? Number(step) : step,
        animate: given.has("animate"),
        ...buildOptions(given),
      });
    } catch (error) {
      if (!(error instanceof FigureError)) {
        throw error;
      }
      terminal.remark(`kubeloupe: ${new FigureError(error.code, name, error.problems).message}`.split("\n"));
      return error.code === "expectation" ? 1 : 2;
    }
    for (const note of result.notes ?? []) {
      terminal.remark([`kubeloupe: ${tr("figure_note", { text: describeProblem(name, note) })}`]);
    }
    for (const warning of result.warnings) {
      terminal.remark(`kubeloupe: ${tr("figure_warning", { text: describeProblem(name, warning) })}`.split("\n"));
    }
    let images: { src: string; alt: string }[] = [];
    const frameFiles = json === undefined ? [] : splitFrames(json, result);
    for (const { path } of frameFiles) await checkReplaceable(path);
    if (svg !== undefined) {
      const files = step === "all" ? numbered(svg, result) : [{ path: svg, text: result.svg, alt: result.alt }];
      for (const { path, text } of files) await write(path, text);
      images = files.map(({ path, alt }) => ({ src: address(path), alt }));
    }
    for (const { path, text } of frameFiles) await write(path, text);
    let html = images.map((image) => startTag("img", image));
    if (json !== undefined) {
      const file: FrameFile = JSON.parse(result.frames);
      html = snippet(file, { src: address(json) }, images[0]);
    }
    if (terminal.isTerminal) {
      terminal.remark([...result.captions.map((caption, step) => `${`${step}`.padStart(3)}  ${caption}`), ""]);
    }
    terminal.print(html);
    return 0;
  },
};

function paths(given: Arguments) {
  const example = tr("cli_example", { command: "kubeloupe figure scenario.yaml -o figure.json -o figure.svg" });
  const [input, extra] = given.positionals();
  if (input === undefined || extra !== undefined) {
    throw new Failure(tr("figure_needs_scenario"), example);
  }
  const outputs = given.values("output");
  const [json, svg] = [".json", ".svg"].map((type) => outputs.find((path) => extname(path).toLowerCase() === type));
  if (outputs.length === 0 || outputs.some((path) => path !== json && path !== svg)) {
    throw new Failure(tr("figure_needs_output"), example);
  }
  if (svg === undefined && ["animate", "step", "theme", "width"].some((option) => given.has(option))) {
    throw new Failure(tr("figure_needs_still"), example);
  }
  return { input, json, svg };
}

/** NAME.json. If the lesson has sliders, the pictures of their values are only in NAME.values.json. */
function splitFrames(path: string, { frames }: Figure) {
  const valuesPath = `${path.slice(0, -".json".length)}.values.json`;
  const firstPart = withoutValues(frames, basename(valuesPath));
  if (firstPart === undefined) return [{ path, text: frames }];
  return [
    { path: valuesPath, text: frames },
    { path, text: firstPart },
  ];
}

/** NAME-1.svg and so on, padded with zeros so that the files sort in order. */
function numbered(path: string, { stills, captions }: Figure) {
  const [stem, digits] = [path.slice(0, -".svg".length), String(stills.length).length];
  return stills.map((text, step) => ({
    path: `${stem}-${String(step + 1).padStart(digits, "0")}${extname(path)}`,
    text,
    alt: captions[step] ?? "",
  }));
}

/** The URL of a file from a page in the same folder. */
function address(path: string): string {
  return encodeURIComponent(basename(path));
}

/** Scenarios and dumps can be JSON too, and must not be overwritten. */
async function checkReplaceable(path: string): Promise<void> {
  // Reading a device or a pipe might never end.
  const isFile = (await stat(path).catch(() => undefined))?.isFile();
  const existing = isFile ? await readFile(path).catch(() => Buffer.from("unreadable")) : Buffer.alloc(0);
  if (existing.length > 0 && !existing.includes('"kubeloupeFigure"')) {
    throw new Failure(tr("figure_output_exists", { path }), tr("figure_choose_output"));
  }
}

async function write(path: string, text: string): Promise<void> {
  try {
    await mkdir(dirname(path), { recursive: true });
    await writeFile(path, text);
  } catch (error) {
    throw new Failure(tr("figure_write_failed", { path, cause: (error as Error).message }), tr("figure_choose_output"));
  }
}
