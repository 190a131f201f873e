// Records frame files, the probes' results and the type declarations from a released npm package. See README.md.
import assert from "node:assert/strict";
import { existsSync, readFileSync } from "node:fs";
import { after, test } from "node:test";
import { isDeepStrictEqual } from "node:util";
import { kubeloupe } from "../../web/npm/test/helpers/cli.mjs";
import { freezesOnlyData, frozen, frozenPath, isAtLeast, RELEASES } from "./helpers/fixtures.mjs";
import { probesAddedBy, probesOf } from "./helpers/package-probes.mjs";
import { builtIn, contentPath, path, RELEASE, since, writeFixture, writeJson } from "./record/release.mjs";

/** The scenario and the view of each frame file. */
const FIGURES = {
  ff55295: {
    deletion: ["www/samples/lessons/finalizer.yaml", "deletion"],
    nodes: ["tests/compat/ff55295/scenarios/nodes-changed.json", "nodes"],
    expectations: ["www/samples/expectations/restart.json", "expectations"],
    hash: ["www/samples/hash/collision.yaml", "hash"],
  },
  b0935944: {
    deletion: ["www/samples/lessons/finalizer.yaml", "deletion"],
    expectations: ["www/samples/expectations/restart.json", "expectations"],
    options: ["tests/compat/inputs/options.yaml", "deletion"],
    challenge: ["tests/compat/inputs/lesson.yaml", "deletion"],
  },
  "7947a94d": { slider: ["tests/compat/inputs/slider.yaml", "deletion"] },
  "5a8a844f": { "short-form": ["tests/compat/inputs/short-form.yaml", "deletion"] },
  "83ed94b2": { actors: ["tests/compat/inputs/actors.yaml", "deletion"] },
  "712eebc4": { zones: ["tests/compat/inputs/zones.yaml", "nodes"] },
  "3c0f903c": {
    "with-files": ["tests/compat/inputs/with-files.yaml", "deletion"],
    settings: ["tests/compat/inputs/settings.yaml", "deletion"],
  },
};

const earlierReleases = RELEASES.filter((other) => !isAtLeast(other, RELEASE));

if (RELEASE === "ff55295") {
  for (const name of ["lost-add.json", "lost-deletion.json"]) {
    writeFixture(`scenarios/${name}`, readFileSync(path(`www/samples/expectations/${name}`)));
  }
}
if (since("5a8a844f")) {
  for (const { source } of builtIn("gallery")) {
    const text = readFileSync(contentPath(source));
    const copies = earlierReleases.map((release) => frozenPath(source, release)).filter(existsSync);
    if (!copies.some((copy) => text.equals(readFileSync(copy)))) {
      writeFixture(source, text);
    }
  }
}
for (const [name, [scenario, view]] of Object.entries(FIGURES[RELEASE] ?? {})) {
  const output = frozenPath(`figures/${name}.json`, RELEASE);
  const { code, stderr } = await kubeloupe(["figure", path(scenario), "--lens", view, "-o", output]);
  assert.equal(code, 0, stderr);
}

const earlier = earlierReleases.map((other) => frozen("probes.json", other));
const recorded = existsSync(frozenPath("probes.json", RELEASE)) ? frozen("probes.json", RELEASE) : {};
after(() => writeJson("probes.json", recorded));

// The probes of earlier releases also observe steps, digests and the shapes of results.
const probes = freezesOnlyData(RELEASE) ? probesAddedBy(RELEASE) : probesOf(RELEASE);

for (const [name, probe] of Object.entries(probes)) {
  test(name, async (t) => {
    const { exact, names = [] } = await probe(t);
    // What an earlier release recorded is not repeated.
    const known = earlier.flatMap((probes) => probes[name] ?? []);
    const added = {
      exact: known.some((old) => isDeepStrictEqual(old.exact, exact)) ? undefined : exact,
      names: names.filter((entry) => !known.some((old) => old.names.includes(entry))),
    };
    if (known.length === 0 || added.exact !== undefined || added.names.length > 0) {
      recorded[name] = added;
    }
  });
}
