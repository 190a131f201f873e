// Reuses compiled figures, because a preview server renders a whole page again after each save.
import { createHash } from "node:crypto";
import { resolve } from "node:path";
import { drawFigure, type Figure, type FigureOptions } from "./draw-figure.js";
import { readListedFile } from "./folder.js";

const MAX_FIGURES_IN_MEMORY = 100;

interface CacheEntry {
  readonly figure: Figure;
  /** The `fingerprint` of each file that the scenario has read, by its path. */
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

function fingerprint(content: ReturnType<typeof readListedFile>): string {
  const parts = Array.isArray(content) ? content.flat() : [content];
  return parts.reduce((hash, part) => hash.update(part), createHash("sha256")).digest("hex");
}

/** Works like `figure`, but reuses a result while the scenario, its options and its files are unchanged. */
export function cachedFigure(store: FigureStore, scenario: string, options: FigureOptions): Figure {
  const key = JSON.stringify([resolve(options.folder ?? "."), scenario, options]);
  try {
    const entry = store.get(key);
    if (entry && Object.entries(entry.files).every(([path, hash]) => fingerprint(readListedFile(path, "en")) === hash))
      return entry.figure;
  } catch {
    // The entry is absent or incomplete, or one of the scenario's files is gone.
  }
  const files: CacheEntry["files"] = {};
  const result = drawFigure(scenario, options, (path, lang) => {
    const content = readListedFile(path, lang);
    files[path] = fingerprint(content);
    return content;
  });
  try {
    store.set(key, { figure: result, files });
  } catch {
    // A preview also works without the cache, as in a read-only installation.
  }
  return result;
}
