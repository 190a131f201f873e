import { create, setAttributes } from "../dom.js";
import { plain } from "./script.js";
import type { Wording } from "./strings.js";
import { richText } from "./text.js";
import type { GoalState } from "./types.js";

/** A list of goals. Each changes its mark when the picture reaches the moment at which its state changed. */
export class Goals {
  readonly element = create("ul", { class: "goals" });
  #rows: { goal: GoalState; element: HTMLElement; mark: HTMLElement }[] = [];
  #wording: Wording | undefined;

  /** Sets the states at the end of the motion that follows. */
  show(goals: readonly GoalState[], wording: Wording): void {
    const known = wording === this.#wording ? this.#rows : [];
    this.#wording = wording;
    this.#rows = goals.map((goal, index) => {
      const row = known[index];
      if (row && plain(row.goal.text) === plain(goal.text)) return { ...row, goal };
      const mark = create("i", { role: "img", ...wording.label("goalUnmet") });
      const attributes = { "data-met": "false", "aria-live": "polite", "aria-atomic": "true" };
      return { goal, mark, element: create("li", attributes, mark, richText(goal.text)) };
    });
    // Inserting a row again would restart its animation.
    const rows = this.#rows.map(({ element }) => element);
    const { children } = this.element;
    if (rows.length !== children.length || rows.some((row, index) => row !== children[index])) {
      this.element.replaceChildren(...rows);
    }
  }

  /** Shows the changes up to a position on the timeline. */
  reach(position: number): void {
    for (const { goal, element, mark } of this.#rows) {
      const label = this.#wording?.label(goal.met ? "goalMet" : goal.failed ? "goalFailed" : "goalUnmet") ?? {};
      if ((goal.position ?? 0) > position || mark.ariaLabel === label["aria-label"]) continue;
      setAttributes(element, { "data-met": !!goal.met, "data-failed": !!goal.failed });
      setAttributes(mark, label);
    }
  }
}
