// Finds and loads the content that an element's attributes and children name.
import { FIGURES } from "../../dist/generated/element.js";
import * as messages from "../../dist/locales/messages.js";
import { type FrameFile, isFrameFile, parseFrameFile } from "../lesson/frame-file.js";

export const INLINE_NAME = "kube-loupe.yaml";

export type Source =
  | { type: "link" | "rescued"; text: string }
  | { type: "scenario" | "lesson"; name: string }
  | { type: "text"; name: string; text: string }
  | { type: "frames"; file: FrameFile; frame?: number };

export async function readSource(host: HTMLElement, lang: string, signal: AbortSignal): Promise<Source | undefined> {
  const [step, lesson, frames, src, scenario] = ["step", "lesson", "frames", "src", "scenario"].map(
    (name) => host.getAttribute(name) ?? undefined,
  );
  const link = step?.match(/#v\d+\/.*/s)?.[0];
  if (link !== undefined) return { type: "link", text: link };
  if (lesson !== undefined) {
    return /[./]/.test(lesson) ? download(lesson, lang, signal) : { type: "lesson", name: lesson };
  }
  if (frames !== undefined) return { type: "frames", file: parseFrameFile("frames", frames, lang) };
  if (src !== undefined) return download(src, lang, signal);
  if (scenario !== undefined) return { type: "scenario", name: scenario };
  if (document.readyState === "loading") {
    await new Promise((parsed) => document.addEventListener("readystatechange", parsed, { once: true }));
  }
  const script = host.querySelector<HTMLScriptElement>(
    ":scope > script:is([type='application/yaml'], [type='application/json'])",
  );
  return script ? textSource(script.title || INLINE_NAME, dedent(script.text), lang) : undefined;
}

export function textSource(name: string, text: string, lang: string): Source {
  return isFrameFile(text) ? { type: "frames", file: parseFrameFile(name, text, lang) } : { type: "text", name, text };
}

/** Loads the precomputed frames of a built-in scenario. */
export async function builtInFrames(name: string, lang: string): Promise<FrameFile> {
  const load = FIGURES.get(name)?.[lang.startsWith("zh") ? "zh" : "en"];
  if (load === undefined) {
    throw new Error(messages.element_unknown_scenario(lang, { name, names: [...FIGURES.keys()].join(", ") }));
  }
  const module = await load().catch(() => {
    throw new Error(messages.element_frames_missing(lang, { name }));
  });
  return parseFrameFile(name, module.default, lang);
}

async function download(url: string, lang: string, signal: AbortSignal): Promise<Source> {
  const failed = () => {
    throw new Error(messages.element_fetch_failed(lang, { url }));
  };
  const response = await fetch(url, { signal }).catch(failed);
  if (!response.ok) throw new Error(messages.element_http_failed(lang, response));
  const text = await response.text().catch(failed);
  // Single-page sites respond to unknown paths with their start page.
  if (/^\s*<(!doctype|html)/i.test(text)) throw new Error(messages.element_web_page(lang, response));
  return textSource(url.split("/").at(-1) ?? url, text, lang);
}

/** Removes the indentation that all lines share. */
function dedent(text: string): string {
  const lines = text.replace(/^\s*\n/, "").split("\n");
  const indents = lines.map((line) => line.search(/\S/)).filter((indent) => indent >= 0);
  const shared = indents.reduce((least, indent) => Math.min(least, indent), Infinity);
  return lines.map((line) => line.slice(shared)).join("\n");
}
