import { figures as gallery, subjects } from "kubeloupe-gallery";
import * as messages from "../../../web/npm/dist/locales/messages.js";
import { create } from "../../../web/npm/src/dom.js";
import { button } from "../../../web/npm/src/shell/controls.js";
import type { Entry } from "../library.js";
import { language } from "../preferences.js";
import { FIGURES, GALLERY } from "../routes.js";
import type { Screen } from "../screen.js";
import type { Subject } from "../subject-bar.js";
import type { EditorHost } from "./context.js";
import { markdownBlock } from "./exports.js";
import { GalleryIndex } from "./gallery-index.js";
import { editFile, readFile, textIn, titleOf } from "./lesson-file.js";
import { showPreview } from "./preview.js";

/** The authored figures, each beside its source. */
export class Gallery implements Screen {
  readonly name = "lessons";
  readonly element = create("main", { class: "lesson-list gallery" });
  readonly subject: Subject | undefined;
  readonly #host: EditorHost;
  readonly #onEdit: (text: string) => void;
  readonly #wanted: string;
  #visibility: IntersectionObserver | undefined;
  #closers: (() => void)[] = [];

  /** `wanted` is the name of a figure to scroll to. With a `lesson`, only the figures about its subject are shown. */
  constructor(host: EditorHost, wanted: string, onEdit: (text: string) => void, lesson?: Entry) {
    this.subject = lesson && { lesson, view: "embed" };
    [this.#host, this.#wanted, this.#onEdit] = [host, wanted, onEdit];
  }

  title(): string {
    const lang = language();
    return this.subject
      ? `${messages.subject_embed(lang)} · ${this.subject.lesson.title(lang)}`
      : messages.site_gallery(lang);
  }

  async update(): Promise<void> {
    this.close();
    const [lang, sources] = [language(), new Map<Element, string>()];
    // Each figure takes a simulation, so it waits until the reader comes near.
    this.#visibility = new IntersectionObserver(
      (entries, observer) => {
        for (const { target } of entries.filter(({ isIntersecting }) => isIntersecting)) {
          observer.unobserve(target);
          this.#closers.push(showPreview(target as HTMLElement, this.#host.module, sources.get(target) ?? "", lang));
        }
      },
      { root: this.element, rootMargin: "300px" },
    );
    const names = this.subject ? (subjects[this.subject.lesson.id] ?? []) : Object.keys(gallery);
    const figures = names.map((name) => {
      const [text, place] = [inLanguage(gallery[name] ?? "", lang), create("div", { class: "gallery-figure" })];
      sources.set(place, text);
      this.#visibility?.observe(place);
      return { name, title: titleOf(readFile(text), lang), text, place };
    });
    const index = new GalleryIndex(this.#host.module, this.subject ? [] : figures, lang);
    this.#closers.push(() => index.close());
    this.element.replaceChildren(
      create("h1", {}, (this.subject ? messages.subject_embed_title : messages.site_gallery)(lang)),
      create(
        "p",
        {},
        messages.author_gallery_about(lang),
        " ",
        this.subject
          ? create("a", { href: GALLERY }, messages.site_gallery(lang))
          : create("a", { href: FIGURES }, messages.site_figures(lang)),
      ),
      this.subject ? "" : index.element,
      ...figures.map(({ name, title, text, place }) =>
        create(
          "section",
          { "data-name": name },
          create("h2", {}, title, " ", create("code", {}, name)),
          place,
          this.#source(text, lang),
        ),
      ),
    );
    const wanted = [...this.element.querySelectorAll("section")].find(({ dataset }) => dataset.name === this.#wanted);
    requestAnimationFrame(() => wanted?.scrollIntoView());
  }

  close(): void {
    this.#visibility?.disconnect();
    for (const close of this.#closers.splice(0)) close();
  }

  #source(text: string, lang: string): HTMLElement {
    const status = create("span", { role: "status" });
    const copy = () =>
      navigator.clipboard.writeText(markdownBlock(text, lang)).then(
        () => status.replaceChildren(messages.site_copied(lang)),
        () => status.replaceChildren(messages.app_copy_failed(lang)),
      );
    const actions = [
      button({ class: "ghost" }, copy, messages.author_copy_block(lang)),
      button({ class: "ghost" }, () => this.#onEdit(text), messages.author_open_in_editor(lang)),
    ];
    return create("div", {}, create("pre", {}, text), create("p", { class: "list-actions" }, ...actions, status));
  }
}

/** The source as an author of one language would write it, without the assertions that check the gallery. */
function inLanguage(source: string, lang: string): string {
  return editFile(source, (file) => {
    file.title = titleOf(file, lang);
    Object.assign(file.lesson ?? {}, { title: undefined });
    for (const step of file.lesson?.steps ?? [])
      Object.assign(step, { say: textIn(step.say, lang), assert: undefined });
  });
}
