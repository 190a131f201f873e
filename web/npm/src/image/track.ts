// Reduces the samples of a changing value to the few points that an animation needs.
import { ease } from "../stage/blend.js";

export interface Point {
  readonly time: number;
  readonly numbers: readonly number[];
  /** Whether the change that leads to this point starts and ends slowly. */
  readonly isEased?: boolean;
}

const areEqual = (one: Point | undefined, other: Point | undefined) => one?.numbers.join() === other?.numbers.join();

/** Returns no points for a constant. No sample is further from the result than `tolerance`. */
export function simplify(samples: readonly Point[], tolerance: number): Point[] {
  if (samples.every((point) => areEqual(point, samples[0]))) return [];
  const points = samples.filter(
    (point, at) => point.time !== samples[at - 1]?.time || !areEqual(point, samples[at - 1]),
  );
  // The ends of each rest are kept, so that nothing drifts.
  const rests = (at: number) => areEqual(points[at], points[at + 1]);
  const corners = [...points.keys()].filter((at) => !at || at === points.length - 1 || rests(at - 1) !== rests(at));
  const runs = corners.slice(1).map((end, at) => fit(points.slice(corners[at], end + 1), tolerance));
  return [...points.slice(0, 1), ...runs.flat()];
}

/** Removes the longer of the rests at both ends. `base` is the value during that rest. */
export function withoutRest(points: readonly Point[]): { base: Point | undefined; points: readonly Point[] } {
  const restMs = ([one, other]: Point[]) => (one && other && areEqual(one, other) ? other.time - one.time : 0);
  const [atStart, atEnd] = [restMs(points.slice(0, 2)), restMs(points.slice(-2))];
  if (atStart > atEnd) return { base: points[0], points: points.slice(1) };
  return { base: points.at(-1), points: atEnd > 0 ? points.slice(0, -1) : points };
}

/** The Douglas-Peucker algorithm, with eased segments as well as linear ones. The result omits the first point. */
function fit(points: readonly Point[], tolerance: number): Point[] {
  const [first, last] = [points[0], points.at(-1)] as [Point, Point];
  const errorsOf = (curve: (t: number) => number) =>
    points.slice(1, -1).map(({ time, numbers }) => {
      const t = curve((time - first.time) / (last.time - first.time || 1));
      const expected = (at: number) => (first.numbers[at] ?? 0) * (1 - t) + (last.numbers[at] ?? 0) * t;
      return Math.max(...numbers.map((number, at) => Math.abs(number - expected(at))));
    });
  const errors = errorsOf((t) => t);
  const worst = Math.max(...errors);
  if (worst <= tolerance) return [last];
  if (Math.max(...errorsOf(ease)) <= tolerance) return [{ ...last, isEased: true }];
  const split = errors.indexOf(worst) + 1;
  return [...fit(points.slice(0, split + 1), tolerance), ...fit(points.slice(split), tolerance)];
}
