// Fix it: the learner edits the program, and a search tries every order of events.
import * as messages from "../../dist/locales/messages.js";
import { create } from "../dom.js";
import type { MainAction } from "../lesson/navigation.js";
import { feedback, richText } from "../lesson/text.js";
import type { Verdict } from "../puzzle-types.js";
import { Editor } from "./editor.js";
import type { Phase, PhaseContext } from "./phase.js";
import { Replay, type ReplayScript } from "./replay.js";

export interface FixOptions extends PhaseContext {
  /** The main button once a fix holds. */
  onward: MainAction | undefined;
  onComplete(): void;
}

export class FixPhase implements Phase {
  readonly #options: FixOptions;
  readonly #editor: Editor;
  #checking: AbortController | undefined;
  #verdict: Verdict | undefined;
  #replay: Replay | undefined;

  constructor(options: FixOptions) {
    const { lang, attempt, view, signal } = options;
    this.#options = options;
    this.#editor = new Editor({
      ...options,
      onEdit: (draft) => (attempt.edit(draft) ? this.#onEdited() : this.#editor.show()),
      onExplain: (text) => {
        this.#replay?.pause();
        if (!this.#checking) view.dock.say(text);
      },
    });
    signal.addEventListener("abort", () => this.#stop());
    this.#editor.show();
    this.#showUnchecked(messages.puzzle_fix_start(lang));
  }

  hint(): void {
    const { lang, puzzle, view } = this.#options;
    const text = puzzle.level.hint ? richText(puzzle.level.hint) : new Text(messages.puzzle_hint_check(lang));
    view.hint.replaceChildren(...(view.hint.firstChild ? [] : [feedback("neutral", undefined, text)]));
    view.reveal(view.hint);
  }

  step(direction: -1 | 1): boolean {
    this.#replay?.step(direction);
    return this.#replay !== undefined;
  }

  #stop(): void {
    this.#checking?.abort();
    this.#replay?.close();
    this.#checking = this.#replay = this.#verdict = undefined;
  }

  #onEdited(): void {
    this.#stop();
    this.#editor.show();
    this.#showUnchecked(this.#editor.about);
    this.#options.onChange();
  }

  /** Until the first edit, the picture keeps the state that the learner reached in Break it. */
  #showUnchecked(...caption: (Node | string)[]): void {
    const { attempt, view } = this.#options;
    view.showVerdict(undefined);
    view.scene.show(attempt.program, attempt.moves);
    view.mark(attempt.program, null, null);
    view.dock.say(...caption);
    this.#offer();
  }

  async #check(): Promise<void> {
    const { lang, puzzle, attempt, view, onComplete } = this.#options;
    this.#stop();
    this.#checking = new AbortController();
    // Screen readers would announce each new count.
    const count = create("span", { class: "states", "aria-hidden": "true" });
    this.#showUnchecked(messages.puzzle_checking(lang), " ", count);
    const onProgress = (states: number) => {
      count.textContent = messages.puzzle_states(lang, { count: states.toLocaleString(lang) });
    };
    const { signal } = this.#checking;
    const verdict = await puzzle.search({ program: attempt.program, signal, onProgress });
    const script = verdict && (await this.#replayScript(verdict, signal));
    if (!verdict || signal.aborted) return;
    [this.#checking, this.#verdict] = [undefined, verdict];
    view.showVerdict(verdict);
    if (script) {
      this.#replay = new Replay(this.#options, script, () => this.#offer());
      this.#replay.start();
    } else {
      view.dock.say(messages.puzzle_fix_start(lang));
      this.#offer();
    }
    view.reveal(script ? view.scene.element : view.verdict);
    if (verdict.result === "holds") onComplete();
  }

  /** The shortest failure, or for a fix that holds, the order that broke the program before. */
  async #replayScript({ result, moves }: Verdict, signal: AbortSignal): Promise<ReplayScript | undefined> {
    const { lang, puzzle, attempt } = this.#options;
    if (result === "tooLarge") return undefined;
    if (result === "fails") return { moves, opening: messages.puzzle_replay(lang) };
    const order =
      attempt.order ?? (await puzzle.search({ program: puzzle.level.program, forGoal: true, signal }))?.moves;
    return {
      moves: puzzle.adapt(attempt.program, order ?? []),
      opening: attempt.order ? messages.puzzle_replay_own(lang) : messages.puzzle_replay_original(lang),
      closing: messages.puzzle_replay_holds(lang),
    };
  }

  #offer(): void {
    const { lang, attempt, view, onward } = this.#options;
    const holds = this.#verdict?.result === "holds";
    const cancel = () => {
      this.#stop();
      this.#showUnchecked(messages.puzzle_cancelled(lang));
    };
    const undo = () => {
      attempt.undoEdit();
      this.#onEdited();
    };
    const slots: (MainAction | undefined)[] = [
      this.#checking
        ? { label: messages.app_cancel(lang), run: cancel, quiet: true }
        : { label: messages.player_check(lang), run: () => void this.#check(), quiet: holds },
      ...(this.#replay?.controls ?? []),
    ];
    if (holds && onward) slots[0] = onward;
    slots[4] = { label: messages.editor_undo(lang), run: attempt.canUndoEdit ? undo : undefined, quiet: true };
    view.dock.offer(slots);
  }
}
