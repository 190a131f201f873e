// The pictures of one scene: a single one, or variants side by side or behind tabs.
import { button, create, setAttributes } from "../dom.js";
import type { Clip, Drawing, Group } from "../figure-types.js";
import { bounds } from "../stage/blend.js";
import { ControlPicture } from "../stage/controls.js";
import { matchingKeys, topShowing } from "../stage/follow.js";
import { drawingOf, type Progress, prefersReducedMotion } from "../stage/picture.js";
import { plain } from "./script.js";
import type { Wording } from "./strings.js";
import { richText } from "./text.js";
import type { RichText } from "./types.js";

const COLUMN_GAP = 16;
/** The room for the tabs of variants, or for their labels on a large screen. */
const LABEL_HEIGHT = 48;
/** A picture that would have to be smaller than this scrolls instead. */
const MIN_SCALE = 0.7;
const MAX_UNBOUNDED_SCALE = 1.1;
/** In a space that is narrower than `PHONE_WIDTH`, a picture scrolls before its text becomes smaller than this. */
export const MIN_TEXT_SIZE = 12;
const PHONE_WIDTH = 600;
const WARNING_INK = /^(deleted|stuck)/;

export interface Showing {
  /** One clip for each variant. */
  clips: Clip[];
  labels?: readonly RichText[];
  sideBySide?: boolean;
  /** The variant that the caption is about. Only its subjects can be selected. */
  current?: number;
  /** The subjects that are buttons. */
  controls?: readonly (string | undefined)[];
  /** Whether the actions of those subjects appear as cards, instead of menus. */
  hasCards?: boolean;
  /** Called when the reader selects another variant, which is shown by the next call to `show`. */
  onTab?(): void;
  /** Called during the motion, and with `undefined` once all pictures are at rest. */
  onProgress?(progress?: Progress, elapsedMs?: number): void;
}

export class Pictures {
  readonly element = create("div", { class: "scene", role: "group" });
  /** Holds what sits on the pictures. Its coordinates are those of `content`. */
  readonly overlay = create("div", { class: "overlay" });
  readonly #tabs = create("div", { class: "tabs", role: "group" });
  readonly #row = create("div", { class: "variants" });
  readonly #content = create("div", { class: "scene-content" }, this.#tabs, this.#row, this.overlay);
  readonly #columns: { element: HTMLElement; label: HTMLElement; stage: ControlPicture }[] = [];
  readonly #fills: boolean;
  readonly #onActivate: (subject: string) => void;
  #showing: Showing = { clips: [] };
  #tab = 0;
  /** The variant that the reader has pressed in this step, if they are side by side. */
  chosen: number | undefined;
  #end: Progress | undefined;
  /** The drawing at the end of the last clip. */
  #drawing: Drawing | undefined;
  /** The keys of the groups to keep in view, with the most important first. */
  #followed: string[] = [];
  #selected: string[] = [];

