// Everything that the scenario types permit must work. The samples are compiled against the types, must mention each of
// their fields, and must have the same result in every way of running them.
import assert from "node:assert/strict";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";
import * as api from "kubeloupe";
import * as worker from "kubeloupe/worker";
import { packageFolder, node as runNode, tool } from "./helpers/project.mjs";

after(worker.terminate);

const read = (file) => readFileSync(join(packageFolder, "src", file), "utf8");
const membersOf = (type, file) => JSON.parse(`[${read(file).match(`type ${type} = (.*);`)[1].replaceAll(" |", ",")}]`);

// Some faults make a node change its state forever, so the runs need an end.
const CLUSTER = {
  zones: 2,
  until: "7m",
  tree: "Deployment/web replicas=3\nStatefulSet/db\nReplicaSet/set\nConfigMap/map\nPod/solo",
};
const [node, zone, namespace] = ["zone-a-01", "zone-a", "default"];
const map = { apiVersion: "v1", kind: "ConfigMap", namespace, name: "map" };
const web = { kind: "Deployment", name: "web" };
const object = (apiVersion, kind, name, rest) => ({ apiVersion, kind, metadata: { name }, ...rest });
const newImage = { patch: { ...web, spec: { template: { spec: { containers: [{ name: "web", image: "web:2" }] } } } } };
const definition = object("apiextensions.k8s.io/v1", "CustomResourceDefinition", "caches.example.com", {
  spec: {
    group: "example.com",
    scope: "Namespaced",
    names: { kind: "Cache", plural: "caches" },
    versions: [{ name: "v1", served: true, storage: true }],
  },
});
const drainFlags = { ignoreDaemonSets: true, deleteEmptyDirData: true, force: true, disableEviction: true };
const NODE_FAULTS = {
  nodeOutage: {},
  nodeRecovers: {},
  leaseStops: {},
  leaseResumes: {},
  statusStops: {},
  statusResumes: {},
  clockBack: { by: "1m" },
  kubeletReports: { ready: "False" },
};

const FAULTS = [
  ...["zoneOutage", "zoneRecovers"].flatMap((key) => [{ [key]: { zone } }, { [key]: { zone, count: 3 } }]),
  ...Object.entries(NODE_FAULTS).flatMap(([key, fields]) =>
    [{ node }, { zone }, { zone, count: 2 }].map((nodes) => ({ [key]: { ...nodes, ...fields } })),
  ),
  ...["network", "power"].map((cause) => ({ nodeOutage: { node, cause } })),
  ...["Node", "Lease", "Pod"].flatMap((kind) => [{ cacheStalls: { kind } }, { cacheResumes: { kind } }]),
  ...membersOf("RefusedVerb", "view-types.ts").map((verb) => ({ apiErrors: { verb, kind: "Pod" } })),
  ...["restartControllers", "discoveryRecovers", "ignoreExpectations", "heedExpectations"].map((key) => ({
    [key]: {},
  })),
  ...["monitorFails", "monitorRecovers", "lagEvents", "loseEvents", "loseNextAdd", "loseNextDeletion", "relist"].map(
    (key) => ({ [key]: { kind: "Pod" } }),
  ),
  { discoveryFails: { groupVersions: ["batch/v1"] } },
  { monitorFails: { apiVersion: "apps/v1", kind: "ReplicaSet" } },
  { lagEvents: { kind: "Pod", by: "5s" } },
  { loseEvents: { kind: "Pod", count: 2 } },
  ...[{}, { pods: 1 }, { pods: null }].map((limit) => ({ quota: { namespace, ...limit } })),
];

