// A lesson's last scene, in which the running engine turns the reader's moves into pictures.
import { button, create, setAttributes } from "../dom.js";
import type { Action } from "./actions.js";
import { type ChallengeHandle, type LoadEngine, withFigure } from "./engine.js";
import { type HelpLevel, Hints } from "./hints.js";
import { Prompt } from "./prompt.js";
import { ManifestSettings } from "./settings.js";
import type { Wording } from "./strings.js";
import { feedback, richText } from "./text.js";
import type { ChallengeIntro, FrameFile, Layout, Outlook, RichText, Turn } from "./types.js";

/** The search for a solution yields to the browser after the first simulation that ends later than this. */
const SLICE_MS = 8;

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
  onMove(): void;
  onHelp(level: HelpLevel): void;
  /** A link to the lesson that explains the solution. */
  debrief: { label: Node | string; href: string } | undefined;
}

export class Challenge {
  /** The verdict and the hint. */
  readonly element: HTMLElement;
  readonly prompt: Prompt | undefined;
  solved = false;
  /** Whether no solution is left. The player then offers Undo as its main button. */
  lost = false;
  readonly #options: ChallengeOptions;
  readonly #status = create("div", { role: "status" });
  readonly #hints: Hints;
  readonly #settings: ManifestSettings | undefined;
  readonly #buttons: Record<"undo" | "wait" | "reset", HTMLElement>;
  #handle: ChallengeHandle | undefined;
  #layout = "";
  #state: "idle" | "loading" | "closed" = "idle";
  /** The inputs that were made before the engine arrived. */
  #pending: Input[] = [];
  #searchTimer: number | undefined;

  constructor(options: ChallengeOptions) {
    const { wording, intro, file } = options;
    const waitLabel = wording.span("wait", { time: wording.duration(intro.wait ?? 0) });
    this.#options = options;
    this.#buttons = {
      undo: button("undo", wording.span("undo"), () => this.send("undo")),
      wait: button("", waitLabel, () => this.send({ play: "wait" })),
      reset: button("reset", wording.span("reset"), () => this.send("reset")),
    };
    this.#hints = new Hints(intro, file.lesson?.terms, wording, options.onHelp);
    this.#enable(false);
    this.#setLost(false);
    this.element = create("div", { class: "challenge" }, this.#status, this.#hints.element);
    const complete = (line: string) => JSON.parse(this.#handle?.complete(line) ?? "[]");
    const run = (play: string) => this.send({ play });
    if (intro.kubectl) this.prompt = new Prompt(create("div", { class: "prompt" }), run, complete);
    this.prompt?.label(wording, intro.namespace);
    if (intro.manifest) this.#settings = new ManifestSettings(intro.manifest);
  }

  /** The prompt, or the manifest with the settings. */
  get controls(): HTMLElement | undefined {
    return (this.prompt ?? this.#settings)?.element;
  }

  get tools(): HTMLElement[] {
    return [...Object.values(this.#buttons), this.#hints.button];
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
    if (typeof input === "object") this.#options.onMove();
    this.#call((handle) => apply(handle, input));
    if (this.#handle) this.#options.inputs.push(input);
  }

  close(): void {
    this.#state = "closed";
    clearTimeout(this.#searchTimer);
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
    if (turn.output) this.prompt?.print([...turn.output.earlier, turn.output], turn.output.editor, hasChanged);
    this.#enable(turn.canUndo);
    if (!hasChanged) {
      if (turn.message && !turn.output) this.#showVerdict(turn);
      return;
    }
    const { wording, intro } = this.#options;
    const moves = turn.moves.map((move) => ({
      ...move,
      label: wording.translate(move.label),
      ...(move.group && { group: wording.translate(move.group) }),
      run: () => {
        this.send({ play: move.id });
        if (intro.incident && move.id === move.command) this.prompt?.showLog();
      },
    }));
    clearTimeout(this.#searchTimer);
    this.#status.replaceChildren();
    this.#hints.update(turn.canUndo, undefined);
    // Undo must not stay the main button while the picture returns to a state that can be solved.
    if (this.lost && !turn.outlook?.lost) {
      this.#setLost(false);
      this.#options.onVerdict();
    }
    this.#settings?.show(moves);
    this.#options.onTurn(turn, this.#settings ? [] : moves, () => this.#showVerdict(turn));
  }

  /** Searches in slices, which start only when the picture is at rest. */
  #search(turn: Turn): void {
    const deadline = performance.now() + SLICE_MS;
    let json: string | undefined;
    try {
      while (this.#handle && !json && performance.now() < deadline) json = this.#handle.search();
    } catch (error) {
      this.#fail(error);
    }
    if (!json) {
      if (this.#handle) this.#searchTimer = window.setTimeout(() => this.#search(turn));
      return;
    }
    const outlook: Outlook = JSON.parse(json);
    if (outlook.lost) this.#showVerdict({ ...turn, outlook });
    else this.#hints.update(turn.canUndo, outlook);
  }

  #showVerdict(turn: Turn): void {
    const { solved, message, moves, canUndo, outlook } = turn;
    const { wording, file, intro, onVerdict, debrief } = this.#options;
    const show = (text: RichText | undefined) => (text ? [richText(wording.translate(text), file.lesson?.terms)] : []);
    const text = show(message?.text);
    if (solved) {
      const link = debrief ? [create("a", { href: debrief.href }, debrief.label)] : [];
      this.#status.replaceChildren(feedback("right", wording.span("solved"), ...text, ...link));
      this.#hints.close();
    } else if (outlook?.message) {
      const box = feedback("wrong", undefined, ...(message?.tone === "wrong" ? text : show(outlook.message)));
      if (message?.tone === "wrong") box.append(create("p", { class: "outlook" }, ...show(outlook.message)));
      this.#status.replaceChildren(box);
    } else if (message) {
      this.#status.replaceChildren(feedback(message.tone, undefined, ...text));
    } else if (!canUndo && moves.some(({ on }) => on)) {
      const note = wording.span(intro.incident ? "inspectObject" : "selectObject");
      this.#status.replaceChildren(create("p", { class: "note" }, note));
    }
    this.solved = solved;
    this.#setLost(outlook?.lost ?? false);
    this.#hints.button.hidden = solved;
    this.#hints.update(canUndo, outlook);
    clearTimeout(this.#searchTimer);
    if (!outlook) this.#searchTimer = window.setTimeout(() => this.#search(turn));
    onVerdict();
  }

  /** While Undo is the main button, Wait takes its place among the tools. */
  #setLost(lost: boolean): void {
    const { undo, wait } = this.#buttons;
    this.lost = lost;
    // The button stays while it has the focus, so that pressing it again goes further back.
    undo.hidden = lost && !undo.matches(":focus");
    wait.hidden = !lost || !this.#options.intro.wait;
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
