// A lesson's last scene, in which the running engine turns the reader's moves into pictures.
import { button, create, setAttributes } from "../dom.js";
import type { Action } from "./actions.js";
import { type ChallengeHandle, type LoadEngine, withFigure } from "./engine.js";
import { Prompt } from "./prompt.js";
import type { Wording } from "./strings.js";
import { feedback, richText } from "./text.js";
import type { ChallengeIntro, FrameFile, Layout, Turn } from "./types.js";

type Input = { play: string } | "undo" | "reset";

export interface ChallengeOptions {
  file: FrameFile;
  intro: ChallengeIntro;
  wording: Wording;
  engine: LoadEngine | undefined;
  /** The inputs so far. They are played again when the challenge is opened in another language. */
  inputs: Input[];
  /** Shows a turn. `onRest` is called when its motion has ended. */
  onTurn(turn: Turn, moves: Action[], onRest: () => void): void;
  onVerdict(): void;
}

export class Challenge {
  /** The verdict and the hint. */
  readonly element: HTMLElement;
  readonly prompt: Prompt | undefined;
  solved = false;
  readonly #options: ChallengeOptions;
  readonly #status = create("div", { role: "status" });
  readonly #help = create("div", { role: "status" });
  readonly #buttons: Record<"undo" | "reset" | "hint", HTMLElement>;
  #handle: ChallengeHandle | undefined;
  #layout = "";
  #state: "idle" | "loading" | "closed" = "idle";
  /** The inputs that were made before the engine arrived. */
  #pending: Input[] = [];
  /** 1 shows the hint, and 2 also a solution. */
  #helpLevel = 0;

  constructor(options: ChallengeOptions) {
    const { wording, intro } = options;
    this.#options = options;
    this.#buttons = {
      undo: button("undo", wording.span("undo"), () => this.send("undo")),
      reset: button("reset", wording.span("reset"), () => this.send("reset")),
      hint: button("hint", wording.span("hint"), () => this.#showHelp((this.#helpLevel + 1) % 3)),
    };
    this.#enable(false);
    this.element = create("div", { class: "challenge" }, this.#status, this.#help);
    const complete = (line: string) => JSON.parse(this.#handle?.complete(line) ?? "[]");
    const run = (play: string) => this.send({ play });
    if (intro.kubectl) this.prompt = new Prompt(create("div", { class: "prompt" }), run, complete);
    this.prompt?.label(wording, intro.namespace);
  }

  get tools(): HTMLElement[] {
    return Object.values(this.#buttons);
  }

  get isRunning(): boolean {
    return this.#handle !== undefined;
  }

  /** The scenario with the reader's moves. */
  get scenario(): string | undefined {
    return this.#handle?.scenario();
  }

  /** Shows the current state in a layout, and starts the engine if needed. */
  show(layout: Layout): void {
    this.#layout = JSON.stringify(layout);
    if (this.#handle) this.#call((handle) => handle.view(this.#layout));
    else void this.#start();
  }

  send(input: Input): void {
    if (!this.#handle) {
      this.#pending.push(input);
      return;
    }
    if (input === "reset") this.prompt?.clear();
    this.#call((handle) => apply(handle, input));
    if (this.#handle) this.#options.inputs.push(input);
  }

  close(): void {
    this.#state = "closed";
    const handle = this.#handle;
    this.#handle = undefined;
    handle?.free();
  }

  async #start(): Promise<void> {
    const { engine, file, wording, inputs } = this.#options;
    if (this.#state !== "idle" || !engine) return;
    this.#state = "loading";
    const progress = create("progress", wording.label("loading"));
    this.#status.replaceChildren(create("p", { class: "note loading" }, wording.span("loading"), progress));
    try {
      const loaded = await engine((fraction) => {
        progress.value = fraction;
      });
      if (this.#state !== "loading") return;
      const handle = withFigure(loaded, file, (figure) => figure.challenge(this.#layout));
      for (const input of inputs) apply(handle, input);
      this.#handle = handle;
    } catch (error) {
      return this.#fail(error);
    }
    this.#call((handle) => handle.view(this.#layout));
    for (const input of this.#pending.splice(0)) this.send(input);
  }

  #call(action: (handle: ChallengeHandle) => string): void {
    let turn: Turn;
    try {
      turn = JSON.parse(action(this.#handle as ChallengeHandle));
    } catch (error) {
      this.#fail(error);
      return;
    }
    const hasChanged = turn.clip.keyframes.length > 0;
    if (turn.output) this.prompt?.print(turn.output, hasChanged);
    this.#enable(turn.canUndo);
    if (!hasChanged) {
      if (turn.message && !turn.output) this.#showVerdict(turn);
      return;
    }
    const { wording } = this.#options;
    const moves = turn.moves.map((move) => ({
      ...move,
      label: wording.translate(move.label),
      ...(move.group && { group: wording.translate(move.group) }),
      run: () => this.send({ play: move.id }),
    }));
    this.#status.replaceChildren();
    this.#options.onTurn(turn, moves, () => this.#showVerdict(turn));
  }

  #showVerdict({ solved, message, moves, canUndo }: Turn): void {
    const { wording, file, onVerdict } = this.#options;
    const text = message ? [richText(wording.translate(message.text), file.lesson?.terms)] : [];
    if (solved) {
      this.#status.replaceChildren(feedback("right", wording.span("solved"), ...text));
      this.#showHelp(0);
    } else if (message) {
      this.#status.replaceChildren(feedback(message.tone, undefined, ...text));
    } else if (!canUndo && moves.some(({ on }) => on)) {
      this.#status.replaceChildren(create("p", { class: "note" }, wording.span("selectObject")));
    }
    this.solved = solved;
    this.#buttons.hint.hidden = solved;
    onVerdict();
  }

  #showHelp(level: number): void {
    const { wording, intro, file } = this.#options;
    this.#helpLevel = level;
    this.#buttons.hint.replaceChildren(wording.span((["hint", "solution", "hideSolution"] as const)[level] ?? "hint"));
    const box = feedback("neutral", undefined, richText(intro.hint, file.lesson?.terms));
    const steps = intro.solution.map((line) => create("li", {}, richText(wording.translate(line))));
    if (level > 1) box.append(create("ol", { class: "solution" }, ...steps));
    this.#help.replaceChildren(...(level > 0 ? [box] : []));
    if (level > 0) box.scrollIntoView({ block: "nearest" });
  }

  #enable(canUndo: boolean): void {
    for (const name of ["undo", "reset"] as const) setAttributes(this.#buttons[name], { "aria-disabled": !canUndo });
  }

  #fail(error: unknown): void {
    if (this.#state === "closed") return;
    this.#state = "idle";
    this.#handle = undefined;
    // The page that owns the module restarts it after a trap.
    if (error instanceof WebAssembly.RuntimeError) reportError(error);
    const box = feedback("wrong", undefined, new Text(error instanceof Error ? error.message : String(error)));
    box.append(button("retry", this.#options.wording.span("retry"), () => this.#start()));
    this.#status.replaceChildren(box);
  }
}

const apply = (handle: ChallengeHandle, input: Input) =>
  typeof input === "string" ? handle[input]() : handle.play(input.play);
