// Receives what is dropped on the app, or pasted outside a text field.
import * as messages from "../../dist/locales/messages.js";
import { create } from "../dom.js";

/** Entries can be folders. A file without an entry is among `files`. */
export type OnFiles = (entries: FileSystemEntry[], files: File[]) => void;

/** `root` has the language, and `parent` shows the hint. */
export function listenForFiles(
  target: GlobalEventHandlers,
  root: HTMLElement,
  parent: Element,
  onFiles: OnFiles,
): void {
  const hint = create("div", { class: "drop-hint" });
  target.addEventListener("dragover", (event) => {
    event.preventDefault();
    if (hint.isConnected) return;
    hint.textContent = messages.site_drop_here(root.lang);
    parent.append(hint);
  });
  target.addEventListener("dragleave", ({ relatedTarget }) => root.contains(relatedTarget as Node) || hint.remove());
  target.addEventListener("drop", (event) => {
    event.preventDefault();
    hint.remove();
    // The browser withdraws the items after the event, but entries and files stay readable.
    const [entries, files]: Parameters<OnFiles> = [[], []];
    for (const item of Array.from(event.dataTransfer?.items ?? [])) {
      const entry = item.webkitGetAsEntry();
      const file = entry === null ? item.getAsFile() : null;
      if (entry !== null) entries.push(entry);
      else if (file !== null) files.push(file);
    }
    if (entries.length + files.length > 0) onFiles(entries, files);
  });
  target.addEventListener("paste", (event) => {
    const text = event.clipboardData?.getData("text") ?? "";
    if (text.trim() !== "" && !isInTextField(event)) {
      onFiles([], [new File([text], messages.open_pasted_name(root.lang))]);
    }
  });
}

export function isInTextField(event: Event): boolean {
  const [target] = event.composedPath();
  return target instanceof Element && target.matches("input:not([type=range]), textarea, select");
}
