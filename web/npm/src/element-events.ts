// The events of `<kube-loupe>`.
import type { ForecastSummary } from "./types.js";

/** The `detail` of the `step` event. */
export interface StepDetail {
  /** The current position, in steps from the start. In a figure or lesson, a step is a caption or a question. */
  step: number;
  /** The number of steps simulated so far. */
  steps: number;
  /** Whether the simulation has been computed to its end. */
  complete: boolean;
  /** The virtual time since the delete request, in seconds. */
  seconds: number;
}

/** The `detail` of the `answer` event. */
export interface AnswerDetail {
  /** The name or URL of the lesson. It is empty for inline content. */
  lesson: string;
  /** The question's step, from 0. */
  step: number;
  question: string;
  /** The labels that the reader selected. */
  answers: string[];
  /** Their indexes among the choices. */
  choices?: number[];
  correct: boolean;
}

/** The `detail` of the `help` event. */
export interface HelpDetail {
  /** The name or URL of the lesson. It is empty for inline content. */
  lesson: string;
  /** What the reader revealed in the challenge: the author's hint, the next move, or a whole solution. */
  level: "hint" | "move" | "solution";
}

/** The `detail` of the `complete` event. */
export interface CompleteDetail {
  /** The name or URL of the lesson or puzzle. It is empty for inline content. */
  lesson: string;
  title: string;
  /** The most help that the reader took in the challenge, if any. */
  help?: HelpDetail["level"];
  /** In a puzzle: the lines of the learner's fix. */
  program?: string[];
  /** In a course: the number of its lessons, and how many of them are completed. */
  course?: { completed: number; total: number };
}

/** The `detail` of the `error` event. */
export interface ErrorDetail {
  /** A description for users. */
  message: string;
}

/** The outcome for one object. */
export interface ObjectVerdict {
  /** `Kind namespace/name`. */
  ref: string;
  uid: string;
  fate: "deleted" | "orphaned" | "kept" | "stuck" | "uncollectable" | "deleting" | "created" | "changed" | "untouched";
  /** The time from the delete request to the outcome, or `null` if the object does not change. */
  at: string | null;
  why: { of?: string; rule: string; because: string; refs: string[] }[];
  waitsFor: string[];
  assumes: string[];
  /** The same happens without the deletion. */
  anyway: boolean;
}

/** The forecast for the selected deletion: the `detail` of the `verdict` event. */
export interface VerdictDetail {
  cascade: "background" | "foreground" | "orphan" | "default";
  quiescent: boolean;
  /** The number of objects per outcome. */
  counts: Record<string, number>;
  objects: ObjectVerdict[];
  /** The headline. */
  summary: ForecastSummary;
  /** The objects whose fate is different once operators remove their finalizers. */
  ifFinalized: ObjectVerdict[];
  warnings: string[];
  assumptions: string[];
}

/** The events of the element, by their names. */
export interface KubeLoupeEventMap {
  step: CustomEvent<StepDetail>;
  answer: CustomEvent<AnswerDetail>;
  help: CustomEvent<HelpDetail>;
  complete: CustomEvent<CompleteDetail>;
  verdict: CustomEvent<VerdictDetail>;
  error: CustomEvent<ErrorDetail>;
}
