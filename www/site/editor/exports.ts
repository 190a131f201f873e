// The files and texts that a lesson can be published as.
import { strToU8, zipSync } from "fflate";
import * as messages from "../../../web/npm/dist/locales/messages.js";
import type { FigureHandle as Handle } from "../../../web/npm/dist/wasm/player.js";
import { type Animation, animation } from "../../../web/npm/src/image/animation.js";
import { stillSvgs } from "../../../web/npm/src/image/still.js";
import { tellingStep } from "../../../web/npm/src/lesson/script.js";
import type { FrameFile } from "../../../web/npm/src/lesson/types.js";
import { altText, snippet } from "../../../web/npm/src/snippet.js";
import type { Module } from "../module.js";
import { warningsOf } from "../warnings.js";
import { readFile, type Text, textIn, titleOf } from "./lesson-file.js";

const SETUP = `<link rel="stylesheet" href="kubeloupe/style.css">
<script type="module" src="kubeloupe/define.js"></script>`;

export function markdownBlock(text: string, lang: string): string {
  const longest = Math.max(2, ...(text.match(/`+/g) ?? []).map((run) => run.length));
  const fence = "`".repeat(longest + 1);
  return `${fence}kubeloupe${lang === "en" ? "" : ` lang=${lang}`}\n${text.trimEnd()}\n${fence}\n`;
}

export class Exports {
  /** The file name without an extension. */
  readonly name: string;
  /** The text without what may not be published. */
  readonly source: string;
  readonly #lang: string;
  readonly #figure: Handle;
  #frames: string | undefined;

  /** Throws an error for people if the lesson is invalid. The caller frees the result. */
  constructor(module: Module, text: string, lang: string) {
    const words = titleOf(readFile(text), lang)
      .toLowerCase()
      .match(/[\p{L}\p{N}]+/gu);
    this.name = [...(words?.join("-") ?? "figure")].slice(0, 60).join("");
    this.#lang = lang;
    const whole = new module.FigureHandle(`${this.name}.yaml`, text, "", lang, () => "");
    let published: Handle | undefined = whole;
    try {
      published = whole.published(() => "", false);
    } finally {
      if (published) whole.free();
    }
    this.#figure = published ?? whole;
    this.source = this.#figure.source();
  }

  get frames(): string {
    this.#frames ??= this.#figure.frames();
    return this.#frames;
  }

  get file(): FrameFile {
    return JSON.parse(this.frames);
  }

  get markdown(): string {
    return markdownBlock(this.source, this.#lang);
  }

  get html(): string {
    const [{ file }, name] = [this, encodeURIComponent(this.name)];
    return `${[SETUP, ...snippet(file, { src: `${name}.json` }, { src: `${name}.svg`, alt: altText(file) })].join("\n")}\n`;
  }

  /** The image that `html` names. */
  get still(): string {
    const { file } = this;
    return stillSvgs(file, [tellingStep(file)]).join("");
  }

  get animation(): Animation {
    return animation(this.file);
  }

  /** A ZIP file with an image of each step. */
  get stills(): Uint8Array<ArrayBuffer> {
    const { file } = this;
    const entries = stillSvgs(file, [...file.frames.keys()]).map((svg, frame, { length }) => {
      const number = String(frame + 1).padStart(String(length).length, "0");
      return [`${this.name}-${number}.svg`, strToU8(svg)];
    });
    return zipSync(Object.fromEntries(entries)) as Uint8Array<ArrayBuffer>;
  }

  /** Likely mistakes, and the checks of the file that fail. */
  get warnings(): string[] {
    const [lang, steps] = [this.#lang, readFile(this.source).lesson?.steps ?? []];
    const isEmpty = (text: Text | undefined) => text !== undefined && textIn(text, lang) === "";
    return [
      ...steps.flatMap(({ say, ask, why }, step) =>
        [say, ask, why].some(isEmpty) ? messages.author_empty(lang, { number: step + 1 }) : [],
      ),
      ...warningsOf(this.#figure),
    ];
  }

  free(): void {
    this.#figure.free();
  }
}
