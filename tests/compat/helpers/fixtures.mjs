import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";

/** The fixture folders, oldest first. */
export const RELEASES = ["v0.1.0", "ff55295", "b0935944", "7947a94d", "5a8a844f", "83ed94b2", "712eebc4", "3c0f903c"];

/** The paths of a course list and of the files that it names. */
export const COURSE_FILES = ["course.json", "options.yaml", "puzzle.yaml"].map((name) =>
  fileURLToPath(new URL(`../inputs/${name}`, import.meta.url)),
);

/** The path of a file recorded from a release. */
export const frozenPath = (name, release = RELEASES[0]) =>
  fileURLToPath(new URL(`../${release}/${name}`, import.meta.url));

/** The content of a JSON file recorded from a release. */
export const frozen = (name, release) => JSON.parse(readFileSync(frozenPath(name, release), "utf8"));

/** Whether `release` is `first` or a later release. */
export const isAtLeast = (release, first) => RELEASES.indexOf(release) >= RELEASES.indexOf(first);

/** Whether a release froze only its stored data, and not its types, steps or digests. */
export const freezesOnlyData = (release) => isAtLeast(release, "3c0f903c");

/** The part of a screen's state that a release has frozen. */
export const frozenPart = (state, release) =>
  freezesOnlyData(release) && state.position ? { ...state, position: { time: state.position.time } } : state;
