import { create, setAttributes } from "../dom.js";
import { plain } from "./script.js";
import type { Wording } from "./strings.js";
import { richText } from "./text.js";
import type { GoalState } from "./types.js";

/** A list of goals. Each changes its mark when the picture reaches the moment at which its state changed. */
export class Goals {
  readonly #heading = create("p", { class: "note" });
  readonly #list = create("ul", {});
  readonly element = create("div", { class: "goals", hidden: "" }, this.#heading, this.#list);
  #rows: { goal: GoalState; before?: GoalState; element: HTMLElement; mark: HTMLElement }[] = [];
  #wording: Wording | undefined;

  /** Sets the states at the end of the motion that follows. */
  show(goals: readonly GoalState[], wording: Wording, heading?: HTMLElement): void {
    const known = wording === this.#wording ? this.#rows : [];
    this.#wording = wording;
    this.element.hidden = goals.length === 0;
    this.#heading.replaceChildren(heading ?? "");
    this.#rows = goals.map((goal, index) => {
      const row = known[index];
      if (row && plain(row.goal.text) === plain(goal.text)) return { ...row, goal, before: row.goal };
      const mark = create("i", { role: "img", ...wording.label("goalUnmet") });
      const attributes = { "data-met": "false", "aria-live": "polite", "aria-atomic": "true" };
      return { goal, mark, element: create("li", attributes, mark, richText(goal.text)) };
    });
    // Inserting a row again would restart its animation.
    const rows = this.#rows.map(({ element }) => element);
    const { children } = this.#list;
    if (rows.length !== children.length || rows.some((row, index) => row !== children[index])) {
      this.#list.replaceChildren(...rows);
    }
  }

  /** Shows the states at a position on the timeline. */
  reach(position: number): void {
    for (const { goal, before, element, mark } of this.#rows) {
      const { met, failed } = ((goal.position ?? 0) > position ? before : goal) ?? {};
      const label = this.#wording?.label(met ? "goalMet" : failed ? "goalFailed" : "goalUnmet") ?? {};
      if (mark.ariaLabel === label["aria-label"]) continue;
      setAttributes(element, { "data-met": !!met, "data-failed": !!failed });
      setAttributes(mark, label);
    }
  }
}
