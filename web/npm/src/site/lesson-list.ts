import * as messages from "../../dist/locales/messages.js";
import { create } from "../element/dom.js";
import { loadProgress, progressButtons } from "../lesson/progress.js";
import { Wording } from "../lesson/strings.js";
import type { Course } from "./library.js";
import type { OnProgress } from "./module.js";
import { withProgress } from "./notices.js";
import { language } from "./preferences.js";
import { LEARN } from "./routes.js";
import { type Screen, warningList } from "./screen.js";

export interface ListOptions {
  load(onProgress: OnProgress): Promise<Course>;
  /** The course that the user opened, if this is the list of the built-in lessons. */
  ownCourse?: Course | undefined;
  onFiles(files: File[]): void;
}

/** The lessons of a course, with the reader's progress. */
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
    const [summary, list] = [create("p", { class: "lesson-progress" }), create("ol", {})];
    const onImport = () => showProgress(course, summary, list);
    const lessons = course.lessons.map(({ id, file, title }) => ({ id, file, title: title(lang) }));
    onImport();
    this.element.replaceChildren(
      create("h1", {}, course.title(lang)),
      create("p", {}, (course.route === LEARN ? messages.site_list_about : messages.site_course_about)(lang)),
      ...warningList(messages.site_warnings(lang), course.warnings),
      summary,
      list,
      progressButtons({ lessons, lang, strings: course.strings, onImport }),
      create(
        "p",
        { class: "lesson-own" },
        messages.site_list_own(lang),
        this.#filePicker(),
        ownCourse ? create("a", { href: ownCourse.route }, ownCourse.title(lang)) : "",
      ),
    );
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

function showProgress({ lessons, strings }: Course, summary: HTMLElement, list: HTMLElement): void {
  const lang = language();
  const wording = new Wording(lang, strings);
  const all = lessons.map((lesson) => ({ lesson, ...loadProgress(lesson.id) }));
  const [done, total] = [all.filter(({ completed }) => completed).length, all.length];
  const suggested = all.findIndex(({ completed }) => !completed);
  summary.replaceChildren(
    create("progress", { "aria-hidden": "true", max: String(total), value: String(done) }),
    wording.replacement("progress", { done, total }) ?? messages.site_list_progress(lang, { done, total }),
  );
  const items = all.map(({ lesson, page, completed }, index) => {
    const unfinished = page > 0 ? messages.site_continue(lang) : index === suggested ? messages.site_start(lang) : "";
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
  list.replaceChildren(...items);
}
