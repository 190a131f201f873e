// Loads the figure editor, and gives it what it needs from the page.

import { importAsset } from "./assets.js";
import type { EditorHost } from "./editor/context.js";
import { prepareFor } from "./module.js";
import { problem, report, withProgress } from "./notices.js";
import { language } from "./preferences.js";
import { copyLink } from "./share.js";

type EditorModule = typeof import("./editor.js");

/** `parent` shows the progress. */
export async function loadEditor(parent: Element = document.body): Promise<[EditorModule, EditorHost]> {
  const [editor, module] = await withProgress(parent, (onProgress) =>
    Promise.all([importAsset<EditorModule>("editor.js"), prepareFor(["yaml"], language(), onProgress)]),
  );
  return [editor, { module, report, dismiss: () => problem.dismiss(), copyLink: (link) => copyLink(link, undefined) }];
}
