// What the pages of the built-in course, its chapters and the user's courses have in common.
import * as messages from "../../web/npm/dist/locales/messages.js";
import { create } from "../../web/npm/src/dom.js";
import { isIncidentName } from "../../web/npm/src/lesson/course-file.js";
import { loadProgress } from "../../web/npm/src/lesson/progress.js";
import { progressButtons } from "../../web/npm/src/lesson/progress-buttons.js";
import type { Identity } from "../../web/npm/src/lesson/progress-file.js";
import { Wording } from "../../web/npm/src/lesson/strings.js";
import { siteParts } from "./bar-search.js";
import { type Chapter, type Course, type Entry, isPuzzle } from "./library.js";
import { language } from "./preferences.js";
import { isCompleted, isStarted, type Link, mainPath } from "./sequence.js";
import { MANUAL } from "./site-map.js";

const MINUTES = { lesson: 5, puzzle: 10 };

export function duration(entries: Entry[]): string {
  const minutes = mainPath(entries).reduce((sum, entry) => sum + MINUTES[isPuzzle(entry) ? "puzzle" : "lesson"], 0);
  return messages.site_minutes(language(), { minutes });
}

export const isUnaided = (entry: Entry): boolean => isCompleted(entry) && loadProgress(entry.id).help === undefined;

export const stateClass = (entry: Entry, suggested: Entry | undefined): string =>
  isCompleted(entry) ? "completed" : entry === suggested ? "suggested" : "";

/** Links that look like buttons. The last is the main one. */
export function actions(...links: (Link | undefined)[]): HTMLElement {
  const shown = links.filter((link) => link !== undefined);
  const toButton = (link: Link) =>
    create("a", { href: link.href, class: link === shown.at(-1) ? "primary" : "ghost" }, link.label);
  return create("div", { class: "list-actions" }, ...shown.map(toButton));
}

/** The link to the manual's plan for the course, or for one of its chapters. */
export function teachingPlan(chapter?: Chapter): HTMLElement | "" {
  if (!siteParts.hasManual) return "";
  const section = chapter ? `#${chapter.number}-${chapter.title("en").toLowerCase().replaceAll(" ", "-")}` : "";
  const href = `${MANUAL}course.html${section}`;
  return create("a", { class: "teaching-plan", href }, messages.site_teaching_plan(language()));
}

export function progressSummary({ lessons, strings }: Pick<Course, "lessons" | "strings">): HTMLElement {
  const counted = lessons.filter((entry) => !entry.isOptional || isCompleted(entry));
  const [lang, done, total] = [language(), counted.filter(isCompleted).length, counted.length];
  return create(
    "p",
    { class: "lesson-progress" },
    create("progress", { "aria-hidden": "true", max: String(total), value: String(done) }),
    new Wording(lang, strings).replacement("progress", { done, total }) ??
      messages.site_list_progress(lang, { done, total }),
  );
}

/** Entries with their questions and the reader's progress. */
export function entryList(course: Course, entries: Entry[], suggested: Entry | undefined): HTMLElement {
  const lang = language();
  const wording = new Wording(lang, course.strings);
  const status = (entry: Entry) => {
    if (isCompleted(entry) && course.chapters && isIncidentName(entry.id)) {
      return (isUnaided(entry) ? messages.player_solved : messages.site_solved_with_help)(lang);
    }
    if (isCompleted(entry)) return wording.text("completed");
    if (isStarted(entry)) return wording.replacement("continue") ?? messages.site_continue(lang);
    return entry === suggested ? (wording.replacement("start") ?? messages.site_start(lang)) : "";
  };
  const items = entries.map((entry, index) => {
    const marked = { lang: entry.textLanguage?.(lang) ?? lang };
    const link = create(
      "a",
      { href: entry.route },
      create("i", { "aria-hidden": "true" }, String((course.chapters && entry.number) ?? index + 1)),
      create("b", marked, entry.title(lang)),
      create("span", marked, entry.question(lang)),
      create("small", {}, status(entry)),
    );
    return create("li", { class: stateClass(entry, suggested) }, link);
  });
  return create("ol", { class: "entries" }, ...items);
}

export const identities = (entries: Entry[]): Identity[] =>
  entries.map(({ id, file, title }) => ({ id, file, title: title(language()) }));

/** `others` are exported too. */
export function exportControls(
  { lessons, strings }: Course,
  onImport: () => void,
  others: Identity[] = [],
): HTMLElement {
  const all = new Map([...identities(lessons), ...others].map((identity) => [identity.id, identity]));
  return progressButtons({ lessons: [...all.values()], lang: language(), strings, onImport });
}

export function filePicker(label: string, accept: string, onFiles: (files: File[]) => void): HTMLElement {
  const input = create("input", { type: "file", multiple: "", accept });
  input.addEventListener("change", () => {
    onFiles([...(input.files ?? [])]);
    // Otherwise, choosing the same file again after fixing it is not a change.
    input.value = "";
  });
  return create("label", { class: "file ghost" }, label, input);
}

/** The way to the user's own files, followed by `more`. */
export function ownFiles(onFiles: (files: File[]) => void, ...more: Node[]): HTMLElement {
  const lang = language();
  const picker = filePicker(messages.site_list_open(lang), ".yaml,.yml,.json", onFiles);
  return create("p", { class: "lesson-own" }, messages.site_list_own(lang), picker, ...more);
}
