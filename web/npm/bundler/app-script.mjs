// Bundles one of the app's scripts from `www/site/ENTRY.ts`, and prints it: `node app-script.mjs ENTRY`.
import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { build } from "esbuild";
import { optionalFluent, writeMessages } from "./message-script.mjs";

const manifest = JSON.parse(readFileSync(new URL("../package.json", import.meta.url), "utf8"));

writeMessages();
await build({
  absWorkingDir: fileURLToPath(new URL("..", import.meta.url)),
  entryPoints: [`../../www/site/${process.argv[2]}.ts`],
  alias: { "kubeloupe-tab-keys": "../../www/tab-keys.json" },
  bundle: true,
  charset: "utf8",
  define: { KUBELOUPE_VERSION: JSON.stringify(manifest.version) },
  format: "esm",
  loader: { ".css": "text" },
  // Types are not checked here, so this is what reports an unknown message id.
  logOverride: { "import-is-undefined": "error" },
  // Names are kept for the stack traces in crash reports.
  minifySyntax: true,
  minifyWhitespace: true,
  nodePaths: [fileURLToPath(new URL("../node_modules", import.meta.url))],
  plugins: [optionalFluent],
  target: "es2022",
});
