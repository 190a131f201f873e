// Adds the pages of lessons and incidents, the home page's text and the search to an assembled site:
// `node build.mjs LESSONS SITE`, in the repository's root. LESSONS has the frame files that `precompute.ts` draws for
// the pages. `xtask/src/pages.rs` runs it.
import { execFileSync } from "node:child_process";
import { readdirSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { transformSync } from "esbuild";
import * as messages from "../../../web/npm/dist/locales/messages.js";
import { plain } from "../../../web/npm/src/lesson/script.js";
import { pictureName } from "../compile.js";
import { homeMarkup } from "../home-markup.js";
import { type Html, html } from "../html.js";
import { LEARN } from "../routes.js";
import { isBuilt } from "../sample.js";
import type { SearchEntry } from "../search-index.js";
import { languagePath, MANUAL, pagePath } from "../site-map.js";
import { article } from "./article.js";
import { articleFile } from "./article-file.js";
import { cardPicture } from "./card-picture.js";
import { CHAPTERS, INCIDENTS, LESSONS, plainText, type Source } from "./content.js";
import { bar, head, LANGUAGES, type Metadata, onlyHosted } from "./document.js";
import { keyPicture, type LessonFile } from "./figures.js";
import { incident } from "./incident.js";
import { incidentList, lessonList } from "./lists.js";
import { Output } from "./output.js";
import { preview } from "./preview.js";
import {
  articleEntries,
  galleryEntries,
  incidentEntry,
  isForContributors,
  manualEntries,
  puzzleEntries,
} from "./search-entries.js";

type Page = Metadata & { content: Html };

const [lessons = "", folder = ""] = process.argv.slice(2);
const output = new Output(folder, process.env.KUBELOUPE_SITE_URL);

const script = (entry: string) =>
  output.writeAsset(`${entry}.js`, execFileSync(process.execPath, ["web/npm/bundler/app-script.mjs", entry]));

function styleSheet(name: string, files: string[]): string {
  const css = ["figures/style/tokens.css", "www/style/top.css", "www/style/bar.css", ...files].map((file) =>
    readFileSync(file, "utf8"),
  );
  return output.writeAsset(name, transformSync(css.join(""), { loader: "css", minifyWhitespace: true }).code);
}

const compiled = ({ id }: Source, lang: string): LessonFile =>
  JSON.parse(readFileSync(join(lessons, `${basename(id)}.${lang}.json`), "utf8"));

/** Both languages use the English picture, because the machine may have no Chinese font. */
const previews = new Map<string, string>();
const entries = new Map<string, SearchEntry[]>(
  LANGUAGES.map((lang) => [lang, [...galleryEntries(lang), ...puzzleEntries(lang)]]),
);

function sourcePage(source: Source, lang: string): Page {
  const [{ id }, file] = [source, compiled(source, lang)];
  const isIncident = INCIDENTS.includes(source);
  if (lang === "en") {
    const [extension, image] = preview(keyPicture(file));
    previews.set(id, output.writeAsset(`preview.${extension}`, image));
  }
  if (!isIncident) {
    const part = CHAPTERS[source.chapter - 1]?.pictures?.[id] ?? { step: articleFile(source).figure };
    output.write(pictureName(id, lang), cardPicture(file, part));
  }
  const content = (isIncident ? incident : article)(output, source, file);
  const description = isIncident ? plain(file.lesson.scenes[0]?.text) : plainText(articleFile(source).answer, lang);
  entries
    .get(lang)
    ?.push(...(isIncident ? [incidentEntry(source, lang, description)] : articleEntries(source, lang, content.markup)));
  const [path, title, image = ""] = [pagePath(id, "en"), plainText(source.question, lang), previews.get(id)];
  const route = `${LEARN}/${id}`;
  return { lang, path, title, description, image, content, route, isTranslated: true, isLive: !isIncident };
}

const sources = [...LESSONS, ...INCIDENTS].filter(({ id }) => isBuilt(id));
const pages = LANGUAGES.flatMap((lang) => sources.map((source) => sourcePage(source, lang)));
// The home page and the course also list the lessons that a sample leaves out.
for (const { id } of LESSONS.filter(({ id }) => !isBuilt(id))) {
  for (const lang of LANGUAGES) output.write(pictureName(id, lang), '<svg xmlns="http://www.w3.org/2000/svg"/>');
}
/** The home page opens on this lesson's slider. */
const image = previews.get("zones") ?? "";
for (const lang of LANGUAGES) {
  const list = (id: string, title: string, description: string, content: Html, route?: string) =>
    pages.push({ lang, path: pagePath(id, "en"), title, description, image, content, route, isTranslated: true });
  list("", messages.home_lessons(lang), messages.home_lessons_about(lang), lessonList(lang), LEARN);
  list("incidents/", messages.home_incidents(lang), messages.home_incidents_about(lang), incidentList(lang));
}

const manualFiles = output.hasManual ? readdirSync(join(folder, MANUAL), { recursive: true, encoding: "utf8" }) : [];
const manual = manualFiles
  .map((file) => file.replaceAll("\\", "/"))
  .filter((file) => file.endsWith(".html") && file !== "toc.html")
  // mdBook writes a redirect for each page that has moved.
  .filter((file) => !output.read(MANUAL + file).includes('http-equiv="refresh"'))
  .map((file) => ({ file, sections: manualEntries(file, output.read(MANUAL + file)) }));

const app = output.read("index.html");
const assets = JSON.parse(/id="assets"[^>]*>(.*?)</.exec(app)?.[1] ?? "{}");
const files: Record<string, string> = { search: script("search"), early: assets["early.js"][0] };
for (const [lang, own] of entries) {
  files[lang] = output.writeAsset(
    "index.json",
    JSON.stringify([...own, ...manual.flatMap(({ file, sections }) => (isForContributors(file) ? [] : sections))]),
  );
}

const [barScript, liveScript] = [script("static-bar"), script("live-page")];
const pageStyles = styleSheet("page.css", ["www/style/home.css", "www/site/pages/page.css"]);
const rootOf = (path: string) => "../".repeat(path.split("/").length - 1) || "./";

/** The app's document with another language, title and description. Its addresses stay relative to the site's root. */
function fromApp(page: Metadata, title: string, additions: Html): string {
  const root = rootOf(languagePath(page.lang) + page.path);
  return app
    .replace('<html lang="en">', html`<html lang="${page.lang}">`.markup)
    .replace(/<meta charset[^>]*>/, (tag) => (root === "./" ? tag : `${tag}<base href="${root}">`))
    .replace(/<title>.*?<\/title>/, () => html`<title>${title}</title>`.markup)
    .replace(/(?<=<meta name="description" content=")[^"]*/, () => html`${page.description}`.markup)
    .replace("</head>", () => `${onlyHosted(html`${head(output, page, "./", files)}${additions}`)}</head>`);
}

for (const page of pages) {
  const scripts = [barScript, ...(page.isLive ? [liveScript] : [])];
  const additions = html`<link rel="stylesheet" href="${pageStyles}">${scripts.map((path) => html`<script type="module" src="${path}"></script>`)}`;
  const markup = fromApp(page, `${page.title} · kubeloupe`, additions)
    .replace(/<link rel="stylesheet" href="\.\/[^>]*>|<script type="module" src="\.\/[^>]*><\/script>/g, "")
    // A page has its own frames, so it needs none of the app's files.
    .replace(/<script [^>]*id="assets".*?<\/script>/s, "")
    .replace(/<body>.*<\/body>/s, () => html`<body>${bar(output, page, "./")}${page.content}</body>`.markup);
  output.writePage(languagePath(page.lang) + page.path, markup);
}

const barStyles = output.hasManual && styleSheet("bar.css", []);
for (const { file, sections } of manual) {
  const [path, { title = "", summary: description = "" } = {}] = [MANUAL + file, sections[0]];
  const [page, root] = [{ lang: "en", path, title, description, image, isTranslated: false }, rootOf(path)];
  const additions = html`${head(output, page, root, files)}<link rel="stylesheet" href="${root}${barStyles}"><script type="module" src="${root}${barScript}"></script>`;
  const markup = output
    .read(path)
    .replace(/(?<=<meta name="description" content=")[^"]*/, () => html`${description}`.markup)
    .replace("</head>", () => `${additions.markup}</head>`)
    .replace("<body>", () => `<body>${bar(output, page, root).markup}`);
  output.writePage(path, markup);
}

// The English home page is last, because the app links to the other pages once it has the search's link element.
for (const lang of [...LANGUAGES].reverse()) {
  const title = `kubeloupe: ${messages.site_tagline(lang)}`;
  const description = `${messages.home_claim(lang)} ${messages.home_surprise(lang)} ${messages.home_product(lang)}`;
  const page = { lang, path: "", title, description, image, isTranslated: true };
  const home = html`<div class="app prerendered">${bar(output, page, "./")}<main class="home">${homeMarkup(lang, { hasPages: true, hasManual: output.hasManual })}</main></div>`;
  const markup = fromApp(page, title, html``).replace("<noscript>", () => `${onlyHosted(home)}<noscript>`);
  output.writePage(languagePath(lang), markup);
}

if (output.baseUrl) {
  const urls = output.pages.sort().map((path) => html`<url><loc>${output.baseUrl}${path}</loc></url>`);
  const sitemap = html`<?xml version="1.0" encoding="UTF-8"?><urlset xmlns="http://www.sitemaps.org/schemas/sitemap/0.9">${urls}</urlset>`;
  output.write("sitemap.xml", sitemap.markup);
  output.write("robots.txt", `Sitemap: ${output.baseUrl}sitemap.xml\n`);
}
