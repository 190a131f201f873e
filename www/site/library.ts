// The built-in lessons and puzzles. Lessons are precomputed if the site has their files, and otherwise come from the engine.
import * as messages from "../../web/npm/dist/locales/messages.js";
import { isIncidentName, isPuzzleName } from "../../web/npm/src/lesson/course-file.js";
import { parseFrameFile } from "../../web/npm/src/lesson/frame-file.js";
import type { Strings } from "../../web/npm/src/lesson/strings.js";
import type { FrameFile } from "../../web/npm/src/lesson/types.js";
import { assetBytes, fetchAsset, importAsset } from "./assets.js";
import {
  type BuiltInList,
  compileBuiltIn,
  fileName,
  type Layout,
  LIST_FILE,
  SOURCES_FILE,
  type Sources,
  valuesFileName,
} from "./compile.js";
import { type Module, type OnProgress, prepare } from "./module.js";
import { type Language, language } from "./preferences.js";
import { LEARN } from "./routes.js";

/** What a course lists. */
export type Entry = Lesson | Puzzle;

export interface Lesson extends Listing {
  load(lang: Language, layout: Layout, onProgress: OnProgress): Promise<FrameFile>;
  /** Downloads the values of sliders, if `load` leaves them out. */
  loadValues?(lang: Language, layout: Layout): Promise<FrameFile>;
}

export interface Puzzle extends Listing {
  source(module: Module): { name: string; text: string };
}

interface Listing {
  /** Identifies the stored progress: the id of a built-in entry, a hosted file's path, or an opened file's checksum. */
  id: string;
  /** The place of a built-in entry, such as `2.3` for a lesson or `2C` for an incident. */
  number?: string;
  /** Whether a built-in lesson is outside the main path. */
  isOptional?: boolean;
  /** The id of the built-in lesson with which a newcomer goes on. */
  shortcut?: string | undefined;
  /** Whether a built-in lesson ends with the button that opens the reader's manifests. */
  endsAtManifests?: boolean;
  /** The name of the file that the user opened. */
  file?: string | undefined;
  route: string;
  /** Opens the entry with its course on another device, if `route` does not. */
  link?: string | undefined;
  title(lang: Language): string;
  question(lang: Language): string;
  /** The language of the title and the question, if it can differ from the reader's. */
  textLanguage?(lang: Language): string;
  /** Only for a file that the user opened. A `link` of `null` means that it does not fit into one. */
  own?: { link: string | null; warnings: string[] };
}

export interface Course {
  /** The route of its list. */
  route: string;
  title(lang: Language): string;
  lessons: Entry[];
  warnings: string[];
  /** Replacements for the player's strings, from a course list. */
  strings?: Strings | undefined;
  /** Opens the user's course on another device. `null` means that its files do not fit into a link. */
  link?: string | null;
  /** Only the built-in course has chapters. */
  chapters?: Chapter[];
}

export interface Chapter {
  number: number;
  route: string;
  title(lang: Language): string;
  objectives(lang: Language): string[];
  recap(lang: Language): string[];
  /** What the incidents have in common. */
  symptom(lang: Language): string;
  /** Its lessons, with the optional ones last, or its puzzles. */
  lessons: Entry[];
  incidents: Entry[];
  capstone: Entry | undefined;
}

type Translations = Record<Language, string>;

/** A file or a chapter in the list that `web/lessons/build.rs` writes. A chapter has the fields of `content/course.yaml`. */
type Listed = BuiltInList[number] & {
  chapter: number;
  objectives?: Translations[];
  recap?: Translations[];
  symptom?: Translations;
  capstone?: string;
  deeper?: string[];
  shortcuts?: Record<string, string>;
  endsAtManifests?: string[];
};

/** With the engine in the offline cache, a download that takes longer is not worth waiting for. */
const CACHED_ENGINE_MS = 2000;

const files = new Map<string, Promise<string | undefined>>();

export const isPuzzle = (entry: Entry): entry is Puzzle => "source" in entry;

