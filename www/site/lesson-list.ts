import * as messages from "../../web/npm/dist/locales/messages.js";
import { create } from "../../web/npm/src/dom.js";
import type { Course } from "./library.js";
import { actions, entryList, exportControls, ownFiles, progressSummary } from "./list-parts.js";
import { language } from "./preferences.js";
import { type Screen, warningList } from "./screen.js";
import { isCompleted, reviewLink } from "./sequence.js";
import { isThirdLanguage, shareControls } from "./share.js";

/** The lessons and puzzles of a course from the user's files or from a link, with the reader's progress. */
export class LessonList implements Screen {
  readonly name = "lessons";
  readonly element = create("main", { class: "lesson-list" });
  readonly #course: Course;
  readonly #onFiles: (files: File[]) => void;

  constructor(course: Course, onFiles: (files: File[]) => void) {
    this.#course = course;
    this.#onFiles = onFiles;
  }

  async update(): Promise<void> {
    const [lang, course, list] = [language(), this.#course, create("div", { class: "lessons" })];
    const { lessons, strings, link = null } = course;
    const showProgress = () => {
      const next = lessons.find((entry) => !isCompleted(entry));
      list.replaceChildren(progressSummary(course), actions(reviewLink(course)), entryList(course, lessons, next));
    };
    const isTranslated = lessons.some((entry) => isThirdLanguage(entry.textLanguage?.(lang) ?? lang));
    showProgress();
    this.element.replaceChildren(
      create("h1", {}, course.title(lang)),
      ...warningList(messages.site_warnings(lang), course.warnings),
      list,
      exportControls(course, showProgress),
      create("div", { class: "course-share" }, ...shareControls(link, { strings, isTranslated })),
      isTranslated ? "" : ownFiles(this.#onFiles),
    );
  }
}
