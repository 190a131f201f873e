import assert from "node:assert/strict";
import { test } from "node:test";
import { fileURLToPath } from "node:url";
import { buildSync } from "esbuild";

const entryPoints = [fileURLToPath(new URL("../src/stage/follow.ts", import.meta.url))];
const [{ text }] = buildSync({ entryPoints, format: "esm", write: false }).outputFiles;
const { matchingKeys, topShowing } = await import(`data:text/javascript,${encodeURIComponent(text)}`);

const group = (key, y, height = 40) => ({ key, x: 0, y, shapes: [{ type: "rect", x: 0, y: 0, width: 40, height }] });
const drawing = (...groups) => ({ width: 390, height: 1000, groups });

test("a prefix names only the groups that a step adds or changes", () => {
  const before = drawing(group("pod:1", 0), group("pod:2", 50), group("worker", 500));
  const after = drawing(group("pod:1", 0), group("pod:2", 50, 60), group("pod:3", 150), group("worker", 500));
  assert.deepEqual(matchingKeys(["worker", "pod:*"], before, after), ["worker", "pod:2", "pod:3"]);
  assert.deepEqual(matchingKeys(["worker", "pod:*"], undefined, after), ["worker"]);
});

test("the view moves only as far as necessary, and prefers earlier groups", () => {
  const picture = drawing(group("top", 0), group("middle", 400), group("worker", 500), group("tall", 600, 300));
  const top = (keys, from) => topShowing(keys, picture, from, 200);
  assert.equal(top(["worker"], 0), 350);
  assert.equal(top(["worker", "absent"], 420), 420);
  assert.equal(top(["worker", "middle"], 800), 390);
  assert.equal(top(["worker", "top"], 800), 350);
  assert.equal(top(["top", "worker"], 800), 0);
  assert.equal(top(["tall"], 0), 590);
});
