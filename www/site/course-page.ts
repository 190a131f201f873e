import * as messages from "../../web/npm/dist/locales/messages.js";
import { create } from "../../web/npm/src/dom.js";
import { isIncidentName } from "../../web/npm/src/lesson/course-file.js";
import { button } from "../../web/npm/src/shell/controls.js";
import { lessonPicture } from "./lesson-picture.js";
import { builtInCourse, type Chapter, type Course, type Entry, isPuzzle } from "./library.js";
import {
  actions,
  duration,
  exportControls,
  isUnaided,
  ownFiles,
  progressSummary,
  stateClass,
  teachingPlan,
} from "./list-parts.js";
import { withProgress } from "./notices.js";
import { language } from "./preferences.js";
import { below, CLASS } from "./routes.js";
import type { Screen } from "./screen.js";
import { isCompleted, isStarted, type Link, mainPath, nameOf, reviewLink, suggestion } from "./sequence.js";
import { storedListings } from "./stored-files.js";

/** Where the reader left the list. */
let scrollTop = 0;

/** The chapters of the built-in course, with the reader's progress. */
export class CoursePage implements Screen {
  readonly name = "lessons";
  readonly element = create("main", { class: "lesson-list course" });
  readonly #onFiles: (files: File[]) => void;
  readonly #onForget: () => void;

  constructor(onFiles: (files: File[]) => void, onForget: () => void) {
    this.#onFiles = onFiles;
    this.#onForget = onForget;
    this.element.addEventListener("scroll", () => {
      if (this.element.isConnected) scrollTop = this.element.scrollTop;
    });
  }

  async update(): Promise<void> {
    const course = await withProgress(this.element, builtInCourse);
    const [lang, overview] = [language(), create("div", {})];
    const showProgress = () => overview.replaceChildren(...overviewOf(course));
    showProgress();
    const toClass = create("a", { href: CLASS }, messages.site_class_link(lang));
    const own = ownFiles(this.#onFiles, this.#storedFiles(), toClass);
    this.element.replaceChildren(
      overview,
      exportControls(
        course,
        showProgress,
        storedListings().flatMap(({ lessons }) => lessons),
      ),
      own,
    );
    this.element.scrollTop = scrollTop;
  }

  #storedFiles(): HTMLElement {
    const links = storedListings().map(({ route, title }) => create("a", { href: route }, title));
    const element = create("span", { class: "stored" }, ...links);
    const forget = () => {
      this.#onForget();
      element.parentElement?.querySelector("input")?.focus();
      element.replaceChildren();
    };
    if (links.length > 0) element.append(button({ class: "ghost" }, forget, messages.site_forget_files(language())));
    return element;
  }
}

function overviewOf(course: Course): HTMLElement[] {
  const [lang, next] = [language(), suggestion(course.lessons)];
  const titles = [
    create("h1", {}, course.title(lang)),
    create("p", {}, messages.site_list_about(lang), " ", teachingPlan()),
  ];
  return [
    create(
      "header",
      {},
      create("div", {}, ...titles),
      actions(reviewLink(course), continueLink(course, course.lessons)),
    ),
    create("div", { class: "chapters" }, ...(course.chapters ?? []).map((chapter) => card(chapter, next))),
    progressSummary(course),
  ];
}

/** "Continue: 2.3", unless all of the entries are completed. */
export function continueLink(course: Course, entries: Entry[]): Link | undefined {
  const [lang, next] = [language(), suggestion(entries)];
  if (next === undefined) return undefined;
  const place = isIncidentName(next.id) ? nameOf(next, course) : (next.number ?? "");
  const label = isStarted(next) || next !== entries[0] ? messages.site_continue_at : messages.site_start_at;
  return { label: label(lang, { place }), href: next.route };
}

function card(chapter: Chapter, next: Entry | undefined): HTMLElement {
  const [lang, { number, route, lessons, incidents }] = [language(), chapter];
  const all = [...lessons, ...incidents];
  const item = (entry: Entry) => {
    const isBrief = isPuzzle(entry) || entry.isOptional;
    return create(
      "li",
      { class: stateClass(entry, next) },
      create(
        "a",
        { href: entry.route },
        isBrief ? "" : lessonPicture(entry),
        create("b", {}, create("small", {}, entry.number ?? ""), " ", entry.title(lang)),
        isPuzzle(entry) ? "" : create("span", {}, entry.question(lang)),
        isCompleted(entry) ? create("i", { role: "img", "aria-label": messages.player_completed(lang) }) : "",
      ),
    );
  };
  const optional = lessons.filter(({ isOptional }) => isOptional).map(item);
  const deeper = [create("h3", {}, messages.site_deeper(lang)), create("ol", { class: "deeper" }, ...optional)];
  const title = `${number} ${chapter.title(lang)}`;
  return create(
    "section",
    { class: "chapter" },
    create("a", { href: route }, create("h2", {}, title), create("small", {}, duration(all))),
    create("ol", { class: lessons.some(isPuzzle) ? "puzzles" : "lessons" }, ...mainPath(lessons).map(item)),
    ...(optional.length > 0 ? deeper : []),
    finale(chapter),
  );
}

/** The box at the end of a card: the incidents, or the puzzle that takes their place. */
function finale({ route, incidents, capstone, symptom }: Chapter): HTMLElement | "" {
  const lang = language();
  const box = (href: string, isDone: boolean, title: string, about: string) =>
    create("a", { href, class: isDone ? "finale done" : "finale" }, create("b", {}, title), create("span", {}, about));
  if (capstone) {
    const about = isCompleted(capstone) ? messages.player_completed : messages.site_capstone;
    return box(capstone.route, isCompleted(capstone), capstone.title(lang), about(lang));
  }
  if (incidents.length === 0) return "";
  const about = incidents.some(isCompleted)
    ? messages.site_incidents_solved(lang, { done: incidents.filter(isUnaided).length, total: incidents.length })
    : messages.site_quoted(lang, { text: symptom(lang) });
  return box(below(route, "incidents"), incidents.every(isCompleted), messages.site_incidents(lang), about);
}
