// Lessons, puzzles and courses from the user's files and links. They are kept only in memory.
import * as messages from "../../dist/locales/messages.js";
import { parseFrameFile } from "../lesson/frame-file.js";
import { arrangeFiles, type OpenedFile } from "../lesson/opened-files.js";
import { fileId } from "../lesson/progress.js";
import { plain } from "../lesson/script.js";
import type { FrameFile } from "../lesson/types.js";
import { readLevel } from "../puzzle-host.js";
import type { Level } from "../puzzle-types.js";
import { draw, type Layout } from "./compile.js";
import { isCrash } from "./crash.js";
import { builtInCourse, type Course, type Entry, type Lesson, type Puzzle } from "./library.js";
import { type Module, type OnProgress, prepare, prepareFor } from "./module.js";
import { type Language, language } from "./preferences.js";
import { COURSE, LESSON_FILE } from "./routes.js";

type Problem = { message: string; line?: number };

/** The text of the lesson in a link, and the module that can read it. The text is missing if the link is damaged. */
export async function unpackLink(route: string, onProgress: OnProgress): Promise<[Module, string | undefined]> {
  const text = (await prepare(language(), onProgress)).unpackLesson(route.slice(LESSON_FILE.length + 1));
  return [await prepareFor(text === undefined ? [] : [text], language()), text];
}

/** One lesson or puzzle, or a course if there are several or a list. Throws an error for people if a file is invalid. */
export async function readFiles(module: Module, files: OpenedFile[], layout: Layout): Promise<Entry | Course> {
  const lang = language();
  const { list, entries, warnings } = arrangeFiles(files, lang);
  const isSingle = list === undefined && entries.length === 1;
  const lessons: Entry[] = [];
  for (const [index, { name, file }] of entries.entries()) {
    const route = isSingle ? LESSON_FILE : `${COURSE}/${index + 1}`;
    const lesson = file
      ? readEntry(module, file, route, layout)
      : (await builtInCourse()).lessons.find(({ id }) => id === name);
    if (lesson === undefined) throw new Error(messages.site_file_missing(lang, { name }));
    lessons.push({ ...lesson, route });
    // Each lesson takes a simulation, so let the page respond in between.
    await new Promise((resume) => setTimeout(resume));
  }
  if (isSingle && lessons[0]) {
    lessons[0].own?.warnings.push(...warnings);
    return lessons[0];
  }
  const title = (lang: Language) => list?.title ?? messages.site_course_title(lang);
  return { route: COURSE, title, lessons, warnings, strings: list?.strings };
}

/** Reads a puzzle, a lesson or a lesson's frame file. Throws an error for people if it is invalid. */
export function readEntry(module: Module, file: OpenedFile, route: string, layout: Layout): Entry {
  return file.format === "puzzle" ? readPuzzle(module, file, route) : readLesson(module, file, route, layout);
}

function readPuzzle(module: Module, { name, text }: OpenedFile, route: string): Puzzle {
  const levels = new Map<Language, Level>();
  const level = (lang: Language): Level => {
    const level = levels.get(lang) ?? readLevel({ engine: module, source: { name, text }, lang });
    levels.set(lang, level);
    return level;
  };
  // An invalid file fails here, before it replaces what is open.
  level(language());
  return {
    id: fileId(text),
    file: name,
    route,
    title: (lang) => plain(level(lang).title) || name,
    question: (lang) => plain(level(lang).question ?? undefined),
    textLanguage: (lang) => level(lang).title.lang,
    source: () => ({ name, text }),
    own: { link: module.packLesson(LESSON_FILE, text) ?? null, warnings: [] },
  };
}

function readLesson(module: Module, { name, text, format }: OpenedFile, route: string, layout: Layout): Lesson {
  const precomputed = format === "frames";
  const files = new Map<string, FrameFile>();
  let warnings: string[] | undefined;
  const compile = (lang: Language, layout: Layout) => {
    const figure = new module.FigureHandle(name, text, "", lang, () => {
      throw new Error(messages.site_lesson_with_files(lang));
    });
    try {
      warnings ??= warningsOf(figure);
      return draw(figure, layout);
    } finally {
      figure.free();
    }
  };
  const fileIn = (lang: Language, layout: Layout) => {
    const key = precomputed ? "" : `${lang} ${layout}`;
    const file = files.get(key) ?? parseFrameFile(name, precomputed ? text : compile(lang, layout), lang);
    files.set(key, file);
    return file;
  };
  const first = fileIn(language(), layout);
  const script = (lang: Language) => (files.get(`${lang} ${layout}`) ?? first).lesson;
  const source = precomputed ? first.source.text : text;
  return {
    id: fileId(source),
    file: name,
    route,
    title: (lang) => plain(script(lang)?.title) || first.title || name,
    question: (lang) => plain(script(lang)?.question),
    textLanguage: (lang) => script(lang)?.lang ?? first.lang,
    load: async (lang, layout, onProgress) => {
      await prepare(lang, onProgress);
      return fileIn(lang, layout);
    },
    own: { link: module.packLesson(LESSON_FILE, source) ?? null, warnings: warnings ?? [] },
  };
}

/** A failed `expect` is only a warning here, because the lesson can still be played. */
function warningsOf(figure: InstanceType<Module["FigureHandle"]>): string[] {
  let problems: Problem[];
  try {
    problems = JSON.parse(figure.warnings());
  } catch (error) {
    if (isCrash(error)) throw error;
    problems = (error as { cause: { problems: Problem[] } }).cause.problems;
  }
  return problems.map(({ message, line }) => (line ? messages.site_at_line(language(), { line, message }) : message));
}
