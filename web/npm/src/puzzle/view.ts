// The elements of the puzzle player. The phases decide what they show.
import * as messages from "../../dist/locales/messages.js";
import { button, create } from "../dom.js";
import { feedback, richText } from "../lesson/text.js";
import type { PhaseName } from "../puzzle-state.js";
import type { Level, Verdict } from "../puzzle-types.js";
import { Dock } from "./dock.js";
import type { Program } from "./edits.js";
import type { Puzzle } from "./engine.js";
import { Listing } from "./listing.js";
import { Scene } from "./scene.js";

export interface ViewOptions {
  lang: string;
  puzzle: Puzzle;
  isPage: boolean;
  kicker: string | undefined;
  header: HTMLElement;
  onPhase(phase: PhaseName): void;
  onHint(): void;
  onGo(): void;
  onReset(): void;
}

export class View {
  readonly element: HTMLElement;
  readonly titles: HTMLElement;
  readonly listing: Listing;
  readonly scene: Scene;
  readonly dock = new Dock();
  /** The goal of Break it. */
  readonly goal = create("p", { class: "goal" });
  /** Holds the count of moves, or the tools for the selected line. */
  readonly bar = create("div", { class: "bar" });
  readonly hint = create("div", { role: "status" });
  readonly verdict = create("div", { class: "verdict", role: "status" });
  readonly reset: HTMLElement;
  readonly #tabs: Record<PhaseName, HTMLElement>;
  readonly #lang: string;
  readonly #level: Level;

  constructor({ lang, puzzle, isPage, kicker, header, onPhase, onHint, onGo, onReset }: ViewOptions) {
    const { level } = puzzle;
    this.#lang = lang;
    this.#level = level;
    this.listing = new Listing(lang, level.heading);
    this.scene = new Scene(puzzle, messages.player_picture(lang));
    const title = create(isPage ? "h1" : "p", { class: "title" }, kicker ? `${kicker} · ` : "", richText(level.title));
    this.titles = create("div", { class: "titles" }, title);
    this.reset = button("", messages.puzzle_reset(lang), onReset);
    this.#tabs = {
      break: button("", messages.puzzle_break(lang), () => onPhase("break")),
      fix: button("", messages.puzzle_fix(lang), () => onPhase("fix")),
    };
    const task = (phase: PhaseName, goal: HTMLElement, text: Node | string) =>
      create("div", { "data-task": phase }, goal, create("p", { class: "note" }, text));
    const side = create(
      "div",
      { class: "side" },
      create(
        "div",
        { class: "phases", role: "group", "aria-label": messages.puzzle_phases(lang) },
        ...Object.values(this.#tabs),
      ),
      create(
        "div",
        { class: "tasks" },
        task("break", this.goal, level.story ? richText(level.story) : ""),
        task("fix", create("p", { class: "goal" }, messages.puzzle_fix_goal(lang)), messages.puzzle_fix_how(lang)),
      ),
      create(
        "div",
        { class: "program" },
        create("div", { class: "program-head" }, create("span", { translate: "no" }, level.heading), this.bar),
        this.listing.element,
      ),
      create(
        "div",
        { class: "helpers" },
        button("", messages.player_hint(lang), onHint),
        button("", messages.puzzle_go(lang), onGo),
        this.reset,
      ),
    );
    const stage = create("div", { class: "stage" }, this.hint, this.verdict, this.scene.element);
    this.element = create("div", { class: "board" }, header, side, stage, this.dock.element);
  }

  /** Selects a tab, and clears what the other phase showed. */
  showPhase(phase: PhaseName): void {
    for (const [name, tab] of Object.entries(this.#tabs)) tab.ariaPressed = String(name === phase);
    this.element.dataset.phase = phase;
    delete this.element.dataset.outcome;
    this.hint.replaceChildren();
    this.showVerdict(undefined);
  }

  mark(program: Program, next: number | null, highlighted: number | null): void {
    this.listing.mark(next, highlighted);
    this.dock.line.textContent = highlighted === null ? "" : `${highlighted + 1}  ${program[highlighted]?.trim()}`;
  }

  showVerdict(verdict: Verdict | undefined): void {
    if (this.verdict.matches(":focus-within")) this.dock.focus();
    if (verdict?.result === "holds") this.hint.replaceChildren();
    this.element.dataset.verdict = verdict?.result ?? "";
    this.verdict.replaceChildren(...(verdict ? this.#describe(verdict) : []));
  }

  /** Scrolls a part of the stage out from under the dock, in the layouts that stack it below the program. */
  reveal(element: HTMLElement): void {
    const covered = element.getBoundingClientRect().bottom - this.dock.element.getBoundingClientRect().top;
    element.style.scrollMarginBottom = `${this.dock.element.offsetHeight}px`;
    if (covered > 0) element.scrollIntoView({ block: "nearest" });
  }

  revealProgram(): void {
    this.#tabs.break.scrollIntoView({ block: "nearest" });
  }

  #describe({ result, heading, message }: Verdict): HTMLElement[] {
    const [lang, { rule, bounds }] = [this.#lang, this.#level];
    if (result === "tooLarge") return [feedback("neutral", undefined, new Text(message))];
    if (result === "fails") return [feedback("wrong", new Text(heading), new Text(message))];
    const box = feedback("right", new Text(messages.puzzle_holds(lang)), new Text(message));
    const list = create("ul", {}, ...bounds.map((bound) => create("li", {}, bound)));
    box.append(create("details", {}, create("summary", {}, messages.puzzle_bounds(lang)), list));
    if (!rule) return [box];
    const label = create("p", { class: "kind" }, messages.puzzle_rule(lang));
    return [box, create("div", { class: "rule" }, label, create("p", {}, richText(rule)))];
  }
}
