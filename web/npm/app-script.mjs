// The app builds without Node, so its script is committed. Running this file updates it.
import { readFileSync, writeFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { build } from "esbuild";
import { optionalFluent, writeMessages } from "./message-script.mjs";

const path = (relative) => fileURLToPath(new URL(relative, import.meta.url));
const SCRIPT = path("../../www/boot.js");

/** Checks the app's script, or updates it. Call `writeMessages` first. */
export async function checkAppScript(update = process.env.UPDATE_EXPECT) {
  const { outputFiles, metafile } = await build({
    absWorkingDir: path("."),
    entryPoints: ["src/site/main.ts"],
    banner: { js: "// Generated from web/npm/src/site by `node web/npm/app-script.mjs`. Do not edit." },
    bundle: true,
    charset: "utf8",
    format: "esm",
    loader: { ".css": "text" },
    metafile: true,
    plugins: [optionalFluent],
    target: "es2022",
    write: false,
  });
  const inputs = Object.entries(Object.values(metafile.outputs)[0].inputs);
  const [foreign] = inputs.find(([name, input]) => input.bytesInOutput > 0 && name.includes("node_modules")) ?? [];
  if (foreign !== undefined) {
    throw new Error(`www/boot.js must not contain ${foreign}. A message with a selector needs @fluent/bundle.`);
  }
  if (update) {
    writeFileSync(SCRIPT, outputFiles[0].text);
  } else if (readFileSync(SCRIPT, "utf8").replaceAll("\r\n", "\n") !== outputFiles[0].text) {
    throw new Error("www/boot.js differs from its sources. Run `node web/npm/app-script.mjs`.");
  }
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  writeMessages();
  await checkAppScript(true);
}
