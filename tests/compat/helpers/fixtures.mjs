import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";

/** The path of a file recorded from the release. */
export const frozenPath = (name) => fileURLToPath(new URL(`../v0.1.0/${name}`, import.meta.url));

/** The content of a JSON file recorded from the release. */
export const frozen = (name) => JSON.parse(readFileSync(frozenPath(name), "utf8"));
