// Registers `<kube-loupe>`. Importing this module on a server does nothing.
import { FIGURES } from "../dist/generated/element.js";
import * as messages from "../dist/locales/messages.js";
import type { Rescued } from "./crash.js";
import { button } from "./element/dom.js";
import { type Engine, PlayerView } from "./element/player-view.js";
import { Shell } from "./element/shell.js";
import { builtInFrames, INLINE_NAME, readSource, type Source, textSource } from "./element/source.js";
import { type FrameFile, parseFrameFile } from "./lesson/frame-file.js";
import { LessonPlayer } from "./lesson/player.js";
import type { ModuleSource } from "./loader.js";
import type { ForecastSummary } from "./types.js";

export type { ModuleSource };

/** The `detail` of the `step` event. */
export interface StepDetail {
  /** The current position, in steps from the start. In a figure, a step is a frame. */
  step: number;
  /** The number of steps simulated so far. */
  steps: number;
  /** Whether the simulation has been computed to its end. */
  complete: boolean;
  /** The virtual time since the delete request, in seconds. */
  seconds: number;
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
  /** The headline. This field and the following ones are always sent; release 0.1.0 did not have them. */
  summary?: ForecastSummary;
  /** The objects whose fate is different once operators remove their finalizers. */
  ifFinalized?: ObjectVerdict[];
  warnings?: string[];
  assumptions?: string[];
}

/** The events of the element, by their names. */
export interface KubeLoupeEventMap {
  step: CustomEvent<StepDetail>;
  verdict: CustomEvent<VerdictDetail>;
  error: CustomEvent<ErrorDetail>;
}

const ATTRIBUTES = ["src", "scenario", "step", "lens", "controls", "lang", "theme", "frames", "lesson"] as const;

/** How far outside the viewport an element starts to load. Figures are small, so they start earlier. */
const LOAD_MARGIN = { figure: "1200px", player: "240px" };

let modules: { module?: ModuleSource; yaml?: ModuleSource } = {};

/**
 * Sets the locations of the player's and the YAML parser's WebAssembly modules, if they are not served next to this
 * script. Call it before the first element scrolls into view.
 */
export function configure(options: { module?: ModuleSource; yaml?: ModuleSource }): void {
  modules = options;
}

const Base: typeof HTMLElement = globalThis.HTMLElement ?? (class {} as unknown as typeof HTMLElement);

/**
 * The `<kube-loupe>` element, which embeds a figure, a lesson or the player. It opens the first of these that is present:
 *
 * 1. A shared link in `step`.
 * 2. The built-in lesson or lesson file named by `lesson`.
 * 3. The text of a frame file in `frames`.
 * 4. The file at `src`.
 * 5. The built-in cluster or scenario named by `scenario`, such as `shop`, `stuck` or `foreground`.
 * 6. A child `<script>` of type `application/yaml` or `application/json`.
 *
 * Other children are fallback content, shown without JavaScript, while loading and after an error.
 */
export class KubeLoupe extends Base {
  static readonly observedAttributes: readonly string[] = ATTRIBUTES;

  readonly #shell = new Shell(this);
  #view: LessonPlayer | PlayerView | undefined;
  #visibility: IntersectionObserver | undefined;
  #loading: Promise<void> | undefined;
  /** Cancels the downloads and observers of the current content. */
  #task = new AbortController();
  /** The content that `open` was given. It replaces the attributes until one of them changes. */
  #opened: { name: string; text: string } | undefined;
  #applied = { lang: "", theme: "" };

