import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { test } from "node:test";

const read = async (path) => JSON.parse(await readFile(new URL(path, import.meta.url), "utf8"));

test("the root package.json, which an installation from git uses, describes the same package", async () => {
  const [root, own] = await Promise.all([read("../../../package.json"), read("../package.json")]);
  for (const field of ["devDependencies", "keywords", "private", "publishConfig", "scripts", "workspaces"]) {
    delete root[field];
    delete own[field];
  }
  assert.deepEqual(root, own);
});
