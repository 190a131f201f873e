// Bundles the app's script, `boot.js`, and prints it.
import { fileURLToPath } from "node:url";
import { build } from "esbuild";
import { optionalFluent, writeMessages } from "./message-script.mjs";

writeMessages();
await build({
  absWorkingDir: fileURLToPath(new URL("..", import.meta.url)),
  entryPoints: ["src/site/main.ts"],
  alias: { "kubeloupe-tab-keys": "../../www/tab-keys.json" },
  bundle: true,
  charset: "utf8",
  format: "esm",
  loader: { ".css": "text" },
  // Types are not checked here, so this is what reports an unknown message id.
  logOverride: { "import-is-undefined": "error" },
  // Names are kept for the stack traces in crash reports.
  minifySyntax: true,
  minifyWhitespace: true,
  plugins: [optionalFluent],
  target: "es2022",
});
