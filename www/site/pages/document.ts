// What surrounds the content of every page: its metadata, its scripts and the top bar.
import * as messages from "../../../web/npm/dist/locales/messages.js";
import { ICONS, LOGO } from "../../../web/npm/src/shell/icons.js";
import { type Html, html } from "../html.js";
import { LEARN } from "../routes.js";
import { barLinks, languagePath, MANUAL, pagePath } from "../site-map.js";
import type { Output } from "./output.js";

export const LANGUAGES = ["en", "zh-Hans"] as const;

export interface Metadata {
  lang: string;
  /** The path of the English page. */
  path: string;
  title: string;
  description: string;
  /** The path of the preview image. */
  image: string;
  /** The manual is only in English. */
  isTranslated: boolean;
  /** The app's screen that takes the page's place for a reader with scripts. */
  route?: string | undefined;
  /** An article keeps its place, unless its address names a step. */
  isLive?: boolean;
}

/** `xtask/single.mjs` removes what is between these comments. */
export const onlyHosted = (content: Html): string => `<!--hosted-->${content.markup}<!--/hosted-->`;

/** `root` leads from the page to the site's root. `files` has the paths of two scripts, and of each language's index. */
export function head(output: Output, page: Metadata, root: string, files: Record<string, string>): Html {
  const { lang, path, title, description, image, isTranslated } = page;
  const url = (path: string) => (output.baseUrl ?? root) + path;
  const own = url(languagePath(lang) + path);
  const file = (name: string) => files[name]?.split("/").at(-1);
  const alternates = [...LANGUAGES.map((one) => [one, one]), ["x-default", "en"]];
  return html`
    <meta property="og:type" content="website">
    <meta property="og:site_name" content="kubeloupe">
    <meta property="og:title" content="${title}">
    <meta property="og:description" content="${description}">
    <meta property="og:image" content="${url(image)}">
    <meta name="twitter:card" content="summary_large_image">
    ${output.baseUrl && html`<link rel="canonical" href="${own}"><meta property="og:url" content="${own}">`}
    ${isTranslated && alternates.map(([tag, one = ""]) => html`<link rel="alternate" hreflang="${tag}" href="${url(languagePath(one) + path)}">`)}
    <link rel="search" href="${root}${files.search}" data-en="${file("en")}" data-zh="${file("zh-Hans")}">
    ${output.hasManual && html`<link rel="help" href="${root}${MANUAL}">`}
    ${page.route && html`<meta name="app-route" content="${page.route}"${page.isLive && html` data-needs-step`}>`}
    <script src="${root}${files.early}"></script>`;
}

const icon = (path: string) =>
  html`<svg class="icon" width="14" height="14" viewBox="0 0 14 14" fill="currentColor" aria-hidden="true"><path d="${path}"/></svg>`;

/** The app's top bar as `navigation.ts` builds it, with a menu that also opens without scripts. */
export function bar({ hasManual }: Output, { lang, path, isTranslated }: Metadata, root: string): Html {
  const links = barLinks(lang, { hasPages: true, hasManual });
  const link = ({ href, label, isMain }: (typeof links)[number]) =>
    html`<a href="${root}${href === LEARN ? pagePath("", lang) : href}" class="${isMain ? "" : "secondary"}">${label}</a>`;
  const other = lang === "en" ? "zh-Hans" : "en";
  const themes = {
    system: messages.site_theme_system,
    light: messages.site_theme_light,
    dark: messages.site_theme_dark,
  };
  return html`<header class="top site-bar">
    <div class="top-start">
      <p class="brand"><a href="${root}${languagePath(lang)}">
        <svg width="22" height="22" viewBox="0 0 22 22" fill="none" stroke="currentColor" stroke-width="1.8" stroke-linecap="round" aria-hidden="true"><path d="${LOGO}"/></svg>kubeloupe
      </a></p>
      <nav class="site-links" aria-label="${messages.site_parts(lang)}">${links.map(link)}</nav>
    </div>
    <div class="top-end">
      <button type="button" class="ghost search-button" aria-label="${messages.search_label(lang)}">${icon(ICONS.search)}<span>${messages.search_label(lang)}</span></button>
      <details class="bar-menu">
        <summary class="ghost" aria-label="${messages.site_more_options(lang)}">${icon(ICONS.more)}</summary>
        <div>
          ${links.filter(({ isMain }) => !isMain).map(link)}
          ${isTranslated && html`<a href="${root}${languagePath(other)}${path}" hreflang="${other}" lang="${other}">${messages.site_other_language(lang)}</a>`}
          <p>${messages.site_theme(lang)}</p>
          ${Object.entries(themes).map(([value, label]) => html`<button type="button" value="${value}">${label(lang)}</button>`)}
        </div>
      </details>
    </div>
  </header>`;
}