/** Each entry is a sequence of requests that the API server accepts. */
const SEQUENCES = [
  ...FAULTS.map((fault) => [{ fault }]),
  ...membersOf("Reason", "view-types.ts").map((reason) => [
    { fault: { apiErrors: { verb: "patch", kind: "Node", name: node, times: 2, reason } } },
    { fault: { nodeOutage: { node } } },
  ]),
  [
    { create: object("v1", "ConfigMap", "other") },
    { update: object("v1", "ConfigMap", "other", { data: { a: "b" } }) },
  ],
  [{ create: definition }, { create: object("example.com/v1", "Cache", "sessions"), afterSteps: "all" }],
  ...["Background", "Foreground", "Orphan"].map((propagationPolicy) => [{ delete: { ...web, propagationPolicy } }]),
  [{ delete: { kind: "Pod", name: "solo", gracePeriodSeconds: 0, malformedOptions: false } }],
  [{ delete: { ...map, orphanDependents: true, dryRun: ["All"] } }],
  [{ patch: { ...map, metadata: { labels: { a: "b" } }, data: { a: "b" } } }],
  [{ patch: { ...map, type: "json", body: [{ op: "add", path: "/data", value: { a: "b" } }] } }],
  [{ patch: { ...web, type: "strategic", body: { spec: { paused: true } } } }],
  [{ patch: { kind: "Pod", name: "solo", type: "merge", subresource: "status", status: { phase: "Failed" } } }],
  [{ create: object("v1", "Secret", "login") }, { patch: { kind: "Secret", name: "login", stringData: { a: "b" } } }],
  [{ scale: { ...web, apiVersion: "apps/v1", namespace, replicas: 1 } }],
  [
    { scale: { kind: "StatefulSet", name: "db", replicas: 2 } },
    { scale: { kind: "ReplicaSet", name: "set", replicas: 2 } },
  ],
  [{ scale: { ...web, replicas: 5 } }, { delete: web, afterSteps: 2 }],
  [newImage, { rollback: { ...web, apiVersion: "apps/v1", namespace, toRevision: 1 } }],
  [
    { create: object("v1", "Namespace", "shop") },
    { finalize: { name: "shop" } },
    { finalize: { name: "shop", finalizers: ["kubernetes"] } },
  ],
  [{ cordon: { node } }, { uncordon: { node } }],
  [{ drain: { node } }, { stopDrain: { node } }],
  [
    {
      drain: { node, ...drainFlags, gracePeriodSeconds: 1, timeout: "1m", podSelector: "app=web", afterPrevious: true },
    },
  ],
  ...["1Gi", 1000].map((quantity) => [{ useMemory: { namespace, pod: "solo", quantity } }]),
];
const REFUSED = [
  [{ delete: { ...map, preconditions: { uid: "other", resourceVersion: "999" } } }],
  [{ delete: { ...map, malformedOptions: true } }],
  [{ rollback: web }],
];

const SCENARIOS = [
  {},
  {
    kubeloupe: "v2",
    start: "listed",
    title: "A title",
    kubernetes: "1.33",
    seed: 2,
    schedule: "random",
    stepByRequest: true,
  },
  { switches: { namespace_pods_first: true }, featureGates: { PodDeletionCost: false }, until: "1m", maxSteps: 100 },
  { flags: { "concurrent-gc-syncs": 2 }, latency: { watch: "1s", api: "1ms", podStart: "3s" } },
  { snapshot: true, objects: [object("v1", "ConfigMap", "map")] },
  { settle: false, assume: true, imported: [], generatedNames: {}, files: [] },
  { finalizers: { "example.com/hold": { after: "1s" }, "example.com/other": {} } },
  { kinds: [{ apiVersion: "example.com/v1", kind: "Cache", resource: "caches", namespaced: false, served: false }] },
  {
    unsyncedMonitors: [{ kind: "Pod" }],
    garbageCollector: { ignoredResources: [{ kind: "Pod" }], absentOwnerCacheSize: 1 },
  },
  { generate: { zones: 2, nodesPerZone: 1, podsPerNode: 1, tolerationSeconds: 10, replicaSets: true } },
  { generate: {}, nodes: {}, latency: {}, garbageCollector: {}, expect: {} },
  { zones: { a: 1, b: {}, c: { nodes: 2, cpu: 2, memory: "4Gi" }, d: { cpu: "500m", memory: 4e9 } } },
  {
    ...CLUSTER,
    nodes: { leaseRenewInterval: "5s", statusReportInterval: "1m", taintDuringPass: true, zonalVolumes: false },
  },
  { controllers: ["nodelifecycle"], nodes: { fromDump: true } },
  { tree: "Pod/a", actions: [{ at: "1s", delete: { kind: "Pod", name: "a" } }], steps: [{ say: "A caption." }] },
  { tree: "Pod/a", expect: { objects: [{ ref: "Pod default/a", fate: "stuck", at: "1s", waitsFor: ["kubelet"] }] } },
  { tree: "Pod/a", expect: { objects: [{ ref: "Pod default/a" }] }, lesson: { title: "A title" } },
  { puzzle: {} },
  ...membersOf("Controller", "report-types.ts").map((controller) => ({ controllers: [controller] })),
];

