import { button, create } from "../dom.js";
import type { Wording } from "./strings.js";
import type { Turn } from "./types.js";

const MAX_COMPLETIONS = 8;

export interface Completion {
  word: string;
  line: string;
}

/** The simulated kubectl, with history and completion. Tab completes a started word, and otherwise moves the focus. */
export class Prompt {
  readonly element: HTMLElement;
  readonly #log: HTMLElement;
  readonly #input: HTMLInputElement;
  readonly #completions: HTMLElement;
  readonly #complete: (line: string) => Completion[];
  readonly #history: string[] = [];
  /** How many commands back the input is. 0 is the line that the reader typed. */
  #recalled = 0;
  #typed = "";

  constructor(
    wording: Wording,
    namespace: string,
    run: (line: string) => void,
    complete: (line: string) => Completion[],
  ) {
    const about = create("p", { class: "note" }, wording.span("promptAbout", { namespace }));
    const plain = { autocomplete: "off", autocapitalize: "off", autocorrect: "off", spellcheck: "false" };
    this.#complete = complete;
    this.#log = create("div", { class: "log", role: "log", tabindex: "0", ...wording.label("output") }, about);
    this.#input = create("input", {
      placeholder: "kubectl …",
      enterkeyhint: "go",
      ...plain,
      ...wording.label("prompt"),
    });
    this.#completions = create("div", { class: "completions", role: "group", ...wording.label("completions") });
    const submit = create("button", { class: "loupe-button" }, wording.span("run"));
    const form = create("form", {}, create("span", { "aria-hidden": "true" }, "$"), this.#input, submit);
    this.element = create(
      "div",
      { class: "prompt" },
      create("div", { class: "terminal" }, this.#log, this.#completions, form),
    );
    form.addEventListener("submit", (event) => {
      event.preventDefault();
      const line = this.#input.value.trim();
      this.#type("");
      if (line) run(line);
    });
    // Keeps the focus in the input, and a phone's keyboard open.
    for (const element of [submit, this.#completions]) {
      element.addEventListener("mousedown", (event) => event.preventDefault());
    }
    this.#input.addEventListener("input", () => this.#type(this.#input.value));
    this.#input.addEventListener("keydown", (event) => this.#onKey(event));
    for (const type of ["focusin", "focusout"]) this.element.addEventListener(type, () => this.#scroll());
  }

  /** Adds a command to the log. If it left the picture unchanged, the log grows over the picture while it has the focus. */
  print({ command, text, notes, failed }: NonNullable<Turn["output"]>, hasChanged: boolean): void {
    const lines = command.split("\n");
    this.#history.push(...lines);
    const output = create("pre", { class: failed ? "failed wraps" : hasChanged ? "wraps" : "" }, text.trimEnd());
    const remarks = notes.map((note) => create("p", { class: "note" }, note));
    this.#log.append(create("div", {}, ...lines.map((line) => create("code", {}, `$ ${line}`)), output, ...remarks));
    this.element.classList.toggle("open", !hasChanged);
    this.#scroll();
  }

  /** Removes the commands from the log, but not from the history. */
  clear(): void {
    while (this.#log.children.length > 1) this.#log.lastChild?.remove();
  }

  #scroll(): void {
    this.#log.scrollTop = this.#log.scrollHeight;
  }

  #type(line: string): void {
    this.#typed = line;
    this.#recall(0);
  }

  #recall(count: number): void {
    this.#recalled = Math.max(0, Math.min(count, this.#history.length));
    const line = this.#history[this.#history.length - this.#recalled] ?? this.#typed;
    if (line !== this.#input.value) {
      this.#input.value = line;
      // Browsers do not scroll to the caret when a script sets the value.
      this.#input.scrollLeft = this.#input.scrollWidth;
    }
    const completions = line ? this.#complete(line).slice(0, MAX_COMPLETIONS) : [];
    const choose = (line: string) => () => {
      this.#input.focus();
      this.#type(line);
    };
    this.#completions.replaceChildren(...completions.map(({ word, line }) => button("", word, choose(line))));
    this.#scroll();
  }

  #onKey(event: KeyboardEvent): void {
    const { value, selectionStart } = this.#input;
    if (event.isComposing || event.shiftKey) return;
    if (event.key === "ArrowUp" || event.key === "ArrowDown") {
      this.#recall(this.#recalled + (event.key === "ArrowUp" ? 1 : -1));
    } else if (event.key === "Escape") {
      this.element.classList.remove("open");
      this.#scroll();
    } else if (event.key === "Tab" && selectionStart === value.length && /\S$/.test(value)) {
      const lines = this.#complete(value).map(({ line }) => line);
      let common = lines[0] ?? "";
      while (lines.some((line) => !line.startsWith(common))) common = common.slice(0, -1);
      if (common.length <= value.length) return;
      this.#type(common);
    } else {
      return;
    }
    event.preventDefault();
  }
}
