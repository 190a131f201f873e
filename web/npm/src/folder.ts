import { readFileSync, realpathSync, statSync } from "node:fs";
import { isAbsolute, relative, resolve, sep } from "node:path";
import * as messages from "../dist/locales/messages.js";

/** Whether `name` is a relative path inside `folder`, also after following links. Throws if no such file exists. */
export function isInside(folder: string, name: string): boolean {
  const path = resolve(folder, name);
  return !isAbsolute(name) && contains(resolve(folder), path) && contains(realpathSync(folder), realpathSync(path));
}

function contains(folder: string, path: string): boolean {
  const rest = relative(folder, path);
  return rest.split(sep)[0] !== ".." && !isAbsolute(rest);
}

/** The text of an entry of a figure's `files`. Windows PowerShell saves a command's output as UTF-16. */
export function readListedFile(path: string, lang: string): string {
  if (!statSync(path).isFile()) {
    throw new Error(messages.figure_not_a_file(lang));
  }
  const bytes = readFileSync(path);
  const encoding = bytes[0] === 0xff && bytes[1] === 0xfe ? "utf-16le" : "utf-8";
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(bytes);
  } catch {
    throw new Error(messages.figure_file_not_text(lang));
  }
}
