// Turns pointer and key events on the program into edits.
import * as messages from "../../dist/locales/messages.js";
import { button, create, setAttributes } from "../dom.js";
import { showPalette } from "./dialogs.js";
import { drag } from "./drag.js";
import { add, type Draft, move, remove, rewrite } from "./edits.js";
import type { PhaseContext } from "./phase.js";

export interface EditorOptions extends PhaseContext {
  onEdit(draft: Draft): void;
  /** Explains the selected line, or why an edit is refused. */
  onExplain(text: string): void;
}

export class Editor {
  readonly #options: EditorOptions;
  /** Each tool with the result of using it. */
  readonly #tools: [HTMLElement, () => Draft | undefined][];

  constructor(options: EditorOptions) {
    const { lang, view, attempt, signal } = options;
    this.#options = options;
    const tool = (name: string, label: string, keys: string, result: () => Draft | undefined) => {
      const element = button(`icon ${name}`, "", () => this.#apply(result()));
      setAttributes(element, { "aria-label": label, "aria-keyshortcuts": keys, title: `${label} (${keys})` });
      return [element, result] satisfies [HTMLElement, unknown];
    };
    this.#tools = [
      tool("up", messages.puzzle_move_up(lang), "Shift+ArrowUp", () => move(attempt, -1)),
      tool("down", messages.puzzle_move_down(lang), "Shift+ArrowDown", () => move(attempt, 1)),
      tool("remove", messages.puzzle_remove(lang), "Delete", () => this.#withoutLine()),
    ];
    const adder = button("add", messages.puzzle_add(lang), () => this.#add());
    adder.hidden = options.puzzle.level.palette.length === 0;
    view.bar.replaceChildren(create("div", { class: "line-tools" }, ...this.#tools.map(([element]) => element), adder));
    const list = view.listing.element;
    list.addEventListener("focusin", ({ target }) => this.#select(view.listing.indexOf(target)), { signal });
    list.addEventListener("pointerdown", (event) => this.#onPointerDown(event), { signal });
    list.addEventListener("touchstart", preventFling, { signal, passive: false });
    list.addEventListener("click", ({ target }) => this.#onClick(target as Element), { signal });
    list.addEventListener("keydown", (event) => this.#onKey(event), { signal });
    list.addEventListener("change", ({ target }) => this.#onChange(target as HTMLSelectElement), { signal });
  }

  /** Shows the learner's program, or the preview of a drag. */
  show({ program, selected }: Draft = this.#options.attempt): void {
    const { view, puzzle } = this.#options;
    view.listing.showEditable(puzzle.describe(program), selected);
    this.#enableTools();
  }

  /** What the selected line does. */
  get about(): string {
    const { puzzle, attempt } = this.#options;
    return puzzle.describe(attempt.program)[attempt.selected]?.about ?? "";
  }

  #apply(draft: Draft | undefined): void {
    if (draft) this.#options.onEdit(draft);
  }

  /** The last line stays, so that there is always a selection. */
  #withoutLine(): Draft | undefined {
    const { attempt } = this.#options;
    return attempt.program.length > 1 ? remove(attempt) : undefined;
  }

  #enableTools(): void {
    for (const [element, result] of this.#tools) element.ariaDisabled = String(!result());
  }

  #select(index: number): void {
    const { view, attempt, onExplain } = this.#options;
    if (index < 0 || view.listing.element.classList.contains("dragging")) return;
    attempt.selected = index;
    view.listing.select(index);
    this.#enableTools();
    onExplain(this.about);
  }

  #add(): void {
    const { lang, view, puzzle, attempt, onExplain } = this.#options;
    const { palette, maxLines } = puzzle.level;
    if (attempt.program.length >= maxLines) {
      onExplain(messages.puzzle_too_long(lang, { lines: maxLines }));
      return;
    }
    showPalette(view.element, lang, palette, attempt.selected, ({ text }) => {
      this.#apply(add(attempt, text));
      view.listing.focus(attempt.selected);
    });
  }

  #onChange(select: HTMLSelectElement): void {
    const { view, attempt } = this.#options;
    this.#apply(rewrite({ program: attempt.program, selected: view.listing.indexOf(select) }, select.value));
  }

  #onClick(target: Element): void {
    const { listing } = this.#options.view;
    if (!target.closest("select")) listing.focus(listing.indexOf(target));
  }

  #onPointerDown(event: PointerEvent): void {
    const { view, attempt, signal } = this.#options;
    const [{ listing }, target] = [view, event.target as Element];
    const index = listing.indexOf(target);
    if (index < 0 || event.button !== 0 || !event.isPrimary || target.closest("select")) return;
    // A finger on the text scrolls the page.
    if (event.pointerType === "touch" && !target.matches("button")) return;
    this.#select(index);
    drag(event, {
      listing,
      signal,
      draft: { program: attempt.program, selected: index },
      onPreview: (draft) => this.show(draft),
      onDrop: (draft) => {
        this.#apply(draft);
        listing.focus(attempt.selected);
      },
    });
  }

  #onKey(event: KeyboardEvent): void {
    const { view, attempt } = this.#options;
    const direction = ({ ArrowUp: -1, ArrowDown: 1 } as const)[event.key];
    if (!(event.target as Element).matches("button") || event.ctrlKey || event.metaKey) return;
    if (direction && (event.shiftKey || event.altKey)) this.#apply(move(attempt, direction));
    else if (direction) view.listing.focus(attempt.selected + direction);
    else if (event.key === "Delete" || event.key === "Backspace") this.#apply(this.#withoutLine());
    else return;
    event.preventDefault();
  }
}

/** Chromium would otherwise treat a quick drag of a line as a fling, and use the next tap to stop it. */
function preventFling(event: TouchEvent): void {
  if ((event.target as Element).matches("button")) event.preventDefault();
}
