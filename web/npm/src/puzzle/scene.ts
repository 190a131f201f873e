import { create } from "../dom.js";
import { blendTo } from "../lesson/script.js";
import type { Layout } from "../lesson/types.js";
import type { Move, Turn } from "../puzzle-types.js";
import { Picture } from "../stage/picture.js";
import type { Program } from "./edits.js";
import type { Puzzle } from "./engine.js";

/** Below this width, the engine stacks the places and chooses the height. */
const STACKED_WIDTH = 600;
/** The layout until the element has a size. */
export const DEFAULT_LAYOUT = { width: 800, height: 400 };
/** The picture grows with the player's text, which has at least this size. */
const BASE_FONT_PX = 15;

/** The picture, drawn for the size of its element. */
export class Scene {
  readonly element: HTMLElement;
  readonly #puzzle: Puzzle;
  readonly #picture = new Picture();
  readonly #resized = new ResizeObserver(() => requestAnimationFrame(() => this.refit()));
  #layout: Layout = DEFAULT_LAYOUT;
  #shown: [Program, readonly Move[]] | undefined;

  constructor(puzzle: Puzzle, label: string) {
    this.#puzzle = puzzle;
    this.element = create("div", { class: "places", role: "group", "aria-label": label }, this.#picture.element);
    this.#resized.observe(this.element);
  }

  /** Shows the state after `moves`. With `animates`, it plays the motion of the last one. */
  show(program: Program, moves: readonly Move[], animates = false): Turn {
    this.#layout = this.#measure();
    this.#shown = [program, moves];
    const turn = this.#puzzle.play(program, moves, this.#layout);
    this.#picture.play(animates ? turn.clip : { ...turn.clip, keyframes: blendTo(turn.clip.keyframes) });
    return turn;
  }

  refit(): void {
    const { width, height } = this.#measure();
    const fits = width === this.#layout.width && (width < STACKED_WIDTH || height === this.#layout.height);
    if (fits || !this.#shown) return;
    this.show(...this.#shown);
    this.#picture.stop();
  }

  close(): void {
    this.#shown = undefined;
    this.#resized.disconnect();
    this.#picture.stop();
  }

  #measure(): Layout {
    const { clientWidth, clientHeight } = this.element;
    if (clientWidth === 0) return this.#layout;
    const textScale = Number.parseFloat(getComputedStyle(this.element).fontSize) / BASE_FONT_PX;
    const scale = Math.max(1, Math.min(textScale, clientWidth / (STACKED_WIDTH + 1)));
    return { width: Math.floor(clientWidth / scale), height: Math.max(Math.floor(clientHeight / scale), 240) };
  }
}
