// Break it: the learner chooses the order of events.
import * as messages from "../../dist/locales/messages.js";
import { create } from "../dom.js";
import type { MainAction } from "../lesson/navigation.js";
import type { Move, Turn, Verdict } from "../puzzle-types.js";
import type { Phase, PhaseContext } from "./phase.js";

/** The usual place of each move's button, so that the buttons stay put as moves come and go. The others use the last. */
const SLOTS: Partial<Record<Move, number>> = { take: 0, call: 0, deliver: 1, act: 2, collect: 2 };
const LAST_SLOT = 3;

export class BreakPhase implements Phase {
  readonly #context: PhaseContext;
  readonly #onFix: () => void;
  #turn!: Turn;
  #shortest: Verdict | undefined;
  #hinting = new AbortController();

  constructor(context: PhaseContext, onFix: () => void) {
    const { puzzle, attempt, view, signal } = context;
    this.#context = context;
    this.#onFix = onFix;
    view.listing.show(puzzle.describe(attempt.program));
    this.#show(false);
    void puzzle.search({ program: attempt.program, forGoal: true, signal }).then((verdict) => {
      this.#shortest = verdict;
      if (verdict) this.#showScore();
    });
  }

  async hint(): Promise<void> {
    const { lang, puzzle, attempt, view } = this.#context;
    if (this.#turn.outcome === "broken") return view.dock.say(messages.puzzle_hint_done(lang));
    this.#hinting.abort();
    this.#hinting = new AbortController();
    const signal = AbortSignal.any([this.#context.signal, this.#hinting.signal]);
    const { program, moves } = attempt;
    const isOpen = this.#offers.length > 0;
    const verdict = isOpen ? await puzzle.search({ program, moves, forGoal: true, signal }) : undefined;
    if (isOpen && !verdict) return;
    const [move, label] = this.#offers.find(([offered]) => offered === verdict?.moves[0]) ?? [];
    if (verdict?.result === "tooLarge") return view.dock.say(verdict.message);
    if (label) view.dock.say(messages.puzzle_hint_move(lang, { move: label, count: verdict?.moves.length ?? 0 }));
    else if (moves.length === 0 || this.#shortest?.result === "holds")
      return view.dock.say(messages.puzzle_hint_none(lang));
    else view.dock.say(messages.puzzle_hint_undo(lang));
    this.#offer(move ?? "undo");
    view.dock.focus();
  }

  get #offers(): Turn["offers"] {
    const { puzzle, attempt } = this.#context;
    return attempt.moves.length < puzzle.level.maxMoves ? this.#turn.offers : [];
  }

  #play(moves: readonly Move[]): void {
    const { attempt, view, onChange } = this.#context;
    const isForward = moves.length > attempt.moves.length;
    this.#hinting.abort();
    attempt.moves = moves;
    this.#show(isForward);
    if (isForward && moves.length === 1) view.reveal(view.scene.element);
    onChange();
  }

  #show(animates: boolean): void {
    const { attempt, view } = this.#context;
    const turn = view.scene.show(attempt.program, attempt.moves, animates);
    this.#turn = turn;
    if (turn.outcome === "broken") attempt.order = attempt.moves;
    view.element.dataset.outcome = turn.outcome;
    view.goal.textContent = turn.goal;
    view.mark(attempt.program, turn.next, turn.next);
    const result = this.#result();
    view.dock.say(...(result ? [create("b", {}, result), " "] : []), turn.caption);
    this.#showScore();
    this.#offer();
  }

  #result(): string | undefined {
    const { lang, puzzle } = this.#context;
    return {
      broken: messages.puzzle_broken(lang),
      other: messages.puzzle_other(lang),
      ended: messages.puzzle_ended(lang),
      open: this.#offers.length > 0 ? undefined : messages.puzzle_move_limit(lang, { moves: puzzle.level.maxMoves }),
    }[this.#turn.outcome];
  }

  #showScore(): void {
    const { lang, attempt, view } = this.#context;
    const shortest = this.#shortest?.result === "fails" ? this.#shortest.moves.length : undefined;
    view.bar.replaceChildren(
      create("span", { class: "count-moves" }, messages.puzzle_moves(lang, { count: attempt.moves.length })),
      shortest === undefined
        ? ""
        : create("span", { class: "par" }, messages.puzzle_shortest(lang, { count: shortest })),
    );
  }

  #offer(hinted?: Move | "undo"): void {
    const { lang, attempt, view } = this.#context;
    const [{ moves }, offers, isBroken] = [attempt, this.#offers, this.#turn.outcome === "broken"];
    const slots: (MainAction | undefined)[] = [undefined, undefined, undefined, undefined];
    const className = (name: string) => (name === hinted ? `${name} hinted` : name);
    const displaced: MainAction[] = [];
    for (const [index, [move, label]] of offers.entries()) {
      const run = () => this.#play([...moves, move]);
      const action = { label, run, className: className(move), quiet: hinted ? move !== hinted : index > 0 };
      const slot = SLOTS[move] ?? LAST_SLOT;
      if (slots[slot]) displaced.push(action);
      else slots[slot] = action;
    }
    for (const action of displaced) slots[slots.lastIndexOf(undefined)] = action;
    if (isBroken) slots[0] = { label: messages.puzzle_to_fix(lang), run: this.#onFix, className: "to-fix" };
    else {
      slots[0] ??= { label: messages.puzzle_no_line(lang), quiet: true };
      slots[1] ??= { label: messages.puzzle_no_event(lang), quiet: true };
    }
    if (offers.length === 0 && moves.length > 0) {
      slots[LAST_SLOT] = {
        label: messages.puzzle_restart(lang),
        run: () => this.#play([]),
        className: "start",
        quiet: true,
      };
    }
    const run = moves.length > 0 ? () => this.#play(moves.slice(0, -1)) : undefined;
    const isMain = run && (hinted === "undo" || (offers.length === 0 && !isBroken));
    view.dock.offer([
      ...slots,
      { label: messages.editor_undo(lang), run, className: className("undo"), quiet: !isMain },
    ]);
  }
}
