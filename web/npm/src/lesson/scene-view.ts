// Draws scenes and turns at the width that fits, and keeps the goals, the clock and the actions in step with the motion.
import { create } from "../dom.js";
import type { Clip, Keyframe } from "../figure-types.js";
import type { Action } from "./actions.js";
import type { Challenge } from "./challenge.js";
import type { Route } from "./route.js";
import { blendTo, sheetOf } from "./script.js";
import { SliderView } from "./slider.js";
import type { Wording } from "./strings.js";
import { feedback, richText } from "./text.js";
import type { FrameFile, Layout, SceneSheet, Turn } from "./types.js";
import type { Values } from "./values.js";
import type { View } from "./view.js";

/** On a page of its own, the wide pictures shrink to this share of their width before the narrow ones replace them. */
const MIN_WIDE_SCALE = 0.7;
/** The same in an article, where a column of 600 px still gets the pictures of 640 px. `reserve.css` agrees. */
const MIN_EMBEDDED_SCALE = 600 / 640;
/** The room for the tabs or labels of variants. */
const LABELS_HEIGHT = 44;
/** The time in which the picture follows a slider. */
const FOLLOW_MS = 60;
/** A replay shows its first picture for this long. */
const REWIND_MS = 400;

/** The keyframes of each variant. */
type Motions = SceneSheet["scenes"][number];

export interface SceneViewOptions {
  file: FrameFile;
  route: Route;
  view: View;
  values: Values;
  wording: Wording;
  isPage: boolean;
  heading: boolean;
  onChoose(scene: number): void;
  /** Called when the picture of a scene has come to rest. */
  onRest(): void;
}

export class SceneView {
  readonly #options: SceneViewOptions;
  readonly #narrow: SceneSheet | undefined;
  readonly #wide: SceneSheet | undefined;
  #sheet: SceneSheet | undefined;
  #isMoving = false;
  #slider: SliderView | undefined;
  /** Counts the requests to draw, so that a value that arrives late is dropped. */
  #request = 0;

  constructor(options: SceneViewOptions) {
    this.#options = options;
    this.#narrow = sheetOf(options.file, "narrow");
    this.#wide = sheetOf(options.file, "wide");
  }

  /** The duration of the motion that leads to the current picture. */
  get motionMs(): number {
    return this.#motions(this.#options.route.index)?.[0]?.reduce((sum, { millis }) => sum + millis, 0) ?? 0;
  }

  /** Whether checking the current scene's question plays its result. */
  get hasResult(): boolean {
    return !!this.#sheet?.results?.[this.#options.route.index]?.length;
  }

