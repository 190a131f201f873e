import assert from "node:assert/strict";
import { mkdirSync, readdirSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";
import { fileURLToPath } from "node:url";
import { frozenPath, RELEASES } from "../helpers/fixtures.mjs";

/** The release that is being recorded. */
export const RELEASE = process.env.KUBELOUPE_RELEASE;
assert.ok(RELEASES.includes(RELEASE), `Set KUBELOUPE_RELEASE to one of ${RELEASES.join(", ")}.`);

export const EARLIER_RELEASES = RELEASES.slice(0, RELEASES.indexOf(RELEASE));

/** A path relative to the root of the checkout. */
export const path = (name) => fileURLToPath(new URL(`../../../${name}`, import.meta.url));

/** The path of a built-in lesson, incident, puzzle or gallery figure. */
export const contentPath = (source) => path(`content/${source}`);

/** The argument for `contentPath`, and the id, of each built-in file in these folders. */
export const builtIn = (...folders) =>
  folders.flatMap((folder) =>
    readdirSync(contentPath(folder))
      .filter((name) => name.endsWith(".yaml"))
      .sort()
      .map((name) => ({
        source: `${folder}/${name}`,
        id: `${folder}/${name.replace(/^\d+-|\.yaml$/g, "")}`.replace("lessons/", ""),
      })),
  );

export function writeFixture(name, content) {
  const path = frozenPath(name, RELEASE);
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, content);
}

export const writeJson = (name, value) => writeFixture(name, `${JSON.stringify(value, null, 2)}\n`);
