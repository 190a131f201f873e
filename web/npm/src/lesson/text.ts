// Renders lesson text. Its content only ever becomes text nodes.
import { create, showBeside } from "../dom.js";
import type { RichText, Script } from "./types.js";

type Terms = NonNullable<Script["terms"]>;

/** A longer word may not fit a phone. */
const MAX_UNBROKEN_WORD = 32;

const STYLES = [
  ["code", "code"],
  ["emphasis", "em"],
  ["strong", "strong"],
] as const;

/** With `terms`, each mention of a glossary term is a button that shows its definition. */
export function richText({ lang, spans }: RichText, terms: Terms = []): HTMLElement {
  const element = create("span", { lang });
  for (const span of spans) {
    const term = terms[span.term ?? -1];
    let parent: Element = element;
    for (const [, tag] of STYLES.filter(([style]) => span[style])) {
      // A term splits a span, but not its background.
      const last = parent.lastChild;
      parent = last instanceof Element && last.localName === tag ? last : parent.appendChild(create(tag, {}));
    }
    parent.append(term ? mention(span.text, term) : span.code ? unbrokenWords(span.text) : span.text);
  }
  return element;
}

/** Text whose words stay on one line, so that a flag keeps its dashes. */
export function unbrokenWords(text: string): HTMLElement {
  const keep = (part: string) => /^\S+$/.test(part) && part.length <= MAX_UNBROKEN_WORD;
  const parts = text.split(/(\s+)/).map((part) => (keep(part) ? create("span", { class: "word" }, part) : part));
  return create("span", {}, ...parts);
}

/** A box with a heading and paragraphs. */
export function feedback(
  result: "right" | "wrong" | "neutral",
  heading: Node | undefined,
  ...lines: Node[]
): HTMLElement {
  const paragraphs = lines.map((line) => create("p", {}, line));
  return create(
    "div",
    { class: "feedback", "data-result": result },
    heading ? create("b", {}, heading) : "",
    ...paragraphs,
  );
}

function mention(text: string, { name, definition }: Terms[number]): HTMLElement {
  // A real button cannot wrap like text, and would let the punctuation after it start a line.
  const button = create("span", { role: "button", tabindex: "0", class: "term", "aria-expanded": "false" }, text);
  const region = create("span", { "aria-live": "polite", "aria-atomic": "true" });
  const close = () => {
    button.ariaExpanded = "false";
    region.replaceChildren();
  };
  button.addEventListener("blur", close);
  button.addEventListener("click", () => {
    if (region.firstChild) return close();
    button.ariaExpanded = "true";
    const popover = create(
      "span",
      { class: "term-definition", popover: "manual" },
      create("b", {}, name),
      " ",
      definition,
    );
    region.append(popover);
    showBeside(popover, button);
  });
  button.addEventListener("keydown", (event) => {
    if (event.key === "Enter" || event.key === " ") button.click();
    else if (event.key === "Escape" && region.firstChild) close();
    else return;
    event.preventDefault();
  });
  return create("span", {}, button, region);
}
