// The search dialog. It downloads the whole index, so a query never leaves the page.
import * as messages from "../../web/npm/dist/locales/messages.js";
import { create } from "../../web/npm/src/dom.js";
import { SearchIndex, type SearchResult } from "./search-index.js";

const KIND_LABELS = {
  lesson: messages.search_lesson,
  case: messages.search_case,
  incident: messages.search_incident,
  puzzle: messages.search_puzzle,
  figure: messages.search_figure,
  manual: messages.site_manual,
};

const indexes = new Map<string, Promise<SearchIndex>>();

function loadIndex({ href }: URL): Promise<SearchIndex> {
  const index = indexes.get(href) ?? fetch(href).then(async (response) => new SearchIndex(await response.json()));
  indexes.set(href, index);
  index.catch(() => indexes.delete(href));
  return index;
}

/** Each language's index is in a folder directly below the site's root. */
export function showSearch(indexUrls: Record<"en" | "zh", URL>, lang: string): void {
  const label = messages.search_label(lang);
  const input = create("input", { type: "search", placeholder: label, "aria-label": label, spellcheck: "false" });
  const [status, list] = [create("p", { role: "status" }, messages.search_about(lang)), create("ol", {})];
  const close = create("button", { type: "button" }, messages.app_close(lang));
  const showSimilar = create("button", { type: "button", class: "similar", hidden: "" }, messages.search_similar(lang));
  const dialog = create("dialog", { class: "search", "aria-label": label }, input, close, status, showSimilar, list);
  let similar: SearchResult[] = [];
  const item = ({ message, ...entry }: SearchResult) => {
    const link = create(
      "a",
      { href: new URL(`../${entry.path}`, indexUrls.en).href },
      create("small", {}, KIND_LABELS[entry.kind](lang)),
      create("b", {}, entry.title),
      message ? create("code", {}, message) : "",
      create("span", {}, entry.summary),
    );
    return create("li", {}, link);
  };
  const update = async () => {
    try {
      const query = input.value.trim();
      const index = await loadIndex(indexUrls[lang === "en" && !/\p{Script=Han}/u.test(query) ? "en" : "zh"]);
      if (query !== input.value.trim()) return;
      const { results, isMatch } = index.find(query);
      similar = isMatch ? [] : results;
      showSimilar.hidden = similar.length === 0;
      list.replaceChildren(...(isMatch ? results : []).map(item));
      const result = isMatch ? messages.search_count(lang, { count: results.length }) : messages.search_nothing(lang);
      status.textContent = query ? result : messages.search_about(lang);
    } catch {
      status.textContent = messages.search_failed(lang);
    }
  };
  input.addEventListener("input", update);
  showSimilar.addEventListener("click", () => {
    list.replaceChildren(...similar.map(item));
    status.textContent = messages.search_only_similar(lang);
    list.querySelector("a")?.focus();
    showSimilar.hidden = true;
  });
  dialog.addEventListener("keydown", (event) => {
    // The page's shortcuts do not apply in the dialog.
    event.stopPropagation();
    const stops: HTMLElement[] = [input, ...(showSimilar.hidden ? list.querySelectorAll("a") : [showSimilar])];
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (event.isComposing) return;
    if (step) stops[stops.indexOf(event.target as HTMLElement) + step]?.focus();
    else if (event.key === "Enter" && event.target === input) stops[1]?.click();
    else if (event.key === "Escape") dialog.close();
    else return;
    event.preventDefault();
  });
  dialog.addEventListener("click", ({ target }) => {
    if (target === dialog || target === close || (target as Element).closest("a")) dialog.close();
  });
  dialog.addEventListener("close", () => dialog.remove());
  document.body.append(dialog);
  dialog.showModal();
  void update();
}
