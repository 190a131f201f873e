import * as messages from "../../dist/locales/messages.js";
import { create } from "../dom.js";
import type { MainAction } from "../lesson/navigation.js";
import type { Move } from "../puzzle-types.js";
import { prefersReducedMotion } from "../stage/picture.js";
import type { PhaseContext } from "./phase.js";

/** Playback shows a move for this long, plus the time to read its caption or to watch its motion. */
const MOVE_MS = 600;
const CHARACTER_MS = { en: 30, zh: 60 };

export interface ReplayScript {
  moves: readonly Move[];
  /** The caption before the first move. */
  opening: string;
  /** Follows the caption of the last move. */
  closing?: string;
}

/** Plays an order on the stage. */
export class Replay {
  readonly #context: PhaseContext;
  readonly #moves: readonly Move[];
  readonly #script: ReplayScript;
  readonly #onUpdate: () => void;
  #played = 0;
  #isPlaying = false;
  #timer: number | undefined;

  /** `onUpdate` is called when `controls` has changed. */
  constructor(context: PhaseContext, script: ReplayScript, onUpdate: () => void) {
    this.#context = context;
    this.#moves = script.moves;
    this.#script = script;
    this.#onUpdate = onUpdate;
  }

  /** Back, Play or Pause, and Next. */
  get controls(): MainAction[] {
    const { lang } = this.#context;
    const stepper = (direction: -1 | 1) => (this.#canStep(direction) ? () => this.step(direction) : undefined);
    const toggle = this.#isPlaying
      ? { label: messages.step_bar_pause(lang), run: () => this.pause() }
      : { label: messages.step_bar_play(lang), run: () => this.#play() };
    const controls = [
      { label: messages.dock_back(lang), run: stepper(-1) },
      toggle,
      { label: messages.dock_next(lang), run: stepper(1) },
    ];
    return this.#moves.length > 0 ? controls.map((control) => ({ ...control, quiet: true })) : [];
  }

  start(): void {
    this.#isPlaying = !prefersReducedMotion();
    this.#seek(0);
  }

  step(direction: -1 | 1): void {
    this.pause();
    if (this.#canStep(direction)) this.#seek(this.#played + direction);
  }

  pause(): void {
    this.close();
    this.#onUpdate();
  }

  close(): void {
    clearTimeout(this.#timer);
    this.#isPlaying = false;
  }

  #canStep(direction: -1 | 1): boolean {
    return this.#played !== (direction < 0 ? 0 : this.#moves.length);
  }

  #play(): void {
    this.#isPlaying = true;
    this.#seek(this.#canStep(1) ? this.#played + 1 : 0);
  }

  #seek(played: number): void {
    const { lang, attempt, view } = this.#context;
    const count = this.#moves.length;
    const turn = view.scene.show(attempt.program, this.#moves.slice(0, played), played > this.#played);
    this.#played = played;
    view.mark(attempt.program, turn.next, turn.last);
    const caption = played === 0 && count > 0 ? this.#script.opening : turn.caption;
    const closing = played === count && this.#script.closing;
    const position = messages.puzzle_replay_position(lang, { number: played, count });
    view.dock.say(
      ...(played > 0 ? [create("b", {}, position), " "] : []),
      caption,
      ...(closing ? [" ", create("b", {}, closing)] : []),
    );
    this.#isPlaying &&= played < count;
    if (this.#isPlaying) {
      const readingMs = caption.length * CHARACTER_MS[lang === "en" ? "en" : "zh"];
      const motionMs = turn.clip.keyframes.reduce((sum, { millis }) => sum + millis, 0);
      this.#timer = window.setTimeout(() => this.#seek(played + 1), MOVE_MS + Math.max(readingMs, motionMs));
    }
    this.#onUpdate();
  }
}
