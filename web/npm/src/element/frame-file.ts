// Validates frame files, which are untrusted. The viewer reads only the fields that are checked here.
import * as messages from "../../dist/locales/messages.js";
import type { Beat, Ink, FrameFile as StillFile } from "../figure-types.js";

/** `motion` has the beats that lead to each frame after the first. They refer to the groups of the same sheet. */
export interface FrameFile extends StillFile {
  readonly motion?: Record<"narrow" | "wide", Beat[][]>;
}

const VERSION = 1;
const MAX_CHARACTERS = 16_000_000;
const MAX_FRAMES = 120;
const MAX_SHAPES_PER_FRAME = 20_000;

/** Returns the path of the first invalid field, or `undefined` if the value is valid. */
type Check = (value: unknown) => string | undefined;

function matching(isValid: (value: unknown) => boolean): Check {
  return (value) => (isValid(value) ? undefined : "");
}

function optional(check: Check): Check {
  return (value) => (value === undefined ? undefined : check(value));
}

function list(check: Check, min = 0, max = Infinity): Check {
  return (value) => {
    if (!Array.isArray(value) || value.length < min || value.length > max) return "";
    const index = value.findIndex((item) => check(item) !== undefined);
    return index < 0 ? undefined : `[${index}]${check(value[index])}`;
  };
}

function object(fields: Record<string, Check>): Check {
  const checks = Object.entries(fields);
  return (value) => {
    if (!isObject(value)) return "";
    const invalid = checks.find(([name, check]) => check(value[name]) !== undefined);
    return invalid && `.${invalid[0]}${invalid[1](value[invalid[0]])}`;
  };
}

const isObject = (value: unknown): value is Record<string, unknown> => typeof value === "object" && value !== null;
const oneOf = (...values: unknown[]) => matching((value) => values.includes(value));
const between = (min: number, max: number) =>
  matching((value) => typeof value === "number" && value >= min && value <= max);

const ROLES = ["accent", "deleted", "stuck", "waiting", "orphaned", "kept"] as const;
const NEUTRALS: Ink[] = ["bg", "panel", "sunk", "line", "line-strong", "ink", "ink-soft", "ink-faint"];

const string = matching((value) => typeof value === "string");
const coordinate = between(-20_000, 20_000);
const length = between(0, 20_000);
const flag = oneOf(undefined, true, false);
const ink = oneOf(...NEUTRALS, "on-accent", "virtual", ...ROLES.flatMap((role): Ink[] => [role, `${role}-bg`]));
const point = { x: coordinate, y: coordinate };
const size = { width: length, height: length };
const stroke = object({ ink, width: length, dash: optional(between(0.5, 20_000)) });
const paint = {
  fill: optional(ink),
  stroke: optional(stroke),
  opacity: optional(between(0, 1)),
};
const font = { size: length, anchor: oneOf(undefined, "middle", "end"), bold: flag, mono: flag, struck: flag };
const pathData = matching((value) => typeof value === "string" && /^[MLCz\d ,.-]*$/.test(value));
const SHAPES = new Map<unknown, Check>([
  ["rect", object({ ...paint, ...point, ...size, radius: length })],
  ["path", object({ ...paint, d: pathData })],
  ["text", object({ ...paint, ...point, ...font, text: string })],
]);
const shape: Check = (value) => (isObject(value) ? (SHAPES.get(value.type) ?? (() => ".type"))(value) : "");
const group = object({
  ...point,
  key: string,
  label: optional(string),
  subject: optional(string),
  shapes: list(shape),
  dials: optional(list(object({ ...point, radius: length, fraction: between(0, 1), stroke }))),
  from: optional(string),
  to: optional(string),
  via: optional(list(coordinate, 2, 2)),
});
const indexes = list(matching(Number.isInteger));
const moment = { position: between(0, 2 ** 31), seconds: between(0, 1e10) };
const sheet = object({ ...size, groups: list(group), frames: list(indexes) });
const beats = list(list(object({ ...size, ...moment, groups: indexes, millis: between(0, 10_000), elapses: flag })));
const files = matching((value) => isObject(value) && Object.values(value).every((text) => typeof text === "string"));
const frameFile = object({
  title: string,
  lang: oneOf("en", "zh-Hans"),
  lens: oneOf("deletion", "nodes", "expectations", "hash"),
  source: object({ name: string, text: string, files }),
  frames: list(object({ caption: string, ...moment }), 1, MAX_FRAMES),
  narrow: sheet,
  wide: sheet,
  motion: optional(object({ narrow: beats, wide: beats })),
});

/** Checks that each frame has a drawing, that its groups exist, and that it is small enough to render. */
function checkDrawings(file: FrameFile, width: "narrow" | "wide"): string | undefined {
  const { groups, frames } = file[width];
  const sizes = groups.map(({ shapes, dials }) => 1 + shapes.length + (dials?.length ?? 0));
  const fits = (frame: readonly number[]) =>
    frame.reduce((sum, index) => sum + (sizes[index] ?? Infinity), 0) <= MAX_SHAPES_PER_FRAME;
  if (frames.length !== file.frames.length || !frames.every(fits)) return `.${width}.frames`;
  return file.motion?.[width].flat().some((beat) => !fits(beat.groups)) ? `.motion.${width}` : undefined;
}

/** Whether a text is meant to be a frame file, even a damaged one. */
export function isFrameFile(text: string): boolean {
  return /^\s*\{/.test(text) && /"kubeloupeFigure"\s*:/.test(text);
}

/** Parses a frame file. Throws an error that names the file and the field. */
export function parseFrameFile(name: string, text: string, lang: string): FrameFile {
  if (text.length > MAX_CHARACTERS) {
    throw new Error(messages.element_frames_too_large(lang, { name, limit: MAX_CHARACTERS / 1e6 }));
  }
  let file: FrameFile;
  try {
    file = JSON.parse(text);
  } catch (error) {
    throw new Error(messages.element_frames_not_json(lang, { name, cause: (error as Error).message }));
  }
  const version: unknown = file?.kubeloupeFigure;
  if (typeof version === "number" && version > VERSION) {
    throw new Error(messages.element_frames_newer(lang, { name, version }));
  }
  const field =
    version === VERSION
      ? (frameFile(file) ?? checkDrawings(file, "narrow") ?? checkDrawings(file, "wide"))
      : ".kubeloupeFigure";
  if (field !== undefined) {
    throw new Error(messages.element_frames_invalid(lang, { name, field: field.slice(1) }));
  }
  return file;
}
