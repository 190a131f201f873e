import * as messages from "../../dist/locales/messages.js";
import { create } from "../dom.js";
import { scenarioOf, type TryRequest } from "../lesson/engine.js";
import { LessonPlayer } from "../lesson/player.js";
import { loadProgress, saveProgress } from "../lesson/progress.js";
import type { FrameFile } from "../lesson/types.js";
import { labels, shareControls } from "./header.js";
import type { Course, Lesson } from "./library.js";
import { prepareFor } from "./module.js";
import { report, withProgress } from "./notices.js";
import { playerHost } from "./player-host.js";
import { language } from "./preferences.js";
import { layout, type Screen, warningList } from "./screen.js";
import type { Workbench } from "./workbench.js";

/** Plays one lesson and stores the reader's progress. */
export class LessonScreen implements Screen {
  readonly name = "lesson";
  readonly element = create("main", { class: "lesson-screen" });
  readonly #lesson: Lesson;
  readonly #course: Course | undefined;
  readonly #workbench: Workbench;
  readonly #share = create("div", { class: "share" });
  readonly #place = playerHost("site-lesson");
  #player: LessonPlayer | undefined;
  /** The language and layout of the latest update. */
  #version = "";

  constructor(lesson: Lesson, course: Course | undefined, workbench: Workbench) {
    this.#lesson = lesson;
    this.#course = course;
    this.#workbench = workbench;
  }

  get route(): string {
    return this.#lesson.route;
  }

  async update(): Promise<void> {
    const [lang, stage, { own }] = [language(), layout(), this.#lesson];
    const version = `${lang} ${stage}`;
    if (version === this.#version) return;
    this.#version = version;
    const file = await withProgress(this.element, (onProgress) => this.#lesson.load(lang, stage, onProgress));
    if (version !== this.#version) return;
    if (own) this.#share.replaceChildren(...shareControls(own.link, messages.site_link_about(lang)));
    if (this.#player !== undefined) return this.#player.setFile(file, lang, labels(this.#lesson, this.#course));
    this.#player = this.#createPlayer(file);
    if (own) this.#player.header.append(this.#share);
    this.element.replaceChildren(...warningList(messages.site_warnings(lang), own?.warnings ?? []), this.#place.host);
    this.#player.mount(this.#place.content);
  }

  handleKey(event: KeyboardEvent): boolean {
    return this.#player?.handleKey(event) ?? false;
  }

  focus(): void {
    this.#player?.element.focus({ preventScroll: true });
  }

  present(isPresenting: boolean): void {
    this.#place.content.toggleAttribute("data-presenting", isPresenting);
  }

  close(): void {
    this.#version = "";
    this.#player?.close();
  }

  #createPlayer(file: FrameFile): LessonPlayer {
    const { id } = this.#lesson;
    return new LessonPlayer({
      file,
      layout: "page",
      lang: language(),
      start: { page: loadProgress(id).page },
      ...labels(this.#lesson, this.#course),
      engine: (onProgress) => prepareFor([file.source.text], language(), onProgress),
      loadValues: async () => this.#lesson.loadValues?.(language(), layout()),
      onTry: (request) => this.#openInWorkbench(request),
      emit: (type) => saveProgress(id, { page: this.#player?.position.page ?? 0, completed: type === "complete" }),
    });
  }

  #openInWorkbench(request: TryRequest): void {
    const { source, lens } = request.file;
    this.#workbench.request((player) => {
      prepareFor([source.text], language())
        .then((module) => {
          const file = { ...source, name: this.#lesson.title(language()), text: scenarioOf(module, request) };
          player.openScenario(JSON.stringify(file), lens);
        })
        .catch(report);
    });
  }
}
