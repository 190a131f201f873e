// A lesson's text as HTML.
import MarkdownIt from "markdown-it";
import type { RichText } from "../../../web/npm/src/lesson/types.js";
import { Html, html } from "../html.js";
import { pagePath } from "../site-map.js";
import { CHAPTERS, find, plainText, type Source, type Translations, translate } from "./content.js";

const markdown = new MarkdownIt("zero").enable(["backticks", "emphasis", "link"]);

/** Keeps short code on one line, so that a flag keeps its dashes. */
const withUnbrokenCode = (markup: string) => new Html(markup.replace(/<code(?=>[^<]{1,28}<)/g, '<code class="word"'));

/** In the source, a link names an article by its id, as in `[text](claims#fix-retain)`. */
const withPagePaths = (markup: string, lang: string) =>
  markup.replace(/(?<=<a href=")[^#"]*/g, (id) => pagePath(find(id).id, lang));

/** A field that only pages have, which the engine has not parsed. */
export const inline = (text: Translations | undefined, lang: string): Html =>
  withUnbrokenCode(withPagePaths(markdown.renderInline(translate(text, lang)), lang));

export function rich(text: RichText | undefined): Html {
  const spans = (text?.spans ?? []).map((span) => {
    const code = span.code ? html`<code>${span.text}</code>` : html`${span.text}`;
    const emphasised = span.emphasis ? html`<em>${code}</em>` : code;
    return span.strong ? html`<strong>${emphasised}</strong>` : emphasised;
  });
  // A glossary term splits a span.
  return withUnbrokenCode(html`${spans}`.markup.replace(/<\/(code|em|strong)><\1>/g, ""));
}

export const command = (text: string | undefined): Html =>
  html`${text && html`<pre class="command"><code>${text}</code></pre>`}`;

/** A manifest, or a command of the explanation. It has no button, because nobody should run it as it stands. */
export const example = (text: string | undefined): Html =>
  html`${text && html`<pre class="example"><code>${text.trimEnd()}</code></pre>`}`;

export function breadcrumb(list: string, label: string, { chapter }: Source, lang: string): Html {
  return html`<p class="breadcrumb"><a href="${pagePath(list, lang)}">${label}</a> › ${plainText(CHAPTERS[chapter - 1]?.title, lang)}</p>`;
}
