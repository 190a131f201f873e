// Generated from the Rust types by `cargo xtask bless typescript`. Do not edit.
import type { Clip, Frame, Group, Keyframe, ScenarioFile } from "./figure-types.js";


export interface Answer {
  readonly label: RichText,
  readonly correct: boolean,
  /** The object in the picture, such as `Pod shop/web-1`, that the reader can click to select this answer. */
  readonly on?: string,
  /** The explanation that is shown if the answer is selected but wrong, or correct but not selected. */
  readonly why?: RichText,
}

/** What can be shown of a challenge without the engine. */
export interface ChallengeIntro {
  /** The scene with the task, the goals and the first picture. */
  readonly scene: number,
  readonly hint: RichText,
  readonly solution: ReadonlyArray<RichText>,
  /** Whether the reader can type commands. */
  readonly kubectl: boolean,
  /** The namespace of commands without `-n`. */
  readonly namespace: string,
  /** The virtual seconds that the Wait button skips. Absent if each move runs the cluster until it is idle. */
  readonly wait?: number,
  /** Whether the reader has to find a fault with kubectl. */
  readonly incident?: boolean,
  /** The id of the built-in lesson that explains the solution. */
  readonly debrief?: string,
  /** The text in which the settings are shown, with `$1` for the first. */
  readonly manifest?: string,
}

/** A slider's value that the engine has simulated on demand. */
export interface DrawnValue {
  readonly value: SliderValue,
  /** The animation from the start of the run. */
  readonly clip: Clip,
}

/** The text for a command that reads one. */
export interface Editor {
  readonly text: string,
  /** The line that has an error. */
  readonly line?: number,
}


export interface GoalState {
  readonly text: RichText,
  readonly met: boolean,
  /** Whether the goal can no longer be met. */
  readonly failed?: boolean,
  /** If the state changes during the animation, the simulation step at which it does. */
  readonly position?: number,
}

/** The size of the area for a lesson's picture, in CSS pixels. */
export interface Layout {
  readonly width: number,
  /** The picture grows to this height, and exceeds it only if its content needs more. */
  readonly height?: number,
}

/** The sizes at which to draw a lesson. */
export interface Layouts {
  readonly narrow?: Layout,
  readonly wide?: Layout,
}

/** A frame file that was compiled from a lesson. */
export interface LessonFile {
  /** The version of the frame file format. */
  readonly kubeloupeFigure: 1,
  readonly title: string,
  /** The language of the labels in pictures. */
  readonly lang: "en" | "zh-Hans",
  /** The view that draws the lesson. */
  readonly lens: "deletion" | "nodes" | "expectations" | "hash",
  readonly source: ScenarioFile,
  /** The top-level steps with plain captions, for viewers that do not support scenes. */
  readonly frames: ReadonlyArray<Frame>,
  readonly narrow?: SceneSheet,
  readonly wide?: SceneSheet,
  readonly lesson: Script,
}

/** A line of input with its result. */
export interface LogEntry {
  readonly command: string,
  readonly text: string,
  /** Notes from the simulator. */
  readonly notes: ReadonlyArray<string>,
  readonly failed: boolean,
  readonly offers: ReadonlyArray<Offer>,
}


export interface Message {
  readonly tone: "neutral" | "right" | "wrong",
  readonly text: RichText,
}


export interface Move {
  /** The input that performs this move. */
  readonly id: string,
  readonly label: RichText,
  /** What the reader clicks in the picture to see this move, such as `Pod shop/web-1`. */
  readonly on?: string,
  readonly command?: string,
  /** The heading under which this move is listed, together with similar moves. */
  readonly group?: RichText,
  /** For an option of a setting, whether it is the current one. */
  readonly selected?: boolean,
}

/** A button below the result of a command. */
export interface Offer {
  readonly id: number,
  readonly label: string,
}

/** Whether the reader can still solve a challenge. If that is unknown, `lost` is false and `solution` is absent. */
export interface Outlook {
  /** Whether a goal can no longer be met, or no offered move leads to a solution. */
  readonly lost: boolean,
  /** Reports a dead end in which no goal has failed. */
  readonly message?: RichText,
  /** The remaining steps of a solution. */
  readonly solution?: ReadonlyArray<RichText>,
}

/** The result of a kubectl command. */
export interface Output {
  /** The lines of a block before its last one. */
  readonly earlier: ReadonlyArray<LogEntry>,
  /** A text that the reader must edit before the last line runs. */
  readonly editor?: Editor,
  readonly command: string,
  readonly text: string,
  /** Notes from the simulator. */
  readonly notes: ReadonlyArray<string>,
  readonly failed: boolean,
  readonly offers: ReadonlyArray<Offer>,
}


export interface Plot {
  readonly label: RichText,
  readonly threshold?: Threshold,
}


export interface Question {
  /** Whether the reader selects any number of answers instead of one. */
  readonly multiple: boolean,
  readonly answers: ReadonlyArray<Answer>,
  /** The explanation of the correct answer. */
  readonly why: RichText,
  /** The commands that run when the reader checks the answer, one on each line. */
  readonly command?: string,
  /** The states of the scene's goals after the result has played. */
  readonly goals?: ReadonlyArray<GoalState>,
}

/** Text with its language tag. */
export interface RichText {
  readonly lang: string,
  readonly spans: ReadonlyArray<Span>,
}

