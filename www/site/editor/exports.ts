// The files and texts that a lesson can be published as.
import { strToU8, zipSync } from "fflate";
import * as messages from "../../../web/npm/dist/locales/messages.js";
import type { FigureHandle as Handle } from "../../../web/npm/dist/wasm/player.js";
import { type Animation, animation } from "../../../web/npm/src/image/animation.js";
import { stillSvgs } from "../../../web/npm/src/image/still.js";
import type { FrameFile } from "../../../web/npm/src/lesson/types.js";
import { startTag } from "../../../web/npm/src/markup.js";
import type { Module } from "../module.js";
import { warningsOf } from "../warnings.js";
import { readFile, type Text, textIn, titleOf } from "./lesson-file.js";

const SETUP = `<link rel="stylesheet" href="/kubeloupe/style.css">
<script type="module" src="/kubeloupe/define.js"></script>`;

export class Exports {
  /** The file name without an extension. */
  readonly name: string;
  readonly #text: string;
  readonly #lang: string;
  readonly #figure: Handle;
  #frames: string | undefined;

  /** Throws an error for people if the lesson is invalid. The caller frees the result. */
  constructor(module: Module, text: string, lang: string) {
    const words = titleOf(readFile(text), lang)
      .toLowerCase()
      .match(/[\p{L}\p{N}]+/gu);
    this.name = [...(words?.join("-") ?? "figure")].slice(0, 60).join("");
    [this.#text, this.#lang] = [text, lang];
    this.#figure = new module.FigureHandle(`${this.name}.yaml`, text, "", lang, () => "");
  }

  get frames(): string {
    this.#frames ??= this.#figure.frames();
    return this.#frames;
  }

  get file(): FrameFile {
    return JSON.parse(this.frames);
  }

  get markdown(): string {
    const longest = Math.max(2, ...(this.#text.match(/`+/g) ?? []).map((run) => run.length));
    const fence = "`".repeat(longest + 1);
    return `${fence}kubeloupe${this.#lang === "en" ? "" : ` lang=${this.#lang}`}\n${this.#text.trimEnd()}\n${fence}\n`;
  }

  get html(): string {
    const [{ wide, narrow, lesson }, src] = [this.file, `${encodeURIComponent(this.name)}.json`];
    const style = `--picture-height:${wide?.height}px;--picture-height-narrow:${narrow?.height}px`;
    return `${SETUP}\n${startTag("kube-loupe", lesson?.challenge ? { lesson: src } : { controls: "figure", src, style })}</kube-loupe>\n`;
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
    const [lang, steps] = [this.#lang, readFile(this.#text).lesson?.steps ?? []];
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
