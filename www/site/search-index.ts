// Ranks the site's pages for a question or a pasted message. Nothing here touches the DOM.
import MiniSearch from "minisearch";
import { keyPhrases, withoutMarks } from "./known-message.js";

/** A page, a case of an article, or a section of the manual. `pages/search-entries.ts` writes them. */
export interface SearchEntry {
  kind: "lesson" | "case" | "incident" | "puzzle" | "figure" | "manual";
  /** Relative to the site's root. */
  path: string;
  title: string;
  /** Other ways in which people ask the title's question. */
  asked?: string[];
  /** The messages whose cause the summary states, with the marks that `known-message.ts` reads. */
  messages?: string[];
  summary: string;
  text?: string;
}

export interface SearchResult extends SearchEntry {
  /** The message that the query repeats, if there is one. */
  message?: string;
}

export interface Findings {
  results: SearchResult[];
  /** If this is false, the results only have some words in common with the query. */
  isMatch: boolean;
}

const MAX_RESULTS = 10;
/** A long message has a few words in common with every page. */
const MIN_SHARE_OF_BEST_SCORE = 0.2;
const MAX_RANKED_LENGTH = 2000;
/** A message can print a whole object before it gives the cause. */
const MAX_MESSAGE_LENGTH = 100_000;
const MIN_PREFIX_LENGTH = 3;
const FIELD_WEIGHTS = { title: 2, asked: 2, messages: 2, summary: 1.5, text: 1 };
const KIND_WEIGHTS = { lesson: 1, case: 1, incident: 0.6, puzzle: 0.6, figure: 0.6, manual: 0.5 };
/** A query has a match if one of this many first results is about its subject. */
const JUDGED_RESULTS = 3;
/** A passage is about a query's subject if it has more than this share of the weight of the query's terms. */
const MIN_SHARE_OF_QUERY = 0.5;
/** Up to this many terms are keywords, which can be far apart. A question needs as many to be recognised in a query. */
const FEW_TERMS = 3;
/** The segmenter splits equal Chinese phrases differently, so the lack of a Chinese term says less. */
const CHINESE_WEIGHT = 0.5;
const SENTENCE_END = /[.?!]\s|[。？！]/;
const STOP_WORDS = new Set(
  "a an and are as at be but by can do does for from how i in is it its my of on or that the this to vs was what when which who why with 的 了 是 吗 我".split(
    " ",
  ),
);

const segmenter = new Intl.Segmenter("zh", { granularity: "word" });

/** Chinese has no spaces between its words. */
const words = (text: string): string[] =>
  (text.match(/\p{Script=Han}+|[a-z\d]+/giu) ?? []).flatMap((run) =>
    /^\w/.test(run) ? run : [...segmenter.segment(run)].map(({ segment }) => segment),
  );

/** Gives "evicts", "evicted" and "eviction" one term. */
function term(word: string): string | null {
  const lower = word.toLowerCase();
  return STOP_WORDS.has(lower) || /^\d{1,2}$/.test(word) ? null : lower.replace(/(?<=...)(ing|ions?|ed|es|s|e)$/, "");
}

const termsOf = (text: string): string[] => words(text).flatMap((word) => term(word) ?? []);

/** One phrase is part of another if its text is. */
const phraseOf = (text: string): string => ` ${termsOf(text).join(" ")} `;

export class SearchIndex {
  readonly #entries: SearchEntry[];
  readonly #index = new MiniSearch({ fields: Object.keys(FIELD_WEIGHTS), tokenize: words, processTerm: term });

