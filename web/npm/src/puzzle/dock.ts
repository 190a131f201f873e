import { button, create, setAttributes } from "../dom.js";
import type { MainAction } from "../lesson/navigation.js";

/** Four places for the phase's buttons, and one for Undo. */
const SLOTS = 5;
/** The slot whose button can be a link. */
const LINK_SLOT = 0;

/** The caption and the buttons. Each button has a fixed place, and a disabled one keeps the focus. */
export class Dock {
  readonly element: HTMLElement;
  /** Repeats the marked line where the program can be out of sight. */
  readonly line = create("p", { class: "marked-line", "aria-hidden": "true" });
  readonly #caption = create("p", { class: "caption", part: "caption", "aria-live": "polite", "aria-atomic": "true" });
  readonly #buttons = Array.from({ length: SLOTS }, (_, slot) => button("", "", () => this.activate(slot)));
  readonly #link = create("a", {});
  #actions: readonly (MainAction | undefined)[] = [];

  constructor() {
    for (const [slot, element] of this.#buttons.entries()) element.dataset.slot = String(slot);
    this.#link.dataset.slot = String(LINK_SLOT);
    this.#link.addEventListener("click", () => this.activate(LINK_SLOT));
    const controls = create("div", { class: "slots" }, ...this.#buttons);
    this.#buttons[LINK_SLOT]?.after(this.#link);
    this.element = create("div", { class: "dock" }, this.line, this.#caption, controls);
  }

  say(...content: (Node | string)[]): void {
    this.#caption.replaceChildren(...content);
  }

  /** An action without `run` or `href` is disabled, and one that is not `quiet` is the main button. */
  offer(actions: readonly (MainAction | undefined)[]): void {
    const focused = this.element.querySelector<HTMLElement>(":focus");
    this.#actions = actions;
    this.#link.hidden = true;
    this.#buttons.forEach((slotButton, slot) => {
      const action = actions[slot];
      slotButton.hidden = !action || !!action.href;
      slotButton.className = "";
      if (!action) return;
      const element = action.href ? this.#link : slotButton;
      element.hidden = false;
      element.className = `loupe-button ${action.quiet ? "" : "next"} ${action.className ?? ""}`;
      element.replaceChildren(action.label);
      setAttributes(element, action.href ? { href: action.href } : { "aria-disabled": !action.run });
    });
    if (focused?.hidden) this.focus();
  }

  activate(slot: number): void {
    this.#actions[slot]?.run?.();
  }

  undo(): void {
    this.activate(SLOTS - 1);
  }

  /** Focuses the main button. */
  focus(): void {
    const find = (selector: string) => this.element.querySelector<HTMLElement>(`${selector}:not([hidden])`);
    (find(".next") ?? find("button"))?.focus({ preventScroll: true });
  }
}
