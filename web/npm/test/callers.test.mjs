// What JavaScript callers pass: misspelled options, objects of the official client, and manifests.
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { test } from "node:test";
import { diagnose, forecast, load, OptionError, podTemplateHash, run, simulate } from "kubeloupe";
import { fixture, kubeloupe } from "./helpers/cli.mjs";

const web = { apiVersion: "apps/v1", kind: "Deployment", metadata: { name: "web", namespace: "shop", uid: "d" } };
const ownerReferences = [{ apiVersion: "apps/v1", kind: "Deployment", name: "web", uid: "d" }];
const item = { metadata: { name: "web-1", namespace: "shop", uid: "r", ownerReferences } };
const question = { delete: "deploy/shop/web", cascade: "background" };

function warnings(t) {
  const { mock } = t.mock.method(console, "warn", () => {});
  return () => mock.calls.map((call) => call.arguments[0]);
}

test("an unknown option is reported once, with a suggestion, and the call succeeds", async (t) => {
  const reported = warnings(t);
  const scenario = { kubeloupe: "v1" };
  const { forecasts } = await forecast(web, { delete: "deploy/web", casade: "orphan", kubernetes: "1.34" });
  assert.equal(forecasts.length, 4);
  await forecast(web, { ...question, casade: "orphan", propagationPolicy: "Orphan", unset: undefined });
  await diagnose(web, { namepsace: "shop", now: "2026-01-01T00:00:00Z" });
  await podTemplateHash({ spec: { containers: [{ name: "a", image: "a" }] } }, { explian: true });
  await run(scenario, { trcae: true, trace: true, traces: true });
  await (await simulate(scenario, { sed: 1 })).run({ untill: "1s" });
  const dump = await load(web, { kubernets: "1.30" });
  await dump.forecast({ ...question, kubernetes: "1.30" });
  const summaries = reported().map((text) => /(\S+)\(\).*?`(\w+)`\. (?:Did you mean `(\w+)`)?/.exec(text).slice(1));
  assert.deepEqual(summaries, [
    ["forecast", "casade", "cascade"],
    ["forecast", "propagationPolicy", "cascade"],
    ["diagnose", "namepsace", "namespace"],
    ["podTemplateHash", "explian", "explain"],
    ["run", "trcae", undefined],
    ["run", "traces", "trace"],
    ["simulate", "sed", "seed"],
    ["Simulation.run", "untill", "until"],
    ["load", "kubernets", "kubernetes"],
    ["Dump.forecast", "kubernetes", undefined],
  ]);
});

test("the items of a list from the official client get the kind of their class", async () => {
  class V1ReplicaSet {
    metadata = { ...item.metadata, creationTimestamp: new Date(0) };
  }
  const { forecasts, leftOut } = await forecast([web, new V1ReplicaSet()], question);
  assert.deepEqual([forecasts[0].counts, leftOut], [{ deleted: 2 }, undefined]);
});

test("every format names skipped objects", async (t) => {
  const reported = warnings(t);
  const dump = await load([web, item]);
  const [{ text }] = (await dump.forecast(question)).leftOut;
  for (const format of ["text", "markdown"]) {
    for (const report of [await dump.forecast({ ...question, format }), await dump.diagnose({ format })]) {
      assert.ok(report.replaceAll("\\", "").split("Skipped input")[1].includes(text), report);
    }
  }
  assert.doesNotMatch(await forecast(web, { ...question, format: "text" }), /Skipped/);
  assert.equal((await load([JSON.stringify(web)])).objects, 1);
  assert.deepEqual(reported(), []);
  assert.equal((await load([item])).objects, 0);
  assert.match(reported().join(), /no usable object.*kind/);
});

test("Simulation.object has the current phase and claims", async () => {
  const dump = await load(await readFile(fixture("forecasts/100-helm-keeps-the-claim.yaml")));
  const simulation = await dump.simulate();
  const { spec, status } = simulation.object("Pod docs/wiki-6c7d9f5b8-k2x4p");
  assert.deepEqual(
    [spec.nodeName, spec.volumes[0].persistentVolumeClaim.claimName, status.phase],
    ["w1", "wiki-pages", "Running"],
  );
  const volume = `PersistentVolume ${simulation.object("PersistentVolumeClaim docs/wiki-pages").spec.volumeName}`;
  simulation.apply({ delete: { kind: "Namespace", name: "docs" } });
  const phases = new Set();
  do phases.add(simulation.object(volume)?.status.phase);
  while (simulation.step());
  assert.deepEqual([...phases], ["Bound", "Released", undefined]);
  await assert.rejects(dump.forecast({ delete: "ns/docs", helmUninstall: true }), OptionError);
});

test("--fail-on data-loss tells helm uninstall from kubectl delete, and reads a dry run", async () => {
  const forecastOf = (name, suffix, ...flags) =>
    kubeloupe([
      "forecast",
      fixture(`forecasts/${name}.yaml`),
      `--filename=${fixture(`forecasts/${name}.${suffix}`)}`,
      "--fail-on=data-loss",
      ...flags,
    ]);
  const deleted = await forecastOf("100-helm-keeps-the-claim", "manifest.yaml", "-n", "docs");
  assert.match(deleted.stdout, /helm uninstall would keep PersistentVolumeClaim docs\/wiki-pages/);
  const uninstalled = await forecastOf("100-helm-keeps-the-claim", "manifest.yaml", "-n", "docs", "--helm-uninstall");
  const pruned = await forecastOf("101-what-a-prune-destroys", "dry-run.txt", "-n", "trial");
  assert.match(pruned.stdout, /Volumes destroyed: 1 \(agents\/agent-state\)/);
  assert.deepEqual([deleted.code, uninstalled.code, pruned.code], [1, 0, 1]);
});
