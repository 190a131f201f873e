import { button, create, setAttributes } from "../dom.js";
import { ManifestEditor, PLAIN_TEXT } from "./manifest-editor.js";
import type { Wording } from "./strings.js";
import type { Editor, LogEntry } from "./types.js";

const MAX_ENTRIES = 100;
const MAX_COMPLETIONS = 8;
/** The top of the log fades out over this height. */
const FADE_PIXELS = 8;
/** Commands whose lines end in text that the reader needs. Other tables scroll sideways, to keep their columns. */
const HAS_MESSAGES = /\b(describe|events?|jsonpath)\b/;

/** Marks an input that was not typed. `Input::decode` in the engine reads it. */
export const encode = (
  kind: "pasted" | "saved" | "cancelled" | "offer" | "interrupt",
  text: string | number = "",
): string => `\0${kind}:${text}`;

export interface Completion {
  word: string;
  line: string;
}

/**
 * The simulated kubectl of lessons and the workbench, with history and completion. Tab completes a started word, and
 * otherwise moves the focus. Using it sets `data-open`, and Escape removes that.
 */
export class Prompt {
  readonly element: HTMLElement;
  protected readonly log = create("div", { class: "prompt-log", role: "log", tabindex: "0" });
  protected readonly input = create("input", { placeholder: "kubectl …", enterkeyhint: "go", ...PLAIN_TEXT });
  /** Commands that follow the history. */
  protected suggestions: string[] = [];
  readonly #about = create("p", { class: "prompt-note" });
  readonly #entries = create("div", {});
  readonly #completions = create("div", { class: "prompt-completions", role: "group" });
  readonly #submit = create("button", { type: "submit", class: "loupe-button" });
  readonly #complete: (line: string) => Completion[];
  readonly #editor: ManifestEditor;
  readonly #run: (input: string) => void;
  /** Whether the line began with pasted text. */
  #isPasted = false;
  /** The first line of the last input that failed, or else its last command. */
  #mainEntry: HTMLElement | undefined;
  readonly #history: string[] = [];
  /** How many commands back the input is. 0 is the line that the user typed. */
  #recalled = 0;
  #typed = "";