test("the samples have every field of the types, and compile", async (t) => {
  const samples = JSON.stringify([SEQUENCES, REFUSED, SCENARIOS]);
  const fields = read("scenario-types.ts").match(/(?<=readonly )\w+(?=\??:)/g);
  assert.deepEqual(
    fields.filter((field) => !samples.includes(`"${field}":`)),
    [],
  );

  const folder = mkdtempSync(join(tmpdir(), "kubeloupe-types-"));
  t.after(() => rmSync(folder, { recursive: true }));
  mkdirSync(join(folder, "node_modules"));
  symlinkSync(packageFolder, join(folder, "node_modules/kubeloupe"), "junction");
  const program = `import type { RequestInput, ScenarioObject } from "kubeloupe";
    export const samples: [RequestInput[][], RequestInput[][], ScenarioObject[]] = ${samples};`;
  writeFileSync(join(folder, "main.mts"), program);
  const options = ["--strict", "--noEmit", "--module", "nodenext", "main.mts"];
  assert.equal(await runNode([tool("typescript/bin/tsc"), ...options], { cwd: folder }), "");
});

/** The state and the requests at the end of a simulation, after it has applied `requests`. */
async function outcomeOf(simulate, scenario, requests = []) {
  const simulation = await simulate(scenario);
  await simulation.run({ until: "0s" });
  for (const request of requests) await simulation.apply(request);
  await simulation.run();
  const digest = await simulation.digest();
  // The history must replay to the same state.
  const end = simulate === worker.simulate ? await simulation.position() : simulation.position;
  await simulation.seek(0);
  await simulation.seek(end);
  assert.equal(await simulation.digest(), digest);
  const calls = await simulation.calls();
  simulation.free();
  return { digest, calls };
}

test("every request has the same result in a scenario, in `apply` and in a worker", async () => {
  for (const requests of [...SEQUENCES, ...REFUSED]) {
    const label = JSON.stringify(requests);
    // Both ways start after the controllers' first steps.
    const actions = requests.map((request, index) => (index === 0 ? { ...request, afterSteps: "all" } : request));
    const scenario = { ...CLUSTER, actions };
    const { digest, refused } = await api.run(scenario);
    assert.equal(refused.length, REFUSED.includes(requests) ? 1 : 0, label);
    assert.equal((await worker.run(scenario)).digest, digest, label);
    const scheduled = await outcomeOf(api.simulate, scenario);
    assert.equal(scheduled.digest, digest, label);
    for (const { simulate } of [api, worker]) {
      assert.deepEqual(await outcomeOf(simulate, CLUSTER, requests), scheduled, label);
    }
  }
});

test("every field of a scenario is accepted", async () => {
  for (const scenario of SCENARIOS) {
    const { digest } = await api.run(scenario).catch(({ message }) => assert.fail(JSON.stringify(scenario) + message));
    assert.equal((await worker.run(scenario)).digest, digest);
    for (const { simulate } of [api, worker]) {
      const simulation = await simulate(scenario);
      await simulation.run();
      assert.equal(await simulation.digest(), digest, JSON.stringify(scenario));
      simulation.free();
    }
  }
});

test("a partial zone failure takes one step for each node, and throttles the zone", async () => {
  const simulation = await api.simulate({ zones: 3, tree: "Deployment/web replicas=12" });
  const step = simulation.apply({ fault: { zoneOutage: { zone, count: 3 } } });
  assert.deepEqual([step.step, simulation.position], [2, 3]);
  await simulation.run();
  const down = simulation.nodes().filter(({ kubelet }) => kubelet.down);
  assert.deepEqual(
    down.map(({ node }) => node),
    ["zone-a-01", "zone-a-02", "zone-a-03"],
  );
  const { state, limiter } = simulation.zones().find(({ name }) => name === zone);
  assert.deepEqual([state, limiter.nextToken], ["PartialDisruption", null]);
});

test("`apply` warns that it ignores a request's time", async (t) => {
  const { mock } = t.mock.method(console, "warn", () => {});
  const simulation = await api.simulate(CLUSTER);
  simulation.apply({ at: "60s", cordon: { node } });
  assert.match(mock.calls[0].arguments[0], /ignores `at`/);
  assert.equal(simulation.time, "0s");
  simulation.free();
});
