import * as messages from "../../web/npm/dist/locales/messages.js";
import { create } from "../../web/npm/src/dom.js";
import { continueLink } from "./course-page.js";
import { type Chapter, type Course, isPuzzle } from "./library.js";
import { actions, duration, entryList, teachingPlan } from "./list-parts.js";
import { language } from "./preferences.js";
import type { Screen } from "./screen.js";
import { afterRecap, mainPath, missesIn, reviewLink, suggestion } from "./sequence.js";

/** A chapter's objectives, lessons, recap, missed predictions and incidents. */
export class ChapterPage implements Screen {
  readonly name = "lessons";
  readonly element = create("main", { class: "lesson-list chapter-page" });
  readonly #chapter: Chapter;
  readonly #course: Course;
  /** The class of the section that the route names, until the page has scrolled to it. */
  #section: string | undefined;
  #heading: HTMLElement | null = null;
  /** The recap gives the lessons' answers away, so it is folded unless the route names it. */
  readonly #recap = create("details", {});

  constructor(chapter: Chapter, course: Course, section?: string) {
    this.#chapter = chapter;
    this.#course = course;
    this.#section = section;
  }

  async update(): Promise<void> {
    const [lang, chapter, course] = [language(), this.#chapter, this.#course];
    const { number, lessons, incidents } = chapter;
    const all = [...lessons, ...incidents];
    const [next, hasPuzzles] = [suggestion(all), lessons.some(isPuzzle)];
    const [main, optional] = [mainPath(lessons), lessons.filter(({ isOptional }) => isOptional)];
    const list = hasPuzzles
      ? section("puzzles", messages.site_puzzles(lang), create("p", {}, messages.site_puzzles_about(lang)))
      : section("lessons", messages.site_lessons(lang));
    list.append(entryList(course, main, next));
    if (optional.length > 0)
      list.append(create("h3", {}, messages.site_deeper(lang)), entryList(course, optional, next));
    if (this.#section === "recap") this.#recap.open = true;
    this.#recap.replaceChildren(create("summary", {}, messages.site_show_recap(lang)), bullets(chapter.recap(lang)));
    const titles = create(
      "div",
      {},
      create("p", {}, messages.site_chapter(lang, { number, time: duration(all) })),
      create("h1", { tabindex: "-1" }, chapter.title(lang)),
      teachingPlan(chapter),
    );
    this.element.replaceChildren(
      create("header", {}, titles, actions(continueLink(course, all))),
      section("objectives", messages.site_objectives(lang), bullets(chapter.objectives(lang))),
      list,
      section("recap", messages.site_recap(lang), this.#recap, ...this.#review()),
    );
    if (incidents.length > 0) {
      const about = create("p", {}, messages.site_incidents_about(lang, { symptom: chapter.symptom(lang) }));
      this.element.append(
        section("incidents", messages.site_incidents(lang), about, entryList(course, incidents, next)),
      );
    }
    this.#heading = this.element.querySelector(this.#section ? `.${this.#section} h2` : "h1");
    if (this.#section) this.#heading?.scrollIntoView();
    this.#section = undefined;
  }

  focus(): void {
    this.#heading?.focus({ preventScroll: true });
  }

  #review(): HTMLElement[] {
    const [lang, misses] = [language(), missesIn(this.#chapter.lessons)];
    const onward = actions(afterRecap(this.#chapter, this.#course), reviewLink(this.#chapter));
    if (misses.length === 0) return [onward];
    const questions = misses.map(({ lesson, answer }) => `${lesson.number} · ${answer.question}`);
    return [create("h3", {}, messages.site_misses(lang)), bullets(questions), onward];
  }
}

const section = (className: string, title: string, ...content: HTMLElement[]) =>
  create("section", { class: className }, create("h2", { tabindex: "-1" }, title), ...content);

const bullets = (lines: string[]) => create("ul", { class: "bullets" }, ...lines.map((line) => create("li", {}, line)));
