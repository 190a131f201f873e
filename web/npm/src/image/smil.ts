// Writes recorded motion as SVG animation elements (SMIL). Unlike CSS, they can change a path in every browser.
import { NUMBER } from "../stage/blend.js";
import type { Markup } from "../stage/svg.js";
import { type Appearance, GEOMETRY, type Sample } from "./recorder.js";
import { element, type SvgFile, translated } from "./svg-file.js";

/** The id of the animation that restarts at the end of the loop. All others are timed from its start. */
const LOOP = "t";
/** How far a simplified track can be from the samples. */
const TOLERANCE = { pixels: 1, opacity: 0.15 };

interface Point {
  readonly time: number;
  readonly numbers: readonly number[];
}

const short = (number: number, digits: number) => String(Number(number.toFixed(digits))).replace(/^0\./, ".");
const period = (start: number, end: number) => ({
  begin: `${LOOP}.begin+${start / 1000}`,
  dur: `${(end - start) / 1000}`,
});
const show = (start: number, end: number) =>
  element("set", { attributeName: "display", to: "inline", ...period(start, end) });

/** Starts the loop, and hides `poster`, which remains in programs that do not animate. */
export function loop(duration: number, poster: string): string {
  const timing = { begin: `0;${LOOP}.end`, dur: `${duration / 1000}` };
  return element("g", {}, element("set", { id: LOOP, attributeName: "display", to: "none", ...timing }) + poster);
}

export function during(start: number, end: number, markup: string): string {
  return markup && element("g", { display: "none" }, show(start, end) + markup);
}

export function appearanceMarkup(svg: SvgFile, { samples }: Appearance): string {
  const [first, last] = [samples[0], samples.at(-1)] as [Sample, Sample];
  const position = track(samples, ({ x, y }) => [x, y], TOLERANCE.pixels);
  const fade = track(samples, ({ opacity }) => [opacity], TOLERANCE.opacity);
  const [[x = 0, y = 0], [opacity = 1]] = [position.base, fade.base];
  const offset = ([toX = 0, toY = 0]: readonly number[]) => `${Math.round(toX - x)} ${Math.round(toY - y)}`;
  const animations =
    show(first.time, last.time) +
    animate("animateMotion", { calcMode: "linear" }, position.points, offset) +
    animate("animate", { attributeName: "opacity" }, fade.points, ([value = 1]) => short(value, 1));
  const attributes = { display: "none", opacity: opacity < 1 ? opacity : undefined };
  const shapes = first.shapes.map((_, index) => shapeMarkup(svg, samples, index)).join("");
  // Browsers differ in how they animate the copies that `<use>` makes.
  if (/<(set|animate) /.test(shapes)) return translated(x, y, animations + shapes, attributes);
  return element("use", { href: svg.define(shapes), x: x || undefined, y: y || undefined, ...attributes }, animations);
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
    const { base, points } = track(samples, (sample) => numbersOf(sample).map(Number), TOLERANCE.pixels);
    const format = (numbers: readonly number[]) => {
      const rest = [...numbers];
      return String(shape.attributes[attributeName]).replace(NUMBER, () => short(rest.shift() ?? 0, 1));
    };
    attributes[attributeName] = format(base);
    return animate("animate", { attributeName }, points, format);
  });
  return svg.shape({ ...shape, attributes }, animations.join(""));
}

/** The points to animate, and the value outside their period, which saves animating a rest at one end. */
function track(samples: readonly Sample[], numbersOf: (sample: Sample) => number[], tolerance: number) {
  const all = samples.map((sample) => ({ time: sample.time, numbers: numbersOf(sample) }));
  const [first, last] = [all[0], all.at(-1)] as [Point, Point];
  const differsFrom = (point: Point) => all.map(({ numbers }) => numbers.join() !== point.numbers.join());
  const [start, end] = [differsFrom(first).indexOf(true) - 1, differsFrom(last).lastIndexOf(true) + 1];
  if (start < 0) return { base: first.numbers, points: [] };
  const restsLongerAtStart = (all[start] as Point).time - first.time > last.time - (all[end] as Point).time;
  const [base, points] = restsLongerAtStart ? [first, all.slice(start)] : [last, all.slice(0, end + 1)];
  // The ends of a rest are kept, so that nothing drifts.
  const isSame = (at: number) => points[at]?.numbers.join() === points[at + 1]?.numbers.join();
  const corners = [...points.keys()].filter((at) => !at || at === points.length - 1 || isSame(at - 1) !== isSame(at));
  const runs = corners.slice(1).map((to, at) => simplify(points.slice(corners[at], to + 1), tolerance));
  return { base: base.numbers, points: [...points.slice(0, 1), ...runs.flat()] };
}

/** The Douglas-Peucker algorithm. The result omits the first point. */
function simplify(points: readonly Point[], tolerance: number): Point[] {
  const [first, last] = [points[0], points.at(-1)] as [Point, Point];
  const errors = points.slice(1, -1).map(({ time, numbers }) => {
    const t = (time - first.time) / (last.time - first.time || 1);
    const expected = (at: number) => (first.numbers[at] ?? 0) * (1 - t) + (last.numbers[at] ?? 0) * t;
    return Math.max(...numbers.map((number, at) => Math.abs(number - expected(at))));
  });
  const worst = Math.max(...errors);
  if (worst <= tolerance) return [last];
  const split = errors.indexOf(worst) + 1;
  return [...simplify(points.slice(0, split + 1), tolerance), ...simplify(points.slice(split), tolerance)];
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
  const keyTimes = points.length > 2 ? times.join(";") : undefined;
  return element(tag, { ...attributes, ...period(start, end), values, keyTimes });
}
