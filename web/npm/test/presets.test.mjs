import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { test } from "node:test";
import { fileURLToPath } from "node:url";
import { simulate } from "kubeloupe";
import { everyNth } from "../../../tests/e2e/helpers/sample.mjs";
import { kubeloupe } from "./helpers/cli.mjs";

const folder = fileURLToPath(new URL("../../../engine/samples/expectations/", import.meta.url));
const read = (name) => JSON.parse(readFileSync(folder + name, "utf8"));

for (const name of everyNth(readdirSync(folder), 4)) {
  test(`the CLI and the API agree on the Expectations preset ${name}`, async () => {
    const { code, stdout, stderr } = await kubeloupe(["run", folder + name]);
    assert.equal(code, 0, stderr);
    const simulation = await simulate(read(name));
    await simulation.run();
    assert.equal(simulation.digest(), JSON.parse(stdout).digest);
  });
}

const set = { kind: "ReplicaSet", namespace: "shop", name: "web" };
const deletion = (name) => ({ delete: { kind: "Pod", namespace: "shop", name, gracePeriodSeconds: 0 } });

test("single requests can scale and can name a Pod through its ReplicaSet", async () => {
  const simulation = await simulate({ ...read("scale-down.json"), actions: [] });
  simulation.apply(deletion("replicaset/web/6"));
  simulation.apply(deletion("replicaset/web/0"));
  assert.ok(!simulation.object("Pod shop/web-k2x7p"));
  assert.ok(simulation.object("Pod shop/web-m9d4f"));
  simulation.apply({ scale: { ...set, replicas: 0 } });
  await simulation.run();
  assert.ok(!simulation.object("Pod shop/web-m9d4f"));
});

test("an invalid scale action is reported with its field", async () => {
  for (const [fields, message] of [
    [{}, /actions\[0\]\.scale.*replicas/],
    [{ replicas: -1 }, /scale\.replicas.*from 0/],
    [{ replicas: 1, kind: "Job" }, /scale\.kind.*kind.*ReplicaSet, Deployment/],
  ]) {
    await assert.rejects(simulate({ ...read("behind.json"), actions: [{ scale: { ...set, ...fields } }] }), message);
  }
});