  /** Pictures that fill their space are scaled to it. The others keep their size. */
  constructor(fills: boolean, onActivate: (subject: string) => void) {
    this.#fills = fills;
    this.#onActivate = onActivate;
    this.element.append(this.#content);
  }

  /** The variant that is shown. Of variants side by side, the one that the caption is about. */
  get tab(): number {
    return this.#tab;
  }

  /** On a projector, the least size of a picture's text. Otherwise 0. */
  get projectedTextSize(): number {
    return Number(getComputedStyle(this.element).getPropertyValue("--projected-text"));
  }

  show(showing: Showing, wording: Wording, keepsTab: boolean): void {
    const { clips, labels = [], sideBySide, current } = showing;
    this.#showing = showing;
    if (!keepsTab) this.chosen = undefined;
    if (!keepsTab) this.#tab = Math.min(current ?? 0, clips.length - 1);
    const tabs = clips.length > 1 && !sideBySide ? labels : [];
    const buttons = tabs.map((label, tab) => button("", richText(label), () => this.#showTab(tab)));
    if (!keepsTab) this.#tabs.replaceChildren(...buttons);
    setAttributes(this.#tabs, wording.label("variants"));
    setAttributes(this.element, { "aria-label": wording.text("picture") });
    this.#play();
  }

  /** Draws a ring around these subjects. */
  select(subjects: (string | undefined)[]): void {
    this.#selected = subjects.filter((subject) => subject !== undefined);
    for (const { stage } of this.#columns) stage.select(this.#selected);
  }

  /** The button of a subject, if it is drawn. */
  control(subject: string | undefined): SVGElement | undefined {
    const controls = this.#row.querySelectorAll<SVGElement>("[data-control]");
    return [...controls].find(({ dataset }) => dataset.control === subject);
  }

  /** Adapts the pictures to their space. */
  fit(): void {
    this.#scale();
    this.#scroll();
  }

  #scale(): void {
    const { clips } = this.#showing;
    const keyframes = clips.flatMap(({ keyframes }) => keyframes.slice(-1));
    const columns = this.#columns.length;
    const [width, height] = [
      Math.max(...keyframes.map((keyframe) => keyframe.width)),
      Math.max(...keyframes.map((keyframe) => keyframe.height)),
    ];
    if (this.#fills) {
      const across = (this.element.clientWidth - 16 - (columns - 1) * COLUMN_GAP) / columns / width;
      const room = this.element.clientHeight - 8 - (clips.length > 1 ? LABEL_HEIGHT : 0);
      // Where the whole page scrolls, the picture decides the height of its space.
      const down = getComputedStyle(this.element).overflowY === "visible" ? MAX_UNBOUNDED_SCALE : room / height;
      const usual = this.element.clientWidth < PHONE_WIDTH ? MIN_TEXT_SIZE : 0;
      const minScale = (this.projectedTextSize || usual) / smallestText(clips) || MIN_SCALE;
      const scale = Math.min(across, Math.max(down, minScale));
      this.element.style.setProperty("--scaled-width", `${Math.ceil(width * scale)}px`);
      this.element.style.setProperty("--scaled-height", `${Math.ceil(height * scale)}px`);
    }
    // A picture that overflows needs a tab stop, so that it can be scrolled by keyboard.
    this.element.tabIndex = this.#fills && this.element.scrollHeight > this.element.clientHeight ? 0 : -1;
  }

  pause(isPaused: boolean): void {
    for (const { stage } of this.#columns) stage.pause(isPaused);
  }

  close(): void {
    for (const { stage } of this.#columns) stage.close();
  }

  #showTab(tab: number): void {
    this.#tab = tab;
    this.#showing.onTab?.();
  }

  #play(): void {
    const { clips, onProgress, labels, sideBySide, current } = this.#showing;
    // An object keeps the focus even if it offers no further move.
    const focused = this.#row.querySelector<SVGElement>("[data-control]:focus")?.dataset.control;
    const controls = [...(this.#showing.controls ?? []), focused];
    const shown = sideBySide ? [...clips.keys()] : [this.#tab];
    for (const { element, stage } of this.#columns.splice(shown.length)) {
      stage.close();
      element.remove();
    }
    while (this.#columns.length < shown.length) this.#addColumn();
    for (const [tab, element] of [...this.#tabs.children].entries()) element.ariaPressed = String(tab === this.#tab);
    this.#scale();
    const start = this.#end;
    this.#end = clips[this.#tab]?.keyframes.at(-1);
    let moving = shown.length;
    this.#columns.forEach(({ element, label, stage }, column) => {
      const variant = shown[column] ?? 0;
      const name = shown.length > 1 ? labels?.[variant] : undefined;
      label.replaceChildren(name ? richText(name) : "");
      setAttributes(element, name ? { role: "group", "aria-label": plain(name) } : { role: "none" });
      if (!name) element.removeAttribute("aria-label");
      element.classList.toggle("current", variant === (this.chosen ?? current));
      const clip = withControls(clips[variant] as Clip, variant === (current ?? 0) ? controls : []);
      stage.play(clip, start, (progress, elapsedMs) => {
        // The last object that could take the focus has been removed.
        if (focused && document.activeElement === document.body) this.element.focus({ preventScroll: true });
        if (progress ? variant === this.#tab : --moving === 0) onProgress?.(progress, elapsedMs);
      });
      stage.select(this.#selected);
    });
    this.#follow(clips[this.#tab]);
  }

  /** Chooses what to keep in view: what the step is about, its controls, and then the groups that the clip changes. */
  #follow(clip: Clip | undefined): void {
    const [before, last] = [this.#drawing, clip?.keyframes.at(-1)];
    this.#drawing = clip && last && drawingOf(clip, last);
    if (!this.#fills || !this.#drawing) return;
    const [{ groups }, changed] = [this.#drawing, matchingKeys(["*"], before, this.#drawing)];
    const rank = ({ shapes, subject }: Group) =>
      shapes.some(({ fill = "" }) => WARNING_INK.test(fill)) ? 0 : subject ? 1 : 2;
    const changes = groups
      .filter(({ key }) => key !== "clock" && changed.includes(key))
      .sort((one, other) => rank(one) - rank(other));
    const controls = groups.filter(({ subject }) => subject && this.#showing.controls?.includes(subject));
    const others = this.#showing.hasCards ? [...controls, ...changes] : [...changes, ...controls];
    const objects = groups.filter(({ subject }) => subject).sort((one, other) => one.y - other.y);
    // Lanes tell the outcome. The remaining objects come last, so that no empty room is shown instead of them.
    const lanes = objects.filter(({ key }) => key.startsWith("timeline:"));
    this.#followed = [...(last?.about ?? []), ...[...lanes, ...others, ...objects].map(({ key }) => key)];
    this.#scroll();
  }

  #scroll(): void {
    const { scrollHeight, clientHeight, scrollTop } = this.element;
    if (!this.#fills || !this.#drawing || scrollHeight <= clientHeight) return;
    // The tabs of variants stay in front of the picture.
    const covered = this.#tabs.offsetHeight;
    const offset = this.#row.offsetTop - covered;
    const scale = (this.#row.querySelector("svg")?.clientWidth || 1) / this.#drawing.width;
    const top = topShowing(
      this.#followed,
      this.#drawing,
      Math.max(0, scrollTop - offset) / scale,
      (clientHeight - covered) / scale,
    );
    this.element.scrollTo({
      // The gap below the tabs gives way to the picture.
      top: top || covered ? offset + scale * top : 0,
      behavior: prefersReducedMotion() ? "instant" : "smooth",
    });
  }

  #addColumn(): void {
    const [label, host] = [create("p", { class: "variant-label" }), create("div", { class: "variant-picture" })];
    // The listener runs later, so that it can replace the picture.
    const stage = new ControlPicture(host, (_, control) => queueMicrotask(() => this.#onActivate(control)));
    const element = create("div", { class: "variant" }, label, host);
    const column = this.#columns.length;
    // Of variants side by side, the one that the reader has pressed is continued in the workbench.
    element.addEventListener("click", () => {
      if (this.#columns.length < 2) return;
      this.chosen = column;
      for (const other of this.#columns) other.element.classList.toggle("current", other.element === element);
    });
    this.#columns.push({ element, label, stage });
    this.#row.append(element);
  }
}

function smallestText(clips: readonly Clip[]): number {
  const groups = clips.flatMap(({ groups, keyframes }) => keyframes.at(-1)?.groups.map((index) => groups[index]) ?? []);
  const shapes = groups.flatMap((group) => group?.shapes ?? []);
  return shapes.reduce((size, shape) => (shape.type === "text" ? Math.min(size, shape.size) : size), Infinity);
}

/** Makes the largest group of each subject a button, and no other group, whatever the file says. */
export function withControls({ groups, keyframes }: Clip, subjects: readonly (string | undefined)[]): Clip {
  const area = (group: Group) => bounds(group).width * bounds(group).height;
  const drawn = keyframes.at(-1)?.groups.flatMap((index) => groups[index] ?? []) ?? [];
  const candidates = drawn.filter(({ subject }) => subject !== undefined && subjects.includes(subject));
  const keys = new Map(candidates.sort((a, b) => area(a) - area(b)).map(({ subject, key }) => [subject, key]));
  const mark = (group: Group): Group => {
    const control = keys.get(group.subject) === group.key ? group.subject : undefined;
    return control || group.control || group.handle ? { ...group, control, handle: false } : group;
  };
  return { groups: groups.map(mark), keyframes };
}
