// The picture in the app, whose controls can be dragged and connected. `www/src/ui/stage.rs` drives it.
import type { Clip, Drawing } from "../figure-types.js";
import type { Sprite } from "./blend.js";
import { ControlPicture, DIRECTIONS, type Ring } from "./controls.js";
import { listenForDrags, type Offset, withOffset } from "./drag.js";
import { matchingKeys, type StickyPanel, stickyPanel, topShowing, withPanelInView } from "./follow.js";
import { type Progress, prefersReducedMotion } from "./picture.js";
import { createSvg, update } from "./svg.js";

/** The clock and the slider need fewer updates than the picture. */
const PROGRESS_MS = 50;
/** How far Shift with an arrow key moves a control. */
const KEY_STEP = 24;

/** The buttons that change a number, which users press several times in a row. */
const STEPPER =
  '[data-control^="more:"], [data-control^="fewer:"], [data-control*=":more:"], [data-control*=":fewer:"]';
/** A click within this time and distance of one on such a button repeats it. */
const REPEAT_MS = 1000;
const REPEAT_PIXELS = 6;

/** Mirrors `StageEvent` in `www/src/ui/stage.rs`. */
type StageEvent =
  | { type: "resize"; width: number; height: number }
  | { type: "activate"; control: string; x: number; y: number; width: number; height: number }
  | { type: "connect"; from: string; to: string }
  | { type: "move"; control: string; x: number; y: number }
  | { type: "progress"; progress: Progress | null }
  | { type: "dismiss" };

export class Stage extends ControlPicture {
  readonly #host: HTMLElement;
  readonly #emit: (event: StageEvent) => void;
  readonly #resized: ResizeObserver;
  /**
   * The handle from which the user drags a line, beside the selected control. It is kept when the selection rings are
   * redrawn, because replacing it would end a touch that is in progress.
   */
  readonly #handle = createSvg("g", { class: "handle" });
  #handleSource: Element | undefined;
  /** The drawing in which a dragged control is in its place. */
  #beforeDrag: Drawing | undefined;
  #end: Progress | undefined;
  /** The keys of the groups that stay in view, until the user scrolls or touches the picture. */
  #followed: string[] = [];
  /** Present while the picture overflows. The view is in the coordinates of the drawing. */
  #sticky: { panel: StickyPanel; top: number; height: number } | undefined;
  #closed = false;
  /** The last click, if it was on a stepper, and that stepper. The picture can have moved it away from the pointer. */
  #stepped: { click: MouseEvent; button: Element } | undefined;

  /** `listener` receives each event as JSON, in a microtask of its own. */
  constructor(host: HTMLElement, listener: (json: string) => void) {
    super(host, (element, control) => {
      const [box, origin] = [element.getBoundingClientRect(), host.getBoundingClientRect()];
      const [x, y] = [box.x - origin.x, box.y - origin.y];
      this.#emit({ type: "activate", control, x, y, width: box.width, height: box.height });
    });
    this.#host = host;
    this.#emit = (event) => queueMicrotask(() => this.#closed || listener(JSON.stringify(event)));
    this.#resized = new ResizeObserver(() => {
      const [width, height] = [host.offsetWidth, host.offsetHeight];
      this.#updateScrolling();
      if (width > 0) this.#emit({ type: "resize", width, height });
    });
    this.#resized.observe(host);
    this.#handle.append(createSvg("circle", { r: 14 }), createSvg("circle", { r: 5 }));
    listenForDrags(this.element, {
      start: (target) => this.#dragStart(target),
      preview: (control, offset) => this.#preview(control, offset),
      move: (control, offset) => this.#emit({ type: "move", control, ...offset }),
      connect: (from, to) => this.#emit({ type: "connect", from, to }),
    });
    host.addEventListener("click", (click) => this.#findStepper(click), { capture: true });
    host.addEventListener("dblclick", (event) => this.#stepped && event.stopPropagation());
    host.addEventListener("scroll", () => this.#updateSticky(), { passive: true });
    const release = () => {
      this.#followed = [];
    };
    for (const type of ["wheel", "pointerdown", "keydown"]) host.addEventListener(type, release, { passive: true });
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

  override close(): void {
    this.#closed = true;
    this.#resized.disconnect();
    super.close();
  }

  protected override activate(target: Element): boolean {
    const source = (this.#handle.contains(target) && this.#handleSource) || target;
    const isControl = super.activate(this.#stepped?.button ?? source);
    if (!isControl) this.#emit({ type: "dismiss" });
    return isControl;
  }

  protected override handleKey(event: KeyboardEvent): boolean {
    this.#stepped = undefined;
    const [target, direction] = [event.target as Element, DIRECTIONS[event.key]];
    if (!direction || !event.shiftKey || !target.hasAttribute("data-movable")) return super.handleKey(event);
    const [x, y] = [direction[0] * KEY_STEP, direction[1] * KEY_STEP];
    this.#emit({ type: "move", control: target.getAttribute("data-control") ?? "", x, y });
    return true;
  }

  protected override overlays(rings: Ring[]): SVGElement[] {
    const ring = rings.filter(({ group }) => group.handle).at(-1);
    this.#handleSource = ring?.element;
    if (ring) update(this.#handle, { transform: `translate(${ring.box.x + ring.box.width / 2} ${ring.box.y})` });
    else this.#handle.remove();
    return ring ? [this.#handle] : [];
  }

  protected override arranged(sprites: Sprite[]): Sprite[] {
    return this.#sticky ? withPanelInView(sprites, this.#sticky.panel, this.#sticky.top, this.#sticky.height) : sprites;
  }

  #findStepper(click: MouseEvent): void {
    const last = this.#stepped;
    const repeats =
      last?.button.isConnected &&
      click.timeStamp - last.click.timeStamp < REPEAT_MS &&
      Math.hypot(click.clientX - last.click.clientX, click.clientY - last.click.clientY) < REPEAT_PIXELS;
    const button = repeats ? last.button : (click.target as Element).closest(STEPPER);
    this.#stepped = button ? { click, button } : undefined;
  }

  #updateSticky(): void {
    const [{ scrollHeight, clientHeight, scrollTop }, drawing, before] = [this.#host, this.destination, this.#sticky];
    const scale = scrollHeight / (drawing?.height ?? 1);
    const panel = drawing && scrollHeight > clientHeight ? stickyPanel(drawing, clientHeight / scale) : undefined;
    this.#sticky = panel && { panel, top: scrollTop / scale, height: clientHeight / scale };
    if ((before || panel) && this.resting) this.stop();
  }

  /** A picture that overflows follows the step, and needs a tab stop, so that it can be scrolled by keyboard. */
  #updateScrolling(): void {
    const { scrollHeight, clientHeight, scrollTop } = this.#host;
    const [drawing, overflows] = [this.destination, scrollHeight > clientHeight];
    update(this.#host, { tabindex: overflows ? 0 : undefined });
    this.#updateSticky();
    if (!overflows || !drawing || this.#followed.length === 0) return;
    const scale = scrollHeight / drawing.height;
    const panel = this.#sticky?.panel;
    const groups = drawing.groups.filter(({ x, y }) => !panel || x < panel.x || y < panel.y);
    const height = clientHeight / scale - (panel?.covered ?? 0);
    const top = scale * topShowing(this.#followed, { ...drawing, groups }, scrollTop / scale, height);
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
}