/** One page of a lesson. `next` and `back` are indexes into the lesson's `scenes`. */
export interface Scene {
  /** The caption, the question or the challenge's task. */
  readonly text: RichText,
  /** The point that the step makes. It can give away the answer to the scene's question. */
  readonly heading?: RichText,
  /** The index among the top-level steps. Absent in a side branch. */
  readonly step?: number,
  /** The virtual time. */
  readonly seconds: number,
  /** The number of simulation steps so far. */
  readonly position: number,
  /** The variant that the scene is about. */
  readonly variant?: number,
  readonly goals?: ReadonlyArray<GoalState>,
  readonly question?: Question,
  readonly slider?: Slider,
  /** A scene with options has no `next`. */
  readonly options?: ReadonlyArray<SceneOption>,
  readonly next?: number,
  /** In the last scene of a side branch, the scene whose option led to that branch. */
  readonly back?: number,
}


export interface SceneOption {
  readonly label: RichText,
  /** What the reader clicks in the picture to see this option, such as `Pod shop/web-1`. It might not be drawn. */
  readonly on?: string,
  /** The commands that the option stands for, one on each line. */
  readonly command?: string,
  /** The index of the scene that the option leads to. */
  readonly scene: number,
  /** Whether the option continues with the next step, instead of starting a side branch. */
  readonly main?: boolean,
}

/** The pictures of all scenes in one layout. */
export interface SceneSheet {
  readonly width: number,
  /** The height of the tallest picture. */
  readonly height: number,
  /** Each distinct group, once. */
  readonly groups: ReadonlyArray<Group>,
  /** For each frame, indexes into `groups`, from back to front. */
  readonly frames: ReadonlyArray<ReadonlyArray<number>>,
  /** The number of variants that fit side by side, 16 px apart: all of them, or 1. */
  readonly columns: number,
  /** For each scene and variant, the animation from the previous scene. Its last keyframe is the scene's picture. */
  readonly scenes: ReadonlyArray<ReadonlyArray<ReadonlyArray<Keyframe>>>,
  /**
   * For each scene and variant, the animation that plays when the reader checks the scene's question. It has no
   * variants if nothing plays.
   */
  readonly results?: ReadonlyArray<ReadonlyArray<ReadonlyArray<Keyframe>>>,
  /** Absent if there is no slider, or if the values are in a file of their own. */
  readonly values?: ValueSheet,
}

/** The text and structure of a lesson. */
export interface Script {
  /** The lesson's language that best matches the requested one. */
  readonly lang: string,
  readonly title?: RichText,
  readonly question?: RichText,
  /** Replacements for the player's own strings. */
  readonly strings?: Record<string, string>,
  /** The labels of the variants. */
  readonly variants?: ReadonlyArray<RichText>,
  /** The glossary entries that the text mentions. */
  readonly terms?: ReadonlyArray<Term>,
  /**
   * The lesson starts with the first scene. The scenes of an option's own steps (a side branch) follow the scene
   * that offers the option.
   */
  readonly scenes: ReadonlyArray<Scene>,
  readonly challenge?: ChallengeIntro,
}


export interface Slider {
  readonly label: RichText,
  readonly values: ReadonlyArray<SliderValue>,
  /** The index of the value that the scene's picture shows. */
  readonly default: number,
  /** Whether the values are a few alternatives, instead of points on a scale. */
  readonly switch?: boolean,
  /** If present, the reader can type any text of up to this many characters. */
  readonly maxLength?: number,
  readonly plot?: Plot,
}


export interface SliderValue {
  /** The value as text. */
  readonly name: string,
  readonly label: RichText,
  /** The explanation of this value's outcome. */
  readonly text?: RichText,
  readonly command?: string,
  /** Indexes into the scene's `goals`. */
  readonly metGoals: ReadonlyArray<number>,
  /** The height of the plot's bar, as a count or in seconds. Absent if the event never happens. */
  readonly amount?: number,
  /** The label of the plot's bar. */
  readonly outcome?: RichText,
}

/** Characters with one style. Render `text` as text, never as markup. */
export interface Span {
  readonly text: string,
  readonly code?: boolean,
  readonly emphasis?: boolean,
  readonly strong?: boolean,
  /** An index into the lesson's `terms`. */
  readonly term?: number,
  /** The key under which the lesson's `strings` can replace this generated text. */
  readonly key?: string,
  /** The time that this generated text states. */
  readonly seconds?: number,
}

/** A glossary entry. */
export interface Term {
  readonly name: string,
  readonly definition: string,
}


export interface Threshold {
  /** The index of the last value below the line. */
  readonly above: number,
  readonly label: RichText,
}

/** The state of a challenge after the reader's input. */
export interface Turn {
  /** The animation from the previous picture. It has no keyframes if nothing has changed. */
  readonly clip: Clip,
  /** The virtual time. */
  readonly seconds: number,
  readonly goals: ReadonlyArray<GoalState>,
  readonly solved: boolean,
  readonly canUndo: boolean,
  /** The moves that the reader can make, other than Wait. */
  readonly moves: ReadonlyArray<Move>,
  readonly message?: Message,
  readonly output?: Output,
  /** Absent until the search from this state has ended. */
  readonly outlook?: Outlook,
}

/** The runs of all sliders in one layout. */
export interface ValueSheet {
  readonly groups: ReadonlyArray<Group>,
  /** For each scene and value, the animation from the start of the run. */
  readonly scenes: ReadonlyArray<ReadonlyArray<ReadonlyArray<Keyframe>>>,
}
