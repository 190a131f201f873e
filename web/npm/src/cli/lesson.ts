import { loadPlayer } from "../node-player.js";
import { compileSteps, inlineFiles } from "../steps.js";
import type { LessonRemark, LessonReport, ScenarioResult } from "../types.js";
import type { Scenario } from "./blocks.js";
import { Failure } from "./failure.js";
import { lang, tr } from "./language.js";
import type { Source } from "./sources.js";

/** A larger scenario is not written by hand. */
const MAX_WARNED_BYTES = 256 * 1024;
const GZIP_FIRST_BYTE = 0x1f;

/** `kubeloupe_engine::lesson::Exploration` */
export interface Exploration {
  readonly title: string;
  readonly settings: boolean;
  readonly bounds: Readonly<Record<"moves" | "waits" | "runs", number>>;
  readonly completedMoves: number;
  readonly runs: number;
  readonly states: number;
  readonly undecided: number;
  readonly wins: readonly Route[];
  readonly deadEnds: readonly Route[];
  /** The result of inserting one harmful command at each position of each right solution. */
  readonly harmfulCommands: {
    readonly tried: number;
    readonly wins: readonly { readonly command: string; readonly do: readonly string[] }[];
  };
}

export interface Route extends Readonly<Record<"do" | "unmet" | "removed" | "terminating" | "created", string[]>> {
  readonly count: number;
  readonly lost: boolean;
}

/** Searches a lesson's challenge. */
export function exploreChallenge({ name, bytes, block }: Scenario, maxMoves: number | undefined): Exploration {
  return JSON.parse(withFailure(() => loadPlayer().exploreChallenge(name, bytes, lang, maxMoves, block?.lens)));
}

/** Plain scenarios do not need the player's module, which parses the others. No key shows in gzip. */
function mayBeLesson({ bytes }: Scenario): boolean {
  const buffer = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  const isPacked = buffer[0] === GZIP_FIRST_BYTE;
  return isPacked || ["lesson", "tree", "steps"].some((field) => buffer.includes(field));
}

/** Checks a scenario's steps, if it has any. Also returns the scenario in which their commands are actions. */
export function checkLesson(scenario: Scenario): [LessonReport | undefined, Scenario] {
  if (!mayBeLesson(scenario)) return [undefined, scenario];
  return withFailure(() => compileSteps(loadPlayer(), scenario, lang, scenario.block?.lens));
}

/** A figure with the manifests that it reads in its own text. Any other scenario stays as it is. */
export function withManifests(scenario: Scenario, readFile: (name: string) => unknown): Scenario {
  return mayBeLesson(scenario) ? withFailure(() => inlineFiles(loadPlayer(), scenario, lang, readFile)) : scenario;
}

/** Checks a file's `puzzle` section, if it has one. With `trace`, the report also has the requests of its `runs`. */
export function checkPuzzle({ name, bytes }: Source, trace: boolean): LessonReport | undefined {
  const buffer = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  if (!buffer.includes("puzzle") || !loadPlayer().isPuzzle(buffer.toString())) {
    return undefined;
  }
  return JSON.parse(withFailure(() => loadPlayer().checkPuzzle(name, bytes, lang, trace)));
}

/** The lines that report likely mistakes in a scenario or its lesson. */
export function warningLines({ name, bytes }: Source, result: ScenarioResult, lesson?: LessonReport): string[] {
  // Finding them needs the player's module and a second run.
  const isSuspect =
    result.refused.some(({ code }) => code === 404) || result.objects.some(({ fate }) => fate === "stuck");
  const find = (): LessonRemark[] => JSON.parse(loadPlayer().scenarioWarnings(name, bytes, lang));
  const warnings = lesson?.warnings ?? (isSuspect && bytes.length <= MAX_WARNED_BYTES ? find() : []);
  return [...describeWarnings(name, lesson?.notes ?? [], "figure_note"), ...describeWarnings(name, warnings)];
}

export function describeWarnings(
  name: string,
  warnings: readonly LessonRemark[],
  label: "figure_warning" | "figure_note" = "figure_warning",
): string[] {
  return warnings.map(({ line, field, message }) => {
    return `kubeloupe: ${tr(label, { text: `${name}:${line}: ${field}: ${message}` })}`;
  });
}

/** The events that a lesson can refer to, one per line. */
export function listEvents({ name, bytes, block }: Scenario): string[] {
  return withFailure(() => loadPlayer().listEvents(name, bytes, lang, block?.lens)).split("\n");
}

function withFailure<T>(work: () => T): T {
  try {
    return work();
  } catch (error) {
    if (typeof error !== "string") {
      throw error;
    }
    const [message = "", ...details] = error.split("\n");
    throw new Failure(message, details);
  }
}
