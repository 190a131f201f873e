// Keeps compiled figures on disk during a preview, because generators start `kubeloupe site` again after each save.
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import * as messages from "../../dist/locales/messages.js";
import { drawFence, type Fence, parseMeta } from "../fence.js";
import type { Figure } from "../figure.js";
import { describeProblem, type FigureProblem } from "../figure-error.js";
import { readListedFile } from "../folder.js";
import { loadPlayer } from "../node-player.js";
import type { findFences } from "../page.js";
import { packaged, sha256 } from "./site-folder.js";

const FOLDER = packaged("../node_modules/.cache/figures");
const MAX_AGE_MS = 24 * 60 * 60 * 1000;

interface CacheEntry {
  readonly figure: Figure;
  /** The text of each entry of the scenario's `files`. */
  readonly files: Record<string, string>;
}

/** Works like `drawFence`, but reuses the result while the block, its files and this program are unchanged. */
export function drawCached(fence: Fence, strict: boolean, find: typeof findFences): Figure {
  const folder = resolve(dirname(fence.path ?? "."));
  const readFile = (name: string) => readListedFile(resolve(folder, name), "en");
  const key = [statSync(packaged("cli.js")).mtimeMs, folder, fence.text, fence.meta, strict];
  const path = join(FOLDER, sha256(JSON.stringify(key)));
  try {
    const { figure, files }: CacheEntry = JSON.parse(readFileSync(path, "utf8"));
    if (Object.entries(files).every(([name, text]) => readFile(name) === text)) {
      repeatWarnings(fence, figure, find);
      return figure;
    }
  } catch {
    // The entry is absent or incomplete, or one of the scenario's files is gone.
  }
  const figure = drawFence(fence, { strict });
  try {
    const { source } = JSON.parse(figure.frames);
    const files: CacheEntry["files"] = source.files;
    // The frames of an authored scenario have the objects of its files, but not the names of the files.
    const record = (name: string) => (files[name] = readFile(name));
    const inlined = loadPlayer().inlineFiles(source.name, Buffer.from(fence.text), "en", record);
    // The texts differ if a file was saved during the compilation.
    if (inlined === undefined || inlined === source.text) store(path, { figure, files });
  } catch {
    // A preview also works without the cache, as in a read-only installation.
  }
  return figure;
}

function store(path: string, entry: CacheEntry): void {
  mkdirSync(FOLDER, { recursive: true });
  writeFileSync(path, JSON.stringify(entry));
  for (const name of readdirSync(FOLDER)) {
    if (Date.now() - statSync(join(FOLDER, name)).mtimeMs > MAX_AGE_MS) rmSync(join(FOLDER, name));
  }
}

/** Prints what `drawFence` printed, with the lines that the block now has in its file. */
function repeatWarnings(fence: Fence, { warnings, notes = [] }: Figure, find: typeof findFences): void {
  if (warnings.length + notes.length === 0) return;
  const { path = "" } = fence;
  const inFile = existsSync(path) ? find(path, readFileSync(path, "utf8"), true) : [];
  const equal = inFile.filter(({ text, meta }) => text === fence.text && meta === fence.meta);
  const start = (equal.find(({ line }) => line === fence.line) ?? equal[0] ?? fence).line;
  const inPage = ({ message, line = 0 }: FigureProblem) => describeProblem(path, { message, line: start + line });
  const { lang = "en" } = parseMeta(fence.meta, "en");
  for (const text of warnings.map(inPage)) console.warn(`kubeloupe: ${messages.figure_warning(lang, { text })}`);
  for (const text of notes.map(inPage)) console.warn(`kubeloupe: note: ${text}`);
}