export async function builtInCourse(onProgress?: OnProgress): Promise<Course> {
  const list: Listed[] = JSON.parse(await read(LIST_FILE, (module) => module.lessonList(), onProgress));
  const files = list.filter(({ recap }) => !recap);
  const chapters = list.filter(({ recap }) => recap).map((chapter) => toChapter(chapter, files));
  const lessons = chapters.flatMap(({ lessons, incidents }) => [...lessons, ...incidents]);
  return { route: LEARN, title: messages.site_list_title, lessons, chapters, warnings: [] };
}

function toChapter({ id, chapter, title, objectives = [], recap = [], ...listed }: Listed, files: Listed[]): Chapter {
  const isOptional = ({ id }: Listed) => listed.deeper?.includes(id) ?? false;
  const entries = (areIncidents: boolean) =>
    files
      .filter((file) => file.chapter === chapter && isIncidentName(file.id) === areIncidents)
      .sort((a, b) => Number(isOptional(a)) - Number(isOptional(b)))
      .map((file, index) => ({
        ...toEntry(file, `${chapter}${areIncidents ? String.fromCharCode(65 + index) : `.${index + 1}`}`),
        isOptional: isOptional(file),
        shortcut: listed.shortcuts?.[file.id],
        endsAtManifests: listed.endsAtManifests?.includes(file.id) ?? false,
      }));
  const lessons = entries(false);
  return {
    number: chapter,
    route: `${LEARN}/${id}`,
    title: (lang) => title[lang],
    objectives: (lang) => objectives.map((line) => line[lang]),
    recap: (lang) => recap.map((line) => line[lang]),
    symptom: (lang) => listed.symptom?.[lang] ?? "",
    lessons,
    incidents: entries(true),
    capstone: lessons.find(({ id }) => id === listed.capstone),
  };
}

function toEntry({ id, title, question }: Listed, number: string): Entry {
  return {
    id,
    number,
    route: `${LEARN}/${id}`,
    title: (lang) => title[lang],
    question: (lang) => question[lang],
    ...(isPuzzleName(id)
      ? { source: (module) => ({ name: id, text: module.lessonSource(id) ?? "" }) }
      : {
          load: (lang, layout, onProgress) => loadBuiltIn(id, lang, layout, onProgress),
          loadValues: async (lang, layout) =>
            parseFrameFile(id, (await download(valuesFileName(precomputedName(id, lang, layout)))) ?? "", lang),
        }),
  };
}

export async function loadBuiltIn(id: string, lang: Language, layout: Layout, onProgress: OnProgress) {
  const compile = async (module: Module) => {
    const { sources } = await importAsset<Sources>(SOURCES_FILE);
    return compileBuiltIn(module, id, sources[id] ?? "", lang, layout);
  };
  return parseFrameFile(id, await read(precomputedName(id, lang, layout), compile, onProgress), lang);
}

/** Starts the download of a lesson, if it is precomputed. */
export function prefetch(id: string, lang: Language, layout: Layout): void {
  void download(precomputedName(id, lang, layout));
}

/** Precomputed lessons and incidents share a folder. */
const precomputedName = (id: string, lang: Language, layout: Layout) =>
  fileName(id.replace("incidents/", ""), lang, layout);

async function read(
  name: string,
  compute: (module: Module) => string | Promise<string>,
  onProgress?: OnProgress,
): Promise<string> {
  const precomputed = await download(name);
  if (precomputed !== undefined) return precomputed;
  const computed = await compute(await prepare(language(), onProgress));
  files.set(name, Promise.resolve(computed));
  return computed;
}

/** The offline cache has the engine instead of these files, so a failure is no error. */
function download(name: string): Promise<string | undefined> | undefined {
  if (!files.has(name) && assetBytes(name) !== undefined) {
    const signal = navigator.serviceWorker?.controller ? AbortSignal.timeout(CACHED_ENGINE_MS) : null;
    const text = fetchAsset(name, { priority: "high", signal }).then((response) => response.text());
    files.set(
      name,
      text.catch(() => void files.delete(name)),
    );
  }
  return files.get(name);
}
