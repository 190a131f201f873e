// Lets a test call TypeScript modules that the package does not export.
import { fileURLToPath } from "node:url";
import { buildSync } from "esbuild";

const ROOT = fileURLToPath(new URL("../../../../", import.meta.url));

/** Bundles modules, given by their paths in the repository, and returns all their exports. */
export function importSources(...paths) {
  const [{ text }] = buildSync({
    stdin: { contents: paths.map((path) => `export * from "./${path}";`).join(""), resolveDir: ROOT },
    alias: { "kubeloupe-tab-keys": `${ROOT}www/tab-keys.json` },
    nodePaths: [`${ROOT}web/npm/node_modules`],
    bundle: true,
    format: "esm",
    write: false,
  }).outputFiles;
  return import(`data:text/javascript,${encodeURIComponent(text)}`);
}
