// Turns a figure or a lesson into slides, which need no input from the reader.
import * as messages from "../../dist/locales/messages.js";
import type { Keyframe } from "../figure-types.js";
import { scriptOf, sheetOf } from "../lesson/script.js";
import { KEYS, Wording } from "../lesson/strings.js";
import type { FrameFile, Question, RichText, Scene, SceneOption, SceneSheet, Script, Width } from "../lesson/types.js";
import type { Block } from "./caption.js";

/** The picture of one variant. */
export interface Column {
  readonly label: RichText | undefined;
  /** Whether the caption is about another variant. */
  readonly isSecondary: boolean;
  /** The picture from which `keyframes` start, unless the slide is the first. */
  readonly start: Keyframe | undefined;
  readonly keyframes: readonly Keyframe[];
}

export interface Slide {
  readonly columns: readonly Column[];
  readonly caption: readonly Block[];
  /** The caption of an answer appears only after its motion. */
  readonly kind: "caption" | "question" | "answer";
}

/** The keyframes of each variant. */
type Motions = SceneSheet["scenes"][number];

const note = (text: string): Block => ({ spans: [{ text }], isNote: true });
const commandLines = (command: string | undefined): Block[] =>
  command?.split("\n").map((text) => ({ spans: [{ text: `$ ${text}`, code: true }], isNote: true })) ?? [];

export class Slides {
  readonly script: Script;
  readonly sheet: SceneSheet;
  readonly #lang: string;
  readonly #wording: Wording;

  constructor(file: FrameFile, width: Width = "wide") {
    this.script = scriptOf(file);
    this.sheet = (sheetOf(file, width) ?? sheetOf(file, width === "wide" ? "narrow" : "wide")) as SceneSheet;
    this.#lang = file.lang;
    // The engine has already warned about unknown keys.
    const strings = Object.entries(this.script.strings ?? {}).filter(([key]) => KEYS.includes(key));
    this.#wording = new Wording(file.lang, Object.fromEntries(strings), this.script.lang);
  }

  /** The slide of a top-level step. A question is not answered. */
  ofStep(step: number): Slide {
    const index = this.script.scenes.findIndex((scene) => scene.step === step);
    return this.#slide(index, []);
  }

  /** The main line, with the answer after each question. If a choice has no main option, each branch plays in turn. */
  play(): Slide[] {
    const { scenes } = this.script;
    const slides: Slide[] = [];
    /** The motions with which each scene that has played ended. */
    const endings = new Map<number, Motions>();
    // The scenes of side branches lie between their choice and the step that follows it.
    for (let index = 0; index < scenes.length;) {
      const { question, options } = scenes[index] as Scene;
      const choice = scenes.findIndex((scene) => scene.options?.some((option) => option.scene === index));
      const previous = choice >= 0 ? choice : (scenes[index - 1]?.back ?? index - 1);
      slides.push(this.#slide(index, endings.get(previous) ?? []));
      const [own = [], result = []] = [this.sheet.scenes[index], this.sheet.results?.[index]];
      endings.set(index, result.length > 0 ? result : own);
      if (question) {
        const columns = this.#columns(index, result.length > 0 ? result : own.map(() => []), own);
        slides.push({ columns, caption: this.#answer(question), kind: "answer" });
      }
      index = options?.find(({ main }) => main)?.scene ?? index + 1;
    }
    return slides;
  }

  #slide(index: number, before: Motions): Slide {
    const { scenes, challenge } = this.script;
    const { text, question, options, slider, goals } = scenes[index] as Scene;
    const cause = scenes.flatMap((scene) => scene.options ?? []).find((option) => option.scene === index);
    const value = slider?.values[slider.default];
    const caption = [...this.#chosen(cause), text, ...commandLines(question?.command)];
    if (question?.multiple) caption.push(note(this.#wording.text("selectAll")));
    const labels = question?.answers ?? options;
    if (labels) caption.push({ boxes: labels.map(({ label }) => this.#wording.translate(label)) });
    if (slider && value) {
      const spans = [...slider.label.spans, { text: " · " }, ...this.#wording.translate(value.label).spans];
      caption.push(
        { boxes: [{ spans }] },
        ...(value.text ? [value.text] : []),
        note(messages.image_slider(this.#lang)),
      );
    }
    if (challenge?.scene === index) {
      caption.push({ boxes: goals?.map(({ text }) => text) ?? [] }, note(messages.image_challenge(this.#lang)));
    }
    const columns = this.#columns(index, this.sheet.scenes[index] ?? [], before);
    return { columns, caption, kind: question ? "question" : "caption" };
  }

  #chosen(option: SceneOption | undefined): Block[] {
    if (!option) return [];
    const label = this.#wording.translate(option.label).spans.map((span) => ({ ...span, strong: true }));
    return [{ spans: [{ text: "→ " }, ...label], isNote: true }, ...commandLines(option.command)];
  }

  #answer({ answers, why }: Question): Block[] {
    const boxes = answers.map(({ label, correct }) => ({ ...this.#wording.translate(label), isChecked: correct }));
    const none = { spans: [{ text: messages.image_no_answer(this.#lang) }], isChecked: true };
    const heading = { spans: [{ text: this.#wording.text("rightAnswer"), strong: true }], isNote: true };
    return [heading, { boxes: answers.some(({ correct }) => correct) ? boxes : [...boxes, none] }, why];
  }

  /** Variants that do not fit side by side are reduced to the one that the scene is about. */
  #columns(index: number, motions: Motions, before: Motions): Column[] {
    const current = this.script.scenes[index]?.variant;
    const columns = motions.map((keyframes, variant) => ({
      isSecondary: variant !== (current ?? variant),
      label: motions.length > 1 ? this.script.variants?.[variant] : undefined,
      start: before.length === motions.length ? before[variant]?.at(-1) : undefined,
      keyframes,
    }));
    const variant = Math.min(current ?? 0, columns.length - 1);
    return this.sheet.columns > 1 ? columns : columns.slice(variant, variant + 1);
  }
}
