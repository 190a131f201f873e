// Turns a fenced `kubeloupe` block into a figure, for the Markdown plugins and the site generators.
import { existsSync, readFileSync } from "node:fs";
import { dirname } from "node:path";
import * as messages from "../dist/locales/messages.js";
import { type Figure, FigureError, type FigureOptions, type FigureProblem, figure } from "./figure.js";
import { cachedFigure, type FigureStore, memoryStore } from "./figure-cache.js";
import { describeProblem } from "./figure-error.js";
import { withoutSource } from "./image/source.js";
import { escapeText, startTag } from "./markup.js";

const FLAGS = ["strict", "includePrivateValues"];
const OPTIONS = ["lens", "lang", "step", "theme", "width", ...FLAGS];

/** The attributes of the box that a preview shows in place of a figure. Hugo's render hook recognises the class. */
export const ERROR_BOX = {
  class: "kubeloupe-error",
  style: "border:2px solid #d33;margin:1em 0;padding:1em;white-space:pre-wrap;overflow-wrap:anywhere",
};

export interface Fence {
  readonly text: string;
  /** What follows `kubeloupe` on the opening line, such as `lens=nodes step=3`. */
  readonly meta: string;
  /** The path of the Markdown file. */
  readonly path: string | undefined;
  /** The number of the opening line according to the parser, from 1. */
  readonly line: number;
}

/**
 * A figure with its fallback `<img>`, for a plugin that puts both into the page. In a preview, a block with a mistake
 * gives the message to show in its place.
 */
export function renderFence(fence: Fence, defaults: FigureOptions) {
  try {
    const { svg, alt, ...rest } = drawFence(fence, defaults, memoryStore);
    // Unlike base64, percent-encoded text compresses well.
    return { ...rest, image: { src: `data:image/svg+xml,${encodeURIComponent(withoutSource(svg))}`, alt } };
  } catch (error) {
    if (!(error instanceof FigureError && isPreview())) throw error;
    const message = `kubeloupe: ${error.message}`;
    console.error(message);
    return message;
  }
}

export function errorHtml(message: string): string {
  return `${startTag("div", ERROR_BOX)}${escapeText(message)}</div>`;
}

/**
 * Whether this process is `docusaurus start`, `vitepress dev` or `astro dev`. No generator tells a Markdown plugin, and
 * `NODE_ENV` alone is not enough, because a build can inherit it.
 */
function isPreview(): boolean {
  return process.env.NODE_ENV === "development" && ["dev", "start"].includes(process.argv[2] ?? "");
}

/** Prints the warnings and the notes. They and the errors name the lines of the page. */
export function drawFence(fence: Fence, defaults: FigureOptions, store?: FigureStore): Figure {
  const path = fence.path ?? "<markdown>";
  const inPage = ({ message, line = 0 }: FigureProblem) => ({ message, line: openingLine(fence) + line });
  try {
    const folder = fence.path === undefined ? undefined : dirname(fence.path);
    const options = { folder, ...defaults, ...parseMeta(fence.meta, defaults.lang ?? "en") };
    const withStep: FigureOptions = options.animate ? options : { step: "auto", ...options };
    const result = store ? cachedFigure(store, fence.text, withStep) : figure(fence.text, withStep);
    for (const warning of result.warnings) {
      const text = describeProblem(path, inPage(warning));
      console.warn(`kubeloupe: ${messages.figure_warning(options.lang ?? "en", { text })}`);
    }
    for (const note of result.notes ?? []) {
      // `markdown_extension.py` recognises this prefix, so it is the same in every language.
      console.warn(`kubeloupe: note: ${describeProblem(path, inPage(note))}`);
    }
    return result;
  } catch (error) {
    if (!(error instanceof FigureError)) {
      throw error;
    }
    const isManifest = /^apiVersion:/m.test(fence.text);
    const problems = isManifest
      ? [{ message: messages.figure_manifest(defaults.lang ?? "en"), line: 1 }]
      : error.problems;
    throw new FigureError(error.code, path, problems.map(inPage));
  }
}

/** Checks the names of the options. `figure` checks their values. */
export function parseMeta(meta: string, lang: string): FigureOptions {
  const entries = (meta.match(/\S+/g) ?? []).map((option) => {
    const [, name = "", , value = ""] =
      /^(\w+)=(["']?)(.+)\2$/.exec(FLAGS.includes(option) ? `${option}=true` : option) ?? [];
    if (!OPTIONS.includes(name)) {
      const message = messages.figure_unknown_option(lang, { option, names: OPTIONS.join(", ") });
      throw new FigureError("option", "", [{ message }]);
    }
    if (FLAGS.includes(name) && ["true", "false"].includes(value)) return [name, value === "true"];
    return [name, name === "step" && value !== "auto" ? Number(value) : value];
  });
  return Object.fromEntries(entries);
}

/** Finds the block in the file, because generators remove front matter and expand includes before they parse it. */
function openingLine({ text, meta, path, line }: Fence): number {
  const lines = path !== undefined && existsSync(path) ? readFileSync(path, "utf8").split("\n") : [];
  const block = `${meta.trim() || "kubeloupe"}\n${text}`.split("\n");
  // The opening line can have its options in braces.
  const bare = (row = "") => row.trim().replace(/\}$/, "").trimEnd();
  const startsAt = (start: number) => block.every((row, index) => bare(lines[start + index]).endsWith(bare(row)));
  return startsAt(line - 1) ? line : lines.findIndex((_, start) => startsAt(start)) + 1 || line;
}
