// The reader's way through a script. Nothing here touches the DOM.
import { plain } from "./script.js";
import type { Scene, SceneOption, Script } from "./types.js";

const MAX_BUTTON_LABEL = 24;

/** The reader's answer to one question. */
export interface Response {
  readonly selected: Set<number>;
  checked: boolean;
}

export class Route {
  script: Script;
  /** The scenes that led to the current one, which is last. */
  #trail = [0];
  readonly #responses = new Map<number, Response>();
  readonly #visited = new Set<number>();

  constructor(script: Script) {
    this.script = script;
  }

  /** The index of the current scene. */
  get index(): number {
    return this.#trail.at(-1) ?? 0;
  }

  get scene(): Scene {
    return this.script.scenes[this.index] as Scene;
  }

  get #mainLine(): number[] {
    return this.script.scenes.flatMap(({ step }, index) => (step === undefined ? [] : index));
  }

  /** The index in the main line. A side branch has that of its choice. */
  get page(): number {
    return this.#trail.filter((index) => this.script.scenes[index]?.step !== undefined).length - 1;
  }

  get pages(): number {
    return this.#mainLine.length;
  }

  get response(): Response {
    const response = this.#responses.get(this.index) ?? { selected: new Set(), checked: false };
    this.#responses.set(this.index, response);
    return response;
  }

  get isAsking(): boolean {
    return this.scene.question !== undefined && !this.response.checked;
  }

  get isCorrect(): boolean {
    const { selected } = this.response;
    return this.scene.question?.answers.every(({ correct }, index) => !!correct === selected.has(index)) ?? false;
  }

  get isChallenge(): boolean {
    return this.script.challenge?.scene === this.index;
  }

  /** Whether nothing follows. The side branches of a final choice are all endings. */
  get isAtEnd(): boolean {
    const { next, options, back } = this.scene;
    const hasMainOption = this.script.scenes[back ?? -1]?.options?.some(({ main }) => main);
    return next === undefined && !options && !hasMainOption && !this.isAsking && this.page === this.pages - 1;
  }

  /** Where Next leads. At a choice, that is the main line, or else the first branch that the reader has not seen. */
  get following(): number | undefined {
    const { next, options, back } = this.scene;
    const option = options?.find(({ main }) => main) ?? options?.find(({ scene }) => !this.hasVisited(scene));
    return (option ?? options?.[0])?.scene ?? next ?? (this.isAtEnd ? undefined : back);
  }

  /** The main option, if it can be the main button: it is short, and belongs to nothing in the picture. */
  get buttonOption(): SceneOption | undefined {
    return this.scene.options?.find(({ main, on, label }) => main && !on && plain(label).length <= MAX_BUTTON_LABEL);
  }

  hasVisited(scene: number): boolean {
    return this.#visited.has(scene);
  }

  /** Follows a link. A link to an earlier scene of the trail removes the branch after it. */
  go(scene: number): void {
    const known = this.#trail.indexOf(scene);
    this.#trail = known < 0 ? [...this.#trail, scene] : this.#trail.slice(0, known + 1);
    this.#visited.add(scene);
  }

  back(): void {
    if (this.#trail.length > 1) this.#trail.pop();
  }

  seek(page: number): void {
    this.#trail = this.#mainLine.slice(0, Math.max(0, page || 0) + 1);
  }

  toggle(answer: number): void {
    if (!this.isAsking) return;
    const { selected } = this.response;
    if (selected.delete(answer)) return;
    if (!this.scene.question?.multiple) selected.clear();
    selected.add(answer);
  }
}
