// What the reader can do to the things in a picture: cards that stay open, and menus that open on a click.
import { button, create, showBeside } from "../dom.js";
import type { Pictures } from "./pictures.js";
import { type Box, badgeCorner, place } from "./placement.js";
import { plain } from "./script.js";
import { richText } from "./text.js";
import type { RichText } from "./types.js";

/** With more controls, their badges would cover the picture. */
const MAX_BADGES = 40;
/** In square pixels. A larger rectangle is taken to be a frame around other things. */
const MIN_FRAME_AREA = 30_000;

/** An option of a choice, or a move in a challenge. */
export interface Action {
  label: RichText;
  /** The subject that it changes. */
  on?: string;
  command?: string;
  /** A heading for consecutive actions. */
  group?: RichText;
  selected?: boolean;
  /** The name of the mark on an option that the reader has already taken. */
  tried?: string;
  /** Whether the reader has no other option. */
  isOnly?: boolean;
  run(): void;
}

export class Actions {
  /** The buttons that are not on the picture. */
  readonly element = create("div", { class: "choices listed" });
  readonly #pictures: Pictures;
  #actions: readonly Action[] = [];
  #asCards = false;
  /** The subjects whose card found no place at this width. Listing them can shrink the picture, so they stay listed. */
  #crowded = { width: 0, subjects: new Set<string>() };
  #menu: HTMLElement | undefined;

  constructor(pictures: Pictures) {
    this.#pictures = pictures;
  }

  /** Sets the actions. Those with a subject appear when `place` is called. */
  show(actions: readonly Action[], asCards: boolean): void {
    this.#actions = actions;
    this.#asCards = asCards;
    this.#crowded.subjects.clear();
    this.#menu?.remove();
    this.#pictures.overlay.replaceChildren();
    this.#list(actions.filter(({ on }) => on === undefined));
  }

