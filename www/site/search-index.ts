// Ranks the site's pages for a question or a pasted message. Nothing here touches the DOM.
import MiniSearch from "minisearch";

/** A page, a case of an article, or a section of the manual. `pages/search-entries.ts` writes them. */
export interface SearchEntry {
  kind: "lesson" | "case" | "incident" | "puzzle" | "figure" | "manual";
  /** Relative to the site's root. */
  path: string;
  title: string;
  /** Other ways in which people ask the title's question. */
  asked?: string[];
  /** The messages whose cause the summary states. */
  messages?: string[];
  summary: string;
  text?: string;
}

export interface SearchResult extends SearchEntry {
  /** The message that the query repeats, if there is one. */
  message: string | undefined;
}

const MAX_RESULTS = 10;
/** A long message has a few words in common with every page. */
const MIN_SHARE_OF_BEST_SCORE = 0.2;
const MAX_QUERY_LENGTH = 2000;
const FIELD_WEIGHTS = { title: 2, asked: 2, messages: 2, summary: 1.5, text: 1 };
const KIND_WEIGHTS = { lesson: 1, case: 1, incident: 0.6, puzzle: 0.6, figure: 0.6, manual: 0.5 };
/** A query repeats a message if they have this share of the shorter one's words in common. */
const MIN_SHARE_OF_MESSAGE = 0.7;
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

  /** A page of the manual appears only with its best section. */
  find(query: string): SearchResult[] {
    const wanted = words(query.slice(0, MAX_QUERY_LENGTH));
    const entryOf = (id: number) => this.#entries[id] as SearchEntry;
    const results = this.#index.search([...new Set(wanted)].join(" "), {
      boost: FIELD_WEIGHTS,
      boostDocument: (id) => KIND_WEIGHTS[entryOf(id).kind],
      // The last word may be unfinished.
      prefix: (word, index, terms) => index === terms.length - 1 && word.length > 2,
    });
    const pages = new Map<string, SearchEntry>();
    const minScore = (results[0]?.score ?? 0) * MIN_SHARE_OF_BEST_SCORE;
    for (const entry of results.filter(({ score }) => score >= minScore).map(({ id }) => entryOf(id))) {
      const page = entry.path.replace(/\.html#.*/, ".html");
      if (!pages.has(page)) pages.set(page, entry);
    }
    const terms = termsOf(wanted);
    // The entry whose message the query repeats most fully is its answer, whatever other words the query has.
    // A message that is only similar has another cause, so it is not shown.
    const matches = [...pages.values()].map((entry) => ({ entry, match: matchingMessage(entry, terms) }));
    const mostShared = Math.max(1, ...matches.map(({ match }) => match?.shared ?? 0));
    return matches
      .map(({ entry, match }) => ({ ...entry, message: match?.shared === mostShared ? match.message : undefined }))
      .sort((a, b) => Number(a.message === undefined) - Number(b.message === undefined))
      .slice(0, MAX_RESULTS);
  }
}

const termsOf = (words: string[]): Set<string> => new Set(words.flatMap((word) => term(word) ?? []));

/** The message of an entry that a query repeats, if there is one. A few common words do not repeat a long message. */
function matchingMessage({ messages = [] }: SearchEntry, wanted: Set<string>) {
  const matches = messages.map((message) => {
    const own = termsOf(words(message.replace(/"[^"\s]*"/g, " ")));
    const shared = [...own].filter((one) => wanted.has(one)).length;
    const needed = Math.max(Math.min(own.size, 3), MIN_SHARE_OF_MESSAGE * Math.min(own.size, wanted.size));
    // Of two messages with as many shared words, the one with fewer other words matches better.
    return { message, shared: shared + shared / (own.size + 1), isRepeated: shared >= needed };
  });
  return matches.filter(({ isRepeated }) => isRepeated).sort((a, b) => b.shared - a.shared)[0];
}
