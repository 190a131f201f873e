// The header that a built-in lesson, its figures and its scenario in the workbench share with its article.
import * as messages from "../../web/npm/dist/locales/messages.js";
import { create } from "../../web/npm/src/dom.js";
import { menuItem } from "../../web/npm/src/shell/controls.js";
import { siteParts } from "./bar-search.js";
import { html } from "./html.js";
import type { Entry } from "./library.js";
import { language } from "./preferences.js";
import { type SubjectView, subjectTabs } from "./subject-tabs.js";

export interface Subject {
  lesson: Entry;
  view: SubjectView;
}

export class SubjectBar {
  readonly element = create("nav", { class: "subject-tabs subject-bar", hidden: "" });
  #markup = "";

  /** The links to the other views, while the bar is folded away. */
  menuItems(): HTMLElement[] {
    if (this.element.hidden || this.element.offsetHeight > 0) return [];
    const links = [...this.element.querySelectorAll<HTMLAnchorElement>("a:not([aria-current])")];
    return [
      ...links.map(({ text, href }) =>
        menuItem(href.endsWith("/workbench") ? messages.player_workbench(language()) : text, () =>
          location.assign(href),
        ),
      ),
      create("hr", {}),
    ];
  }

  show(subject: Subject | undefined): void {
    this.element.hidden = subject === undefined;
    if (subject === undefined) return;
    const [lang, { lesson, view }] = [language(), subject];
    const { markup } =
      html`<p>${messages.player_lesson(lang, { number: lesson.number ?? "" })} · ${lesson.title(lang)}</p>${subjectTabs(lesson.id, lang, view, siteParts.hasPages)}`;
    this.element.ariaLabel = messages.subject_tabs(lang);
    // Writing the same links again would take the focus from one of them.
    if (markup !== this.#markup) this.element.innerHTML = markup;
    this.#markup = markup;
  }
}