  /** Puts a card or a badge at each subject, and lists the actions that find no place. The picture must be at rest. */
  place(): void {
    const { overlay } = this.#pictures;
    overlay.replaceChildren();
    if (this.#crowded.width !== overlay.clientWidth)
      this.#crowded = { width: overlay.clientWidth, subjects: new Set() };
    const subjects = [...new Set(this.#actions.map(({ on }) => on))];
    const texts = [...this.#pictures.element.querySelectorAll("text")].map((text) => this.#boxOf(text));
    // If only some choices were listed below the caption, they would read as its instruction.
    const hasCards =
      this.#asCards &&
      subjects.every((subject) => {
        const control = this.#pictures.control(subject);
        return !control || this.#placeCard(control, subject);
      });
    if (!hasCards) overlay.replaceChildren();
    const placed = subjects.filter((subject) => {
      const control = this.#pictures.control(subject);
      if (!control) return false;
      if (hasCards) return true;
      if (subjects.length <= MAX_BADGES) {
        const { x, y } = badgeCorner(this.#boxOf(control), [
          ...texts,
          ...[...overlay.children].map((one) => this.#boxOf(one)),
        ]);
        const badge = create("span", { class: "badge", "aria-hidden": "true" });
        badge.style.inset = `${y}px auto auto ${x}px`;
        overlay.append(badge);
      }
      return !this.#asCards;
    });
    this.#list(this.#actions.filter(({ on }) => !placed.includes(on)));
  }

  /** Handles a click on a subject. */
  activate(subject: string): void {
    const actions = this.#actions.filter(({ on }) => on === subject);
    const control = this.#pictures.control(subject);
    const card = [...this.#pictures.overlay.children].find((card) => card.ariaLabel === subject);
    if (!control || actions.length === 0) return;
    if (this.#asCards && actions.length === 1) actions[0]?.run();
    else if (card) card.querySelector("button")?.focus();
    else this.#openMenu(control, subject, actions);
  }

  #list(actions: readonly Action[]): void {
    const buttons = () => [...this.element.querySelectorAll("button")];
    const focused = buttons().findIndex((one) => one.matches(":focus"));
    this.element.replaceChildren(...rows(actions));
    buttons()[focused]?.focus({ preventScroll: true });
  }

  #boxOf(element: Element): Box {
    const [{ x, y, width, height }, origin] = [element, this.#pictures.overlay].map((one) =>
      one.getBoundingClientRect(),
    ) as [DOMRect, DOMRect];
    return { x: x - origin.x, y: y - origin.y, width, height };
  }

  #placeCard(control: Element, subject = ""): boolean {
    const { overlay, element } = this.#pictures;
    if (this.#crowded.subjects.has(subject)) return false;
    const anchor = this.#boxOf(control);
    // A card may cover frames and lines.
    const isFrame = (box: Box) => box.width * box.height > MIN_FRAME_AREA;
    const drawn = [...element.querySelectorAll("g:not(.rings) > :is(rect, text, circle), .tabs *, .variant-label *")];
    // It may cover the bars of its own lane, but no other lane.
    const lanes = [...element.querySelectorAll('[data-key^="timeline:lane"]')].filter((lane) => lane !== control);
    const obstacles = drawn
      .filter((one) => !one.matches('[data-key^="timeline:"] > rect') || lanes.length === 0)
      .map((one) => this.#boxOf(one))
      .filter((box) => !isFrame(box));
    obstacles.push(...[...lanes, ...overlay.children].map((one) => this.#boxOf(one)));
    const actions = this.#actions.filter(({ on }) => on === subject);
    const card = create("div", { class: "choices card", role: "group", "aria-label": subject }, ...rows(actions));
    overlay.append(card);
    const space = { x: 4, y: 0, width: overlay.clientWidth - 8, height: overlay.clientHeight };
    // A narrower card may fit where the natural one does not.
    for (const maxWidth of ["", "13em", "9.5em"]) {
      card.style.maxWidth = maxWidth;
      const box = place({ width: card.offsetWidth, height: card.offsetHeight }, anchor, obstacles, space);
      if (!box) continue;
      card.dataset.side = box.side;
      card.style.inset = `${box.y}px auto auto ${box.x}px`;
      card.style.setProperty("--anchor-x", `${anchor.x + anchor.width / 2 - box.x}px`);
      card.style.setProperty("--anchor-y", `${anchor.y + anchor.height / 2 - box.y}px`);
      return true;
    }
    card.remove();
    this.#crowded.subjects.add(subject);
    return false;
  }

  #openMenu(control: SVGElement, subject: string, actions: Action[]): void {
    this.#menu?.remove();
    const close = () => {
      control.focus({ preventScroll: true });
      menu.remove();
    };
    const closing = actions.map((action) => ({
      ...action,
      run() {
        close();
        action.run();
      },
    }));
    const heading = create("p", { class: "subject", "aria-hidden": "true" }, subject);
    const attributes = { class: "moves", popover: "auto", role: "group", "aria-label": subject };
    const menu = create("div", attributes, heading, ...rows(closing));
    const buttons = [...menu.querySelectorAll("button")];
    menu.addEventListener("keydown", (event) => {
      const at = buttons.indexOf(event.target as HTMLButtonElement);
      const target = { ArrowDown: at + 1, ArrowRight: at + 1, ArrowUp: at - 1, ArrowLeft: at - 1, Home: 0, End: -1 }[
        event.key
      ];
      if (target !== undefined) buttons.at(target % buttons.length)?.focus();
      else if (event.key === "Escape" || event.key === "Tab") close();
      else return;
      event.preventDefault();
    });
    this.#menu = menu;
    this.#pictures.element.after(menu);
    showBeside(menu, control, true, this.#pictures.element);
    buttons[0]?.focus({ preventScroll: true });
  }
}

function rows(actions: readonly Action[]): HTMLElement[] {
  return actions.flatMap(({ label, command, group, selected, tried, isOnly, run }, index) => {
    const element = button(isOnly ? "only" : "", richText(label), run);
    if (command) element.title = command;
    if (selected !== undefined) element.ariaPressed = String(selected);
    if (tried) element.append(create("i", { role: "img", "aria-label": tried }));
    if (group) element.ariaDescription = plain(group);
    if (plain(group) === plain(actions[index - 1]?.group)) return element;
    return [create("p", { class: "note" }, group ? richText(group) : ""), element];
  });
}