  /** Adapts to a new size. */
  refit(challenge: Challenge | undefined): void {
    const { pictures, actions } = this.#options.view;
    if (!pictures.element.isConnected) return;
    if (this.#chooseSheet() !== this.#sheet) this.draw(false, challenge);
    pictures.fit();
    if (!this.#isMoving) actions.place();
  }

  /** The slider of the current scene, if it has one. Also starts to download the values of the next scene's slider. */
  createSlider(): HTMLElement | undefined {
    const { route, wording, values } = this.#options;
    const { slider } = route.scene;
    const onChange = (name: string) => {
      route.trial.current = name;
      this.#slider?.element.toggleAttribute("data-changed", true);
      void this.#showValue(false);
    };
    const onEdit = () => void values.startEngine().catch(() => {});
    if (slider || route.script.scenes[route.following ?? -1]?.slider) void values.download();
    this.#slider = slider && new SliderView({ slider, wording, onChange, onEdit });
    this.#slider?.update(route.trial.current, route.trial.tried);
    return this.#slider?.element;
  }

  /** Draws the current scene, or the result of its question. A challenge that is running draws its own state instead. */
  draw(animates: boolean, challenge?: Challenge): void {
    const { route, view, isPage } = this.#options;
    const [{ scene, script, index }, sheet] = [route, this.#chooseSheet()];
    this.#sheet = sheet;
    this.#request++;
    const motions = this.#motions(index);
    if (!sheet || !motions) return;
    const reserved = sheet.height + (script.variants?.[1] ? LABELS_HEIGHT : 0);
    view.pictures.element.parentElement?.style.setProperty("--sheet-height", `${reserved}px`);
    view.replay.enable(!challenge && (!!scene.slider || this.#replay().length > 0));
    if (!challenge?.isRunning) this.#playScene(animates ? motions : motions.map((keyframes) => blendTo(keyframes)));
    if (scene.slider) void this.#showValue(false);
    challenge?.show(isPage ? this.#layout : { width: this.#layout.width });
  }

  drawTurn({ clip, goals, seconds }: Turn, moves: Action[], onRest: () => void): void {
    this.#options.view.goals.show(goals, this.#options.wording);
    this.#play([clip], moves, seconds, onRest);
  }

  /** Plays the motion that led to the current picture again. */
  replay(): void {
    if (this.#options.route.scene.slider) void this.#showValue(true);
    else this.#playScene(this.#replay());
  }

  /** The size of the current scene's picture. */
  get #layout(): Layout {
    const { width = 0, height } = this.#motions(this.#options.route.index)?.[0]?.at(-1) ?? {};
    return { width, height };
  }

  /** The keyframes of each variant that lead to a scene's picture, or to the result of its checked question. */
  #motions(scene: number): Motions | undefined {
    const result = this.#options.route.isChecked(scene) ? this.#sheet?.results?.[scene] : undefined;
    return result?.length ? result : this.#sheet?.scenes[scene];
  }

  /** The current motion with the picture before it. Empty if nothing moves. */
  #replay(): Motions {
    const { index, previous } = this.#options.route;
    const [own, motions = []] = [this.#sheet?.scenes[index], this.#motions(index)];
    const starts = motions === own ? this.#motions(previous ?? -1) : own;
    const replays = motions.map((keyframes, variant) => {
      const start = starts?.[variant] ?? starts?.[0] ?? [];
      return [...blendTo(start, FOLLOW_MS), ...blendTo(start, REWIND_MS), ...keyframes];
    });
    const moves = (keyframes: readonly Keyframe[]) => new Set(keyframes.map(({ groups }) => groups.join())).size > 1;
    return replays.some(moves) ? replays : [];
  }

  #playScene(motions: Motions): void {
    const { route, view, wording, heading, onChoose, onRest } = this.#options;
    const { scene, index } = route;
    const options = scene.options?.filter((option) => !heading || option !== route.buttonOption) ?? [];
    const choices = options.map((option) => ({
      ...option,
      tried: !option.main && route.hasVisited(option.scene) ? wording.text("tried") : undefined,
      isOnly: scene.options?.length === 1,
      run: () => onChoose(option.scene),
    }));
    const showsResult = this.hasResult && route.isChecked(index);
    const seconds = showsResult ? motions[scene.variant ?? 0]?.at(-1)?.seconds : undefined;
    if (scene.slider) this.#showTriedGoals();
    else view.goals.show((showsResult ? scene.question?.goals : scene.goals) ?? [], wording);
    const clips = motions.map((keyframes) => ({ groups: this.#sheet?.groups ?? [], keyframes }));
    this.#play(clips, choices, seconds ?? scene.seconds, onRest);
  }

  async #showValue(replays: boolean): Promise<void> {
    const { route, view, wording, values } = this.#options;
    const [{ trial, index, scene, script }, request] = [route, ++this.#request];
    const listed = scene.slider?.values.find(({ name }) => name === trial.current);
    if (listed) trial.tried.add(listed.name);
    this.#slider?.update(trial.current, trial.tried);
    this.#showTriedGoals();
    view.showCommand(listed?.command);
    const loading = create("p", { class: "note loading" }, wording.span("loading"));
    const timer = setTimeout(() => request === this.#request && view.status.replaceChildren(loading), 200);
    try {
      const drawn = await values.get(
        index,
        trial.current,
        this.#sheet === this.#wide ? "wide" : "narrow",
        this.#layout,
      );
      if (request !== this.#request || !drawn) return;
      const { groups, keyframes } = drawn.clip;
      const { text } = drawn.value;
      view.status.replaceChildren(text ? feedback("neutral", undefined, richText(text, script.terms)) : "");
      const motion = replays
        ? [...blendTo(keyframes.slice(0, 1), FOLLOW_MS), ...keyframes]
        : blendTo(keyframes, FOLLOW_MS);
      this.#play([{ groups, keyframes: motion }], [], keyframes.at(-1)?.seconds ?? 0);
    } catch (error) {
      if (error instanceof WebAssembly.RuntimeError) reportError(error);
      const message = new Text(error instanceof Error ? error.message : String(error));
      if (request === this.#request) view.status.replaceChildren(feedback("wrong", undefined, message));
    } finally {
      clearTimeout(timer);
    }
  }

  /** A slider's goal is met once any tried value meets it. It names that value while the picture shows another. */
  #showTriedGoals(): void {
    const { route, view, wording } = this.#options;
    const tried = route.scene.slider?.values.filter(({ name }) => route.trial.tried.has(name)) ?? [];
    const goals = route.scene.goals?.map(({ text }, goal) => {
      const meeting = tried.filter(({ metGoals }) => metGoals.includes(goal));
      const other = meeting.some(({ name }) => name === route.trial.current) ? undefined : meeting[0];
      const suffix = other ? [{ text: " (" }, ...other.label.spans, { text: ")" }] : [];
      return { text: { ...text, spans: [...text.spans, ...suffix] }, met: meeting.length > 0 };
    });
    view.goals.show(goals ?? [], wording);
    view.goals.reach(Infinity);
  }

  #chooseSheet(): SceneSheet | undefined {
    const [{ view, isPage }, narrow, wide] = [this.#options, this.#narrow, this.#wide];
    if (!view.pictures.element.isConnected) return undefined;
    const width = Number.parseFloat(getComputedStyle(view.pictures.element).width);
    return width < (wide?.width ?? Infinity) * (isPage ? MIN_WIDE_SCALE : MIN_EMBEDDED_SCALE)
      ? (narrow ?? wide)
      : (wide ?? narrow);
  }

  #play(clips: Clip[], actions: Action[], seconds: number, onRest?: () => void): void {
    const { view, route, wording } = this.#options;
    const { scene, script, isChallenge } = route;
    this.#isMoving = true;
    view.actions.show(actions, !isChallenge);
    // A change of value is too short to pause.
    view.replay.show(clips.some(({ keyframes }) => keyframes.length > 1) ? "moving" : "resting");
    view.pictures.show(
      {
        clips,
        labels: script.variants,
        sideBySide: (this.#sheet?.columns ?? 1) > 1,
        current: scene.variant,
        controls: [...actions, ...(scene.question?.answers ?? [])].map(({ on }) => on),
        onProgress: (progress) => {
          view.goals.reach(progress?.position ?? Infinity);
          view.showTime(progress?.seconds ?? seconds);
          if (progress) return;
          this.#isMoving = false;
          view.replay.show("resting");
          view.actions.place();
          onRest?.();
        },
      },
      wording,
    );
  }
}
