import assert from "node:assert/strict";
import { test } from "node:test";
import { fixture, kubeloupe } from "./helpers/cli.mjs";

const TERMINAL = { NODE_OPTIONS: "--import=data:text/javascript,process.stdout.isTTY=true", NO_COLOR: "1" };
const ZONE = fixture("cases/104-zone-stops-evictions.scenario.yaml");
const ROLLOUT = fixture("tests/fixtures/99-rollout-exceeds-max-surge.yaml");

const owner = (name) => ({ apiVersion: "v1", kind: "ConfigMap", name, uid: name });
const configMap = (name, ...owners) => ({
  apiVersion: "v1",
  kind: "ConfigMap",
  metadata: { name, namespace: "shop", uid: name, ownerReferences: owners.map(owner) },
});
const input = JSON.stringify({
  kubeloupe: "v1",
  objects: [configMap("a"), configMap("b"), configMap("shared", "a", "b"), configMap("own", "a")],
  actions: [{ delete: { kind: "ConfigMap", namespace: "shop", name: "a", propagationPolicy: "Orphan" } }],
});

for (const [format, flags] of [
  ["the terminal summary", []],
  ["Markdown", ["--markdown"]],
]) {
  test(`${format} reports disrupted zones, evictions, the peak of pods and remaining owners`, async () => {
    const { stdout } = await kubeloupe(["run", ZONE, ROLLOUT, "-", ...flags], { input, env: TERMINAL });
    assert.match(stdout, /zone-b is in the state PartialDisruption from 110(\.\d+)?s, with 7 of 10 .* rate is 0, so/);
    assert.doesNotMatch(stdout, /Zone zone-a/);
    assert.deepEqual(stdout.match(/Pod \S+ was evicted at .*/g), [
      "Pod default/zone-b-01-pod-1 was evicted at 405.12s.",
    ]);
    assert.deepEqual(stdout.match(/peaks at \d+/g), ["peaks at 30"]);
    assert.match(stdout, /1 deleted · 1 left with another owner · 1 orphaned/);
    if (flags.length > 0) {
      assert.match(stdout, /\| 110(\.\d+)?s \| zone-b \| PartialDisruption \| 7 \/ 10 \| 0 \|/);
      assert.match(stdout, /\| stuck \| .*, 405\.12s\)/);
    }
  });
}

test("every format names unfinished rollouts and pods that cannot start", async () => {
  const files = ["163-hung-rollout-is-a-steady-state", "164-pod-that-never-starts-is-only-created"];
  const run = async (...flags) => {
    const paths = files.map((name) => fixture(`tests/fixtures/${name}.yaml`));
    return (await kubeloupe(["run", ...paths, ...flags], { env: TERMINAL })).stdout;
  };
  for (const text of [await run(), await run("--markdown")]) {
    assert.match(
      text,
      /Deployment shop\/web is unfinished: 0 of 4 pods updated.* desired-replicas annotation of ReplicaSet/,
    );
    assert.match(text, /Pod ci\/fetch-2 stays Pending, because PersistentVolumeClaim ci\/work is gone/);
  }
  assert.match(await run("--lang", "zh"), /Pod ci\/fetch-2 保持 Pending 状态，因为/);
  const { stdout } = await kubeloupe(["run", fixture(`tests/fixtures/${files[1]}.yaml`)]);
  assert.equal(JSON.parse(stdout).pendingPods[0].reason, "claim-gone");
});
