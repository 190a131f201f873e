// Keeps compiled figures on disk during a preview, because generators start `kubeloupe site` again after each save.
import { mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { FigureStore } from "../figure-cache.js";
import { packaged, sha256 } from "./site-folder.js";

const FOLDER = packaged("../node_modules/.cache/figures");
const MAX_AGE_MS = 24 * 60 * 60 * 1000;

/** An update of this program changes all paths. */
const pathOf = (key: string) => join(FOLDER, sha256(`${statSync(packaged("cli.js")).mtimeMs} ${key}`));

export const diskStore: FigureStore = {
  get: (key) => JSON.parse(readFileSync(pathOf(key), "utf8")),
  set(key, entry) {
    mkdirSync(FOLDER, { recursive: true });
    writeFileSync(pathOf(key), JSON.stringify(entry));
    for (const name of readdirSync(FOLDER)) {
      if (Date.now() - statSync(join(FOLDER, name)).mtimeMs > MAX_AGE_MS) rmSync(join(FOLDER, name));
    }
  },
};
