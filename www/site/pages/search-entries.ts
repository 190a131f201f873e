// What the search covers: the articles and their cases, the incidents, the puzzles, the gallery and the manual.
import { readFileSync } from "node:fs";
import { GALLERY as GALLERY_ROUTE, PUZZLES as PUZZLES_ROUTE } from "../routes.js";
import type { SearchEntry } from "../search-index.js";
import { MANUAL, pagePath } from "../site-map.js";
import { articleFile, type Case } from "./article-file.js";
import { GALLERY, PUZZLES, plainText, type Source } from "./content.js";

const SUMMARY_LENGTH = 160;
const ENTITIES: Record<string, string> = { amp: "&", lt: "<", gt: ">", quot: '"' };

const textOf = (markup: string): string =>
  markup
    .replace(/<\/?(code|em|strong|a|kbd)\b[^>]*>/g, "")
    .replace(/<[^>]*>/g, " ")
    .replace(/&(#?\w+);/g, (_, name) => ENTITIES[name] ?? String.fromCodePoint(Number(`0${name.slice(1)}`) || 32))
    .replace(/\s+/g, " ")
    .trim();

const shortened = (text: string) => (text.length > SUMMARY_LENGTH ? `${text.slice(0, SUMMARY_LENGTH)}…` : text);

/** One entry for the article's own question, and one for each of its cases. `markup` is the article's content. */
export function articleEntries(source: Source, lang: string, markup: string): SearchEntry[] {
  const [{ answer, asked, cases }, path] = [articleFile(source), pagePath(source.id, lang)];
  // The related pages and the incident are not the article's subject.
  const text = textOf(/<article>(.*)<h2 id="related"/s.exec(markup)?.[1] ?? "");
  const page = plainText(source.question, lang);
  const inLanguage = (asked: Case["asked"]) => asked?.[lang === "en" ? "en" : "zh"] ?? [];
  return [
    {
      kind: "lesson",
      path,
      title: page,
      asked: inLanguage(asked),
      summary: plainText(answer, lang),
      text: `${plainText(source.title, lang)} ${text}`,
    },
    ...cases.map(
      ({ id, question, asked, messages, answer }): SearchEntry => ({
        kind: "case",
        path: `${path}#case-${id}`,
        title: plainText(question, lang),
        asked: inLanguage(asked),
        messages: messages ?? [],
        summary: plainText(answer, lang),
      }),
    ),
  ];
}

/** An incident's solution is not how people describe it, and its output is no message with a stated cause. */
export const incidentEntry = ({ id, question, title, page }: Source, lang: string, task: string): SearchEntry => ({
  kind: "incident",
  path: pagePath(id, lang),
  title: plainText(question, lang),
  summary: shortened(task),
  text: [plainText(title, lang), task, ...(page.seen ?? [])].join(" "),
});

export const puzzleEntries = (lang: string): SearchEntry[] =>
  PUZZLES.map(({ id, title, question, story }) => ({
    kind: "puzzle",
    path: `${PUZZLES_ROUTE}/${id}`,
    title: plainText(question, lang),
    summary: shortened(plainText(story, lang)),
    text: `${id} ${plainText(title, lang)} ${plainText(story, lang)}`,
  }));

export const galleryEntries = (lang: string): SearchEntry[] =>
  GALLERY.map(({ id, title, steps }) => {
    const text = steps.map(({ say }) => plainText(say, lang)).join(" ");
    return {
      kind: "figure",
      path: `${GALLERY_ROUTE}/${id}`,
      title: plainText(title, lang),
      summary: shortened(text),
      text,
    };
  });

/** Whether a page of the manual is the last entry of its contents, or is below that entry. */
export function isForContributors(file: string): boolean {
  const contributing = readFileSync("docs/SUMMARY.md", "utf8").split("[For contributors]")[1] ?? "";
  return file === "contributing.html" || contributing.includes(`(${file.replace(/html$/, "md")})`);
}

/** One entry for each section of a page of the manual. */
export function manualEntries(file: string, markup: string): SearchEntry[] {
  const sections = (/<main>(.*)<\/main>/s.exec(markup)?.[1] ?? "").split(/(?=<h[12] id=)/).slice(1);
  const parts = sections.map((section) => /^<h. id="([^"]*)">(.*?)<\/h.>(.*)/s.exec(section) ?? []);
  const page = textOf(parts[0]?.[2] ?? "");
  return parts.map(([, id, heading = "", body = ""], index) => {
    const [title, text] = [index > 0 ? `${page} › ${textOf(heading)}` : page, textOf(body)];
    return { kind: "manual", path: `${MANUAL}${file}#${id}`, title, summary: shortened(text), text };
  });
}
