// The npm package keeps the exports, CLI flags, exit codes, JSON keys, events and scenario results of each release.
import assert from "node:assert/strict";
import { test } from "node:test";
import { VARIATION } from "../e2e/helpers/sample.mjs";
import { figureState, motionState } from "./helpers/app-state.mjs";
import { mount } from "./helpers/element-page.mjs";
import { FIGURE_VIEWS } from "./helpers/element-probes.mjs";
import { frozen, RELEASES } from "./helpers/fixtures.mjs";
import { probesOf } from "./helpers/package-probes.mjs";
import { removed, shape } from "./helpers/shape.mjs";

/** Arrays that are now empty, because the result of v0.1.0 was wrong. Other probes cover their elements. */
const EMPTIED = [
  // It noted that StatefulSets and DaemonSets create no pods.
  [/^v0.1.0: run\(\) of scenario-sets/, ".notes[]: string"],
  // It assumed that an owner created during the run was absent.
  [/^v0.1.0: run\(\) of scenario-rollout/, ".objects[].assumes[]: string"],
  // ff55295 noted that the patch of `replicas` was not applied.
  [/^ff55295: run\(\) of scenario-rollout/, ".notes[]: string"],
  // v0.1.0 reported orphaning as stuck in a dump without Namespaces.
  [/^v0.1.0: .*no-namespaces.*--cascade orphan/, ".forecasts[].objects[].waitsFor[]: string"],
];

