// Draws scenes and turns at the width that fits, and keeps the goals, the clock and the actions in step with the motion.
import type { Clip } from "../figure-types.js";
import type { Action } from "./actions.js";
import type { Challenge } from "./challenge.js";
import type { Route } from "./route.js";
import { blendTo, sheetOf } from "./script.js";
import type { Wording } from "./strings.js";
import type { FrameFile, SceneSheet, Turn } from "./types.js";
import type { View } from "./view.js";

/** On a page of its own, the wide pictures shrink to this share of their width before the narrow ones replace them. */
const MIN_WIDE_SCALE = 0.7;
/** The room for the tabs or labels of variants. */
const LABELS_HEIGHT = 44;

export interface SceneViewOptions {
  file: FrameFile;
  route: Route;
  view: View;
  wording: Wording;
  isPage: boolean;
  heading: boolean;
  onChoose(scene: number): void;
}

export class SceneView {
  readonly #options: SceneViewOptions;
  readonly #narrow: SceneSheet | undefined;
  readonly #wide: SceneSheet | undefined;
  #sheet: SceneSheet | undefined;
  #isMoving = false;

  constructor(options: SceneViewOptions) {
    this.#options = options;
    this.#narrow = sheetOf(options.file, "narrow");
    this.#wide = sheetOf(options.file, "wide");
  }

  /** The duration of the motion that leads to the current scene. */
  get motionMs(): number {
    return this.#sheet?.scenes[this.#options.route.index]?.[0]?.reduce((sum, { millis }) => sum + millis, 0) ?? 0;
  }

  /** Adapts to a new size. */
  refit(challenge: Challenge | undefined): void {
    const { pictures, actions } = this.#options.view;
    if (!pictures.element.isConnected) return;
    if (this.#chooseSheet() !== this.#sheet) this.draw(false, challenge);
    pictures.fit();
    if (!this.#isMoving) actions.place();
  }

  /** Draws the current scene. A challenge that is running draws its own state instead. */
  draw(animates: boolean, challenge: Challenge | undefined): void {
    const { route, view, wording, isPage, heading, onChoose } = this.#options;
    const [{ scene, script, index }, sheet] = [route, this.#chooseSheet()];
    const motions = sheet?.scenes[index];
    this.#sheet = sheet;
    if (!sheet || !motions) return;
    const reserved = sheet.height + (script.variants?.[1] ? LABELS_HEIGHT : 0);
    view.pictures.element.style.setProperty("--sheet-height", `${reserved}px`);
    if (!challenge?.isRunning) {
      const clips = motions.map((keyframes) => ({
        groups: sheet.groups,
        keyframes: animates ? keyframes : blendTo(keyframes),
      }));
      const options = scene.options?.filter((option) => !heading || option !== route.buttonOption) ?? [];
      const choices = options.map((option) => ({
        ...option,
        tried: !option.main && route.hasVisited(option.scene) ? wording.text("tried") : undefined,
        isOnly: scene.options?.length === 1,
        run: () => onChoose(option.scene),
      }));
      view.goals.show(scene.goals ?? [], wording);
      this.#play(clips, choices, scene.seconds);
    }
    const { width = 0, height } = motions[0]?.at(-1) ?? {};
    challenge?.show(isPage ? { width, height } : { width });
  }

  drawTurn({ clip, goals, seconds }: Turn, moves: Action[], onRest: () => void): void {
    this.#options.view.goals.show(goals, this.#options.wording);
    this.#play([clip], moves, seconds, onRest);
  }

  #chooseSheet(): SceneSheet | undefined {
    const [{ view, isPage }, narrow, wide] = [this.#options, this.#narrow, this.#wide];
    if (!view.pictures.element.isConnected) return undefined;
    const width = Number.parseFloat(getComputedStyle(view.pictures.element).width);
    return width < (wide?.width ?? Infinity) * (isPage ? MIN_WIDE_SCALE : 1) ? (narrow ?? wide) : (wide ?? narrow);
  }

  #play(clips: Clip[], actions: Action[], seconds: number, onRest?: () => void): void {
    const { view, route, wording } = this.#options;
    const { scene, script, isChallenge } = route;
    this.#isMoving = true;
    view.actions.show(actions, !isChallenge);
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
          view.actions.place();
          onRest?.();
        },
      },
      wording,
    );
  }
}
