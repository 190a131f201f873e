// The conformance suite bundles `panel.mjs` as CommonJS, which has no `import.meta`, so this function is kept apart.
import { readFileSync } from "node:fs";
import { basename } from "node:path";
import { isOpen } from "./panel.mjs";
import { openFiles } from "./shell.mjs";

/** Opens a file of the `tests` folder. */
export async function openFixture(page, path) {
  const buffer = readFileSync(new URL(`../../${path}`, import.meta.url));
  await openFiles(page, { name: basename(path), mimeType: "text/plain", buffer });
  await isOpen(page, basename(path));
}
