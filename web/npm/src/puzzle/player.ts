// Plays a puzzle: the learner breaks a reconciler, and then fixes it.
import { create } from "../dom.js";
import type { LessonPlayerOptions } from "../lesson/player.js";
import type { PhaseName, PuzzleState } from "../puzzle-state.js";
import { Attempt } from "./attempt.js";
import { BreakPhase } from "./break-phase.js";
import { showGo } from "./dialogs.js";
import { isSame } from "./edits.js";
import { Puzzle, type PuzzleEngine, type PuzzleSource } from "./engine.js";
import { FixPhase } from "./fix-phase.js";
import type { Phase } from "./phase.js";
import { DEFAULT_LAYOUT } from "./scene.js";
import { View } from "./view.js";

export type { PuzzleEngine } from "./engine.js";

type Labels = Pick<LessonPlayerOptions, "kicker" | "onward">;

export interface PuzzlePlayerOptions extends Labels, Pick<LessonPlayerOptions, "layout" | "lang"> {
  engine: PuzzleEngine;
  source: PuzzleSource;
  start?: PuzzleState | undefined;
  emit(type: "change" | "hint" | "complete", state: PuzzleState): void;
}

export class PuzzlePlayer {
  readonly element: HTMLElement;
  /** The title row. Controls that are appended to it stay there. */
  readonly header = create("div", { class: "head" });
  readonly #attempt: Attempt;
  #options: PuzzlePlayerOptions;
  #puzzle: Puzzle;
  #view!: View;
  #phase!: Phase;
  #phaseName: PhaseName;
  #phaseEnd = new AbortController();
  #isClosed = false;

  /** Throws if the file or `start` is invalid. */
  constructor(options: PuzzlePlayerOptions) {
    const { engine, source, lang, layout, start } = options;
    this.#options = options;
    this.#puzzle = new Puzzle(engine, source, lang);
    this.#attempt = new Attempt(start?.program ?? this.#puzzle.level.program, start?.moves ?? [], start?.order);
    this.#phaseName = start?.phase === "fix" ? "fix" : "break";
    try {
      this.#puzzle.play(this.#attempt.program, this.#attempt.moves, DEFAULT_LAYOUT);
      if (start?.order !== undefined) this.#puzzle.adapt(this.#attempt.program, start.order);
    } catch (error) {
      this.#puzzle.close();
      throw error;
    }
    this.element = create("div", {
      class: "loupe-player puzzle",
      part: "puzzle",
      "data-layout": layout,
      tabindex: "-1",
    });
    this.element.addEventListener("keydown", (event) => this.handleKey(event));
    this.#build();
  }

  get state(): PuzzleState {
    const { program, moves, order } = this.#attempt;
    return { phase: this.#phaseName, program: [...program], moves: [...moves], ...(order && { order: [...order] }) };
  }

  /** Appends the player and draws it at once. Otherwise it draws itself after the browser has given it a size. */
  mount(parent: HTMLElement): void {
    parent.append(this.element);
    this.#view.scene.refit();
  }

  /** Keeps the program and the moves. */
  setLanguage(lang: string, labels: Labels = {}): void {
    const puzzle = new Puzzle(this.#options.engine, this.#options.source, lang);
    this.#release();
    this.#options = { ...this.#options, ...labels, lang };
    this.#puzzle = puzzle;
    this.#keepingFocus(() => this.#build());
  }

  /** Handles Undo and the keys that step through a replay. Returns whether the event was one of them. */
  handleKey(event: KeyboardEvent): boolean {
    const { key, altKey, shiftKey, defaultPrevented } = event;
    const target = event.composedPath()[0] as Element;
    const direction = ({ ArrowLeft: -1, ArrowRight: 1 } as const)[key];
    if (defaultPrevented || altKey || shiftKey || target.matches?.("input, textarea")) return false;
    if (event.ctrlKey || event.metaKey) {
      if (key !== "z") return false;
      this.#view.dock.undo();
    } else if (!direction || target.matches?.("select") || !this.#phase.step?.(direction)) {
      return false;
    }
    event.preventDefault();
    return true;
  }

  close(): void {
    if (this.#isClosed) return;
    this.#isClosed = true;
    this.element.remove();
    this.#release();
  }

  get #lang(): string {
    return /^zh/i.test(this.#options.lang) ? "zh-Hans" : "en";
  }

  #release(): void {
    this.#phaseEnd.abort();
    this.#view.scene.close();
    this.#view.titles.remove();
    this.#puzzle.close();
  }

  #build(): void {
    const [lang, puzzle, attempt] = [this.#lang, this.#puzzle, this.#attempt];
    this.#view = new View({
      lang,
      puzzle,
      isPage: this.#options.layout === "page",
      kicker: this.#options.kicker,
      header: this.header,
      onPhase: (phase) => phase === this.#phaseName || this.#switchTo(phase),
      onHint: () => {
        this.#phase.hint();
        this.#emit("hint");
      },
      onGo: () => showGo(this.#view.element, lang, puzzle.go(attempt.program)),
      onReset: () => {
        attempt.edit({ program: puzzle.level.program, selected: 0 });
        this.#switchTo(this.#phaseName);
      },
    });
    this.header.prepend(this.#view.titles);
    this.element.lang = lang;
    this.element.replaceChildren(this.#view.element);
    this.#startPhase();
  }

  #switchTo(phase: PhaseName): void {
    this.#phaseName = phase;
    this.#keepingFocus(() => this.#startPhase());
    this.#view.revealProgram();
    this.#emit("change");
  }

  #startPhase(): void {
    const [view, puzzle, attempt, { onward }] = [this.#view, this.#puzzle, this.#attempt, this.#options];
    this.#phaseEnd.abort();
    this.#phaseEnd = new AbortController();
    const showReset = () => {
      view.reset.hidden = isSame(attempt.program, puzzle.level.program);
    };
    const onChange = () => {
      this.#keepingFocus(showReset);
      this.#emit("change");
    };
    const context = { lang: this.#lang, puzzle, attempt, view, signal: this.#phaseEnd.signal, onChange };
    view.showPhase(this.#phaseName);
    showReset();
    this.#phase =
      this.#phaseName === "break"
        ? new BreakPhase(context, () => this.#switchTo("fix"))
        : new FixPhase({
            ...context,
            onward: onward && { ...onward, run: onward.onSelect },
            onComplete: () => this.#emit("complete"),
          });
  }

  /** A change can remove or hide the focused control, and the keys must still work afterwards. */
  #keepingFocus(change: () => void): void {
    const hadFocus = this.element.matches(":focus-within");
    change();
    const hasFocus = this.element.matches(":focus") || this.element.querySelector(":focus:not([hidden])");
    if (hadFocus && !hasFocus) this.#view.dock.focus();
  }

  /** Listeners run later, so that they can call the player. */
  #emit(type: "change" | "hint" | "complete"): void {
    queueMicrotask(() => this.#isClosed || this.#options.emit(type, this.state));
  }
}
