// What the API adds to the engine's results.
import type { ScenarioResult, ZoneResult } from "./report-types.js";

/** The result of `run`. */
export interface RunResult extends ScenarioResult {
  /** Changes to zones, if the node lifecycle controller runs. */
  readonly zones: ReadonlyArray<ZoneResult & ZoneLabels>;
  /** The checks of a figure or a lesson. It is present if its steps were performed; see the option `performSteps`. */
  readonly lesson?: LessonReport;
}

/** The topology labels of a zone's nodes. An absent label is an empty string. */
export interface ZoneLabels {
  /** The label `topology.kubernetes.io/zone`, such as `zone-a`. */
  readonly name: string;
  /** The label `topology.kubernetes.io/region`. */
  readonly region: string;
}

/** The result of checking a figure or a lesson. */
export interface LessonReport {
  readonly title: string;
  /** Each check, such as an `assert` of a step. A failed check does not make the call fail. */
  readonly checks: readonly (LessonRemark & { readonly ok: boolean })[];
  /** Likely mistakes in the file, such as a misspelled name. */
  readonly warnings: readonly LessonRemark[];
  /** Remarks about a figure that may well be right. */
  readonly notes?: readonly LessonRemark[];
}

/** A message about one field of a figure's file. */
export interface LessonRemark {
  readonly field: string;
  readonly line: number;
  readonly message: string;
}
