import * as messages from "../../dist/locales/messages.js";
import type { Beat, Sheet } from "../figure-types.js";
import { Picture } from "../stage/picture.js";
import { button, create, setAttributes } from "./dom.js";
import type { FrameFile } from "./frame-file.js";

/** Playback shows a frame for this long, plus the time to read its caption or to watch its motion. */
const FRAME_MS = 1200;
/** The time to blend two frames that have no motion of their own. */
const BLEND_MS = 350;
const CHARACTER_MS = { en: 35, "zh-Hans": 70 };

export interface FigureOptions {
  file: FrameFile;
  lang: string;
  emit(type: string, detail: unknown): void;
  onTry(): void;
}

/** A picture, one caption and the buttons that step through a frame file. */
export class FigureView {
  readonly element: HTMLElement;
  readonly tryButton: HTMLElement;
  readonly #options: FigureOptions;
  readonly #picture = new Picture();
  readonly #caption = create("p", { class: "caption", part: "caption", "aria-live": "polite" });
  readonly #count = create("span", { class: "count" });
  readonly #buttons: Record<"back" | "next" | "play", HTMLElement>;
  readonly #resized = new ResizeObserver(() => requestAnimationFrame(() => this.#draw()));
  #frame = 0;
  #shown: { sheet: Sheet; frame: number } | undefined;
  #motionMs = 0;
  #timer: number | undefined;

  constructor(options: FigureOptions) {
    const { file, lang } = options;
    this.#options = options;
    this.#buttons = {
      back: button("back", messages.element_back(lang), () => this.step(-1)),
      next: button("next", messages.element_next(lang), () => this.step(1)),
      play: button("play", messages.element_play(lang), () => (this.#timer ? this.pause() : this.play())),
    };
    this.tryButton = button("try", messages.element_try(lang), options.onTry);
    // Invisible copies of all captions share a grid cell with the current one, which keeps the height constant.
    const spacers = file.frames.map(({ caption }) => create("p", { "data-text": caption }));
    this.element = create(
      "figure",
      { class: "loupe-figure figure", part: "figure", lang: file.lang, "aria-label": file.title, tabindex: "-1" },
      this.#picture.element,
      create("div", { class: "captions" }, this.#caption, ...spacers),
      create("div", { class: "controls", lang }, ...Object.values(this.#buttons), this.#count, this.tryButton),
    );
    this.element.addEventListener("keydown", (event) => this.#onKey(event));
    this.#resized.observe(this.element);
  }

  /** The index of the frame that is shown. */
  get frame(): number {
    return this.#frame;
  }

  get #last(): number {
    return this.#options.file.frames.length - 1;
  }

  play(): void {
    if (this.#timer !== undefined) return;
    this.#buttons.play.textContent = messages.element_pause(this.#options.lang);
    this.#playFrom(this.#frame === this.#last ? 0 : this.#frame + 1);
  }

  pause(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    this.#buttons.play.textContent = messages.element_play(this.#options.lang);
  }

  seek(frame: number): void {
    this.pause();
    this.#show(Math.max(0, Math.min(frame || 0, this.#last)));
  }

  step(frames: number): void {
    this.seek(this.#frame + frames);
  }

  close(): void {
    this.pause();
    this.#resized.disconnect();
    this.#picture.stop();
    this.element.remove();
  }

  #playFrom(frame: number): void {
    this.#show(frame);
    const reading = this.#caption.textContent.length * CHARACTER_MS[this.#options.file.lang];
    this.#timer = window.setTimeout(() => this.#playFrom(frame + 1), FRAME_MS + Math.max(reading, this.#motionMs));
    if (frame === this.#last) this.pause();
  }

  #show(frame: number): void {
    const { frames } = this.#options.file;
    this.#frame = frame;
    this.#caption.textContent = frames[frame]?.caption ?? "";
    this.#count.textContent = `${frame + 1} / ${frames.length}`;
    // A button with the `disabled` attribute would lose the keyboard focus.
    setAttributes(this.#buttons.back, { "aria-disabled": frame === 0 });
    setAttributes(this.#buttons.next, { "aria-disabled": frame === this.#last });
    setAttributes(this.element, { "data-frame": frame, "data-frames": frames.length });
    this.#draw();
    this.#options.emit("step", { step: frame, steps: this.#last, complete: true, seconds: frames[frame]?.seconds });
  }

  #draw(): void {
    const { file } = this.#options;
    const size = Number.parseFloat(getComputedStyle(this.element).width) < file.wide.width ? "narrow" : "wide";
    const [sheet, frame, shown] = [file[size], this.#frame, this.#shown];
    if (shown?.sheet === sheet && shown.frame === frame) return;
    const { width, height, groups, frames } = sheet;
    const blend = { width, height, groups: frames[frame] ?? [], millis: BLEND_MS, elapses: false };
    const motion = shown?.frame === frame - 1 ? file.motion?.[size][frame - 1] : undefined;
    const beats: Beat[] = motion?.length ? motion : [{ ...blend, position: 0, seconds: 0 }];
    this.#picture.play({ groups, beats });
    this.#shown = { sheet, frame };
    this.#motionMs = beats.reduce((sum, { millis }) => sum + millis, 0);
  }

  #onKey(event: KeyboardEvent): void {
    const frame = { ArrowLeft: this.#frame - 1, ArrowRight: this.#frame + 1, Home: 0, End: this.#last }[event.key];
    if (frame === undefined || event.altKey || event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    this.seek(frame);
  }
}
