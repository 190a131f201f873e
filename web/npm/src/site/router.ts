// Finds the screen for a route, and holds the lessons that the user opened.
import * as messages from "../../dist/locales/messages.js";
import { create } from "../dom.js";
import type { OpenedFile } from "../lesson/opened-files.js";
import { Home } from "./home.js";
import { LessonList } from "./lesson-list.js";
import { LessonScreen } from "./lesson-screen.js";
import { builtInCourse, type Course, type Entry, isPuzzle, prefetch } from "./library.js";
import { prepareFor } from "./module.js";
import { withProgress } from "./notices.js";
import { readEntry, readFiles, unpackLink } from "./own-lessons.js";
import { language } from "./preferences.js";
import { PuzzleScreen } from "./puzzle-screen.js";
import { COURSE, currentRoute, isHome, LEARN, LESSON_FILE, PUZZLES, splitState } from "./routes.js";
import { layout, type Screen } from "./screen.js";
import type { Workbench } from "./workbench.js";

export class Router {
  readonly #workbench: Workbench;
  #home: Home | undefined;
  /** The last lesson or puzzle. It keeps its answers and moves behind other screens. */
  #open: LessonScreen | PuzzleScreen | undefined;
  #file: Entry | undefined;
  #course: Course | undefined;

  constructor(workbench: Workbench) {
    this.#workbench = workbench;
  }

  /** The screen for a route, unless that takes a download. */
  screenAtHand(route: string): Screen | undefined {
    const course = this.#course;
    const onFiles = (files: File[]) => this.#workbench.request((player) => player.receive([], files));
    if (isHome(route)) {
      this.#home ??= new Home(this.#workbench);
      return this.#home;
    }
    if (route === LEARN || route === PUZZLES) {
      return new LessonList({ load: builtInCourse, ownCourse: course, startsAtPuzzles: route === PUZZLES, onFiles });
    }
    if (route === COURSE && course) return new LessonList({ load: async () => course, onFiles });
    return this.#open?.route === route ? this.#open : undefined;
  }

  /**
   * The screen of a lesson or puzzle, or `undefined` if the user has left the route meanwhile. `waitingRoom` shows the progress.
   * Throws an error for people if there is no such lesson.
   */
  async findLesson(route: string, waitingRoom: Element): Promise<Screen | undefined> {
    const [entry, course] = await this.#lookUp(splitState(route)[0], waitingRoom);
    if (route !== currentRoute()) return undefined;
    this.#closeLesson();
    this.#open = isPuzzle(entry)
      ? new PuzzleScreen(entry, course, route)
      : new LessonScreen(entry, course, this.#workbench);
    return this.#open;
  }

  /** Reads lesson files and returns their route. Throws an error for people, and keeps what is open, if one is invalid. */
  async open(files: OpenedFile[]): Promise<string> {
    const texts = files.map(({ text }) => text);
    const opened = await readFiles(await prepareFor(texts, language()), files, layout());
    if (this.#open?.route.startsWith(opened.route)) this.#closeLesson();
    if ("lessons" in opened) {
      this.#course = opened;
    } else {
      this.#file = opened;
    }
    return opened.route;
  }

  async #lookUp(route: string, waitingRoom: Element): Promise<[Entry, Course?]> {
    const lang = language();
    if (route.startsWith(`${LESSON_FILE}/`)) {
      const [module, text] = await withProgress(waitingRoom, (onProgress) => unpackLink(route, onProgress));
      if (text === undefined) throw new Error(messages.link_broken(lang));
      return [readEntry(module, JSON.parse(module.classifyFile("lesson", text)), route, layout())];
    }
    if (route === LESSON_FILE && this.#file) return [this.#file];
    const isOwnCourse = `${route}/`.startsWith(`${COURSE}/`);
    if (route === LESSON_FILE || (isOwnCourse && !this.#course)) throw new Error(messages.site_file_not_stored(lang));
    // The lesson's file loads together with the list, which saves a round trip.
    prefetch(route.slice(LEARN.length + 1), lang, layout());
    const course = (isOwnCourse && this.#course) || (await withProgress(waitingRoom, builtInCourse));
    const lesson = course.lessons.find((lesson) => lesson.route === route);
    if (lesson === undefined) throw new Error(messages.site_unknown_route(lang, { route }));
    return [lesson, course];
  }

  #closeLesson(): void {
    this.#open?.close();
    this.#open = undefined;
  }
}

/** Takes the place of a screen that is not known yet. */
export function placeholder(name: Screen["name"]): Screen {
  return { name, element: create("main", { class: "waiting-room" }), update: async () => {} };
}
