import { button, create, setAttributes } from "../dom.js";
import { isPuzzleName, isUrl } from "../lesson/course-file.js";
import { changesOf, fileId, loadProgress, puzzleChanges, saveProgress } from "../lesson/progress.js";
import { progressButtons } from "../lesson/progress-buttons.js";
import type { LessonProgress } from "../lesson/progress-file.js";
import { type Strings, Wording } from "../lesson/strings.js";
import type { FrameFile } from "../lesson/types.js";
import type { Source } from "./source.js";

interface Entry {
  id: string;
  name: string;
  file: string | undefined;
  /** A file counts as a lesson until it has arrived. */
  kind: "lesson" | "puzzle";
  title: string;
  button: HTMLElement;
}

/** The bar above the lessons and puzzles of a course, and the reader's progress in them. */
export class Course {
  readonly element: HTMLElement;
  readonly #lessons: Entry[];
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
      const text = source.files?.[index]?.text;
      // The path identifies a lesson across edits and hosts.
      const url = isUrl(name) ? new URL(name, document.baseURI) : undefined;
      const id = text === undefined ? (url ? url.pathname + url.search : name) : fileId(text);
      const kind = isPuzzleName(name) ? "puzzle" : "lesson";
      const title = this.#wording.text(kind, { number: index + 1 });
      const file = text === undefined ? undefined : name;
      return { id, name, file, kind, title, button: button("", String(index + 1), () => open(index)) };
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

  get progress(): LessonProgress {
    return loadProgress(this.#id);
  }

  /** Names the current entry, once its file has arrived, and returns the labels for its player. */
  label(kind: Entry["kind"], title: string) {
    const [index, entry, next] = [this.#index, this.#lessons[this.#index], this.#lessons[this.#index + 1]];
    const kicker = this.#wording.text(kind, { number: index + 1 });
    if (entry) Object.assign(entry, { kind, title: title || kicker });
    this.#render();
    const label = this.#wording.span(next?.kind === "puzzle" ? "nextPuzzle" : "nextLesson");
    return { kicker, onward: next && { label, onSelect: () => this.#open(index + 1) } };
  }

  /** Stores an event of the lesson player. */
  saveLesson(file: FrameFile, page: number, type: string, detail: object): void {
    saveProgress(this.#id, { page, ...changesOf(this.#id, file, type, detail) });
    this.#render();
  }

  /** Stores an event of the puzzle player. */
  savePuzzle(type: string, puzzle: LessonProgress["puzzle"]): void {
    saveProgress(this.#id, puzzleChanges(type, puzzle));
    this.#render();
  }

  get #id(): string {
    return this.#lessons[this.#index]?.id ?? "";
  }

  #render(): void {
    const { completed: done, total } = this.count;
    this.#summary.replaceChildren(this.#wording.span("progress", { done, total }));
    this.#lessons.forEach(({ id, kind, title, button }, index) => {
      const { completed } = loadProgress(id);
      const number = index + 1;
      const untitled = this.#wording.text(kind, { number });
      const hasTitle = title !== untitled;
      if (hasTitle && !button.firstElementChild) button.append(" ", create("span", {}, title));
      setAttributes(button, {
        ...this.#wording.label(kind, { number }),
        ...(hasTitle && { "aria-label": `${untitled} ${title}` }),
        title: completed ? `${title} · ${this.#wording.text("completed")}` : title,
        "aria-current": index === this.#index && "step",
        "data-completed": completed,
      });
    });
  }
}