  /** Fills `element`, which has the class `prompt`. */
  constructor(element: HTMLElement, run: (line: string) => void, complete: (line: string) => Completion[]) {
    const form = create("form", {}, create("span", { "aria-hidden": "true" }, "$"), this.input, this.#submit);
    this.element = element;
    this.#complete = complete;
    this.log.append(this.#about, this.#entries);
    this.#run = run;
    this.#editor = new ManifestEditor(
      (text) => run(encode("saved", text)),
      () => run(encode("cancelled")),
    );
    element.append(create("div", { class: "terminal" }, this.log, this.#completions, form), this.#editor.element);
    // An input has only one line, so several pasted lines run at once, as they do in a terminal.
    this.input.addEventListener("paste", (event) => {
      const pasted = event.clipboardData?.getData("text") ?? "";
      const { value, selectionStart, selectionEnd } = this.input;
      const [before, after] = [value.slice(0, selectionStart ?? 0), value.slice(selectionEnd ?? 0)];
      this.#isPasted ||= !before;
      if (!/[\r\n]/.test(pasted.trim())) return;
      event.preventDefault();
      run(encode("pasted", (before + pasted + after).replace(/\r\n?/g, "\n").trimEnd()));
      this.#type("");
    });
    form.addEventListener("submit", (event) => {
      event.preventDefault();
      const line = this.input.value.trim();
      if (line) run(this.#isPasted ? encode("pasted", line) : line);
      this.#type("");
    });
    // Keeps the focus in the input, and a phone's keyboard open.
    for (const control of [this.#submit, this.#completions]) {
      control.addEventListener("mousedown", (event) => event.preventDefault());
    }
    for (const type of ["input", "click"]) this.input.addEventListener(type, () => this.#type(this.input.value));
    this.input.addEventListener("keydown", (event) => this.#onKey(event));
    element.addEventListener("keydown", (event) => {
      if (event.key !== "Escape" || event.isComposing) return;
      event.preventDefault();
      this.close();
    });
    // The terminal changes its height with the focus. Moving the focus within it keeps the reader's place.
    for (const type of ["focusin", "focusout"] as const) {
      element.addEventListener(type, ({ relatedTarget }) => element.contains(relatedTarget as Node) || this.scroll());
    }
  }

  /** `namespace` is that of commands without `-n`. */
  label(wording: Wording, namespace: string): void {
    this.#about.replaceChildren(wording.span("promptAbout", { namespace }));
    this.#submit.replaceChildren(wording.span("run"));
    this.#editor.label(wording);
    setAttributes(this.log, wording.label("output"));
    setAttributes(this.input, wording.label("prompt"));
    setAttributes(this.#completions, wording.label("completions"));
  }

  /** Adds lines to the log, and opens any editor for the last one. `data-changed` tells whether the picture changed. */
  print(entries: LogEntry[], editor: Editor | null | undefined, hasChanged: boolean): void {
    const entered = entries.slice(this.#editor.isAsking ? 1 : 0);
    this.#history.push(...entered.flatMap(({ command }) => command.split("\n")).filter(Boolean));
    this.#history.splice(0, this.#history.length - MAX_ENTRIES);
    const asking = editor ? entries.at(-1) : undefined;
    if (!asking?.failed || entries.length > 1) this.#editor.close();
    if (editor && asking) this.#editor.open(asking, editor);
    const finished = asking && !(asking.failed && hasChanged) ? entries.slice(0, -1) : entries;
    if (finished.length === 0) return;
    const elements = finished.map((entry) => this.createEntry(entry, hasChanged && !entry.text.includes("   ")));
    this.#entries.append(...elements);
    const failure = finished.findIndex(({ failed }) => failed);
    this.#mainEntry = elements.at(failure < 0 ? finished.map(({ command }) => !!command).lastIndexOf(true) : failure);
    if (!this.input.value) this.#completions.replaceChildren();
    while (this.#entries.childElementCount > MAX_ENTRIES) this.#entries.firstChild?.remove();
    this.element.toggleAttribute("data-changed", hasChanged);
    this.scroll();
  }

  protected createEntry({ command, text, notes, failed, offers }: LogEntry, isMessage: boolean): HTMLElement {
    const commands = command ? command.split("\n").map((line) => create("code", {}, `$ ${line}`)) : [];
    const wraps = isMessage || HAS_MESSAGES.test(command);
    const output = create("pre", { class: failed ? "failed wraps" : wraps ? "wraps" : "" }, text.trimEnd());
    const remarks = notes.map((note) => create("p", { class: "prompt-note" }, note));
    const buttons = offers.map(({ id, label }) => {
      const control = button("prompt-offer", label, () => {
        this.input.focus();
        control.remove();
        this.#run(encode("offer", id));
      });
      return control;
    });
    return create("div", { class: "prompt-entry" }, ...commands, output, ...remarks, ...buttons);
  }

  /** Moves the focus to the log, which then grows to show its last entry. */
  showLog(): void {
    this.element.toggleAttribute("data-open", true);
    // On a phone, the log is displayed only while the focus is within the prompt.
    this.#submit.focus({ preventScroll: true });
    this.log.focus({ preventScroll: true });
    this.scroll();
  }

  /** Removes the commands from the log, but not from the history. */
  clear(): void {
    this.#entries.replaceChildren();
    this.#mainEntry = undefined;
  }

  protected close(): void {
    this.element.removeAttribute("data-open");
    this.scroll();
  }

  /** Shows the main entry, from its start if it does not fit. */
  protected scroll(): void {
    const { log } = this;
    log.scrollTop = log.scrollHeight;
    const [top, entryTop] = [log, this.#mainEntry ?? log].map((one) => one.getBoundingClientRect().top);
    log.scrollTop -= Math.max(0, (top ?? 0) - (entryTop ?? 0) + (this.#entries.firstChild ? FADE_PIXELS : 0));
  }

  #type(line: string): void {
    this.#typed = line;
    if (!line) this.#isPasted = false;
    this.#recall(0);
  }

  #recall(count: number): void {
    const history = [...this.#history, ...this.suggestions];
    this.#recalled = Math.max(0, Math.min(count, history.length));
    const line = history[history.length - this.#recalled] ?? this.#typed;
    const wasOpen = this.element.hasAttribute("data-open");
    this.element.toggleAttribute("data-open", true);
    if (line !== this.input.value) {
      this.input.value = line;
      // Browsers do not scroll to the caret when a script sets the value.
      this.input.scrollLeft = this.input.scrollWidth;
    }
    // After a command, its output needs the room more than the list of verbs does.
    const completions = line || this.#history.length === 0 ? this.#complete(line) : [];
    const choose = (line: string) => () => {
      this.input.focus();
      this.#type(line);
    };
    this.#completions.replaceChildren(
      ...completions.slice(0, MAX_COMPLETIONS).map(({ word, line }) => button("", word, choose(line))),
      ...(completions.length > MAX_COMPLETIONS ? [`+${completions.length - MAX_COMPLETIONS}`] : []),
    );
    // The reader can copy from earlier output while typing.
    if (!this.input.value || !wasOpen) this.scroll();
  }

  #onKey(event: KeyboardEvent): void {
    const { value, selectionStart } = this.input;
    if (event.isComposing || event.shiftKey) return;
    if (event.key === "ArrowUp" || event.key === "ArrowDown") {
      this.#recall(this.#recalled + (event.key === "ArrowUp" ? 1 : -1));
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
