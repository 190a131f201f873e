import assert from "node:assert/strict";
import { test } from "node:test";
import { podTemplateHash } from "kubeloupe";
import { fixture, kubeloupe } from "./helpers/cli.mjs";

const REORDERED = fixture("cases/84-why-a-new-replicaset-from-a-dump.yaml");

const pod = (container, spec = {}) => ({
  spec: { containers: [{ name: "app", image: "app:1", ...container }], ...spec },
});
const image = (tag) => pod({ image: `app:${tag}` });
const env = (...names) => names.map((name) => ({ name, value: `hunter-${name}` }));
const list = (...items) => JSON.stringify({ apiVersion: "v1", kind: "List", items });

function deployment(template, uid = "d-1") {
  return {
    apiVersion: "apps/v1",
    kind: "Deployment",
    metadata: { name: "web", namespace: "shop", uid },
    spec: { template },
  };
}

function replicaSet(name, revision, template, { day = 1, owner = {} } = {}) {
  const metadata = {
    name,
    namespace: "shop",
    uid: name,
    creationTimestamp: `2026-03-0${day}T08:00:00Z`,
    annotations: { "deployment.kubernetes.io/revision": revision?.toString() },
    ownerReferences: [{ kind: "Deployment", name: "web", uid: "d-1", controller: true, ...owner }],
  };
  return { apiVersion: "apps/v1", kind: "ReplicaSet", metadata, spec: { template } };
}

const rollout = (before, after) => [replicaSet("a", 1, before), replicaSet("b", 2, after)];
const histories = async (...items) => (await podTemplateHash(list(...items), { explain: true })).histories;
const pairs = async (...items) =>
  (await histories(...items)).map(({ comparisons }) => comparisons.map(({ from, to }) => `${from.name}>${to.name}`));
const explain = async (items, ...flags) =>
  (await kubeloupe(["hash", "-", "--explain", ...flags], { input: list(...items) })).stdout;

test("a reordered env list is reported as a reordering in every format", async () => {
  const report = async (...flags) => (await kubeloupe(["hash", REORDERED, ...flags])).stdout;
  const [before, after] = ['["TAGS","DEBUG","LEGACY"]', '["LEGACY","TAGS","DEBUG"]'];
  const comparison = {
    from: { kind: "ReplicaSet", name: "control-75457544f", revision: 1 },
    to: { kind: "ReplicaSet", name: "control-574f874d5f", revision: 2 },
    changes: [{ field: "spec.containers[0].env", name: "main", change: "reordered", before, after }],
  };
  assert.deepEqual(JSON.parse(await report("--explain", "--json")).histories, [
    { ref: "Deployment mesh/control", comparisons: [comparison] },
  ]);
  assert.equal(JSON.parse(await report("--json")).histories, undefined);
  const text = await report("--explain");
  assert.match(text, /\(revision 2\) differs from .* only in the order of spec\.containers\[0\]\.env\./);
  assert.doesNotMatch(text, /dnsPolicy/);
  assert.match(await report("--explain", "--lang", "zh"), /只有 spec\.containers\[0\]\.env 的顺序不同/);
  assert.match(await report("--explain", "--markdown"), /env \(main\) \| reordered \| .*"TAGS","DEBUG","LEGACY"/);
});

test("a rollout in a recorded dump is explained", async () => {
  const { code, stdout } = await kubeloupe(["hash", fixture("dumps/shop-cluster/everything.json"), "--explain"]);
  assert.equal(code, 0);
  assert.match(
    stdout,
    /differs from web-c77b46694 \(revision 1\) in 1 field\.\n +changed +spec\.containers\[0\]\.image/,
  );
});

test("ReplicaSets are grouped by owner and ordered by revision, or else by creation time", async () => {
  const [a, b] = [replicaSet("a", 10, image(1)), replicaSet("b", 9, image(2), { day: 2 })];
  assert.deepEqual(await pairs(b, a, replicaSet("c", 2, image(3), { day: 3 }), a), [["b>a", "c>b"]]);
  assert.deepEqual(await pairs(b, a, replicaSet("c", undefined, image(3), { day: 3 })), [["b>c", "a>b"]]);
  for (const owner of [{ uid: "d-2" }, { name: "worker" }, { kind: "Rollout" }]) {
    assert.deepEqual(await pairs(a, b, replicaSet("c", 1, image(3), { owner })), [["b>a"], []]);
  }
  assert.deepEqual(await pairs(a, b, replicaSet("c", 1, image(3), { owner: { controller: false } })), [["b>a"]]);
});

