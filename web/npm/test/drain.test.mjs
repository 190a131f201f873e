import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { test } from "node:test";
import { forecast } from "kubeloupe";
import { fixture, kubeloupe } from "./helpers/cli.mjs";

const dump = fixture("forecasts/160-a-drain-cannot-be-forecast.yaml");

test("a drain that never ends meets --fail-on stuck, and later nodes are not drained", async () => {
  const flags = ["--drain", "w1", "--drain", "node/w2", "--fail-on", "stuck", "-o", "json"];
  const { code, stdout } = await kubeloupe(["forecast", dump, ...flags]);
  assert.equal(code, 1);
  const { summary } = JSON.parse(stdout).forecasts[0];
  assert.deepEqual(
    summary.drains.map(({ node, end }) => `${node} ${end}`),
    ["w1 blocked", "w2 not-started"],
  );
  assert.deepEqual(summary.drains[0].held, [
    {
      ref: "Pod infra/resolver-6c7d9f5b8-k2x4p",
      reason: "budget",
      budgets: ["PodDisruptionBudget infra/resolver-budget"],
      unready: ["Pod infra/resolver-6c7d9f5b8-m7q9z"],
    },
  ]);
  const report = await forecast(await readFile(dump), { drain: ["w1", "w2"] });
  assert.deepEqual(report.forecasts[0].summary, summary);
});

test("an unknown node, and a drain together with a deletion, are refused", async () => {
  for (const flags of [["w9"], ["w1", "node/w2"], ["w1", "--cascade", "orphan"]]) {
    const { code, stderr } = await kubeloupe(["forecast", dump, "--drain", ...flags]);
    assert.equal(code, 2);
    assert.match(stderr, flags.length === 1 ? /w9/ : /drain/);
  }
});
