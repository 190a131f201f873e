import * as messages from "../../dist/locales/messages.js";
import { create } from "../dom.js";
import type { Line, Part } from "../puzzle-types.js";

/** The numbered lines of the program. */
export class Listing {
  readonly element = create("ol", { class: "listing", translate: "no" });
  readonly #lang: string;

  constructor(lang: string, heading: string) {
    this.#lang = lang;
    this.element.ariaLabel = heading;
  }

  get rows(): HTMLElement[] {
    return [...this.element.children] as HTMLElement[];
  }

  /** The index of the line that holds an element, or -1. */
  indexOf(target: EventTarget | null): number {
    return this.rows.findIndex((row) => row.contains(target as Node));
  }

  show(lines: readonly Line[]): void {
    const row = (line: Line, index: number) =>
      this.#row(line, create("span", { class: "number" }, String(index + 1)), [line.text]);
    this.element.replaceChildren(...lines.map(row));
    // The list can overflow, and must then be scrollable by keyboard.
    this.element.tabIndex = 0;
  }

  /** Gives each line a handle, and each argument a `select`. The focus follows the selected line. */
  showEditable(lines: readonly Line[], selected: number): void {
    const controls = (row: Element | null | undefined) => [
      ...(row?.querySelectorAll<HTMLElement>("button, select") ?? []),
    ];
    const focused = this.element.querySelector<HTMLElement>(":focus");
    const place = focused ? controls(focused.closest("li")).indexOf(focused) : -1;
    const row = (line: Line, index: number) => {
      const name = line.nested ? messages.puzzle_line_nested : messages.puzzle_line;
      const label = name(this.#lang, { number: index + 1, text: line.text });
      const handle = create("button", { type: "button", class: "number", "aria-label": label }, String(index + 1));
      return this.#row(
        line,
        handle,
        line.parts.map((part) => this.#part(part, index)),
      );
    };
    this.element.replaceChildren(...lines.map(row));
    this.element.removeAttribute("tabindex");
    this.select(selected);
    controls(this.rows[selected])[place]?.focus({ preventScroll: true });
    this.#reveal(selected);
  }

  /** Only the controls of the selected line are tab stops. */
  select(selected: number): void {
    for (const [index, row] of this.rows.entries()) {
      row.classList.toggle("selected", index === selected);
      row.querySelector("button")?.setAttribute("aria-pressed", String(index === selected));
      for (const control of row.querySelectorAll<HTMLElement>("button, select")) {
        control.tabIndex = index === selected ? 0 : -1;
      }
    }
  }

  focus(index: number): void {
    this.rows[index]?.querySelector("button")?.focus();
  }

  /** Marks the line that runs next, and highlights a line. */
  mark(next: number | null, highlighted: number | null): void {
    for (const [index, row] of this.rows.entries()) {
      row.ariaCurrent = index === next ? "step" : null;
      row.classList.toggle("highlighted", index === highlighted);
    }
    this.#reveal(highlighted ?? -1);
  }

  /** Scrolls the list, but not the page. */
  #reveal(index: number): void {
    const [list, row] = [this.element, this.rows[index]];
    if (!row) return;
    const lowest = row.offsetTop + row.offsetHeight - list.clientHeight;
    list.scrollTop = Math.max(lowest, Math.min(list.scrollTop, row.offsetTop));
  }

  #row({ nested, about }: Line, number: HTMLElement, text: (Node | string)[]): HTMLElement {
    return create(
      "li",
      { class: nested ? "nested" : "", title: about },
      number,
      create("span", { class: "text" }, ...text),
    );
  }

  /** A transparent `select` covers the text, which gives the argument its width. Its values are whole lines. */
  #part({ text, options }: Part, index: number): Node | string {
    if (options.length < 2) return text;
    const label = messages.puzzle_argument(this.#lang, { number: index + 1 });
    const choices = options.map(([value, line]) => new Option(value, line, value === text, value === text));
    const select = create("select", { "aria-label": label }, ...choices);
    return create("span", { class: "argument" }, create("span", { "aria-hidden": "true" }, text), select);
  }
}
