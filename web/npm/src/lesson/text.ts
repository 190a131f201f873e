// Renders lesson text. Its content only ever becomes text nodes.
import { create, showBeside } from "../element/dom.js";
import type { RichText, Script } from "./types.js";

type Terms = NonNullable<Script["terms"]>;

const STYLES = [
  ["code", "code"],
  ["emphasis", "em"],
  ["strong", "strong"],
] as const;

/** With `terms`, each mention of a glossary term is a button that shows its definition. */
export function richText({ lang, spans }: RichText, terms: Terms = []): HTMLElement {
  const nodes = spans.map((span) => {
    const term = terms[span.term ?? -1];
    const content = term ? mention(span.text, term) : span.code ? unbrokenWords(span.text) : span.text;
    return STYLES.reduce<Node | string>(
      (inner, [style, tag]) => (span[style] ? create(tag, {}, inner) : inner),
      content,
    );
  });
  return create("span", { lang }, ...nodes);
}

/** Text that wraps only at spaces, so that a flag keeps its dashes. */
export function unbrokenWords(text: string): HTMLElement {
  const parts = text.split(/(\s+)/).map((part, index) => (index % 2 ? part : create("span", { class: "word" }, part)));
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
  const button = create("button", { type: "button", class: "term", "aria-expanded": "false" }, text);
  const region = create("span", { "aria-live": "polite", "aria-atomic": "true" });
  const close = () => {
    button.ariaExpanded = "false";
    region.replaceChildren();
  };
  button.addEventListener("blur", close);
  button.addEventListener("click", () => {
    if (region.firstChild) return close();
    // Safari does not focus a button on click, and losing the focus closes the definition.
    button.focus();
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
    if (event.key !== "Escape" || !region.firstChild) return;
    event.preventDefault();
    close();
  });
  return create("span", {}, button, region);
}
