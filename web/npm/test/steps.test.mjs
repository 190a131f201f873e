// Performing a figure's steps, and what a program can read of zones and workloads.
import assert from "node:assert/strict";
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";
import { fileURLToPath } from "node:url";
import { gzipSync } from "node:zlib";
import * as api from "kubeloupe";
import * as inline from "kubeloupe/inline";
import * as worker from "kubeloupe/worker";
import { IS_EXHAUSTIVE } from "../../../tests/e2e/helpers/sample.mjs";
import { kubeloupe } from "./helpers/cli.mjs";

after(worker.terminate);

const SKIP = { performSteps: false };
const DELETION = { tree: "Deployment/web replicas=2", steps: [{ kubectl: "kubectl delete deployment web" }] };
const CLUSTER = { zones: 3, tree: "Deployment/web replicas=3\nDeployment/cart replicas=12" };

/** Asserts that `run` gives what the CLI prints, and that a simulation ends in the same state. */
async function assertSameAsCli(path, files = {}) {
  const scenario = { name: path, data: readFileSync(path) };
  const printed = JSON.parse((await kubeloupe(["run", path, "--json"])).stdout);
  const result = await api.run(scenario, { performSteps: true, files });
  assert.deepEqual({ ...result, zones: result.zones.map(({ name, region, ...change }) => change) }, printed, path);

  const simulation = await api.simulate(scenario, { files });
  await simulation.run();
  assert.equal(simulation.digest(), result.digest, path);
  assert.deepEqual(simulation.workloads(), result.workloads ?? [], path);
  simulation.free();
  return result;
}

for (const folder of ["gallery", "lessons", "incidents"]) {
  test(`the files in content/${folder} give the results of the CLI`, async () => {
    const path = fileURLToPath(new URL(`../../../content/${folder}`, import.meta.url));
    const names = readdirSync(path).filter((_, index, all) => IS_EXHAUSTIVE || index % 12 === (all.length - 1) % 12);
    for (const name of names) await assertSameAsCli(join(path, name));
  });
}

test("files, folders, shell blocks and operators are performed", async (t) => {
  const configMap = (name) => `apiVersion: v1\nkind: ConfigMap\nmetadata: { name: ${name} }\n`;
  const files = { "first.yaml": configMap("first"), "second.yaml": configMap("second") };
  const text = `files: [first.yaml]
steps:
  - kubectl: |
      kubectl apply -f second.yaml
      kubectl apply -f - <<'EOF'
      { apiVersion: v1, kind: ConfigMap, metadata: { name: third } }
      EOF
  - { by: cleaner, kubectl: kubectl delete configmap first }
`;
  const folder = mkdtempSync(join(tmpdir(), "kubeloupe-steps-"));
  t.after(() => rmSync(folder, { recursive: true }));
  for (const [name, data] of Object.entries({ ...files, "figure.yaml": text })) writeFileSync(join(folder, name), data);
  const fates = ({ objects }) => objects.map(({ ref, fate }) => `${ref.split("/")[1]} ${fate}`).sort();
  const expected = ["first deleted", "second created", "third created"];
  assert.deepEqual(fates(await assertSameAsCli(join(folder, "figure.yaml"), files)), expected);

  for (const { filesNeeded, run } of [api, worker]) {
    assert.deepEqual(await filesNeeded(text, SKIP), ["first.yaml"]);
    assert.deepEqual(await filesNeeded(text), ["first.yaml", "second.yaml"]);
    const inFolder = { "base/a.yaml": files["first.yaml"], "second.yaml": files["second.yaml"] };
    assert.deepEqual(fates(await run(text.replace("first.yaml", "base"), { files: inFolder })), expected);
    await assert.rejects(run(text, { files: { "first.yaml": files["first.yaml"] } }), {
      code: "input",
      message: /:4: steps\[0\]\.kubectl: The file "second.yaml" cannot be read: .* the option `files`/,
    });
  }
});

