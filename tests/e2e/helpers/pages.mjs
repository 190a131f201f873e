// The lessons and incidents that have a page, and what it must say.
import { CHAPTERS, read } from "./course.mjs";
import { plain } from "./lesson.mjs";

/** The public address for which the tested site is built. */
export const SITE_URL = "https://example.com/kubeloupe/";

export const LESSONS = CHAPTERS.slice(0, -1).flatMap(({ lessons }) => lessons);
export const INCIDENTS = CHAPTERS.flatMap(({ incidents }) => incidents);

/** The path of the English page. */
export const pathOf = ({ id }) => `${id.includes("/") ? "" : "learn/"}${id}/`;

/** What a lesson's article adds to its steps. */
export const articleOf = ({ id }) => read(`pages/${id}.yaml`);

/** The commands that an article recommends. */
export const commandsOf = ({ check, fixes }) => [check.command, ...fixes.flatMap(({ commands = [] }) => commands)];

/** A link in an article. The groups are its text and its target. */
export const LINK = /\[([^\]]+)\]\(([^)]+)\)/g;

/** The texts that a page has without scripts. `lang` is `en` or `zh`. */
export function textsOf(entry, lang) {
  if (!entry.steps) return [entry.challenge.task[lang], ...entry.page.seen].map(plain);
  const article = articleOf(entry);
  const { answer, check, cases, fixes, steps = {}, sections = [] } = article;
  const texts = [
    answer,
    check.say,
    ...cases.flatMap(({ question, answer }) => [question, answer]),
    ...fixes.flatMap(({ title, say, risk }) => [title, say, risk]),
    ...entry.steps.flatMap(({ heading, say }, index) => [heading, index + 1 in steps ? steps[index + 1] : say]),
    ...sections.flatMap(({ heading, say }) => [heading, ...say]),
  ];
  const messages = cases.flatMap(({ messages = [] }) => messages.map((one) => one.replace(/[«»]/g, "")));
  const shown = texts.filter(Boolean).map((one) => one[lang].replace(LINK, "$1"));
  return [...shown, ...messages, ...commandsOf(article)].map(plain);
}
