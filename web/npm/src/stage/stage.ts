// The picture in the app, whose groups can be controls. `www/src/ui/stage.rs` drives it.
import type { Clip, Drawing, Group } from "../figure-types.js";
import { bounds, centre } from "./blend.js";
import { listenForDrags, type Offset, withOffset } from "./drag.js";
import { matchingKeys, topShowing } from "./follow.js";
import { Picture, type Progress, prefersReducedMotion } from "./picture.js";
import { createSvg, update } from "./svg.js";

/** The clock and the slider need fewer updates than the picture. */
const PROGRESS_MS = 50;
/** How far Shift with an arrow key moves a control. */
const KEY_STEP = 24;
/** A control that is a line has `data-arrow` instead of `data-control`. */
const CONTROL = "[data-control], [data-arrow]";
const DIRECTIONS: Record<string, [number, number]> = {
  ArrowLeft: [-1, 0],
  ArrowRight: [1, 0],
  ArrowUp: [0, -1],
  ArrowDown: [0, 1],
};

/** Mirrors `StageEvent` in `www/src/ui/stage.rs`. */
type StageEvent =
  | { type: "resize"; width: number; height: number }
  | { type: "activate"; control: string; x: number; y: number; width: number; height: number }
  | { type: "connect"; from: string; to: string }
  | { type: "move"; control: string; x: number; y: number }
  | { type: "progress"; progress: Progress | null }
  | { type: "dismiss" };

/** The controls share one tab stop, and the arrow keys move between them. */
export class Stage extends Picture {
  readonly #host: HTMLElement;
  readonly #emit: (event: StageEvent) => void;
  readonly #resized: ResizeObserver;
  readonly #rings = createSvg("g", { class: "rings" });
  /** Starts a line from the selected control. It outlives the rings, because a finger can be on it. */
  readonly #handle = createSvg("g", { class: "handle" });
  #handleSource: Element | undefined;
  /** The drawing in which a dragged control is in its place. */
  #beforeDrag: Drawing | undefined;
  #focused: Element | undefined;
  #selected: string[] = [];
  #tabStop: Element | undefined;
  #end: Progress | undefined;
  /** The keys of the groups that stay in view, until the user scrolls or touches the picture. */
  #followed: string[] = [];
  #closed = false;