for (const [entry, { run, simulate }] of Object.entries({ api, inline, worker })) {
  test(`${entry}: steps are performed unless performSteps is false`, async () => {
    const longForm = { tree: DELETION.tree, lesson: { steps: DELETION.steps } };
    for (const scenario of [DELETION, longForm, gzipSync(JSON.stringify(DELETION))]) {
      const skipped = await run(scenario, SKIP);
      assert.deepEqual([skipped.objects, skipped.notes, skipped.lesson], [[], [], undefined]);
    }
    for (const scenario of [DELETION, longForm]) {
      const { objects, notes } = await run(scenario);
      assert.deepEqual([objects.map(({ fate }) => fate), notes], [Array(4).fill("deleted"), []]);
    }
    assert.deepEqual((await run({ ...DELETION, steps: [{ say: "Nothing happens." }] })).notes, []);

    for (const options of [undefined, SKIP]) {
      const simulation = await simulate(DELETION, options);
      await simulation.run();
      assert.equal(await simulation.digest(), (await run(DELETION, options)).digest);
    }
  });

  test(`${entry}: an invalid step is an input error in the caller's language`, async () => {
    const scenario = "tree: Pod/a\nsteps:\n  - { kubectl: kubectl delete pod a, at: removed Pod default/b }\n";
    await assert.rejects(run(scenario), { code: "input", message: /^scenario:3: steps\[0\]\.at: .*never/ });
    await assert.rejects(run(scenario, { lang: "zh" }), { code: "input", message: /事件/ });
  });
}

test("a failed assertion is reported", async () => {
  const step = { ...DELETION.steps[0], say: "Gone.", assert: [{ has: [{ ref: "Pod *", count: 7 }] }] };
  const scenario = { ...DELETION, steps: [step] };
  const failed = (await api.run(scenario)).lesson.checks.filter(({ ok }) => !ok);
  assert.equal(failed.length, 1);
  assert.ok((await api.simulate(scenario)).remarks.some((remark) => remark.endsWith(failed[0].message)));
});

test("a zone has its labels beside its key", async () => {
  const labels = { "topology.kubernetes.io/region": "eu", "topology.kubernetes.io/zone": "west" };
  const objects = [{ apiVersion: "v1", kind: "Node", metadata: { name: "far", labels } }];
  const scenario = { ...CLUSTER, zones: 1, objects, actions: [{ fault: { zoneOutage: { zone: "eu:west" } } }] };
  const keys = (zones) => [...new Set(zones.map(({ zone, region, name }) => [zone, region, name].join()))].sort();
  for (const { run, simulate } of [api, worker]) {
    const simulation = await simulate(scenario);
    await simulation.run();
    assert.deepEqual(keys(await simulation.zones()), ["::zone-a,,zone-a", "eu::west,eu,west"]);
    assert.deepEqual(keys((await run(scenario)).zones), keys(await simulation.zones()));
  }
});

test("the workloads' results follow the position, whenever they are read", async () => {
  const outage = { fault: { zoneOutage: { zone: "zone-a" } } };
  const result = await api.run({ ...CLUSTER, actions: [outage] });
  const simulation = await api.simulate({ ...CLUSTER, actions: [outage] });
  assert.deepEqual(simulation.workloads(), []);
  const seen = [];
  while (simulation.step()) seen[simulation.position] = simulation.workloads();
  assert.deepEqual([simulation.workloads(), simulation.workloadNotes()], [result.workloads, result.workloadNotes]);

  const short = seen.findIndex((workloads) => workloads?.some(({ working, desired }) => working < desired));
  simulation.seek(short);
  assert.deepEqual(simulation.workloads(), seen[short]);
  assert.equal(simulation.position, short);

  // Another action discards the later steps, and their results with them.
  simulation.seek(simulation.length);
  simulation.workloads();
  simulation.seek(short);
  const fork = simulation.fork();
  for (const branch of [simulation, fork]) {
    branch.apply({ fault: { zoneRecovers: { zone: "zone-a" } } });
    await branch.run();
  }
  assert.deepEqual(simulation.workloads(), fork.workloads());
  assert.notDeepEqual(simulation.workloads(), result.workloads);
});
