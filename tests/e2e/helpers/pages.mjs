// The lessons and incidents that have a page, and what it must say.
import { CHAPTERS } from "./course.mjs";
import { plain } from "./lesson.mjs";

/** The public address for which the tested site is built. */
export const SITE_URL = "https://example.com/kubeloupe/";

export const LESSONS = CHAPTERS.slice(0, -1).flatMap(({ lessons }) => lessons);
export const INCIDENTS = CHAPTERS.flatMap(({ incidents }) => incidents);

/** The path of the English page. */
export const pathOf = ({ id }) => `${id.includes("/") ? "" : "learn/"}${id}/`;

/** The texts that a page has without scripts. `lang` is `en` or `zh`. */
export function textsOf({ page: { answer, seen, check }, steps, challenge }, lang) {
  const captions = steps?.flatMap(({ say, ask, heading = [] }) => [say ?? ask, heading].flat());
  const texts = captions ? [answer, ...captions, ...Object.values(check)] : [challenge.task];
  return [...texts.map((one) => one[lang]), ...seen].map(plain);
}
