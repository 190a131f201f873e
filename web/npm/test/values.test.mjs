// The API returns what JSON.parse would, although its values do not pass through JSON.
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { test } from "node:test";
import { fileURLToPath } from "node:url";
import { run, simulate } from "kubeloupe";
import { kubeloupe } from "./helpers/cli.mjs";

const outage = fileURLToPath(new URL("../../../tests/compat/v0.1.0/scenarios/scenario-outage.yaml", import.meta.url));

test("run() equals the CLI's JSON, and adds the labels of each zone", async () => {
  const printed = JSON.parse((await kubeloupe(["run", outage])).stdout);
  const zones = printed.zones.map((zone) => ({ ...zone, name: "a", region: "" }));
  assert.deepEqual(await run(await readFile(outage)), { ...printed, zones });
});

test("a 32-bit eviction rate keeps its decimal value", async () => {
  const simulation = await simulate(await readFile(outage));
  let added;
  while (added === undefined) {
    added = simulation.step().effects.find(({ what }) => what?.type === "zoneAdded");
  }
  assert.equal(added.what.qps, 0.1);
});

test("an integer above 2^53 is returned as a number", async () => {
  const metadata = { name: "a", namespace: "b", generation: 2 ** 60 };
  const scenario = { kubeloupe: "v1", objects: [{ apiVersion: "v1", kind: "ConfigMap", metadata }] };
  assert.equal((await run(scenario)).final[0].metadata.generation, 2 ** 60);
  assert.equal((await simulate(scenario)).object("ConfigMap b/a").metadata.generation, 2 ** 60);
});

test("errors use the language of the call", async () => {
  const simulation = await simulate({ kubeloupe: "v1" }, { lang: "zh" });
  assert.throws(() => simulation.seek(9), { reason: "noSuchStep", message: /该步骤不存在/ });
  await assert.rejects(run({ kubeloupe: "v1" }, { lang: "zh", seed: -1 }), { code: "option", message: /随机种子 -1/ });
});

/** The actions of the first hundred steps of a scenario with one protected claim. */
async function actionsOf(action) {
  const metadata = { name: "data", namespace: "shop", finalizers: ["kubernetes.io/pvc-protection"] };
  const objects = [{ apiVersion: "v1", kind: "PersistentVolumeClaim", metadata }];
  const controllers = ["pvc-protection", "replicaset"];
  const simulation = await simulate({ kubeloupe: "v1", controllers, objects, actions: [action] });
  return Array.from({ length: 100 }, () => simulation.step()?.action ?? {});
}

test("a step reports a lost event under the name of its fault", async () => {
  for (const [type, fields] of [
    ["loseNextAdd", {}],
    ["loseNextDeletion", {}],
    ["loseEvents", { count: 2 }],
    ["loseEvents", { count: 4294967294 }],
  ]) {
    const actions = await actionsOf({ fault: { [type]: { kind: "Pod", ...fields } } });
    assert.deepEqual(actions.find((action) => action.fault?.kind).fault, { type, kind: "pods", ...fields });
  }
});

test("a step reports a controller's sync with the controller's name", async () => {
  const actions = await actionsOf({ delete: { kind: "PersistentVolumeClaim", namespace: "shop", name: "data" } });
  assert.deepEqual(
    actions.find(({ type }) => type === "sync"),
    {
      type: "sync",
      controller: "pvc-protection",
      ref: "PersistentVolumeClaim shop/data",
      id: "sync pvc-protection persistentvolumeclaims shop data",
    },
  );
});
