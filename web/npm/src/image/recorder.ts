// Records what the player would show over time, as elements that can be written in one fixed stacking order.
import type { Group } from "../figure-types.js";
import { NUMBER, type Sprite } from "../stage/blend.js";
import { groupMarkup, type Markup } from "../stage/svg.js";

export interface Sample extends Sprite {
  /** In milliseconds. */
  readonly time: number;
  readonly shapes: readonly Markup[];
}

/** A group during a period in which only its position, its opacity, its numbers and `GEOMETRY` change. */
export interface Appearance {
  readonly structure: string;
  readonly samples: Sample[];
}

/** The attributes that `blend` interpolates, by element. */
export const GEOMETRY: Readonly<Record<Markup["tag"], readonly string[]>> = {
  rect: ["x", "y", "width", "height"],
  path: ["d"],
  circle: ["stroke-dasharray"],
  text: [],
};

export class Recorder {
  /** From back to front. */
  readonly appearances: Appearance[] = [];
  #shown = new Map<string, Appearance>();
  readonly #described = new WeakMap<Group, { shapes: Markup[]; structure: string }>();

  /** Adds a period of linear change, which starts where the last one ended. Equal indexes are the same sprite. */
  add(start: number, end: number, from: readonly Sprite[], to = from): void {
    if (end <= start) return;
    const shown = new Map<string, Appearance>();
    let depth = -1;
    from.forEach((sprite, index) => {
      const target = to[index] ?? sprite;
      const { shapes, structure } = this.#describe(sprite.group);
      if (shapes.length === 0 || sprite.opacity + target.opacity === 0) return;
      let appearance = this.#shown.get(sprite.group.key);
      // An element cannot change its place in the stacking order, so a group that must do so gets a new one.
      const place = appearance?.structure === structure ? this.appearances.indexOf(appearance, depth + 1) : -1;
      depth = place < 0 ? depth + 1 : place;
      if (!appearance || place < 0) {
        appearance = { structure, samples: [] };
        this.appearances.splice(depth, 0, appearance);
      }
      extend(appearance.samples, { ...sprite, shapes, time: start });
      extend(appearance.samples, { ...target, shapes: this.#describe(target.group).shapes, time: end });
      shown.set(sprite.group.key, appearance);
    });
    this.#shown = shown;
  }

  #describe(group: Group): { shapes: Markup[]; structure: string } {
    let description = this.#described.get(group);
    if (!description) {
      const shapes = groupMarkup(group);
      const fixed = shapes.map(({ attributes, text, ...shape }) => [
        shape,
        text?.replace(NUMBER, "#"),
        Object.entries(attributes).map(([name, value]) =>
          GEOMETRY[shape.tag].includes(name) ? String(value).replace(NUMBER, "#") : value,
        ),
      ]);
      description = { shapes, structure: JSON.stringify(fixed) };
      this.#described.set(group, description);
    }
    return description;
  }
}

/** Keeps only the first and the last of equal samples. */
function extend(samples: Sample[], sample: Sample): void {
  const isEqual = (other: Sample | undefined) =>
    (["shapes", "x", "y", "opacity"] as const).every((field) => other?.[field] === sample[field]);
  if (isEqual(samples.at(-1)) && isEqual(samples.at(-2))) samples.pop();
  samples.push(sample);
}
