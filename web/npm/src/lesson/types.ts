import type { Beat, Clip, Sheet, FrameFile as StillFile } from "../figure-types.js";

export interface SceneSheet extends Sheet {
  columns: number;
  scenes: Beat[][][];
}
export interface Script {
  lang: string;
  title?: RichText;
  question?: RichText;
  strings?: Record<string, string>;
  variants?: RichText[];
  scenes: Scene[];
  challenge?: ChallengeIntro;
  terms?: { name: string; definition: string }[];
}
export interface RichText {
  lang: string;
  spans: Span[];
}
export interface Span {
  text: string;
  code?: boolean;
  emphasis?: boolean;
  strong?: boolean;
  term?: number;
}
export interface Scene {
  text: RichText;
  step?: number;
  seconds: number;
  position: number;
  variant?: number;
  goals?: GoalState[];
  question?: Question;
  options?: SceneOption[];
  next?: number;
  back?: number;
}
export interface GoalState {
  text: RichText;
  met: boolean;
  failed?: boolean;
  position?: number;
}
export interface Question {
  multiple: boolean;
  answers: Answer[];
  why: RichText;
}
export interface Answer {
  label: RichText;
  correct: boolean;
  on?: string;
  why?: RichText;
}
export interface SceneOption {
  label: RichText;
  on?: string;
  command?: string;
  scene: number;
  main?: boolean;
}
export interface ChallengeIntro {
  scene: number;
  hint: RichText;
  solution: RichText[];
  kubectl: boolean;
  namespace: string;
  wait?: number;
}
export interface Turn {
  clip: Clip;
  seconds: number;
  goals: GoalState[];
  solved: boolean;
  canUndo: boolean;
  moves: Move[];
  message?: { tone: "neutral" | "right" | "wrong"; text: RichText };
  output?: { command: string; text: string; notes: string[]; failed: boolean };
}
export interface Move {
  id: string;
  label: RichText;
  on?: string;
  command?: string;
  group?: RichText;
  selected?: boolean;
}
export interface Layout {
  width: number;
  height?: number;
}

export type Width = "narrow" | "wide";

/** A figure or a lesson. A lesson can have only one of its sheets. */
export interface FrameFile extends Omit<StillFile, Width>, Partial<Record<Width, Sheet & Partial<SceneSheet>>> {
  /** Without `lesson`: the beats that lead to each frame after the first. */
  readonly motion?: Record<Width, Beat[][]>;
  readonly lesson?: Script;
}
