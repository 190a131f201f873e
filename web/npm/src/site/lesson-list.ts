import * as messages from "../../dist/locales/messages.js";
import { create } from "../dom.js";
import { loadProgress, progressButtons } from "../lesson/progress.js";
import { Wording } from "../lesson/strings.js";
import { type Course, type Entry, isPuzzle, sectionOf } from "./library.js";
import type { OnProgress } from "./module.js";
import { withProgress } from "./notices.js";
import { language } from "./preferences.js";
import { LEARN, PUZZLES } from "./routes.js";
import { type Screen, warningList } from "./screen.js";

export interface ListOptions {
  load(onProgress: OnProgress): Promise<Course>;
  /** The course that the user opened, if this is the list of the built-in lessons. */
  ownCourse?: Course | undefined;
  /** Scrolls to the built-in puzzles. */
  startsAtPuzzles?: boolean;
  onFiles(files: File[]): void;
}

/** The lessons and puzzles of a course, with the reader's progress. */
export class LessonList implements Screen {
  readonly name = "lessons";
  readonly element = create("main", { class: "lesson-list" });
  readonly #options: ListOptions;

  constructor(options: ListOptions) {
    this.#options = options;
  }

  async update(): Promise<void> {
    const course = await withProgress(this.element, this.#options.load);
    const [lang, { ownCourse }] = [language(), this.#options];
    const [first, puzzles] = [create("div", { class: "lessons" }), create("div", { class: "puzzles" })];
    const isBuiltIn = course.route === LEARN;
    const onImport = () => {
      first.replaceChildren(...section(course, sectionOf(course, false)));
      if (isBuiltIn) puzzles.replaceChildren(...section(course, sectionOf(course, true)));
    };
    const heading = create("h2", { tabindex: "-1" }, messages.site_puzzles_title(lang));
    const jump = create("a", { href: PUZZLES }, messages.site_puzzles_jump(lang));
    // The link must also work when the address is already its target.
    jump.addEventListener("click", () => heading.scrollIntoView());
    const lessons = course.lessons.map(({ id, file, title }) => ({ id, file, title: title(lang) }));
    onImport();
    this.element.replaceChildren(
      create("h1", {}, course.title(lang)),
      create(
        "p",
        {},
        ...(isBuiltIn ? [messages.site_list_about(lang), " ", jump] : [messages.site_course_about(lang)]),
      ),
      ...warningList(messages.site_warnings(lang), course.warnings),
      first,
      ...(isBuiltIn ? [heading, create("p", {}, messages.site_puzzles_about(lang)), puzzles] : []),
      progressButtons({ lessons, lang, strings: course.strings, onImport }),
      create(
        "p",
        { class: "lesson-own" },
        messages.site_list_own(lang),
        this.#filePicker(),
        ownCourse ? create("a", { href: ownCourse.route }, ownCourse.title(lang)) : "",
      ),
    );
    if (this.#options.startsAtPuzzles) heading.scrollIntoView();
  }

  focus(): void {
    if (this.#options.startsAtPuzzles) this.element.querySelector("h2")?.focus({ preventScroll: true });
  }

  #filePicker(): HTMLElement {
    const input = create("input", { type: "file", multiple: "", accept: ".yaml,.yml,.json" });
    input.addEventListener("change", () => {
      this.#options.onFiles([...(input.files ?? [])]);
      // Otherwise, choosing the same file again after fixing it is not a change.
      input.value = "";
    });
    return create("label", { class: "file ghost" }, messages.site_list_open(language()), input);
  }
}

/** A list of entries, after the summary of their progress. */
function section({ strings }: Course, lessons: Entry[]): HTMLElement[] {
  const lang = language();
  const wording = new Wording(lang, strings);
  const all = lessons.map((lesson) => ({ lesson, ...loadProgress(lesson.id) }));
  const [done, total] = [all.filter(({ completed }) => completed).length, all.length];
  const suggested = all.findIndex(({ completed }) => !completed);
  const describe = lessons.some(isPuzzle) ? messages.site_puzzles_progress : messages.site_list_progress;
  const summary = create(
    "p",
    { class: "lesson-progress" },
    create("progress", { "aria-hidden": "true", max: String(total), value: String(done) }),
    wording.replacement("progress", { done, total }) ?? describe(lang, { done, total }),
  );
  const items = all.map(({ lesson, page, completed, puzzle }, index) => {
    const unfinished =
      page > 0 || puzzle ? messages.site_continue(lang) : index === suggested ? messages.site_start(lang) : "";
    const marked = { lang: lesson.textLanguage?.(lang) ?? lang };
    const link = create(
      "a",
      { href: lesson.route },
      create("i", { "aria-hidden": "true" }, String(index + 1)),
      create("b", marked, lesson.title(lang)),
      create("span", marked, lesson.question(lang)),
      create("small", {}, completed ? (wording.replacement("completed") ?? messages.site_completed(lang)) : unfinished),
    );
    return create("li", { class: completed ? "completed" : index === suggested ? "suggested" : "" }, link);
  });
  return [summary, create("ol", {}, ...items)];
}