test("a Deployment that matches no ReplicaSet is compared with the newest one", async () => {
  const sets = rollout(image(1), image(2));
  assert.deepEqual(await pairs(deployment(image(3)), ...sets), [["b>web", "a>b"]]);
  assert.deepEqual(await pairs(deployment(image(3), ""), ...sets), [["b>web", "a>b"]]);
  assert.deepEqual(await pairs(deployment(image(3), "d-2"), ...sets), [["a>b"]]);
  assert.deepEqual(await pairs(deployment(image(1)), ...sets), [["a>b"]]);
});

test("each change is reported once, at its own field", async () => {
  const memory = (memory) => ({ resources: { limits: { memory } } });
  const mounts = (...paths) => ({ volumeMounts: paths.map((mountPath) => ({ name: "data", mountPath })) });
  for (const [before, after, expected] of [
    [{ env: env("A", "B") }, { env: env("C", "A", "B") }, ["added env[0] C"]],
    [{ env: env("A", "B") }, { env: env("C", "B") }, ["removed env[0] A", "added env[0] C"]],
    [
      { env: env("A", "B") },
      { env: [{ name: "B", value: "x" }, ...env("A")] },
      ["reordered env app", "changed env[0].value B"],
    ],
    [
      { args: ["-f", "a", "-g", "-f", "b"] },
      { args: ["-g", "-f", "b"] },
      ["removed args[0] app", "removed args[1] app"],
    ],
    [{ args: ["-v", "1", "x"] }, { args: ["-v", "2", "x"] }, ["changed args[1] app"]],
    [mounts("/a", "/b"), mounts("/b", "/a"), ["reordered volumeMounts app"]],
    [{}, { securityContext: {} }, ["added securityContext app"]],
    [{}, memory("0"), ["added resources.limits[memory] app"]],
    [memory("1G"), memory("1e9"), []],
    [{}, { unknownField: 1 }, undefined],
  ]) {
    const [{ comparisons }] = await histories(...rollout(pod(before), pod(after)));
    const found = comparisons[0].changes?.map(
      ({ change, field, name }) => `${change} ${field.replace("spec.containers[0].", "")} ${name}`,
    );
    assert.deepEqual(found, expected);
  }
});

test("text shows where two long values differ", async () => {
  const command = (end) => pod({ command: [`${"界".repeat(200)} && ${end}`] });
  assert.match(await explain(rollout(command("old"), command("new"))), /…界+ && old" {2}→ {2}…界+ && new"/);
});

test("Markdown names a changed env field and hides its values", async () => {
  const files = ["old", "new"].map((name) => fixture(`cases/env-${name}.yaml`));
  const { stdout } = await kubeloupe(["hash", ...files, "--explain", "--markdown"]);
  assert.match(stdout, /env\\\[0\\\]\.value \| \(hidden\) \| \(hidden\) \|/);
  const collision = await kubeloupe(["hash", files[0], "--find-collision", "nginx:2", "--markdown"]);
  assert.equal(collision.code, 0);
  assert.doesNotMatch(stdout + collision.stdout, /hunter/);
});

test("Markdown hides env values inside larger values", async () => {
  const sidecar = { name: "sidecar", image: "sidecar:1", env: [{ name: "A", value: 'x" ValueFrom:<nil>}]\nhunter' }] };
  const twice = [...env("A"), { name: "A", value: "hunter2" }];
  const template = (lists, spec) => ({
    spec: { containers: lists.map((env, index) => ({ name: `c${index}`, image: "app:1", env })), ...spec },
  });
  const before = template([undefined, env("A", "B"), twice, sidecar.env]);
  const after = {
    metadata: { annotations: { applied: JSON.stringify(sidecar) } },
    ...template([env("A"), env("B"), [...twice].reverse()], {
      initContainers: [sidecar],
      ephemeralContainers: [sidecar],
    }),
  };
  const manifests = [deployment(before), deployment(after)];
  for (const [items, version] of [
    [rollout(before, after), "1.37"],
    [manifests, "all"],
    [manifests, "1.8"],
  ]) {
    const markdown = await explain(items, "--markdown", "--kubernetes", version);
    assert.doesNotMatch(markdown, /hunter/);
    const hidden = markdown
      .replaceAll("\\", "")
      .split("\n")
      .filter((row) => row.includes("(hidden)"));
    for (const field of ["[0].env", "[1].env[", "[2].env", "containers[3]", "initContainers", "annotations"]) {
      assert.ok(
        hidden.some((row) => row.includes(field)),
        `${field} in ${version}`,
      );
    }
  }
});

test("Markdown compares the ControllerRevisions of a StatefulSet", async () => {
  const dump = fixture("tests/fixtures/162-revisions-of-a-statefulset-are-not-compared.yaml");
  const { stdout } = await kubeloupe(["hash", dump, "--explain", "--markdown"]);
  assert.match(stdout, /### region-ddc8b9cdf \(revision 1\) → region-7fd5f7688b \(revision 2\)/);
  assert.match(stdout, /example\.com\/parent-spec/);
});
