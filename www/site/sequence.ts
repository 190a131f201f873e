// The reader's way through a course: what each entry is called, what follows it, and what is due for review.
import * as messages from "../../web/npm/dist/locales/messages.js";
import type { AnswerRecord } from "../../web/npm/src/lesson/answers.js";
import { isIncidentName } from "../../web/npm/src/lesson/course-file.js";
import { loadProgress, readStored, writeStored } from "../../web/npm/src/lesson/progress.js";
import { Wording } from "../../web/npm/src/lesson/strings.js";
import { type Chapter, type Course, type Entry, isPuzzle, type Lesson } from "./library.js";
import { language } from "./preferences.js";
import { below, LEARN } from "./routes.js";

const LAST_KEY = "last-lesson";

export interface Link {
  label: string;
  href: string;
}

export interface Miss {
  lesson: Lesson;
  answer: AnswerRecord;
}

export const mainPath = (entries: Entry[]): Entry[] => entries.filter(({ isOptional }) => !isOptional);

export const isCompleted = ({ id }: Entry): boolean => loadProgress(id).completed;

export function isStarted({ id }: Entry): boolean {
  const { page, completed, puzzle, answers, moves } = loadProgress(id);
  return page > 0 || moves !== undefined || completed || puzzle !== undefined || answers !== undefined;
}

/** Whether the reader has neither completed the first of the entries, nor gone on from it to the second. */
function isNewTo([first, second]: Entry[]): boolean {
  return !!first && !isCompleted(first) && !(second && isStarted(first) && isStarted(second));
}

/** "Lesson 2.3", or "Lesson 3" in a course without chapters. */
export function nameOf(entry: Entry, course: Course): string {
  const number = (course.chapters && entry.number) ?? course.lessons.indexOf(entry) + 1;
  if (course.chapters && isIncidentName(entry.id)) return messages.site_incident(language(), { number });
  return new Wording(language(), course.strings).text(isPuzzle(entry) ? "puzzle" : "lesson", { number });
}

export function backTo({ route, strings }: Pick<Course, "route" | "strings">): Link {
  const label = new Wording(language(), strings).replacement("allLessons") ?? messages.site_all_lessons(language());
  return { label, href: route };
}

/** The player's options that depend on the entry's place in its course. */
export function labels(entry: Entry, course: Course | undefined) {
  if (course === undefined) return { kicker: "", onward: backTo({ route: LEARN }) };
  return { strings: course.strings, kicker: nameOf(entry, course), onward: afterEntry(entry, course) };
}

/** A chapter has its main lessons, then its recap with the review, then its incidents. */
function afterEntry(entry: Entry, course: Course): Link {
  const [lang, next] = [language(), course.lessons[course.lessons.indexOf(entry) + 1]];
  const chapter = course.chapters?.find(({ lessons, incidents }) => [...lessons, ...incidents].includes(entry));
  const shortcut = chapter && shortcutAfter(entry, course.lessons);
  if (shortcut) return { label: messages.player_next_lesson(lang), href: shortcut.route };
  if (chapter && [mainPath(chapter.lessons).at(-1), chapter.lessons.at(-1)].includes(entry))
    return { label: messages.site_to_recap(lang), href: below(chapter.route, "recap") };
  if (entry === chapter?.incidents.at(-1)) return afterChapter(chapter, course);
  if (next === undefined) return backTo(course);
  if (chapter?.incidents.includes(next)) return { label: messages.site_next_incident(lang), href: next.route };
  return {
    label: new Wording(lang, course.strings).text(isPuzzle(next) ? "nextPuzzle" : "nextLesson"),
    href: next.route,
  };
}

/** A newcomer who has entered the course at this lesson goes on to one that needs no earlier chapter. */
function shortcutAfter(entry: Entry, entries: Entry[]): Entry | undefined {
  const [previous, shortcut] = [entries[entries.indexOf(entry) - 1], entries.find(({ id }) => id === entry.shortcut)];
  if (!shortcut || !isNewTo(entries) || (previous && isStarted(previous))) return undefined;
  return isCompleted(shortcut) ? entries[0] : shortcut;
}

export function afterRecap(chapter: Chapter, course: Course): Link {
  const incident = chapter.incidents.find((incident) => !isCompleted(incident));
  if (incident === undefined) return afterChapter(chapter, course);
  return { label: messages.site_to_incidents(language()), href: incident.route };
}

function afterChapter({ number }: Chapter, course: Course): Link {
  const next = course.chapters?.[number];
  return next ? { label: messages.site_next_chapter(language()), href: next.route } : backTo(course);
}

/** Remembers a built-in entry as the place from which the course continues. */
export const markVisited = ({ id }: Entry): void => writeStored(LAST_KEY, id);

/**
 * The first unfinished entry of the main path from the one that the reader last opened, or else from the start. A
 * newcomer gets the first entry, wherever a link has led them.
 */
export function suggestion(entries: Entry[]): Entry | undefined {
  if (isNewTo(entries)) return entries[0];
  const last = entries.findIndex(({ id }) => id === readStored(LAST_KEY));
  return [...entries.slice(Math.max(0, last)), ...entries].find(
    (entry) => !isCompleted(entry) && (!entry.isOptional || entry === entries[last]),
  );
}

export function missesIn(entries: Entry[]): Miss[] {
  return entries.flatMap((lesson) => {
    const answers = loadProgress(lesson.id).answers?.filter(({ missed }) => missed) ?? [];
    return isPuzzle(lesson) ? [] : answers.map((answer) => ({ lesson, answer }));
  });
}

/** The link to the review of a course or a chapter, if it has misses. */
export function reviewLink({
  route,
  lessons,
  strings,
}: Pick<Course, "route" | "lessons" | "strings">): Link | undefined {
  const [lang, count] = [language(), missesIn(lessons).length];
  const label = count === 1 ? messages.site_review_one(lang) : messages.site_review_many(lang, { count });
  const href = below(route, "review");
  return count > 0 ? { label: new Wording(lang, strings).replacement("review", { count }) ?? label, href } : undefined;
}