  connectedCallback(): void {
    if (this.#loading !== undefined || this.#visibility !== undefined) return;
    this.#visibility = new IntersectionObserver(
      (entries) => entries.some((entry) => entry.isIntersecting) && this.begin(),
      { rootMargin: this.#isFigure ? LOAD_MARGIN.figure : LOAD_MARGIN.player },
    );
    this.#visibility.observe(this);
  }

  disconnectedCallback(): void {
    // An element that is only moved is connected again before this runs.
    queueMicrotask(() => this.isConnected || this.#stop());
  }

  attributeChangedCallback(name: string, before: string | null, now: string | null): void {
    // An element that waits to be seen reads its attributes later.
    if (before === now || this.#applied.lang === "" || !this.isConnected || this.#visibility !== undefined) return;
    if (name === "lang" || name === "theme") {
      this.#updateAppearance();
    } else if (name === "step" && this.#step !== undefined) {
      this.seek(this.#step);
    } else if (name === "lens" && this.#view instanceof PlayerView) {
      this.#view.call((player) => player.setLens(now ?? "deletion"));
    } else {
      this.#opened = undefined;
      void this.#load();
    }
  }

  /** Loads the content without waiting for the element to scroll into view. Resolves when it is mounted. */
  begin(): Promise<void> {
    return this.#loading ?? this.#load();
  }

  /** Starts or resumes playback. */
  play(): void {
    this.#view?.play();
  }

  /** Pauses playback. */
  pause(): void {
    this.#view?.pause();
  }

  /** Shows the state after this many steps. */
  seek(step: number): void {
    this.#view?.seek(Math.max(0, Math.trunc(step)));
  }

  /** Moves forwards by `steps`, or backwards if negative. Stops at the first or last step. */
  step(steps = 1): void {
    this.#view?.step(Math.trunc(steps));
  }

  /** Opens the output of `kubectl get`, or plays a scenario file. A figure also accepts a frame file. */
  async open(text: string, name: string = INLINE_NAME): Promise<void> {
    if (this.#view instanceof PlayerView) {
      this.#view.open({ type: "text", name, text });
    } else {
      this.#opened = { name, text };
      await this.#load();
    }
  }

  override addEventListener<K extends keyof KubeLoupeEventMap>(
    type: K,
    listener: (this: KubeLoupe, event: KubeLoupeEventMap[K]) => unknown,
    options?: boolean | AddEventListenerOptions,
  ): void;
  override addEventListener(
    type: string,
    listener: EventListenerOrEventListenerObject,
    options?: boolean | AddEventListenerOptions,
  ): void;
  override addEventListener(
    type: string,
    listener: EventListenerOrEventListenerObject,
    options?: boolean | AddEventListenerOptions,
  ): void {
    super.addEventListener(type, listener, options);
  }

  #attribute(name: string): string {
    return this.getAttribute(name) ?? "";
  }

  get #isFigure(): boolean {
    return this.#attribute("controls") === "figure" && !this.hasAttribute("lesson");
  }

  /** Figures and lessons take their defaults from the page. The player takes them from the browser. */
  get #followsSite(): boolean {
    return this.#isFigure || this.hasAttribute("lesson");
  }

  /** A figure's player opens with the same picture and a prompt. A lesson's opens the whole view. */
  get #controls(): string {
    if (this.#isFigure) return "prompt";
    return this.hasAttribute("lesson") ? "full" : this.#attribute("controls");
  }

  get #lang(): string {
    const tag = (this.#followsSite ? this.closest("[lang]") : this)?.getAttribute("lang") || navigator.language;
    return /^zh/i.test(tag) ? "zh-Hans" : "en";
  }

  get #theme(): string {
    const theme = this.#attribute("theme") || (this.#followsSite ? "site" : "");
    return theme === "site" ? this.#shell.site.theme : theme;
  }

  get #step(): number | undefined {
    return /^\d+$/.test(this.#attribute("step")) ? Number(this.#attribute("step")) : undefined;
  }

  #updateAppearance(): void {
    const [before, view, lang, theme] = [this.#applied, this.#view, this.#lang, this.#theme];
    this.#applied = { lang, theme };
    this.#shell.setTheme(theme);
    if (view instanceof PlayerView) {
      if (lang !== before.lang) view.call((player) => player.setLanguage(lang));
      if (theme !== before.theme) view.call((player) => player.setTheme(theme));
    } else if (this.#isFigure && this.#loading !== undefined && lang !== before.lang) {
      void this.#load(view?.position.page);
    }
  }

