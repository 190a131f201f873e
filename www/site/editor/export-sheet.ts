import * as messages from "../../../web/npm/dist/locales/messages.js";
import { create, saveFile } from "../../../web/npm/src/dom.js";
import { button, icon } from "../../../web/npm/src/shell/controls.js";
import { isCrash } from "../crash.js";
import { LESSON_FILE } from "../routes.js";
import { warningList } from "../screen.js";
import type { EditorHost } from "./context.js";
import type { Draft } from "./draft.js";
import { Exports } from "./exports.js";

const PRIVACY_NOTES = {
  public: undefined,
  dump: messages.author_export_filtered,
  liveCluster: messages.author_export_filtered,
  lesson: messages.author_export_whole,
  storedScenario: messages.author_export_whole,
};

/** Opens a dialog with the ways to publish a draft. */
export function showExports(parent: HTMLElement, host: EditorHost, draft: Draft, lang: string): void {
  const [{ text, origin }, exports] = [draft, new Exports(host.module, draft.text, lang)];
  const status = create("p", { role: "status" });
  /** `run` returns its confirmation. */
  const action = (label: string, run: () => Promise<string | undefined>) =>
    button(
      { class: "ghost" },
      async () => {
        try {
          status.textContent = "";
          status.prepend((await run()) ?? "", " ");
        } catch (error) {
          if (isCrash(error)) throw error;
          status.textContent = (error as Error).message;
        }
      },
      label,
    );
  const copy = (label: string, content: () => string) =>
    action(label, async () => {
      const copied = content();
      try {
        await navigator.clipboard.writeText(copied);
      } catch {
        return messages.app_copy_failed(lang);
      }
      return messages.site_copied(lang);
    });
  const save = (label: string, extension: string, type: string, content: () => BlobPart) =>
    action(label, async () => {
      const name = `${exports.name}.${extension}`;
      saveFile(name, content(), type);
      if (extension === "yaml" || extension === "json") draft.exportedText = text;
      return messages.author_downloading(lang, { name });
    });
  const link = origin === "liveCluster" ? undefined : host.module.packLesson(LESSON_FILE, exports.source);
  const row = (name: string, about: string, ...controls: (HTMLElement | "")[]) => [
    create("dt", {}, name),
    create("dd", {}, ...controls, create("small", {}, about)),
  ];
  const noLink = origin === "liveCluster" ? messages.author_no_live_link : messages.site_no_link;
  const rows = [
    row(
      "Markdown",
      messages.author_about_markdown(lang),
      copy(messages.author_copy_block(lang), () => exports.markdown),
    ),
    row(
      messages.author_web_page(lang),
      messages.author_about_web_page(lang),
      save(messages.author_save_frames(lang), "json", "application/json", () => exports.frames),
      save(messages.author_save_still(lang), "svg", "image/svg+xml", () => exports.still),
      copy(messages.author_copy_html(lang), () => exports.html),
    ),
    row(
      messages.author_images(lang),
      messages.author_about_images(lang),
      save(messages.author_animation(lang), "animated.svg", "image/svg+xml", () => {
        const { svg, warning = "" } = exports.animation;
        status.textContent = warning;
        return svg;
      }),
      save(messages.author_stills(lang), "zip", "application/zip", () => exports.stills),
    ),
    row(
      messages.author_link(lang),
      link ? "" : noLink(lang),
      link ? action(messages.share_copy_link(lang), () => host.copyLink(link)) : "",
    ),
    row(
      messages.author_lesson_file(lang),
      "",
      save(messages.author_save_yaml(lang), "yaml", "application/yaml", () => text),
    ),
  ];
  const [title, privacy] = [messages.author_export(lang), PRIVACY_NOTES[origin]];
  const close = button(
    { class: "square", "aria-label": messages.author_close(lang) },
    () => dialog.close(),
    icon("cross"),
  );
  const dialog = create(
    "dialog",
    { class: "drawer sheet right editor-exports", "aria-label": title },
    create("div", { class: "drawer-head" }, create("h2", {}, title), close),
    create(
      "div",
      { class: "drawer-body" },
      ...warningList(messages.site_warnings(lang), [...draft.warnings, ...exports.warnings]),
      privacy
        ? create("p", { class: privacy === messages.author_export_whole ? "share-warning" : "note" }, privacy(lang))
        : "",
      create("dl", { class: "share-formats" }, ...rows.flat()),
      status,
    ),
  );
  // A click on the backdrop has the dialog as its target.
  dialog.addEventListener("click", ({ target }) => target === dialog && dialog.close());
  dialog.addEventListener("keydown", (event) => event.stopPropagation());
  dialog.addEventListener("close", () => {
    exports.free();
    dialog.remove();
  });
  parent.append(dialog);
  dialog.showModal();
  dialog.querySelector<HTMLElement>(".ghost")?.focus();
}
