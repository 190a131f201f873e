// Plays motion. The app, lessons and figures all use this class.
import type { Clip, Drawing, Group, Keyframe } from "../figure-types.js";
import { atRest, blend, type Sprite } from "./blend.js";
import { createSvg, drawGroup, update } from "./svg.js";

/** Where a clip is on the timeline. */
export interface Progress {
  position: number;
  seconds: number;
}

/** A group's element, and what it shows. */
export interface Layer {
  readonly element: SVGElement;
  sprite?: Sprite;
}

let isMotionSuspended = false;

export const prefersReducedMotion = (): boolean =>
  isMotionSuspended || matchMedia("(prefers-reduced-motion: reduce)").matches;

/** Pictures that `change` shows are drawn at rest, before it returns. */
export function withoutMotion(change: () => void): void {
  isMotionSuspended = true;
  try {
    change();
  } finally {
    isMotionSuspended = false;
  }
}

const isDescribed = ({ label, subject, control }: Group): boolean => !!(label || subject || control);

export const drawingOf = (clip: Clip, { width, height, groups }: Keyframe): Drawing => ({
  width,
  height,
  groups: groups.flatMap((index) => clip.groups[index] ?? []),
});

/** An SVG element that plays clips. It has the attribute `data-moving` while it plays. */
export class Picture {
  /** It starts without a size, because growing from the default size would count as a layout shift. */
  readonly element = createSvg("svg", {
    class: "picture",
    part: "picture",
    width: 0,
    height: 0,
    "stroke-linejoin": "round",
  });
  protected readonly layers = new Map<string, Layer>();
  #drawing: Drawing | undefined;
  #frame = 0;
  /** Continues the motion from the frame at which it was paused. */
  #resume: (() => void) | undefined;

  /** Jumps to the end of the motion. */
  stop(): void {
    cancelAnimationFrame(this.#frame);
    this.#resume = undefined;
    this.element.removeAttribute("data-moving");
    if (this.#drawing) this.#render(this.#drawing, this.#drawing.groups.map(atRest));
  }

  /** Pauses or continues the motion. A new clip always plays. */
  pause(isPaused: boolean): void {
    cancelAnimationFrame(this.#frame);
    if (!isPaused) this.#resume?.();
  }

  /**
   * Plays a clip from the end of the previous one, which is cut short. `start` is where that one ended on the timeline.
   * `onProgress` is called in every frame with the real time that has played, and with `undefined` at the end.
   */
  play(clip: Clip, start?: Progress, onProgress: (progress?: Progress, elapsedMs?: number) => void = () => {}): void {
    const [initial, last] = [this.#drawing, clip.keyframes.at(-1)];
    if (!last) return;
    const final = drawingOf(clip, last);
    this.#drawing = final;
    const finish = () => {
      this.stop();
      onProgress(undefined);
    };
    if (
      initial?.width !== final.width ||
      prefersReducedMotion() ||
      clip.keyframes.every(({ millis }) => millis === 0)
    ) {
      finish();
      return;
    }
    cancelAnimationFrame(this.#frame);
    this.element.setAttribute("data-moving", "");
    let index = 0;
    let completeMs = 0;
    let since = performance.now();
    let sprites: ((progress: number) => Sprite[]) | undefined;
    let now = since;
    this.#resume = () => {
      since += performance.now() - now;
      tick();
    };
    const tick = () => {
      now = performance.now();
      let keyframe = clip.keyframes[index];
      while (keyframe && now - since >= keyframe.millis) {
        since += keyframe.millis;
        completeMs += keyframe.millis;
        sprites = undefined;
        keyframe = clip.keyframes[++index];
      }
      if (!keyframe) return finish();
      const previous = clip.keyframes[index - 1];
      sprites ??= blend(previous ? drawingOf(clip, previous) : initial, drawingOf(clip, keyframe), keyframe.elapses);
      const t = (now - since) / keyframe.millis;
      this.#render(keyframe, sprites(t));
      const { position, seconds } = previous ?? start ?? keyframe;
      this.#frame = requestAnimationFrame(tick);
      onProgress(
        {
          position: position + (keyframe.position - position) * t,
          seconds: seconds + (keyframe.seconds - seconds) * t,
        },
        completeMs + now - since,
      );
    };
    tick();
  }

  /** The drawing at which the picture rests, or will rest. */
  protected get destination(): Drawing | undefined {
    return this.#drawing;
  }

  /** The drawing at which the picture rests. `undefined` while it moves. */
  protected get resting(): Drawing | undefined {
    return this.element.hasAttribute("data-moving") ? undefined : this.#drawing;
  }

  /** Shows a drawing at once. The next clip starts from it. */
  protected show(drawing: Drawing): void {
    this.#drawing = drawing;
    this.stop();
  }

  /** Sets the role and the accessible name of a group's element. */
  protected describe(element: SVGElement, { label, subject }: Group): void {
    update(element, { role: label && "img", "aria-label": label, "data-subject": subject });
  }

  /** Lets a subclass move or reorder what is about to be drawn. */
  protected arranged(sprites: Sprite[]): Sprite[] {
    return sprites;
  }

  /** Called after the picture has changed. */
  protected rendered(): void {}

  #render({ width, height }: { width: number; height: number }, sprites: Sprite[]): void {
    update(this.element, { width, height, viewBox: `0 0 ${width} ${height}` });
    const keys = new Set(sprites.map(({ group }) => group.key));
    for (const [key, { element }] of this.layers) {
      if (!keys.has(key) && this.layers.delete(key)) element.remove();
    }
    const focused = this.element.matches(":focus-within") ? this.element.querySelector<SVGElement>(":focus") : null;
    let next = this.element.firstChild;
    for (const sprite of this.arranged(sprites)) {
      const { group, x, y, opacity } = sprite;
      const layer = this.layers.get(group.key) ?? { element: createSvg("g", { "data-key": group.key }) };
      const { element, sprite: old } = layer;
      if (old?.group !== group) {
        drawGroup(element, group);
        if (!old || isDescribed(old.group) || isDescribed(group)) this.describe(element, group);
      }
      if (old?.x !== x || old.y !== y) element.setAttribute("transform", `translate(${x} ${y})`);
      if (old?.opacity !== opacity) update(element, { opacity: opacity < 1 ? opacity : undefined });
      layer.sprite = sprite;
      this.layers.set(group.key, layer);
      if (element === next) next = element.nextSibling;
      else this.element.insertBefore(element, next);
    }
    // An element loses the focus when its place in the stacking order changes.
    if (focused?.isConnected && !focused.matches(":focus")) focused.focus({ preventScroll: true });
    this.rendered();
  }
}
