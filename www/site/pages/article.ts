// A lesson as an article for someone who has its problem: the answer, the cases, the fixes, and then the explanation.
import * as messages from "../../../web/npm/dist/locales/messages.js";
import { incidentCard } from "../home-markup.js";
import { type Html, html } from "../html.js";
import { withoutMarks } from "../known-message.js";
import { pagePath } from "../site-map.js";
import { subjectTabs } from "../subject-tabs.js";
import { articleFile, type Case, type Fix } from "./article-file.js";
import { find, plainText, type Source } from "./content.js";
import { Explanation, type Section } from "./explanation.js";
import type { LessonFile } from "./figures.js";
import type { Output } from "./output.js";
import { breadcrumb, command, example, inline, rich } from "./text.js";

/** `path` is that of the article. */
function caseRow(
  { id, question, messages: seen = [], answer, fix, section, step, page }: Case,
  path: string,
  lang: string,
) {
  const link = (href: string, label: string) => html`<a class="${page && "elsewhere"}" href="${href}">${label}</a>`;
  return html`<li id="case-${id}">
    <h3>${inline(question, lang)}</h3>
    ${seen.length > 0 && html`<ul lang="en">${seen.map((line) => html`<li><code>${withoutMarks(line)}</code></li>`)}</ul>`}
    <p>${inline(answer, lang)}</p>
    ${fix && link(`${path}#fix-${fix}`, messages.page_to_fix(lang))}
    ${section && link(`${path}#section-${section}`, messages.page_to_section(lang))}
    ${step && link(`${path}#step-${step}`, messages.page_to_step(lang))}
    ${page && link(pagePath(page, lang), messages.page_to_page(lang))}
  </li>`;
}

const fixItem = ({ id, title, say, commands = [], manifest, risk }: Fix, lang: string): Html =>
  html`<li id="fix-${id}">
    <h3>${inline(title, lang)}</h3>
    <p>${inline(say, lang)}</p>
    <p class="risk"><strong>${messages.page_risk(lang)}</strong> ${inline(risk, lang)}</p>
    ${example(manifest)}${commands.map(command)}
  </li>`;

export function article(output: Output, source: Source, file: LessonFile): Html {
  const [{ id }, { lang }, page] = [source, file, articleFile(source)];
  const [path, explanation] = [pagePath(id, lang), new Explanation(output, source, file)];
  const steps = explanation.sections();
  const further = (page.sections ?? []).map((section) => ({
    id: `section-${section.id}`,
    heading: inline(section.heading, lang),
    content: html`${section.say.map((text) => html`<p>${inline(text, lang)}</p>`)}${example(section.manifest)}`,
  }));
  const incident = find(`incidents/${page.incident}`);
  const card = incidentCard(pagePath(incident.id, lang), incident.page.seen ?? [], plainText(incident.question, lang));
  const related = page.related.map(
    (id) => html`<li><a href="${pagePath(id, lang)}">${inline(find(id).question, lang)}</a></li>`,
  );
  const parts: Section[] = [
    {
      id: "fix",
      heading: html`${messages.page_fixes(lang)}`,
      content: html`<p>${messages.page_fixes_about(lang)}</p><ol class="fixes">${page.fixes.map((fix) => fixItem(fix, lang))}</ol>`,
    },
    {
      id: "explanation",
      heading: html`${messages.page_explanation(lang)}`,
      content: html`${[...steps, ...further].map(({ id, heading, content }) => html`<h3 id="${id}">${heading}</h3>${content}`)}`,
    },
    { id: "related", heading: html`${messages.page_related(lang)}`, content: html`<ul>${related}</ul>` },
    {
      // Links to earlier releases name the check and the incident as the last two parts.
      id: `part-${steps.length + 2}`,
      heading: html`${messages.site_to_incidents(lang)}`,
      content: html`<p>${messages.page_incident_about(lang)}</p><ul class="cards">${card}</ul>`,
    },
  ];
  const entry = ({ id, heading }: Section): Html =>
    html`<li><a href="${path}#${id}">${heading}</a>${id === "explanation" && html`<ol>${[...steps, ...further].map(entry)}</ol>`}</li>`;
  return html`<main class="article">
    ${breadcrumb("", messages.site_learn(lang), source, lang)}
    <h1>${rich(file.lesson.question)}</h1>
    <nav class="subject-tabs" aria-label="${messages.subject_tabs(lang)}">${subjectTabs(id, lang, "read", true)}</nav>
    <div class="opening">
      <div>
        <p class="lead">${inline(page.answer, lang)}</p>
        <p id="part-${steps.length + 1}">${inline(page.check.say, lang)}</p>
        ${command(page.check.command)}
      </div>
      ${explanation.figureOf(page.figure)}
    </div>
    <h2 id="cases">${messages.page_cases(lang)}</h2>
    <ul class="cases">${page.cases.map((one) => caseRow(one, path, lang))}</ul>
    <div class="columns">
      <article>${parts.map(({ id, heading, content }) => html`<h2 id="${id}">${heading}</h2>${content}`)}</article>
      <nav aria-labelledby="contents"><h2 id="contents">${messages.page_contents(lang)}</h2><ol>${parts.map(entry)}</ol></nav>
    </div>
  </main>`;
}
