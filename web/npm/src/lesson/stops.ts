// Finds the key events in a step's motion. Nothing here touches the DOM.
import type { Keyframe } from "../figure-types.js";

const LONG_MOTION_MS = 1200;
const LONG_WAIT_MS = 600;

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
 * The time for which the current event takes the place of a caption, which describes the end of the motion. A short
 * motion needs none, and neither does one that only shows the caption's own event.
 */
export function captionDelayOf(keyframes: readonly Keyframe[]): number {
  const [motionMs, waitMs] = [durationOf(keyframes), durationOf(keyframes.filter(({ elapses }) => elapses))];
  const hasEarlierEvent = keyframes.filter(({ event }) => event !== undefined).length > 1;
  return motionMs > LONG_MOTION_MS && (hasEarlierEvent || waitMs > LONG_WAIT_MS) ? motionMs : 0;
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
