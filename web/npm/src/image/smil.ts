// Writes recorded motion as SVG animation elements (SMIL). Unlike CSS, they can change a path in every browser.
import { NUMBER } from "../stage/blend.js";
import type { Markup } from "../stage/svg.js";
import { type Appearance, GEOMETRY, type Sample } from "./recorder.js";
import { element, type SvgFile, translated } from "./svg-file.js";
import { type Point, simplify, withoutRest } from "./track.js";

/** The id of the animation that restarts once in each loop, after the file's prefix. All others are timed from it. */
const LOOP = "";
/**
 * How long before each loop that animation restarts, which must be while the last picture is at rest. If another
 * animation ends in the same frame as the restart, WebKit keeps its effect during the next loop.
 */
const LEAD_MS = 1000;
/** How far a simplified track can be from the samples. */
const TOLERANCE = { pixels: 1, opacity: 0.2 };
/** The curve of `ease` in stage/blend.ts, and a straight line. */
const SPLINES = { eased: ".37 0 .63 1", linear: "0 0 1 1" };

const short = (number: number, digits: number) => String(Number(number.toFixed(digits))).replace(/^0\./, ".");
const period = (start: number, end: number) => ({
  begin: `${LOOP}.begin+${(LEAD_MS + start) / 1000}`,
  dur: `${(end - start) / 1000}`,
});
const show = (start: number, end: number) =>
  element("set", { attributeName: "display", to: "inline", ...period(start, end) });

/** Starts the loop, and hides `poster`, which remains in programs that do not animate. */
export function loop(duration: number, poster: string): string {
  const timing = { begin: `-${LEAD_MS / 1000};${LOOP}.end`, dur: `${duration / 1000}` };
  return element("g", {}, element("set", { id: LOOP, attributeName: "display", to: "none", ...timing }) + poster);
}

export function during(start: number, end: number, markup: string): string {
  return markup && element("g", { display: "none" }, show(start, end) + markup);
}

/** Neighbours that appear and disappear together share one animation. */
export function layerMarkup(svg: SvgFile, appearances: readonly Appearance[]): string {
  const runs: { visibility: string; members: Appearance[] }[] = [];
  for (const appearance of appearances) {
    const { samples } = appearance;
    const fade = track(samples, ({ opacity }) => [opacity], TOLERANCE.opacity);
    const visibility =
      animate("animate", { attributeName: "opacity" }, fade, ([value = 1]) => short(value, 1)) ||
      show(samples[0]?.time ?? 0, samples.at(-1)?.time ?? 0);
    if (runs.at(-1)?.visibility !== visibility) runs.push({ visibility, members: [] });
    runs.at(-1)?.members.push(appearance);
  }
  const runMarkup = ({ visibility, members }: (typeof runs)[number]) => {
    const hidden = visibility.startsWith("<set") ? { display: "none" } : { opacity: 0 };
    if (members.length === 1) return groupMarkup(svg, members[0] as Appearance, hidden, visibility);
    return element("g", hidden, visibility + members.map((one) => groupMarkup(svg, one)).join(""));
  };
  return runs.map(runMarkup).join("");
}

function groupMarkup(svg: SvgFile, { samples }: Appearance, attributes = {}, visibility = ""): string {
  const first = samples[0] as Sample;
  const { base, points } = withoutRest(track(samples, ({ x, y }) => [x, y], TOLERANCE.pixels));
  const [x = first.x, y = first.y] = base?.numbers ?? [];
  const offset = ([toX = 0, toY = 0]: readonly number[]) => `${Math.round(toX - x)} ${Math.round(toY - y)}`;
  const animations = visibility + animate("animateMotion", { calcMode: "linear" }, points, offset);
  const shapes = first.shapes.map((_, index) => shapeMarkup(svg, samples, index));
  // Browsers differ in how they animate the copies that `<use>` makes, so only the shapes before that are shared.
  const animated = shapes.findIndex((shape) => /<(set|animate) /.test(shape));
  if (animated < 0) return element("use", { href: svg.define(shapes.join("")), x, y, ...attributes }, animations);
  const shared = shapes.slice(0, animated).join("");
  const use = shared && element("use", { href: svg.define(shared) });
  return translated(x, y, animations + use + shapes.slice(animated).join(""), attributes);
}

function shapeMarkup(svg: SvgFile, samples: readonly Sample[], index: number): string {
  const shapeOf = (sample: Sample | undefined) => sample?.shapes[index] as Markup;
  const shape = shapeOf(samples[0]);
  const end = samples.at(-1)?.time ?? 0;
  const changes = samples.filter((one, at) => !at || shapeOf(one).text !== shapeOf(samples[at - 1]).text);
  if (changes.length > 1) {
    // Text cannot be animated, so each value of a counter is an element.
    const values = changes.map((sample, at) => {
      const [{ text }, until] = [shapeOf(sample), changes[at + 1]?.time ?? end];
      const hidden = { ...shape, text, attributes: { ...shape.attributes, display: "none" } };
      return until > sample.time ? svg.shape(hidden, show(sample.time, until)) : "";
    });
    return values.join("");
  }
  const attributes = { ...shape.attributes };
  const animations = GEOMETRY[shape.tag].map((attributeName) => {
    const numbersOf = (sample: Sample) => String(shapeOf(sample).attributes[attributeName]).match(NUMBER) ?? [];
    const { base, points } = withoutRest(track(samples, (sample) => numbersOf(sample).map(Number), TOLERANCE.pixels));
    const format = (numbers: readonly number[]) => {
      const rest = [...numbers];
      return String(shape.attributes[attributeName]).replace(NUMBER, () => short(rest.shift() ?? 0, 1));
    };
    attributes[attributeName] = format(base?.numbers ?? numbersOf(samples[0] as Sample).map(Number));
    return animate("animate", { attributeName }, points, format);
  });
  return svg.shape({ ...shape, attributes }, animations.join(""));
}

function track(samples: readonly Sample[], numbersOf: (sample: Sample) => number[], tolerance: number): Point[] {
  const points = samples.map((sample) => ({ time: sample.time, numbers: numbersOf(sample) }));
  return simplify(points, tolerance);
}

function animate(
  tag: string,
  attributes: Markup["attributes"],
  points: readonly Point[],
  format: (numbers: readonly number[]) => string,
): string {
  const [start = 0, end = 0] = [points[0]?.time, points.at(-1)?.time];
  if (end === start) return "";
  const times = points.map(({ time }) => short((time - start) / (end - start), String(end - start).length - 1));
  const values = points.map(({ numbers }) => format(numbers)).join(";");
  const keySplines = points.slice(1).map(({ isEased }) => SPLINES[isEased ? "eased" : "linear"]);
  const easing = points.some(({ isEased }) => isEased) && { calcMode: "spline", keySplines: keySplines.join(";") };
  const keyTimes = easing || points.length > 2 ? times.join(";") : undefined;
  return element(tag, { ...attributes, ...easing, ...period(start, end), values, keyTimes });
}