  constructor(entries: SearchEntry[]) {
    this.#entries = entries;
    this.#index.addAll(
      entries.map((entry, id) => ({
        ...entry,
        id,
        asked: entry.asked?.join(" "),
        messages: entry.messages?.join(" "),
      })),
    );
  }

  find(query: string): Findings {
    const wanted = words(query.slice(0, MAX_RANKED_LENGTH));
    const ranked = this.#rank(wanted);
    // A case whose message the query repeats is its answer, whatever other words the query has.
    const quoted = this.#withMessageIn(query.slice(0, MAX_MESSAGE_LENGTH));
    const others = ranked.filter(({ path }) => !quoted.some((entry) => entry.path === path));
    const weights = this.#weigh(wanted);
    return {
      results: [...quoted, ...others].slice(0, MAX_RESULTS),
      isMatch: quoted.length > 0 || ranked.slice(0, JUDGED_RESULTS).some((entry) => isAbout(entry, weights)),
    };
  }

  /** A page of the manual appears only with its best section. */
  #rank(wanted: string[]): SearchEntry[] {
    const entryOf = (id: number) => this.#entries[id] as SearchEntry;
    const results = this.#index.search([...new Set(wanted)].join(" "), {
      boost: FIELD_WEIGHTS,
      boostDocument: (id) => KIND_WEIGHTS[entryOf(id).kind],
      // The last word may be unfinished.
      prefix: (word, index, terms) => index === terms.length - 1 && word.length >= MIN_PREFIX_LENGTH,
    });
    const pages = new Map<string, SearchEntry>();
    const minScore = (results[0]?.score ?? 0) * MIN_SHARE_OF_BEST_SCORE;
    for (const entry of results.filter(({ score }) => score >= minScore).map(({ id }) => entryOf(id))) {
      const page = entry.path.replace(/\.html#.*/, ".html");
      if (!pages.has(page)) pages.set(page, entry);
    }
    return [...pages.values()];
  }

  /** A message that is only similar has another cause. If the query repeats several, the most specific ones count. */
  #withMessageIn(query: string): SearchResult[] {
    const text = phraseOf(query);
    const matches = this.#entries.flatMap((entry) =>
      (entry.messages ?? []).flatMap((message) => {
        const phrases = keyPhrases(message).map(phraseOf);
        if (!phrases.every((phrase) => text.includes(phrase))) return [];
        return { result: { ...entry, message: withoutMarks(message) }, length: phrases.join("").length };
      }),
    );
    const longest = Math.max(...matches.map(({ length }) => length));
    return matches.filter(({ length }) => length === longest).map(({ result }) => result);
  }

  /** The weight of each term of a query. The fewer entries have a term, the more it says about the query's subject. */
  #weigh(wanted: string[]): Map<string, number> {
    const weights = new Map<string, number>();
    for (const word of new Set(wanted)) {
      const prefix = word === wanted.at(-1) && word.length >= MIN_PREFIX_LENGTH;
      const [own, hits] = [term(word), this.#index.search(word, { prefix })];
      // A short word that no entry has is unfinished, or a fragment of a Chinese one.
      if (own === null || (hits.length === 0 && word.length < MIN_PREFIX_LENGTH)) continue;
      const isFinished = hits.length === 0 || hits.some(({ terms }) => terms.includes(own));
      const finished = isFinished ? own : (hits[0]?.terms[0] ?? own);
      const rarity = Math.log(1 + this.#entries.length / Math.max(hits.length, 1));
      weights.set(finished, /^\w/.test(word) ? rarity : CHINESE_WEIGHT * rarity);
    }
    return weights;
  }
}

/** Whether an entry is about the query's subject. A long page has most words somewhere, so they must be together. */
function isAbout({ title, asked = [], messages = [], summary, text = "" }: SearchEntry, weights: Map<string, number>) {
  const total = [...weights.values()].reduce((sum, weight) => sum + weight, 0);
  const shareIn = (...texts: string[]) =>
    [...new Set(texts.flatMap(termsOf))].reduce((sum, one) => sum + (weights.get(one) ?? 0), 0) / total;
  const isAskedByQuery = (question: string) => {
    const terms = new Set(termsOf(question));
    return terms.size >= FEW_TERMS && [...terms].every((one) => weights.has(one));
  };
  const hasEveryKeyword = () => {
    const terms = new Set([title, ...asked, ...messages, summary, text].flatMap(termsOf));
    return [...weights.keys()].every((one) => terms.has(one));
  };
  return (
    [title, ...asked].some(isAskedByQuery) ||
    (weights.size <= FEW_TERMS && hasEveryKeyword()) ||
    shareIn(title, ...asked, summary) > MIN_SHARE_OF_QUERY ||
    text.split(SENTENCE_END).some((sentence) => shareIn(title, sentence) > MIN_SHARE_OF_QUERY)
  );
}
