import type { Keyframe, Sheet, FrameFile as StillFile } from "../figure-types.js";
import type { SceneSheet, Script } from "../lesson-types.js";

export type * from "../lesson-types.js";

export type Width = "narrow" | "wide";

/** A figure or a lesson. A lesson can have only one of its sheets. */
export interface FrameFile extends Omit<StillFile, Width>, Partial<Record<Width, Sheet & Partial<SceneSheet>>> {
  /** Without `lesson`: the keyframes that lead to each frame after the first. */
  readonly motion?: Record<Width, Keyframe[][]>;
  readonly lesson?: Script;
  /** If the values of sliders are left out: the name of the file beside this one that has them. */
  readonly valuesFile?: string;
}
