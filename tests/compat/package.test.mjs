// The npm package keeps the exports, CLI flags, exit codes, JSON keys and scenario results of release 0.1.0.
import assert from "node:assert/strict";
import { test } from "node:test";
import { frozen } from "./helpers/fixtures.mjs";
import { probes } from "./helpers/package-probes.mjs";
import { removed, shape } from "./helpers/shape.mjs";

for (const [name, release] of Object.entries(frozen("probes.json"))) {
  test(`compatible with 0.1.0: ${name}`, async () => {
    const current = await probes[name]();
    assert.deepEqual(current.exact, release.exact);
    assert.deepEqual(removed(release.names, current.names), []);
  });
}

test("the shape comparison accepts added keys and rejects removed or retyped keys", () => {
  const before = shape({ items: [{ id: 1, at: null }] });
  assert.deepEqual(removed(before, shape({ items: [{ id: 2, at: "1s", added: true }] })), []);
  assert.deepEqual(removed(before, shape({ items: [{ id: "2" }] })), [".items[].at", ".items[].id: number"]);
});
