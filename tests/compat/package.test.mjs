// The npm package keeps the exports, CLI flags, exit codes, JSON keys and scenario results of release 0.1.0.
import assert from "node:assert/strict";
import { test } from "node:test";
import { frozen } from "./helpers/fixtures.mjs";
import { probes } from "./helpers/package-probes.mjs";
import { removed, shape } from "./helpers/shape.mjs";

/** Arrays that are now empty, because the release's result was wrong. Other probes cover their elements. */
const EMPTIED = [
  // The release noted that StatefulSets and DaemonSets create no pods.
  [/^run\(\) of scenario-sets/, ".notes[]: string"],
  // The release assumed that an owner created during the run was absent.
  [/^run\(\) of scenario-rollout/, ".objects[].assumes[]: string"],
  // The release reported orphaning as stuck in a dump without Namespaces.
  [/no-namespaces.*--cascade orphan/, ".forecasts[].objects[].waitsFor[]: string"],
];

/** The release created no pods for StatefulSets and DaemonSets. Every other object keeps its fate, but not its time. */
const withoutPods = ({ objects }) =>
  new Set(objects.filter((line) => !line.startsWith("Pod ")).map((line) => line.replace(/#\S+| \S+$/g, "")));

for (const [name, release] of Object.entries(frozen("probes.json"))) {
  test(`compatible with 0.1.0: ${name}`, async () => {
    const current = await probes[name]();
    const compared = name === "run() of scenario-sets.yaml" ? withoutPods : (exact) => exact;
    assert.deepEqual(compared(current.exact), compared(release.exact));
    const emptied = EMPTIED.filter(([probe]) => probe.test(name)).map(([, path]) => path);
    assert.deepEqual(removed(release.names, current.names), emptied);
  });
}

test("the shape comparison accepts added keys and rejects removed or retyped keys", () => {
  const before = shape({ items: [{ id: 1, at: null }] });
  assert.deepEqual(removed(before, shape({ items: [{ id: 2, at: "1s", added: true }] })), []);
  assert.deepEqual(removed(before, shape({ items: [{ id: "2" }] })), [".items[].at", ".items[].id: number"]);
});
