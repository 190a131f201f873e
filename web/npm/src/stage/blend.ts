// Computes the picture at any moment between two drawings. Nothing here touches the DOM.
import type { Dial, Drawing, Group, Shape } from "../figure-types.js";

/** A group at one moment. */
export interface Sprite {
  readonly group: Group;
  readonly x: number;
  readonly y: number;
  readonly opacity: number;
}

interface Point {
  readonly x: number;
  readonly y: number;
}

export const NUMBER = /-?\d+(?:\.\d+)?/g;
/** A number that stands alone, and so is not part of a name such as `web-1`. */
const COUNT = /(?<![\w.-])\d+(?![\w.])/g;
/** With more nodes than this, their Leases and Pods change only at keyframes, because repainting them all is slow. */
const MAX_SMOOTH_NODES = 80;

const mix = (from: number, to: number, t: number) => from + (to - from) * t;
export const ease = (t: number) => (1 - Math.cos(Math.PI * t)) / 2;

export const atRest = (group: Group): Sprite => ({ group, x: group.x, y: group.y, opacity: 1 });

/** The bounding box of a group's rectangles and dials, without its offset. */
export function bounds(group: Group): Point & { width: number; height: number } {
  const boxes = [
    ...group.shapes.filter((shape) => shape.type === "rect"),
    ...(group.dials ?? []).map(({ x, y, radius: r }) => ({ x: x - r, y: y - r, width: 2 * r, height: 2 * r })),
  ];
  if (boxes.length === 0) return { x: 0, y: 0, width: 0, height: 0 };
  const [x, y] = [Math.min(...boxes.map((box) => box.x)), Math.min(...boxes.map((box) => box.y))];
  const width = Math.max(...boxes.map((box) => box.x + box.width)) - x;
  return { x, y, width, height: Math.max(...boxes.map((box) => box.y + box.height)) - y };
}

export function centre(group: Group): Point {
  const { x, y, width, height } = bounds(group);
  return { x: group.x + x + width / 2, y: group.y + y + height / 2 };
}

/** The offset at which `group` is centred on `point`. */
function centredOn(group: Group, point: Point): Point {
  const own = centre(group);
  return { x: group.x + point.x - own.x, y: group.y + point.y - own.y };
}

/** Interpolates the numbers of two strings that differ in nothing else. */
function mixNumbers(from: string, to: string, t: number, pattern: RegExp, digits: number): string | undefined {
  if (from === to || from.replace(pattern, "#") !== to.replace(pattern, "#")) return undefined;
  const starts = from.match(pattern) ?? [];
  return to.replace(pattern, (end) => mix(Number(starts.shift()), Number(end), t).toFixed(digits));
}

/** `shown` is either `from` or `to`, and supplies what cannot be interpolated. */
function mixShape(from: Shape | undefined, to: Shape | undefined, shown: Shape, t: number, elapses: boolean): Shape {
  if (from?.type === "rect" && to?.type === "rect" && shown.type === "rect") {
    const [x, y] = [mix(from.x, to.x, t), mix(from.y, to.y, t)];
    return { ...shown, x, y, width: mix(from.width, to.width, t), height: mix(from.height, to.height, t) };
  }
  if (from?.type === "path" && to?.type === "path" && shown.type === "path") {
    return { ...shown, d: mixNumbers(from.d, to.d, t, NUMBER, 1) ?? shown.d };
  }
  if (from?.type === "text" && to?.type === "text" && shown.type === "text" && elapses) {
    return { ...shown, text: mixNumbers(from.text, to.text, t, COUNT, 0) ?? shown.text };
  }
  return shown;
}

function mixGroup(from: Group, to: Group, t: number, elapses: boolean): Group {
  const shown = elapses ? from : to;
  const mixDial = (dial: Dial, index: number): Dial => {
    const [start, end] = [from.dials?.[index] ?? dial, to.dials?.[index] ?? dial];
    return { ...dial, fraction: mix(start.fraction, end.fraction, t) };
  };
  // With different numbers of shapes, equal indexes do not mean the same shape.
  const shapes =
    from.shapes.length === to.shapes.length
      ? shown.shapes.map((shape, index) => mixShape(from.shapes[index], to.shapes[index], shape, t, elapses))
      : shown.shapes;
  return { ...shown, shapes, dials: shown.dials?.map(mixDial) };
}

/** The way from `start` to the place of `group`. */
function route(start: Point, group: Group): (t: number) => Point {
  const isMoved = start.x !== group.x || start.y !== group.y;
  if (!group.via || !isMoved) return (t) => ({ x: mix(start.x, group.x, t), y: mix(start.y, group.y, t) });
  const via = centredOn(group, { x: group.via[0], y: group.via[1] });
  const along = (axis: "x" | "y", t: number) => mix(mix(start[axis], via[axis], t), mix(via[axis], group[axis], t), t);
  return (t) => ({ x: along("x", t), y: along("y", t) });
}

/**
 * Returns the sprites for any progress from 0 to 1, from back to front. If virtual time `elapses`, motion is linear,
 * numbers count, and what cannot be interpolated stays as it is in `from`.
 */
export function blend(from: Drawing, to: Drawing, elapses: boolean): (progress: number) => Sprite[] {
  const [before, after] = [from, to].map(({ groups }) => new Map(groups.map((group) => [group.key, group])));
  const placeOn = (group: Group, key = "") => {
    const other = before?.get(key) ?? after?.get(key);
    return other && centredOn(group, centre(other));
  };
  const isTimer = ({ key }: Group) => /^(lease|pods?):/.test(key);
  const hasManyTimers = to.groups.filter(({ key }) => key.startsWith("lease:")).length > MAX_SMOOTH_NODES;
  const stay = (old: Group, group: Group) => {
    if (hasManyTimers && isTimer(group) && old.x === group.x && old.y === group.y) {
      return () => atRest(elapses ? old : group);
    }
    if (old === group || JSON.stringify(old) === JSON.stringify(group)) return () => atRest(group);
    const way = route(old, group);
    return (t: number) => ({ group: mixGroup(old, group, t, elapses), ...way(t), opacity: 1 });
  };
  const enter = (group: Group) => {
    const start = placeOn(group, group.from);
    if (!start) return (t: number) => ({ ...atRest(group), opacity: elapses ? 0 : t });
    const way = route(start, group);
    return (t: number) => ({ group, ...way(t), opacity: Math.min(1, 12 * t) });
  };
  const leave = (group: Group) => {
    const end = placeOn(group, group.to);
    if (!end) return (t: number) => ({ ...atRest(group), opacity: elapses ? 1 : Math.max(0, 1 - 2 * t) });
    return (t: number) => {
      return { group, x: mix(group.x, end.x, t), y: mix(group.y, end.y, t), opacity: Math.min(1, 8 * (1 - t)) };
    };
  };
  const layers: { depth: number; track: (t: number) => Sprite }[] = to.groups.map((group, depth) => {
    const old = before?.get(group.key);
    return { depth, track: old ? stay(old, group) : enter(group) };
  });
  // A group that fades stays behind what covered it, or a background would hide the picture. One that travels is in front.
  const depths = new Map(to.groups.map(({ key }, depth) => [key, depth]));
  let behind = -1;
  for (const group of from.groups) {
    behind = depths.get(group.key) ?? behind;
    if (!depths.has(group.key)) layers.push({ depth: group.to ? to.groups.length : behind, track: leave(group) });
  }
  const tracks = layers.sort((one, other) => one.depth - other.depth).map(({ track }) => track);
  return (progress) => tracks.map((track) => track(elapses ? progress : ease(progress)));
}
