// Reuses compiled figures, because a preview server renders a whole page again after each save.
import { createHash } from "node:crypto";
import { resolve } from "node:path";
import { type Figure, type FigureOptions, figure } from "./figure.js";
import { readListedFile } from "./folder.js";
import { loadPlayer } from "./node-player.js";

const MAX_FIGURES_IN_MEMORY = 100;

interface CacheEntry {
  readonly figure: Figure;
  /** The `fingerprint` of each entry of the scenario's `files`. */
  readonly files: Record<string, string>;
}

/** Either method may throw. The figure is then compiled as if there were no cache. */
export interface FigureStore {
  get(key: string): CacheEntry | undefined;
  set(key: string, entry: CacheEntry): void;
}

const entries = new Map<string, CacheEntry>();

/** Keeps the figures that were compiled last. */
export const memoryStore: FigureStore = {
  get: (key) => entries.get(key),
  set(key, entry) {
    entries.set(key, entry);
    for (const oldest of [...entries.keys()].slice(0, -MAX_FIGURES_IN_MEMORY)) entries.delete(oldest);
  },
};

/** A text itself, or the hash of an archive or a folder. */
function fingerprint(content: ReturnType<typeof readListedFile>): string {
  if (typeof content === "string") return content;
  const parts = Array.isArray(content) ? content.flat() : [content];
  return parts.reduce((hash, part) => hash.update(part), createHash("sha256")).digest("hex");
}

/** Works like `figure`, but reuses a result while the scenario, its options and its files are unchanged. */
export function cachedFigure(store: FigureStore, scenario: string, options: FigureOptions): Figure {
  const folder = resolve(options.folder ?? ".");
  const readFile = (name: string) => readListedFile(resolve(folder, name), "en");
  const key = JSON.stringify([folder, scenario, options]);
  try {
    const entry = store.get(key);
    if (entry && Object.entries(entry.files).every(([name, text]) => fingerprint(readFile(name)) === text))
      return entry.figure;
  } catch {
    // The entry is absent or incomplete, or one of the scenario's files is gone.
  }
  const result = figure(scenario, options);
  try {
    const { source } = JSON.parse(result.frames);
    const files: CacheEntry["files"] = source.files;
    // The frames of an authored scenario have the objects of its files, but not the names of the files.
    const record = (name: string) => {
      const content = readFile(name);
      files[name] = fingerprint(content);
      return content;
    };
    const inlined = loadPlayer().inlineFiles(source.name, Buffer.from(scenario), "en", record);
    // The texts differ if a file was saved during the compilation.
    if (inlined === undefined || inlined === source.text) store.set(key, { figure: result, files });
  } catch {
    // A preview also works without the cache, as in a read-only installation.
  }
  return result;
}
