import type { FrameFile } from "../lesson/frame-file.js";
import type { LessonPlayerOptions } from "../lesson/player.js";
import { fileId, type LessonProgress, loadProgress, progressButtons, saveProgress } from "../lesson/progress.js";
import { plain } from "../lesson/script.js";
import { type Strings, Wording } from "../lesson/strings.js";
import { button, create, setAttributes } from "./dom.js";
import { isUrl, type Source } from "./source.js";

/** The bar above the lessons of a course, and the reader's progress in them. */
export class Course {
  readonly element: HTMLElement;
  readonly #lessons: { id: string; name: string; file: string | undefined; title: string; button: HTMLElement }[];
  readonly #summary = create("span", {});
  readonly #wording: Wording;
  readonly #open: (index: number) => void;
  #index = 0;

  constructor(
    source: Extract<Source, { type: "course" }>,
    lang: string,
    strings: Strings,
    open: (index: number) => void,
  ) {
    this.#wording = new Wording(lang, strings);
    this.#open = open;
    this.#lessons = source.lessons.map((name, index) => {
      const text = source.texts?.[index];
      // The path identifies a lesson across edits and hosts.
      const url = isUrl(name) ? new URL(name, document.baseURI) : undefined;
      const id = text === undefined ? (url ? url.pathname + url.search : name) : fileId(text);
      const title = this.#wording.text("lesson", { number: index + 1 });
      const file = text === undefined ? undefined : name;
      return { id, name, file, title, button: button("", String(index + 1), () => open(index)) };
    });
    this.element = create(
      "div",
      { class: "loupe-course", part: "course" },
      create("b", {}, source.title ?? ""),
      create("ol", {}, ...this.#lessons.map((lesson) => create("li", {}, lesson.button))),
      this.#summary,
      progressButtons({ lessons: this.#lessons, lang, strings, onImport: () => this.#render() }),
    );
  }

  /** The name or URL of the current lesson. */
  get lesson(): string {
    return this.#lessons[this.#index]?.name ?? "";
  }

  get firstUnfinished(): number {
    return Math.max(
      0,
      this.#lessons.findIndex(({ id }) => !loadProgress(id).completed),
    );
  }

  get count(): { completed: number; total: number } {
    const completed = this.#lessons.filter(({ id }) => loadProgress(id).completed).length;
    return { completed, total: this.#lessons.length };
  }

  select(index: number): void {
    this.#index = index;
    this.#render();
  }

  /** The player's options for the current lesson, once its file has arrived. */
  optionsFor(file: FrameFile): Partial<LessonPlayerOptions> {
    const [index, lesson] = [this.#index, this.#lessons[this.#index]];
    if (lesson) lesson.title = plain(file.lesson?.title) || file.title || lesson.title;
    const { page, completed } = loadProgress(lesson?.id ?? "");
    const onward = { label: this.#wording.span("nextLesson"), onSelect: () => this.#open(index + 1) };
    return {
      kicker: this.#wording.text("lesson", { number: index + 1 }),
      start: { page: completed ? 0 : page },
      onward: index + 1 < this.#lessons.length ? onward : undefined,
    };
  }

  save(progress: LessonProgress): void {
    saveProgress(this.#lessons[this.#index]?.id ?? "", progress);
    this.#render();
  }

  #render(): void {
    const { completed: done, total } = this.count;
    this.#summary.replaceChildren(this.#wording.span("progress", { done, total }));
    this.#lessons.forEach(({ id, title, button }, index) => {
      const { completed } = loadProgress(id);
      const number = index + 1;
      const untitled = this.#wording.text("lesson", { number });
      const hasTitle = title !== untitled;
      if (hasTitle && !button.firstElementChild) button.append(" ", create("span", {}, title));
      setAttributes(button, {
        ...this.#wording.label("lesson", { number }),
        ...(hasTitle && { "aria-label": `${untitled} ${title}` }),
        title: completed ? `${title} · ${this.#wording.text("completed")}` : title,
        "aria-current": index === this.#index && "step",
        "data-completed": completed,
      });
    });
  }
}
