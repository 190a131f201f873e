// Lessons, puzzles and courses from the user's files and links. They are kept only in memory.
import * as messages from "../../dist/locales/messages.js";
import { isCourseFile, parseCourseFile } from "../lesson/course-file.js";
import { parseFrameFile } from "../lesson/frame-file.js";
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
import type { OpenedFile } from "./workbench.js";

const MAX_LESSONS = 100;

type TextFile = Pick<OpenedFile, "name" | "text">;
type Problem = { message: string; line?: number };

/** The text of the lesson in a link, and the module that can read it. The text is missing if the link is damaged. */
export async function unpackLink(route: string, onProgress: OnProgress): Promise<[Module, string | undefined]> {
  const text = (await prepare(language(), onProgress)).unpackLesson(route.slice(LESSON_FILE.length + 1));
  return [await prepareFor(text === undefined ? [] : [text], language()), text];
}

/** One lesson or puzzle, or a course if there are several or a list. Throws an error for people if a file is invalid. */
export async function readFiles(module: Module, files: OpenedFile[], layout: Layout): Promise<Entry | Course> {
  const lang = language();
  const lists = files.filter(({ text }) => isCourseFile(text));
  if (lists.length > 1) throw new Error(messages.site_several_lists(lang, { names: namesOf(lists) }));
  const [listFile] = lists;
  const list = listFile && parseCourseFile(listFile.name, listFile.text, lang);
  const inOrder = files.filter(({ isLesson }) => isLesson).map(({ name }) => name);
  const names = list?.lessons ?? inOrder.sort(new Intl.Collator("en", { numeric: true }).compare);
  if (names.length > MAX_LESSONS) throw new Error(messages.site_too_many_lessons(lang, { limit: MAX_LESSONS }));

  const unused = new Set(files.filter((file) => file !== listFile));
  const isSingle = list === undefined && names.length === 1;
  const lessons: Entry[] = [];
  for (const [index, name] of names.entries()) {
    const route = isSingle ? LESSON_FILE : `${COURSE}/${index + 1}`;
    const file = findFile(files, name);
    if (file) unused.delete(file);
    const lesson = file
      ? readEntry(module, file, route, layout)
      : (await builtInCourse()).lessons.find(({ id }) => id === name);
    if (lesson === undefined) throw new Error(messages.site_file_missing(lang, { name }));
    lessons.push({ ...lesson, route });
    // Each lesson takes a simulation, so let the page respond in between.
    await new Promise((resume) => setTimeout(resume));
  }
  const warnings = unused.size > 0 ? [messages.site_files_unused(lang, { names: namesOf([...unused]) })] : [];
  if (isSingle && lessons[0]) {
    lessons[0].own?.warnings.push(...warnings);
    return lessons[0];
  }
  const title = (lang: Language) => list?.title ?? messages.site_course_title(lang);
  return { route: COURSE, title, lessons, warnings, strings: list?.strings };
}

/** Reads a puzzle, a lesson or a lesson's frame file. Throws an error for people if it is invalid. */
export function readEntry(module: Module, file: TextFile, route: string, layout: Layout): Entry {
  return module.isPuzzle(file.text) ? readPuzzle(module, file, route) : readLesson(module, file, route, layout);
}

function readPuzzle(module: Module, { name, text }: TextFile, route: string): Puzzle {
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
    own: { link: module.packLesson(text) ?? null, warnings: [] },
  };
}

function readLesson(module: Module, { name, text }: TextFile, route: string, layout: Layout): Lesson {
  const precomputed = /^\s*\{/.test(text) && text.includes('"kubeloupeFigure"');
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
    own: { link: module.packLesson(source) ?? null, warnings: warnings ?? [] },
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

/** Chosen files have no folder in their names, and those of a dropped folder have more than a list gives. */
function findFile(files: OpenedFile[], name: string): OpenedFile | undefined {
  const path = name.replace(/^(\.\.?\/)+/, "");
  return (
    files.find((file) => file.name === name) ??
    files.find((file) => `/${file.name}`.endsWith(`/${path}`)) ??
    files.find((file) => path.endsWith(`/${file.name}`))
  );
}

const namesOf = (files: OpenedFile[]) => files.map(({ name }) => name).join(", ");
