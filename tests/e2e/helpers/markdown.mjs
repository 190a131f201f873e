import { readFileSync } from "node:fs";

/** The fenced blocks of a Markdown file of the repository, without the indentation of their list items. */
export function codeBlocks(file) {
  const markdown = readFileSync(new URL(`../../../${file}`, import.meta.url), "utf8");
  return [...markdown.matchAll(/^( *)```(\w+)\n(.*?)^\1```$/gms)].map(([, indent, language, text]) => ({
    language,
    text: text.replace(new RegExp(`^${indent}`, "gm"), ""),
  }));
}
