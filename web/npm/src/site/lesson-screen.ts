import * as messages from "../../dist/locales/messages.js";
import { create } from "../element/dom.js";
import { scenarioOf, type TryRequest } from "../lesson/engine.js";
import { LessonPlayer } from "../lesson/player.js";
import { loadProgress, saveProgress } from "../lesson/progress.js";
import { Wording } from "../lesson/strings.js";
import type { FrameFile } from "../lesson/types.js";
import { button } from "./controls.js";
import type { Course, Lesson } from "./library.js";
import { prepareFor } from "./module.js";
import { report, withProgress } from "./notices.js";
import { playerHost } from "./player-host.js";
import { language } from "./preferences.js";
import { LEARN } from "./routes.js";
import { layout, type Screen, warningList } from "./screen.js";
import type { Workbench } from "./workbench.js";

/** Plays one lesson and stores the reader's progress. */
export class LessonScreen implements Screen {
  readonly name = "lesson";
  readonly element = create("main", { class: "lesson-screen" });
  readonly lesson: Lesson;
  readonly #course: Course | undefined;
  readonly #workbench: Workbench;
  readonly #share = create("div", { class: "share" });
  readonly #place = playerHost("site-lesson");
  #player: LessonPlayer | undefined;
  /** The language and layout of the latest update. */
  #version = "";

  constructor(lesson: Lesson, course: Course | undefined, workbench: Workbench) {
    this.lesson = lesson;
    this.#course = course;
    this.#workbench = workbench;
  }

  async update(): Promise<void> {
    const [lang, stage, { own }] = [language(), layout(), this.lesson];
    const version = `${lang} ${stage}`;
    if (version === this.#version) return;
    this.#version = version;
    const file = await withProgress(this.element, (onProgress) => this.lesson.load(lang, stage, onProgress));
    if (version !== this.#version) return;
    if (own) this.#share.replaceChildren(...shareControls(own.link));
    if (this.#player !== undefined) return this.#player.setFile(file, lang, this.#labels());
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
    const { id } = this.lesson;
    return new LessonPlayer({
      file,
      layout: "page",
      lang: language(),
      start: { page: loadProgress(id).page },
      ...this.#labels(),
      engine: (onProgress) => prepareFor([file.source.text], language(), onProgress),
      onTry: (request) => this.#openInWorkbench(request),
      emit: (type) => saveProgress(id, { page: this.#player?.position.page ?? 0, completed: type === "complete" }),
    });
  }

  #labels() {
    const [lang, lessons] = [language(), this.#course?.lessons ?? []];
    const index = lessons.findIndex(({ route }) => route === this.lesson.route);
    const next = lessons[index + 1];
    const [strings, number] = [this.#course?.strings, index + 1];
    const wording = new Wording(lang, strings);
    return {
      strings,
      kicker:
        index < 0 ? "" : (wording.replacement("lesson", { number }) ?? messages.site_lesson_number(lang, { number })),
      onward: next
        ? { label: wording.replacement("nextLesson") ?? messages.site_next_lesson(lang), href: next.route }
        : { label: messages.site_all_lessons(lang), href: this.#course?.route ?? LEARN },
    };
  }

  #openInWorkbench(request: TryRequest): void {
    const { source, lens } = request.file;
    this.#workbench.request((page) => {
      prepareFor([source.text], language())
        .then((module) => {
          const file = { ...source, name: this.lesson.title(language()), text: scenarioOf(module, request) };
          page.openScenario(JSON.stringify(file), lens);
        })
        .catch(report);
    });
  }
}

function shareControls(fragment: string | null): HTMLElement[] {
  const lang = language();
  if (fragment === null) return [create("small", {}, messages.site_no_link(lang))];
  const note = create("small", { role: "status" }, messages.site_link_about(lang));
  const copy = async () => {
    try {
      // A page that is loaded from a file has no origin to build the link from.
      await navigator.clipboard.writeText(location.href.replace(/#.*|$/, fragment));
      note.textContent = `${messages.site_copied(lang)} ${messages.site_link_about(lang)}`;
    } catch {
      report(messages.site_copy_failed(lang));
    }
  };
  return [button({ class: "loupe-button" }, copy, messages.site_copy_link(lang)), note];
}
