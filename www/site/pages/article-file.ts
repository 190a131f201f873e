// Reads and checks the files in `content/pages`, which have what an article adds to its lesson.
import { GALLERY, INCIDENTS, LESSONS, read, type Source, type Translations } from "./content.js";

/** One symptom, with its own answer. It leads to one of a fix, a section, a step and another page. */
export interface Case {
  id: string;
  question: Translations;
  /** Other ways in which people ask. Only the search reads them. */
  asked?: Partial<Record<keyof Translations, string[]>>;
  /** The exact messages that have this cause, with the marks that `known-message.ts` reads. */
  messages?: string[];
  answer: Translations;
  fix?: string;
  section?: string;
  step?: number;
  page?: string;
}

export interface Fix {
  id: string;
  title: Translations;
  say: Translations;
  commands?: string[];
  manifest?: string;
  risk: Translations;
}

export interface ArticleFile {
  /** Other ways in which people ask the title's question. */
  asked?: Case["asked"];
  answer: Translations;
  /** The number of the step whose picture is on the first screen. */
  figure: number;
  check: { say: Translations; command: string };
  cases: Case[];
  /** The safest comes first. */
  fixes: Fix[];
  /** Replaces the text of steps, by their numbers. `null` leaves a text out. */
  steps?: Record<number, Translations | null>;
  sections?: { id: string; heading: Translations; say: Translations[]; manifest?: string }[];
  related: string[];
  gallery: string[];
  incident: string;
}

const files = new Map<string, ArticleFile>();

/** Throws an error that names the file if one of its references is wrong. */
export function articleFile({ id, steps = [] }: Source): ArticleFile {
  const known = files.get(id);
  if (known) return known;
  const file: ArticleFile = read(`pages/${id}.yaml`);
  const { cases, fixes, sections = [] } = file;
  const check = (field: string, values: unknown[], allowed: unknown[]) => {
    const wrong = values.find((value) => value !== undefined && !allowed.includes(value));
    if (wrong !== undefined)
      throw new Error(`content/pages/${id}.yaml: \`${field}\` has "${wrong}". Use one of: ${allowed.join(", ")}.`);
  };
  const ids = (list: { id: string }[]) => list.map(({ id }) => id.replace("incidents/", ""));
  const numbers = steps.map((_, index) => index + 1);
  const targets = { fix: ids(fixes), section: ids(sections), step: numbers, page: ids(LESSONS) };
  for (const [field, allowed] of Object.entries(targets)) {
    check(
      `cases.${field}`,
      cases.map((one) => one[field as keyof typeof targets]),
      allowed,
    );
  }
  check("figure", [file.figure], numbers);
  check("steps", Object.keys(file.steps ?? {}).map(Number), numbers);
  check("related", file.related, ids(LESSONS));
  check("gallery", file.gallery, ids(GALLERY));
  check("incident", [file.incident], ids(INCIDENTS));
  files.set(id, file);
  return file;
}
