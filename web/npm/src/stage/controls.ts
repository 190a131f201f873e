// A picture whose groups can be buttons.
import type { Group } from "../figure-types.js";
import { bounds, centre } from "./blend.js";
import { Picture } from "./picture.js";
import { createSvg, update } from "./svg.js";

/** A control that is a line has `data-arrow` instead of `data-control`. */
const CONTROL = "[data-control], [data-arrow]";
export const DIRECTIONS: Record<string, [number, number]> = {
  ArrowLeft: [-1, 0],
  ArrowRight: [1, 0],
  ArrowUp: [0, -1],
  ArrowDown: [0, 1],
};

/** A control that is selected or focused, and the box of its ring. */
export interface Ring {
  element: SVGElement;
  group: Group;
  box: { x: number; y: number; width: number; height: number };
}

/** The controls share one tab stop, and the arrow keys move between them. */
export class ControlPicture extends Picture {
  readonly #rings = createSvg("g", { class: "rings" });
  readonly #onActivate: (element: Element, control: string) => void;
  #focused: Element | undefined;
  #selected: string[] = [];
  #tabStop: Element | undefined;

  constructor(host: HTMLElement, onActivate: (element: Element, control: string) => void) {
    super();
    this.#onActivate = onActivate;
    // Chromium makes an SVG element with focus listeners a tab stop of its own.
    this.element.tabIndex = -1;
    host.append(this.element);
    host.addEventListener("click", ({ target }) => this.activate(target as Element));
    this.element.addEventListener("keydown", (event) => {
      if (event.altKey || event.ctrlKey || event.metaKey || !this.handleKey(event)) return;
      event.preventDefault();
      event.stopPropagation();
    });
    this.element.addEventListener("focusin", ({ target }) => {
      if ((target as Element).matches(CONTROL)) this.#moveTabStop(target as Element);
    });
    for (const type of ["focusin", "focusout"]) this.element.addEventListener(type, () => this.#drawRings());
    this.element.addEventListener("focusin", ({ target }) => {
      this.#focused = target as Element;
    });
    // Some browsers also report the removal of the focused control, after which `rendered` moves the focus.
    this.element.addEventListener("focusout", () =>
      queueMicrotask(() => {
        if (!this.#focused?.matches(":focus")) this.#focused = undefined;
      }),
    );
  }

  /** Marks the controls with these ids. */
  select(controls: string[]): void {
    this.#selected = controls;
    for (const { element, sprite } of this.layers.values()) if (sprite) this.describe(element, sprite.group);
    this.#drawRings();
  }

  close(): void {
    this.stop();
    this.element.remove();
  }

  protected override describe(element: SVGElement, group: Group): void {
    const { control, label, subject, handle, movable, ends } = group;
    const visible = control && subject ? unspokenText(group) : undefined;
    update(element, {
      role: control ? "button" : label && "img",
      tabindex: control && (element === this.#tabStop ? 0 : -1),
      "aria-label": visible ?? label ?? (control && subject),
      "aria-description": visible && label,
      "aria-hidden": control || label ? undefined : "true",
      "aria-pressed": control && this.#selected.includes(control) ? "true" : undefined,
      "data-subject": subject,
      "data-control": ends ? undefined : control,
      "data-arrow": ends && control,
      "data-movable": movable ? "" : undefined,
      "data-handle": handle ? "" : undefined,
    });
  }

  protected override rendered(): void {
    if (!this.#tabStop?.isConnected || !this.#tabStop.matches(CONTROL)) {
      const first = this.element.querySelector<SVGElement>("[data-control]") ?? undefined;
      const hadFocus = this.#focused !== undefined && this.#focused === this.#tabStop;
      this.#moveTabStop(first);
      if (hadFocus) first?.focus({ preventScroll: true });
    }
    this.#drawRings();
  }

  /** Activates the control that `target` is part of. Returns whether there is one. */
  protected activate(target: Element): boolean {
    const element = target.closest(CONTROL);
    const control = element?.getAttribute("data-control") ?? element?.getAttribute("data-arrow");
    if (element && control) this.#onActivate(element, control);
    return !!control;
  }

  /** Returns whether the key had an effect. */
  protected handleKey({ key, target }: KeyboardEvent): boolean {
    const [element, direction] = [target as Element, DIRECTIONS[key]];
    if (key === "Enter" || key === " ") this.activate(element);
    else if (direction && element.matches(CONTROL) && element.matches(":focus-visible")) {
      this.#nearest(element, direction)?.focus();
    } else return false;
    return true;
  }

  /** What is drawn above the rings. */
  protected overlays(_rings: Ring[]): SVGElement[] {
    return [];
  }

  #controls(): { element: SVGElement; group: Group }[] {
    return [...this.layers.values()].flatMap(({ element, sprite }) =>
      sprite?.group.control ? { element, group: { ...sprite.group, x: sprite.x, y: sprite.y } } : [],
    );
  }

  #moveTabStop(element: Element | undefined): void {
    if (this.#tabStop?.matches(CONTROL)) this.#tabStop.setAttribute("tabindex", "-1");
    this.#tabStop = element;
    element?.setAttribute("tabindex", "0");
  }

  #drawRings(): void {
    const focused = this.element.matches(":focus-within") && this.element.querySelector("[data-control]:focus-visible");
    const ringed = (focused || this.#selected.length > 0 ? this.#controls() : []).filter(
      ({ element, group }) => !group.ends && (element === focused || this.#selected.includes(group.control ?? "")),
    );
    const rings = ringed.map(({ element, group }) => {
      const { x, y, width, height } = bounds(group);
      return { element, group, box: { x: group.x + x - 4, y: group.y + y - 4, width: width + 8, height: height + 8 } };
    });
    this.#rings.replaceChildren(
      ...rings.map(({ element, box }) =>
        createSvg("rect", { ...box, rx: 12, class: element === focused ? "focused" : undefined }),
      ),
    );
    for (const overlay of [this.#rings, ...this.overlays(rings)]) {
      if (!overlay.isConnected || overlay.nextElementSibling?.hasAttribute("data-key")) this.element.append(overlay);
    }
  }

  /**
   * The closest control in a direction. A distance across that direction counts double. From a box, only its own arrows
   * are reached, and sideways only those that lie mostly in that direction.
   */
  #nearest(from: Element, [dx, dy]: [number, number]): SVGElement | undefined {
    const controls = this.#controls().map(({ element, group }) => ({
      element,
      group,
      ...(group.ends ? middle(element as SVGGraphicsElement) : centre(group)),
    }));
    const origin = controls.find(({ element }) => element === from);
    if (!origin) return undefined;
    const { width, height } = bounds(origin.group);
    const candidates = controls.flatMap(({ element, group, x, y }) => {
      const along = (x - origin.x) * dx + (y - origin.y) * dy;
      const across = Math.abs((x - origin.x) * dy + (y - origin.y) * dx);
      const isReachable =
        !group.ends || origin.group.ends || (group.ends.includes(origin.group.key) && (dx === 0 || along > 2 * across));
      // The buttons inside a box are reached vertically, so that a sideways step leaves the box.
      const isInside = dx !== 0 && across > 1 && along < width / 2 && across < height / 2;
      return along > 1 && isReachable && !isInside ? { element, distance: along + 2 * across } : [];
    });
    return candidates.sort((one, other) => one.distance - other.distance)[0]?.element;
  }
}

function middle(element: SVGGraphicsElement): { x: number; y: number } {
  const { x, y, width, height } = element.getBBox();
  return { x: x + width / 2, y: y + height / 2 };
}

/**
 * A group's text, if its label does not contain it. Voice control needs a button's name to contain what is written on
 * it, so that text becomes the name, and the label becomes the description.
 */
function unspokenText({ shapes, label = "" }: Group): string | undefined {
  const text = shapes.flatMap((shape) => (shape.type === "text" ? shape.text : [])).join(" ");
  const letters = (words: string) => words.toLowerCase().replace(/[^\p{L}\p{N}]/gu, "");
  return letters(label).includes(letters(text)) ? undefined : text;
}