/** v0.1.0 created no pods for StatefulSets and DaemonSets. Every other object keeps its fate, but not its time. */
const withoutPods = ({ objects }) =>
  new Set(objects.filter((line) => !line.startsWith("Pod ")).map((line) => line.replace(/#\S+| \S+$/g, "")));

/** v0.1.0 ignored this scenario's patch of `replicas`, so that two pods outlived it. The workloads keep their fates. */
const workloadsOf = ({ objects }) => objects.filter((line) => !line.startsWith("Pod "));

/** The objects that every authored cluster has. */
const USUAL_OBJECTS =
  /^(Namespace default|StorageClass standard|ServiceAccount \S+\/default|\S+ \S+\/kube-root-ca\.crt)$/;

/**
 * The suffixes of an authored cluster's Pods depended on hidden writes. This removes them, and the given keys.
 * `tests/upgrade` checks that the Pods are the same.
 */
const withoutSuffixes = (result, ...keys) =>
  JSON.parse(JSON.stringify(result).replace(/("Pod [^" ]+-)[b-z2-9]{5}(?=[" ])/g, "$1"), (key, value) =>
    keys.includes(key) ? undefined : value,
  );

/** 83ed94b2 also took the steps of 10 idle seconds in a cluster without Nodes. */
const withoutIdleSteps = (result) => withoutSuffixes(result, "steps");

/** 5a8a844f ran the short form without the usual objects and most controllers. Its own objects keep their fates. */
const ownObjects = ({ objects, passed, warnings }) => ({
  objects: withoutSuffixes(objects).filter((name) => !USUAL_OBJECTS.test(name)),
  passed,
  warnings,
});
const ownResults = ({ code, results }) => ({ code, results: results.map(ownObjects) });

const CORRECTED = {
  "5a8a844f: kubeloupe run of the short form": ownResults,
  "5a8a844f: kubeloupe run of the short form in Markdown": ownResults,
  "5a8a844f: kubeloupe run of a lesson with harm checks": ownResults,
  // Of two equal Pods, 5a8a844f deleted the one that a command named first. Only their number is compared.
  "5a8a844f: kubeloupe run of each gallery figure": ({ code, "13-pod-adoption.yaml": adoption, ...figures }) => {
    const objects = adoption.objects.map((name) => name.replace(/^Pod .*/, "Pod"));
    return ownResults({ code, results: [{ ...adoption, objects }, ...Object.values(figures)] });
  },

  "83ed94b2: kubeloupe run of the short form in Markdown": withoutIdleSteps,
  "83ed94b2: kubeloupe run of a lesson with harm checks": withoutIdleSteps,
  "83ed94b2: kubeloupe run of each gallery figure": withoutIdleSteps,
  // A digest covers the names.
  "83ed94b2: run() of 83ed94b2/expectations-actions.json": (result) => withoutSuffixes(result, "digest"),
  "83ed94b2: run() of 83ed94b2/nodes-built.json": (result) => withoutSuffixes(result, "digest"),
  // The kubelet now reports the end of a Pod that a finalizer holds, which takes steps and changes the digest.
  "83ed94b2: run() of 83ed94b2/drawn-actions.json": ({ steps: _steps, digest: _digest, ...result }) => result,
  "712eebc4: kubeloupe run of the short form in Markdown": ({ code, results: [{ steps: _, ...held }, ...others] }) => ({
    code,
    results: [held, ...others],
  }),
  // The clock included the removal of undrawn Endpoints. The same probe of 5a8a844f has the exact time.
  "83ed94b2: element: short form in src": ({ seconds, ...position }) => ({ ...position, seconds: seconds.toFixed(1) }),

  "v0.1.0: run() of scenario-sets.yaml": withoutPods,
  "v0.1.0: run() of scenario-rollout.yaml": workloadsOf,
  "v0.1.0: Simulation views and action ids": (ids) => {
    const rollout = ids["scenario-rollout.yaml"];
    return {
      ...ids,
      "scenario-rollout.yaml": rollout.slice(0, rollout.indexOf("client PATCH Deployment shop/web") + 1),
    };
  },
};

/** ff55295 reported the last write of a created object as the time of its creation. These results have such objects. */
const LATE_CREATIONS =
  /^ff55295: run\(\) of ff55295\/(expectations-changed|hash-file|lost-deletion|nodes-changed)\.json$/;

/** Gives each created object its recorded time, unless it is now created later than that. */
function withRecordedCreations(result, recorded) {
  const objects = result.objects.map((line, index) => {
    const [now, before] = [line, recorded.objects[index] ?? ""].map((text) => text.split(" created "));
    return now[0] === before[0] && Number.parseFloat(now[1]) <= Number.parseFloat(before[1])
      ? recorded.objects[index]
      : line;
  });
  return { ...result, objects };
}

const probes = probesOf(RELEASES.at(-1));
const results = {};

for (const release of RELEASES) {
  for (const [name, recorded] of Object.entries(frozen("probes.json", release))) {
    const title = `${release}: ${name}`;
    // The lessons of the latest release take the same path.
    const isVariation = /run of each lesson/.test(name) && release !== RELEASES.at(-1);
    test(title, isVariation ? VARIATION : {}, async (t) => {
      results[name] ??= probes[name](t);
      const { exact, names = [] } = await results[name];
      if (recorded.exact !== undefined) {
        const compared = CORRECTED[title] ?? ((whole) => whole);
        const actual = LATE_CREATIONS.test(title) ? withRecordedCreations(exact, recorded.exact) : exact;
        assert.deepEqual(compared(actual), compared(recorded.exact));
      }
      const emptied = EMPTIED.filter(([probe]) => probe.test(title)).map(([, path]) => path);
      assert.deepEqual(removed(recorded.names ?? [], names), emptied);
    });
  }
}

/** The frame files of b0935944 that have `motion`. */
const MOVING_VIEWS = ["deletion", "expectations"];

const FRAME_FILES = [
  ...FIGURE_VIEWS.map((view) => ["ff55295", view]),
  ...MOVING_VIEWS.map((view) => ["b0935944", view]),
  ["5a8a844f", "short-form"],
  ["83ed94b2", "actors"],
  ["712eebc4", "zones"],
  ["3c0f903c", "with-files"],
  ["3c0f903c", "settings"],
];

for (const [release, view] of FRAME_FILES) {
  test(`${release}: the element shows each frame of the ${view} frame file`, async () => {
    const { frames, wide, lesson } = frozen(`figures/${view}.json`, release);
    const { element, call, event } = await mount({
      controls: "figure",
      src: `/compat/${release}/figures/${view}.json`,
    });
    // A challenge follows the last frame.
    const lastStep = lesson?.challenge ? frames.length : frames.length - 1;
    for (const [step, { caption, seconds }] of frames.entries()) {
      const detail = await event("step", { step });
      // A step with `pictureOf` has the time of the picture that it repeats.
      const shownSeconds = lesson?.scenes[step].seconds ?? seconds;
      assert.deepEqual([detail.steps, detail.seconds], [lastStep, shownSeconds]);
      const shapes = wide.frames[step].flatMap((group) => wide.groups[group].shapes);
      const texts = shapes.filter(({ type }) => type === "text").map(({ text }) => text);
      assert.deepEqual(await figureState(element), { caption, shapes: shapes.length, texts });
      await call("step");
    }
  });
}

for (const view of MOVING_VIEWS) {
  test(`b0935944: the element plays the motion of the ${view} frame file`, async () => {
    const { wide, motion } = frozen(`figures/${view}.json`, "b0935944");
    const keysOf = (groups) => groups.map((group) => wide.groups[group].key);
    // Blending the frames directly would not show these groups.
    const inFrames = new Set(keysOf(wide.frames.flat()));
    const between = motion.wide.map((keyframes) =>
      keysOf(keyframes.flatMap(({ groups }) => groups)).filter((key) => !inFrames.has(key)),
    );
    const step = between.findIndex((keys) => keys.length > 0);
    assert.notEqual(step, -1, "the fixture has no group that only its motion shows");

    const attributes = { controls: "figure", src: `/compat/b0935944/figures/${view}.json`, step: String(step) };
    const { page, element, call, event } = await mount(attributes, { motion: true });
    await event("step", { step });
    await page.clock.install();
    await page.clock.pauseAt(Date.now() + 60_000);
    await call("step");
    const missing = new Set(between[step]);
    for (let isMoving = true; isMoving; await page.clock.runFor(50)) {
      const state = await motionState(element);
      isMoving = state.isMoving;
      for (const key of state.keys) {
        missing.delete(key);
      }
    }
    await page.clock.resume();
    assert.deepEqual([...missing], []);
  });
}

test("the shape comparison accepts added keys and rejects removed or retyped keys", () => {
  const before = shape({ items: [{ id: 1, at: null }] });
  assert.deepEqual(removed(before, shape({ items: [{ id: 2, at: "1s", added: true }] })), []);
  assert.deepEqual(removed(before, shape({ items: [{ id: "2" }] })), [".items[].at", ".items[].id: number"]);
});
