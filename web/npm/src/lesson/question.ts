// A prediction's answers and its feedback.
import { button, create, setAttributes } from "../dom.js";
import type { Route } from "./route.js";
import type { Wording } from "./strings.js";
import { feedback, richText } from "./text.js";
import type { Question } from "./types.js";

/** The answers are toggle buttons, because radio buttons would take the arrow keys that turn the pages. */
export class QuestionView {
  readonly element: HTMLElement;
  readonly #buttons: HTMLElement[];
  readonly #none: HTMLElement;
  readonly #question: Question;
  readonly #wording: Wording;

  /** With `isReordered`, no answer keeps its place, so that a review cannot be answered from memory of the places. */
  constructor(question: Question, wording: Wording, isReordered: boolean, onToggle: (answer?: number) => void) {
    const instruction = question.multiple ? "selectAll" : "selectOne";
    this.#question = question;
    this.#wording = wording;
    this.#buttons = question.answers.map(({ label }, index) =>
      button("", richText(wording.translate(label)), () => onToggle(index)),
    );
    this.#none = button("none", wording.span("none"), () => onToggle());
    const first = isReordered ? 1 + Math.floor(Math.random() * (this.#buttons.length - 1)) : 0;
    this.element = create(
      "div",
      { class: question.multiple ? "options multiple" : "options", role: "group", ...wording.label(instruction) },
      create("p", { class: "note", "aria-hidden": "true" }, wording.span(instruction)),
      ...this.#buttons.slice(first),
      ...this.#buttons.slice(0, first),
      question.multiple ? this.#none : "",
    );
  }

  /** Shows the reader's response. Returns the feedback once it is checked and its result has played. */
  update({ response, isCorrect, hasAnswered, script }: Route, hasPlayed: boolean): HTMLElement | undefined {
    const [{ selected }, checked] = [response, response.checked && hasPlayed];
    const { answers, why, multiple } = this.#question;
    const right = answers.filter(({ correct }) => correct);
    [...this.#buttons, this.#none].forEach((element, index) => {
      const [isRight, isSelected] =
        element === this.#none
          ? [right.length === 0, !!response.isNone]
          : [answers[index]?.correct, selected.has(index)];
      setAttributes(element, { "aria-pressed": isSelected, "aria-disabled": response.checked });
      if (!checked || element.dataset.result || !(isRight || isSelected)) return;
      element.dataset.result = isRight ? "right" : "wrong";
      element.append(create("small", {}, this.#wording.span(isRight ? "rightAnswer" : "wrongAnswer")));
    });
    if (!checked) return undefined;
    const reasons = answers.flatMap(({ label, correct, why }, index) => {
      const isMistake = correct ? multiple && !selected.has(index) : selected.has(index);
      if (!hasAnswered || !isMistake || !why) return [];
      const reason = richText(why, script.terms);
      return create("span", { class: multiple ? "reason" : "reason single" }, richText(label), " ", reason);
    });
    const [result, heading] = isCorrect
      ? (["right", "correct"] as const)
      : hasAnswered
        ? (["wrong", "incorrect"] as const)
        : (["neutral", "explanation"] as const);
    const box = feedback(result, this.#wording.span(heading), ...reasons, richText(why, script.terms));
    // A phone shows this line instead of the options.
    const labels =
      right.length > 0
        ? right.map(({ label }) => richText(this.#wording.translate(label)))
        : [this.#wording.span("none")];
    box.firstChild?.after(
      create("p", { class: "answer" }, this.#wording.span("rightAnswer"), ...labels.flatMap((label) => [" ", label])),
    );
    return box;
  }
}