  /** Replaces the content with whatever `mount` shows, or with its error. */
  #replace(mount: (signal: AbortSignal) => Promise<void>): Promise<void> {
    this.#stop();
    this.#task = new AbortController();
    const { signal } = this.#task;
    this.#updateAppearance();
    this.#shell.site.observe(() => this.#updateAppearance(), signal);
    this.#loading = mount(signal).catch((error: unknown) => (signal.aborted ? this.#loading : this.#fail(error)));
    return this.#loading;
  }

  async #load(frame?: number): Promise<void> {
    if (!this.isConnected) return;
    await this.#replace(async (signal) => {
      const source = this.#opened
        ? textSource(this.#opened.name, this.#opened.text, this.#lang)
        : await readSource(this, this.#lang, signal);
      if (!this.#isFigure) return this.#showPlayer(source ?? { type: "scenario", name: "shop" }, signal);
      const file = await this.#frames(source, signal);
      signal.throwIfAborted();
      this.#showFigure(file, frame ?? this.#step ?? 0);
    });
  }

  /** The frames of a source. Only those that were not precomputed need the engine. */
  async #frames(source: Source | undefined, signal: AbortSignal): Promise<FrameFile> {
    const [lang, lens] = [this.#lang, this.#attribute("lens")];
    if (source?.type === "frames") return source.file;
    if (source?.type === "scenario") {
      const file = await builtInFrames(source.name, lang);
      return lens === "" || lens === file.lens ? file : this.#frames({ ...file.source, type: "text" }, signal);
    }
    if (source?.type !== "text") throw new Error(messages.element_figure_without_source(lang));
    const engine = await this.#engine(signal);
    return parseFrameFile(source.name, await engine.computeFrames(source.name, source.text, lens, lang), lang);
  }

  async #engine(signal: AbortSignal): Promise<Engine> {
    signal.throwIfAborted();
    const onProgress = this.#shell.showProgress(this.#lang);
    const engine = await import("./player.js");
    await engine.start(modules.module, modules.yaml, onProgress);
    return engine;
  }

  #showFigure(file: FrameFile, frame: number): LessonPlayer {
    const view: LessonPlayer = new LessonPlayer({
      file,
      layout: "embedded",
      lang: this.#lang,
      emit: (type, detail) => this.#emit(type, detail),
      onTry: () => this.#tryFigure(file, view.position.page),
    });
    this.#view = view;
    this.#shell.content.append(view.element);
    this.#shell.reveal();
    view.seek(frame);
    return view;
  }

  #tryFigure(file: FrameFile, frame: number): void {
    const back = button("return", messages.player_return(this.#lang), () =>
      this.#replace(async () => this.#showFigure(file, frame).element.querySelector<HTMLElement>(".try")?.focus()),
    );
    void this.#replace((signal) => {
      this.#shell.content.append(back);
      this.#shell.content.classList.add("trying", "ready");
      back.focus({ preventScroll: true });
      this.scrollIntoView({ block: "nearest" });
      return this.#showPlayer({ type: "frames", file, frame }, signal);
    });
  }

  async #showPlayer(source: Source, signal: AbortSignal): Promise<void> {
    const engine = await this.#engine(signal);
    signal.throwIfAborted();
    const builtIn = source.type === "scenario" ? FIGURES.get(source.name) : undefined;
    this.#shell.adopt(engine.sheet());
    this.#view = new PlayerView(engine, this.#shell.content, {
      ...this.#applied,
      lens: source.type === "frames" ? source.file.lens : this.#attribute("lens") || (builtIn?.lens ?? ""),
      controls: this.#controls,
      emit: (type, detail) => this.#emit(type, detail),
      onReady: () => {
        // Gives a lesson from `src` or a child script its natural height.
        this.toggleAttribute("data-lesson", this.#shell.content.querySelector('[data-screen="lesson"]') !== null);
        this.#shell.reveal();
      },
      onError: (message) => this.#fail(message),
      onCrash: (error, rescued) => this.#showCrash(engine, error, rescued),
    });
    this.#view.open(source, this.#followsSite || source.type === "rescued" ? undefined : this.#step);
  }

  #showCrash(engine: Engine, error: unknown, rescued: Rescued): void {
    const source: Source = { type: "rescued", text: JSON.stringify(rescued.content) };
    const restart = () =>
      rescued.content === null ? this.#load() : this.#replace((signal) => this.#showPlayer(source, signal));
    this.#view = undefined;
    this.#loading = undefined;
    this.#shell.content.append(engine.crashBox({ ...this.#applied, rescued, error }, restart));
    this.#shell.reveal();
    this.#emit("error", { message: messageOf(error) });
  }

  #fail(error: unknown): undefined {
    const message = messageOf(error);
    this.#closeView();
    this.#shell.showError(`kube-loupe: ${message}`);
    console.error(`kube-loupe: ${message}`);
    this.#emit("error", { message });
  }

  #emit(type: string, detail: unknown): void {
    this.dispatchEvent(new CustomEvent(type, { detail, bubbles: true }));
  }

  #closeView(): void {
    this.#view?.close();
    this.#view = undefined;
    this.#loading = undefined;
  }

  #stop(): void {
    this.#visibility?.disconnect();
    this.#visibility = undefined;
    this.#task.abort();
    this.#closeView();
    this.#shell.clear();
  }
}

const messageOf = (error: unknown) => (error instanceof Error ? error.message : String(error));

// React and Vue assign `step="3"` to the property of that name, which would replace the method.
const { step } = KubeLoupe.prototype;
Object.defineProperty(KubeLoupe.prototype, "step", {
  get: () => step,
  set(this: KubeLoupe, value: unknown) {
    this.setAttribute("step", String(value ?? ""));
  },
});

declare global {
  interface HTMLElementTagNameMap {
    "kube-loupe": KubeLoupe;
  }
}

if (globalThis.customElements !== undefined && customElements.get("kube-loupe") === undefined) {
  customElements.define("kube-loupe", KubeLoupe);
}
