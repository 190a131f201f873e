// The home page's text and links. The build writes them into the page, and the app writes them again.
import { figureSource, incidents, lessons } from "kubeloupe-home";
import * as messages from "../../web/npm/dist/locales/messages.js";
import { pictureName } from "./compile.js";
import { type Html, html } from "./html.js";
import { GALLERY, LEARN } from "./routes.js";
import { MANUAL, type Parts, pagePath } from "./site-map.js";

const ACCURACY = `${MANUAL}accuracy.html`;

/** An incident's command, and lines of its output. */
export const symptom = ([command, ...output]: readonly string[]): Html =>
  html`<span class="printout"><b>$ ${command}</b>${output.map((line) => html`<span>${line}</span>`)}</span>`;

export const incidentCard = (href: string, seen: readonly string[], question: string): Html =>
  html`<li><a href="${href}">${symptom(seen)}<strong>${question}</strong></a></li>`;

/** Without `hasPages`, the links lead to the course. */
export function homeMarkup(lang: string, { hasPages, hasManual }: Parts): Html {
  const key = lang === "en" ? "en" : "zh";
  const to = (id: string) => (hasPages ? pagePath(id, lang) : /(^|\/)$/.test(id) ? LEARN : `${LEARN}/${id}`);
  const heading = (title: string, about: string, href: string, label: string) =>
    html`<header><h2>${title}</h2><p>${about}</p><a href="${href}">${label}</a></header>`;
  const picture = (id: string) =>
    hasPages ? html`<img class="lesson-picture" loading="lazy" alt="" src="${pictureName(id, lang)}">` : "";
  const task = (title: string, about: string) => html`<b>${title}</b> <span>${about}</span>`;
  const link = (href: string, label: string) => html`<a href="${href}">${label}</a>`;
  return html`
    <section class="hero">
      <div>
        <h1>${messages.home_claim(lang)} <span>${messages.home_surprise(lang)}</span></h1>
        <p>${messages.home_product(lang)} ${hasManual && link(ACCURACY, messages.home_evidence(lang))}</p>
        <p class="buttons">
          <a class="primary" href="${LEARN}/zones?step=1">${messages.home_find_out(lang)}</a>
          <a href="${LEARN}">${messages.home_course(lang)}</a>
        </p>
        <button type="button" class="home-drop" data-task="files">${task(messages.home_manifests(lang), messages.home_manifests_about(lang))}</button>
      </div>
      <figure>
        <div class="home-demo"></div>
        <figcaption>${messages.home_conditions(lang)}</figcaption>
      </figure>
    </section>
    <nav class="home-ways" aria-label="${messages.site_home_ways(lang)}">
      <button type="button" data-task="draw">${task(messages.home_draw(lang), messages.home_draw_about(lang))}</button>
      <button type="button" data-task="open">${task(messages.home_open(lang), messages.home_open_about(lang))}</button>
    </nav>
    <section>
      ${heading(messages.home_incidents(lang), messages.home_incidents_about(lang), to("incidents/"), messages.home_all_incidents(lang))}
      <ul class="cards">${incidents.map(({ id, seen, question }) => incidentCard(to(id), seen, question[key]))}</ul>
    </section>
    <section>
      ${heading(messages.home_lessons(lang), messages.home_lessons_about(lang), to(""), messages.home_all_lessons(lang))}
      <ul class="cards questions">
        ${lessons.map(({ id, question }) => html`<li><a href="${to(id)}">${picture(id)}<strong>${question[key]}</strong></a></li>`)}
      </ul>
    </section>
    <section class="home-figures">
      ${heading(messages.home_figures(lang), messages.home_figures_about(lang), GALLERY, messages.home_gallery(lang))}
      <pre class="printout" tabindex="0">${`\`\`\`kubeloupe\n${figureSource}\`\`\``}</pre>
      <div class="home-figure"></div>
    </section>
    <footer>
      <p>${messages.home_licence(lang)}</p>
      ${hasManual && html`${link(ACCURACY, messages.home_conformance(lang))}${link("LICENSE-MIT", "MIT")}${link("LICENSE-APACHE", "Apache-2.0")}`}
    </footer>`;
}