  /** `listener` receives each event as JSON, in a microtask of its own. */
  constructor(host: HTMLElement, listener: (json: string) => void) {
    super();
    this.#host = host;
    this.#emit = (event) => queueMicrotask(() => this.#closed || listener(JSON.stringify(event)));
    this.#resized = new ResizeObserver(() => {
      const [width, height] = [host.offsetWidth, host.offsetHeight];
      this.#updateScrolling();
      if (width > 0) this.#emit({ type: "resize", width, height });
    });
    this.#resized.observe(host);
    host.append(this.element);
    this.#handle.append(createSvg("circle", { r: 14 }), createSvg("circle", { r: 5 }));
    listenForDrags(this.element, {
      start: (target) => this.#dragStart(target),
      preview: (control, offset) => this.#preview(control, offset),
      move: (control, offset) => this.#emit({ type: "move", control, ...offset }),
      connect: (from, to) => this.#emit({ type: "connect", from, to }),
    });
    const release = () => {
      this.#followed = [];
    };
    for (const type of ["wheel", "pointerdown", "keydown"]) host.addEventListener(type, release, { passive: true });
    host.addEventListener("click", ({ target }) => this.#activate(target));
    this.element.addEventListener("keydown", (event) => this.#onKey(event));
    this.element.addEventListener("focusin", ({ target }) => this.#moveTabStop(target as Element));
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

  /**
   * Plays a clip that is given as JSON. `position` and `seconds` are those of its end. At a new position, the groups
   * that match `acting` are scrolled into view.
   */
  load(json: string, position: number, seconds: number, acting: string[]): void {
    const before = this.destination;
    let reported = -PROGRESS_MS;
    this.#beforeDrag = undefined;
    this.play(JSON.parse(json) as Clip, this.#end, (progress) => {
      if (progress && performance.now() - reported < PROGRESS_MS) return;
      reported = performance.now();
      this.#emit({ type: "progress", progress: progress ?? null });
    });
    if (this.destination && position !== (this.#end?.position ?? 0)) {
      this.#followed = matchingKeys(acting, before, this.destination);
    }
    this.#end = { position, seconds };
    this.#updateScrolling();
  }

  /** Marks the controls with these ids. */
  select(controls: string[]): void {
    this.#selected = controls;
    for (const { element, sprite } of this.layers.values()) if (sprite) this.describe(element, sprite.group);
    this.#drawRings();
  }

  close(): void {
    this.#closed = true;
    this.#resized.disconnect();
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

  /** A picture that overflows follows the step, and needs a tab stop, so that it can be scrolled by keyboard. */
  #updateScrolling(): void {
    const { scrollHeight, clientHeight, scrollTop } = this.#host;
    const [drawing, overflows] = [this.destination, scrollHeight > clientHeight];
    update(this.#host, { tabindex: overflows ? 0 : undefined });
    if (!overflows || !drawing || this.#followed.length === 0) return;
    const scale = scrollHeight / drawing.height;
    const top = scale * topShowing(this.#followed, drawing, scrollTop / scale, clientHeight / scale);
    this.#host.scrollTo({ top, behavior: prefersReducedMotion() ? "instant" : "smooth" });
  }

  #dragStart(target: Element): { source: Element; moves: boolean } | undefined {
    if (this.#handle.contains(target)) return this.#handleSource && { source: this.#handleSource, moves: false };
    const source = target.closest("[data-handle], [data-movable]");
    return source ? { source, moves: source.hasAttribute("data-movable") } : undefined;
  }

  /** Does nothing while a clip plays. */
  #preview(control: string, offset?: Offset): void {
    this.#beforeDrag ??= this.resting;
    if (this.#beforeDrag) this.show(offset ? withOffset(this.#beforeDrag, control, offset) : this.#beforeDrag);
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
    const focused = this.element.querySelector("[data-control]:focus-visible");
    const ringed = this.#controls().filter(
      ({ element, group }) => !group.ends && (element === focused || this.#selected.includes(group.control ?? "")),
    );
    this.#handleSource = undefined;
    const rings = ringed.map(({ element, group }) => {
      const { x, y, width, height } = bounds(group);
      const box = { x: group.x + x - 4, y: group.y + y - 4, width: width + 8, height: height + 8, rx: 12 };
      if (group.handle) {
        this.#handleSource = element;
        update(this.#handle, { transform: `translate(${box.x + box.width / 2} ${box.y})` });
      }
      return createSvg("rect", { ...box, class: element === focused ? "focused" : undefined });
    });
    this.#rings.replaceChildren(...rings);
    if (!this.#handleSource) this.#handle.remove();
    const overlays = this.#handleSource ? [this.#rings, this.#handle] : [this.#rings];
    for (const overlay of overlays) {
      if (!overlay.isConnected || overlay.nextElementSibling?.hasAttribute("data-key")) this.element.append(overlay);
    }
  }

  #activate(target: EventTarget | null): void {
    const element = this.#handle.contains(target as Node) ? this.#handleSource : (target as Element).closest(CONTROL);
    const control = element?.getAttribute("data-control") ?? element?.getAttribute("data-arrow");
    if (!element || !control) {
      this.#emit({ type: "dismiss" });
      return;
    }
    const [box, origin] = [element.getBoundingClientRect(), this.#host.getBoundingClientRect()];
    const [x, y] = [box.x - origin.x, box.y - origin.y];
    this.#emit({ type: "activate", control, x, y, width: box.width, height: box.height });
  }

  #onKey(event: KeyboardEvent): void {
    const target = event.target as Element;
    const direction = DIRECTIONS[event.key];
    if (event.altKey || event.ctrlKey || event.metaKey) return;
    if (event.key === "Enter" || event.key === " ") this.#activate(target);
    else if (direction && event.shiftKey && target.hasAttribute("data-movable")) {
      const [x, y] = [direction[0] * KEY_STEP, direction[1] * KEY_STEP];
      this.#emit({ type: "move", control: target.getAttribute("data-control") ?? "", x, y });
    } else if (direction && target.matches(CONTROL) && target.matches(":focus-visible")) {
      this.#nearest(target, direction)?.focus();
    } else return;
    event.preventDefault();
    event.stopPropagation();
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
    const candidates = controls.flatMap(({ element, group, x, y }) => {
      const along = (x - origin.x) * dx + (y - origin.y) * dy;
      const across = Math.abs((x - origin.x) * dy + (y - origin.y) * dx);
      const isReachable =
        !group.ends || origin.group.ends || (group.ends.includes(origin.group.key) && (dx === 0 || along > 2 * across));
      return along > 1 && isReachable ? { element, distance: along + 2 * across } : [];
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
