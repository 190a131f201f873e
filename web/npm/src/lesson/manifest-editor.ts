import { button, create, setAttributes } from "../dom.js";
import type { Wording } from "./strings.js";
import type { Editor, LogEntry } from "./types.js";

export const PLAIN_TEXT = { autocomplete: "off", autocapitalize: "off", autocorrect: "off", spellcheck: "false" };

/** The dialog in which the user writes the text for `kubectl edit`, for `-f -` or for a file. */
export class ManifestEditor {
  readonly element = create("dialog", { class: "manifest-editor" });
  readonly #command = create("code", {});
  readonly #hint = create("p", {});
  readonly #text = create("textarea", { wrap: "off", ...PLAIN_TEXT });
  readonly #error = create("pre", { role: "alert" });
  readonly #save: HTMLElement;
  readonly #cancel = button("", "", () => this.element.close());
  #initialText = "";
  /** Whether a command waits for the text. */
  isAsking = false;

  constructor(onSave: (text: string) => void, onCancel: () => void) {
    this.element.addEventListener("close", () => this.isAsking && !this.element.open && onCancel());
    const save = () => onSave(this.#text.value);
    this.#save = button("save", "", save);
    const buttons = create("div", {}, this.#cancel, this.#save);
    // Otherwise, Chromium leaves the selection in the button, and the prompt then ignores what is typed.
    buttons.addEventListener("mousedown", (event) => event.preventDefault());
    this.element.append(this.#command, this.#hint, this.#text, this.#error, buttons);
    this.element.addEventListener("keydown", (event) => {
      // The keys belong to the dialog, not to the prompt or the page around it.
      event.stopPropagation();
      // Escape is a habit from vi, and must not discard what was typed.
      if (event.key === "Escape" && this.#text.value !== this.#initialText) event.preventDefault();
      if (event.key === "Enter" && (event.ctrlKey || event.metaKey)) save();
    });
  }

  label(wording: Wording): void {
    this.#save.replaceChildren(wording.span("save"));
    this.#cancel.replaceChildren(wording.span("cancel"));
    setAttributes(this.#text, wording.label("manifest"));
  }

  close(): void {
    this.isAsking = false;
    this.element.close();
  }

  /** Shows the text, and selects the line that has an error. */
  open({ command, text: output, notes, failed }: LogEntry, { text, line }: Editor): void {
    const error = failed ? [output, ...notes].join("\n").trim() : "";
    this.isAsking = true;
    const area = this.#text;
    this.#command.textContent = `$ ${command}`;
    this.element.ariaLabel = command;
    this.#error.textContent = error;
    if (!this.element.open) {
      // Setting the value again would clear the browser's undo history.
      area.value = text;
      this.#hint.textContent = failed ? "" : notes.join(" ");
      this.#initialText = error ? "" : text;
      area.setSelectionRange(0, 0);
      this.element.showModal();
      area.scrollTo(0, 0);
    }
    area.focus();
    if (!line) return;
    const lines = area.value.split("\n");
    const start = lines.slice(0, line - 1).reduce((length, { length: next }) => length + next + 1, 0);
    area.setSelectionRange(start, start + (lines[line - 1]?.length ?? 0));
    area.scrollTop = (area.scrollHeight * (line - 0.5)) / lines.length - area.clientHeight / 2;
  }
}
