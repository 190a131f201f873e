import { button, setAttributes } from "../dom.js";
import { prefersReducedMotion } from "../stage/picture.js";
import type { Wording } from "./strings.js";

const LABELS = { moving: "pause", paused: "play", resting: "replay" } as const;

type State = keyof typeof LABELS;

/** One button that pauses a step's motion, continues it, or plays it again. */
export class ReplayButton {
  readonly element: HTMLElement;
  readonly #wording: Wording;
  #state: State = "resting";
  #canReplay = false;

  constructor(wording: Wording, onReplay: () => void, onPause: (isPaused: boolean) => void) {
    this.#wording = wording;
    this.element = button("replay", "", () => {
      const state = this.#state;
      if (state === "resting") {
        if (this.#canReplay) onReplay();
        return;
      }
      this.show(state === "moving" ? "paused" : "moving");
      onPause(state === "moving");
    });
    this.show("resting");
  }

  enable(canReplay: boolean): void {
    this.#canReplay = canReplay;
    this.show(this.#state);
  }

  show(state: State): void {
    this.#state = state;
    this.element.hidden = prefersReducedMotion();
    this.element.replaceChildren(this.#wording.span(LABELS[state]));
    setAttributes(this.element, { "aria-disabled": state === "resting" && !this.#canReplay });
  }
}
