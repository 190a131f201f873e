// Finds the key events in a step's motion. Nothing here touches the DOM.
import type { Keyframe } from "../figure-types.js";

/** How long the run of a slider's value plays, and how long its first picture stays before that. */
const RUN_MS = 3600;
const OPENING_MS = 400;
/** In such a run, waiting is shortened more than changes are. */
const WAITING_WEIGHT = 0.3;

/** A moment at which a motion can rest. */
export interface Stop {
  /** The real time since the start of the motion. */
  readonly millis: number;
  /** The start has no event, and the end may have none. */
  readonly event?: string | undefined;
}

export const durationOf = (keyframes: readonly Keyframe[]): number =>
  keyframes.reduce((sum, { millis }) => sum + millis, 0);

/**
 * Retimes the run of a slider's value to about four seconds, plus the time of its turning point. A short run is only
 * slowed down a little.
 */
export function pacedRun([first, ...rest]: readonly Keyframe[]): Keyframe[] {
  const weight = ({ millis, elapses, keepsPace }: Keyframe) =>
    keepsPace ? 0 : millis * (elapses ? WAITING_WEIGHT : 1);
  const total = rest.reduce((sum, keyframe) => sum + weight(keyframe), 0);
  const scale = Math.min(RUN_MS, 2 * durationOf(rest)) / (total || 1);
  const opening = first ? [0, OPENING_MS].map((millis) => ({ ...first, millis })) : [];
  return [
    ...opening,
    ...rest.map((one) => (one.keepsPace ? one : { ...one, millis: Math.round(weight(one) * scale) })),
  ];
}

/** The start, each key event and the end. */
export function stopsOf(keyframes: readonly Keyframe[]): Stop[] {
  const events = new Map<number, string | undefined>([[0, undefined]]);
  let millis = 0;
  for (const keyframe of keyframes) {
    millis += keyframe.millis;
    if (keyframe.event && millis > 0) events.set(millis, keyframe.event);
  }
  return [...events.set(millis, events.get(millis))].map(([millis, event]) => ({ millis, event }));
}

/** The keyframes that are complete at a time, and the rest of the motion. */
export function splitAt(keyframes: readonly Keyframe[], time: number): [Keyframe[], Keyframe[]] {
  const [complete, rest]: [Keyframe[], Keyframe[]] = [[], []];
  let end = 0;
  for (const keyframe of keyframes) {
    end += keyframe.millis;
    if (end <= time) complete.push(keyframe);
    else rest.push({ ...keyframe, millis: Math.min(keyframe.millis, end - time) });
  }
  return [complete, rest];
}
