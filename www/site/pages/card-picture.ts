// The picture on a lesson's card: one part of a step's narrow picture, at the size at which a phone shows it.
import type { Group, Shape } from "../../../web/npm/src/figure-types.js";
import { element, SvgFile } from "../../../web/npm/src/image/svg-file.js";
import type { LessonFile } from "./figures.js";

/** `.lesson-picture` shows this height, without the margins of an `SvgFile`. */
const SIZE = { width: 346, height: 200 };
const PADDING = 10;
/** A box or a line of which less would remain is left out. */
const MIN_REMAINDER = 36;

export interface CardPicture {
  /** The step's number. A question shows its result. */
  step: number;
  /** The starts of the keys or subjects of the groups on which the picture is centred. The default is all groups. */
  show?: string[];
}

/** The top and bottom of a shape in the picture. */
function edges({ y }: Group, shape: Shape): number[] {
  if (shape.type === "rect") return [y + shape.y, y + shape.y + shape.height];
  if (shape.type === "text") return [y + shape.y - 0.8 * shape.size, y + shape.y + 0.2 * shape.size];
  const heights =
    shape.d
      .match(/-?[\d.]+/g)
      ?.filter((_, index) => index % 2 === 1)
      .map(Number) ?? [];
  return [y + Math.min(...heights), y + Math.max(...heights)];
}

const edgesOf = (group: Group) => group.shapes.flatMap((shape) => edges(group, shape));

export function cardPicture({ lesson, narrow, title, lang }: LessonFile, { step, show = [""] }: CardPicture): string {
  const index = lesson.scenes.findIndex((scene) => scene.step === step - 1);
  const motions = narrow.results?.[index]?.length ? narrow.results[index] : narrow.scenes[index];
  const keyframe = motions?.[lesson.scenes[index]?.variant ?? 0]?.at(-1);
  const groups = keyframe?.groups.flatMap((one) => narrow.groups[one] ?? []).filter(({ key }) => key !== "clock") ?? [];
  const named = groups.filter(({ key, subject }) =>
    show.some((one) => key.startsWith(one) || subject?.startsWith(one)),
  );
  if (named.length === 0) console.warn(`content/course.yaml: step ${step} of "${title}" does not draw ${show}`);
  const shown = (named.length > 0 ? named : groups).flatMap(edgesOf);
  const top = Math.min(...shown);
  const height = Math.min(SIZE.height - 2 * PADDING, Math.max(...shown) - top);
  const image = new SvgFile();
  const content = groups.map((group) => image.group(cropped(group, top, top + height))).join("");
  const [width, outer] = [(keyframe?.width ?? 0) + 2 * PADDING, height + 2 * PADDING];
  const box = { x: (SIZE.width - width) / 2, y: (SIZE.height - outer) / 2, width, height: outer };
  const view = element("svg", { ...box, viewBox: `${-PADDING} ${top - PADDING} ${width} ${outer}` }, content);
  return image.finish(view, { ...SIZE, title, lang, source: "" });
}

/** Shortens the boxes that cross an edge, and leaves out any text that does. */
function cropped(group: Group, top: number, bottom: number): Group {
  const shapes = group.shapes.flatMap((shape): Shape[] => {
    const [start = top, end = bottom] = edges(group, shape);
    if (start >= top - 1 && end <= bottom + 1) return [shape];
    const [from, to] = [Math.max(start, top - PADDING + 1), Math.min(end, bottom + PADDING - 1)];
    if (shape.type === "text" || to - from < MIN_REMAINDER) return [];
    return [shape.type === "rect" ? { ...shape, y: from - group.y, height: to - from } : shape];
  });
  return { ...group, shapes, dials: group.dials?.filter(({ y }) => group.y + y > top && group.y + y < bottom) ?? [] };
}
