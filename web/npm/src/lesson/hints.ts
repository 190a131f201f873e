// The staged help of a challenge: the author's hint, the next move, and a whole solution.
import { button, create } from "../dom.js";
import { ignoreRepeatedPress } from "./repeated-press.js";
import type { Wording } from "./strings.js";
import { feedback, richText } from "./text.js";
import type { ChallengeIntro, Outlook, Script } from "./types.js";

/** The button's label at each level. */
const LABELS = ["hint", "nextMove", "solution", "hideSolution"] as const;

/** The kinds of help, from the least to the most. */
export const HELP_LEVELS = ["hint", "move", "solution"] as const;

export type HelpLevel = (typeof HELP_LEVELS)[number];

export class Hints {
  readonly element = create("div", { role: "status" });
  readonly button: HTMLElement;
  readonly #intro: ChallengeIntro;
  readonly #terms: Script["terms"];
  readonly #wording: Wording;
  #level = 0;
  #hasMoved = false;
  #outlook: Outlook | undefined;

  constructor(intro: ChallengeIntro, terms: Script["terms"], wording: Wording, onHelp: (level: HelpLevel) => void) {
    this.#intro = intro;
    this.#terms = terms;
    this.#wording = wording;
    this.button = button("hint", wording.span("hint"), () => {
      this.#level = (this.#level + 1) % LABELS.length;
      this.#render();
      const level = HELP_LEVELS[this.#level - 1];
      if (level) onHelp(level);
      this.element.firstElementChild?.scrollIntoView({ block: "nearest" });
    });
    ignoreRepeatedPress(this.button);
  }

  /** Adapts the help to the reader's state. `outlook` is absent while the search runs. */
  update(hasMoved: boolean, outlook: Outlook | undefined): void {
    this.#hasMoved = hasMoved;
    this.#outlook = outlook;
    this.#render();
  }

  close(): void {
    this.#level = 0;
    this.#render();
  }

  #render(): void {
    this.button.replaceChildren(this.#wording.span(LABELS[this.#level] ?? "hint"));
    if (this.#level === 0) {
      this.element.replaceChildren();
      return;
    }
    const box = feedback("neutral", undefined, richText(this.#intro.hint, this.#terms));
    box.append(...this.#guidance());
    // A live region is read again whenever its content is replaced.
    if (box.textContent !== this.element.textContent) this.element.replaceChildren(box);
  }

  #guidance(): HTMLElement[] {
    const [wording, outlook, level] = [this.#wording, this.#outlook, this.#level];
    const note = (key: Parameters<Wording["span"]>[0]) => create("p", { class: "outlook" }, wording.span(key));
    const steps = (lines = this.#intro.solution) => {
      const items = lines.slice(0, level > 2 ? undefined : 1).map((line) => richText(wording.translate(line)));
      return level > 1 ? [create("ol", { class: "solution" }, ...items.map((item) => create("li", {}, item)))] : [];
    };
    if (!this.#hasMoved) return steps();
    if (!outlook) return level > 1 ? [create("progress", wording.label("loading"))] : [];
    if (outlook.solution) return [note("hintSolvable"), ...steps(outlook.solution)];
    if (outlook.lost && level < 3) return [note("hintUndo")];
    return level > 1 ? [note("hintFromStart"), ...steps()] : [];
  }
}
