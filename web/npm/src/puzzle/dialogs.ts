import * as messages from "../../dist/locales/messages.js";
import { button, create } from "../dom.js";
import type { Line } from "../puzzle-types.js";

export function showGo(parent: HTMLElement, lang: string, code: string): void {
  const note = create("p", { class: "note" }, messages.puzzle_go_note(lang));
  showDialog(
    parent,
    lang,
    messages.puzzle_go_title(lang),
    note,
    create("pre", { tabindex: "0", translate: "no" }, code),
  );
}

/** Offers the lines that can be added after the line with the index `selected`. */
export function showPalette(
  parent: HTMLElement,
  lang: string,
  palette: readonly Line[],
  selected: number,
  onChoose: (line: Line) => void,
): void {
  const choices = palette.map((line) => {
    const choice = button("", create("code", { translate: "no" }, line.text), () => {
      dialog.close();
      onChoose(line);
    });
    choice.append(" ", create("span", { class: "note" }, line.about));
    return choice;
  });
  const list = create("div", { class: "palette" }, ...choices);
  list.addEventListener("keydown", (event) => {
    const step = { ArrowUp: -1, ArrowDown: 1 }[event.key];
    if (!step) return;
    event.preventDefault();
    choices[choices.indexOf(event.target as HTMLButtonElement) + step]?.focus();
  });
  const dialog = showDialog(parent, lang, messages.puzzle_add_after(lang, { number: selected + 1 }), list);
  choices[0]?.focus();
}

function showDialog(parent: HTMLElement, lang: string, title: string, ...content: Node[]): HTMLDialogElement {
  const close = button("", messages.app_close(lang), () => dialog.close());
  const head = create("div", { class: "dialog-head" }, create("b", {}, title), close);
  const dialog = create("dialog", { "aria-label": title, closedby: "any" }, head, ...content);
  dialog.addEventListener("close", () => dialog.remove());
  // The shortcuts of the player and of the page must not act behind the dialog.
  dialog.addEventListener("keydown", (event) => event.stopPropagation());
  parent.append(dialog);
  dialog.showModal();
  return dialog;
}
