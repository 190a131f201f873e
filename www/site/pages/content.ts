// Reads the fields of `content` that only pages have. All other text comes from the compiled lessons.
import { readdirSync, readFileSync } from "node:fs";
import { parse } from "yaml";
import type { CardPicture } from "./card-picture.js";

export type Translations = Record<"en" | "zh", string>;

export interface Source {
  /** An incident's starts with `incidents/`. */
  id: string;
  chapter: number;
  title: Translations;
  question: Translations;
  /** An incident's command, and lines of its output. */
  page: { seen?: string[] };
  steps?: { heading?: Translations; pictureOf?: number }[];
  challenge?: { why?: Translations };
}

export const read = (path: string) =>
  parse(readFileSync(`content/${path}`, "utf8"), { merge: true, maxAliasCount: -1 });

const files = (folder: string) =>
  readdirSync(`content/${folder}`)
    .filter((name) => name.endsWith(".yaml"))
    .sort()
    .map((name) => ({ name, id: name.replace(/^\d+-|\.yaml$/g, ""), file: read(`${folder}/${name}`) }));

const sources = (folder: string, prefix: string): Source[] =>
  files(folder).map(({ name, id, file }) => ({
    page: {},
    ...file.lesson,
    id: prefix + id,
    chapter: Number(name[0]),
  }));

export const CHAPTERS: {
  title: Translations;
  symptom?: Translations;
  deeper?: string[];
  pictures?: Record<string, CardPicture>;
}[] = read("course.yaml");
export const LESSONS = sources("lessons", "");
export const INCIDENTS = sources("incidents", "incidents/");

export const GALLERY: { id: string; title: Translations; steps: { say?: Translations }[] }[] = files("gallery").map(
  ({ id, file }) => ({ id, ...file, ...file.lesson }),
);

export const PUZZLES: { id: string; title: Translations; question: Translations; story?: Translations }[] = files(
  "puzzles",
).map(({ id, file }) => ({ id, ...file.puzzle }));

export function find(id: string | undefined): Source {
  const source = [...LESSONS, ...INCIDENTS].find((source) => source.id === id);
  if (source === undefined) throw new Error(`content: a page links to "${id}", which is no lesson or incident`);
  return source;
}

export const translate = (text: Translations | undefined, lang: string): string =>
  text?.[lang === "en" ? "en" : "zh"].trim() ?? "";

/** Without Markdown. */
export const plainText = (text: Translations | undefined, lang: string): string =>
  translate(text, lang)
    .replace(/\[([^\]]+)\]\([^)]+\)/g, "$1")
    .replace(/[`*]/g, "");
