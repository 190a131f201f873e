// The files of the site that is served at `APP_URL`.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

export const SITE_FOLDER =
  process.env.KUBELOUPE_SITE_FOLDER ?? fileURLToPath(new URL("../../../dist/app", import.meta.url));

export const readSiteFile = (path) => readFileSync(join(SITE_FOLDER, path), "utf8");

/** The app's list of its files. Each name has the file's path and its size. */
export const ASSET_LIST = /(id="assets"[^>]*>)([^<]*)/;

/** Reads a file by the name under which the app lists it. */
export function readAsset(name) {
  const [path] = JSON.parse(ASSET_LIST.exec(readSiteFile("index.html"))[2])[name] ?? [];
  assert.ok(path, `the site in ${SITE_FOLDER} does not list ${name}`);
  return readSiteFile(path);
}
