// The picture in the app, whose groups can be controls. `www/src/ui/stage.rs` drives it.
import type { Clip, Group } from "../figure-types.js";
import { bounds, centre } from "./blend.js";
import { listenForConnections } from "./connect.js";
import { Picture, type Progress } from "./picture.js";
import { createSvg, update } from "./svg.js";

/** The clock and the slider need fewer updates than the picture. */
const PROGRESS_MS = 50;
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
  | { type: "progress"; progress: Progress | null }
  | { type: "dismiss" };

/** The controls share one tab stop, and the arrow keys move between them. */
export class Stage extends Picture {
  readonly #host: HTMLElement;
  readonly #emit: (event: StageEvent) => void;
  readonly #resized: ResizeObserver;
  readonly #rings = createSvg("g", { class: "rings" });
  #selected: string[] = [];
  #tabStop: Element | undefined;
  #end: Progress | undefined;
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
    listenForConnections(this.element, (from, to) => this.#emit({ type: "connect", from, to }));
    host.addEventListener("click", ({ target }) => this.#activate(target));
    this.element.addEventListener("keydown", (event) => this.#onKey(event));
    this.element.addEventListener("focusin", ({ target }) => this.#moveTabStop(target as Element));
    for (const type of ["focusin", "focusout"]) this.element.addEventListener(type, () => this.#drawRings());
  }

  /** Plays a clip that is given as JSON. `position` and `seconds` are those of its end. */
  load(json: string, position: number, seconds: number): void {
    let reported = -PROGRESS_MS;
    this.play(JSON.parse(json) as Clip, this.#end, (progress) => {
      if (progress && performance.now() - reported < PROGRESS_MS) return;
      reported = performance.now();
      this.#emit({ type: "progress", progress: progress ?? null });
    });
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
    const { control, label, subject, handle } = group;
    const visible = control && subject ? unspokenText(group) : undefined;
    update(element, {
      role: control ? "button" : label && "img",
      tabindex: control && (element === this.#tabStop ? 0 : -1),
      "aria-label": visible ?? label ?? (control && subject),
      "aria-description": visible && label,
      "aria-hidden": control || label ? undefined : "true",
      "aria-pressed": control && this.#selected.includes(control) ? "true" : undefined,
      "data-subject": subject,
      "data-control": control,
      "data-handle": handle ? "" : undefined,
    });
  }

  protected override rendered(): void {
    if (!this.#tabStop?.isConnected) this.#moveTabStop(this.element.querySelector("[data-control]") ?? undefined);
    this.#drawRings();
  }

  /** A picture that overflows needs a tab stop, so that it can be scrolled by keyboard. */
  #updateScrolling(): void {
    update(this.#host, { tabindex: this.#host.scrollHeight > this.#host.clientHeight ? 0 : undefined });
  }

  #controls(): { element: SVGElement; group: Group }[] {
    return [...this.layers.values()].flatMap(({ element, sprite }) =>
      sprite?.group.control ? { element, group: { ...sprite.group, x: sprite.x, y: sprite.y } } : [],
    );
  }

  #moveTabStop(element: Element | undefined): void {
    if (this.#tabStop?.hasAttribute("data-control")) this.#tabStop.setAttribute("tabindex", "-1");
    this.#tabStop = element;
    element?.setAttribute("tabindex", "0");
  }

  #drawRings(): void {
    const focused = this.element.querySelector("[data-control]:focus-visible");
    const rings = [...this.layers.values()].flatMap(({ element, sprite }) => {
      if (!sprite || (element !== focused && !this.#selected.includes(sprite.group.control ?? ""))) return [];
      const { x, y, width, height } = bounds(sprite.group);
      const box = { x: sprite.x + x - 4, y: sprite.y + y - 4, width: width + 8, height: height + 8, rx: 12 };
      const ring = createSvg("rect", { ...box, class: element === focused ? "focused" : undefined });
      const handle = createSvg("circle", { cx: box.x + box.width / 2, cy: box.y, r: 5 });
      return sprite.group.handle ? [ring, handle] : [ring];
    });
    this.#rings.replaceChildren(...rings);
    if (this.element.lastChild !== this.#rings) this.element.append(this.#rings);
  }

  #activate(target: EventTarget | null): void {
    const element = (target as Element).closest("[data-control]");
    const control = element?.getAttribute("data-control");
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
    else if (direction && this.#rings.querySelector(".focused")) this.#nearest(target, direction)?.focus();
    else return;
    event.preventDefault();
    event.stopPropagation();
  }

  /** The closest control in a direction. A distance across that direction counts double. */
  #nearest(from: Element, [dx, dy]: [number, number]): SVGElement | undefined {
    const controls = this.#controls().map(({ element, group }) => ({ element, ...centre(group) }));
    const origin = controls.find(({ element }) => element === from) ?? { x: 0, y: 0 };
    const candidates = controls.flatMap(({ element, x, y }) => {
      const along = (x - origin.x) * dx + (y - origin.y) * dy;
      const across = Math.abs((x - origin.x) * dy + (y - origin.y) * dx);
      return along > 1 ? { element, distance: along + 2 * across } : [];
    });
    return candidates.sort((one, other) => one.distance - other.distance)[0]?.element;
  }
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
