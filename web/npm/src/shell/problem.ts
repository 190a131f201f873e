import * as messages from "../../dist/locales/messages.js";
import { create } from "../dom.js";
import { button, icon } from "./controls.js";

/** The latest error or notice, over any screen. */
export class Problem {
  /** The live region always exists, so that screen readers announce its content. */
  readonly element = create("div", { class: "problem-place", role: "alert" });
  /** Called for each message that was not shown already. */
  onShow: (message: string) => void = () => {};
  readonly #root: HTMLElement;
  #message: string | undefined;

  /** `root` has the language. */
  constructor(root: HTMLElement) {
    this.#root = root;
  }

  show(error: unknown, kind: "error" | "notice" = "error"): void {
    const message = error instanceof Error ? error.message : String(error);
    if (message === this.#message) return;
    this.#message = message;
    const attributes = { class: "square", "aria-label": messages.site_dismiss(this.#root.lang) };
    const dismiss = button(attributes, () => this.dismiss(), icon("cross"));
    this.element.replaceChildren(
      create("div", { class: "problem", "data-kind": kind }, create("p", {}, message), dismiss),
    );
    this.onShow(message);
  }

  /** Returns whether an error was shown. */
  dismiss(): boolean {
    const wasShown = this.#message !== undefined;
    this.#message = undefined;
    this.element.replaceChildren();
    return wasShown;
  }
}
