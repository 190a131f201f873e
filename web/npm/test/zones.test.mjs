import assert from "node:assert/strict";
import { test } from "node:test";
import { fixture, kubeloupe } from "./helpers/cli.mjs";

test("the Markdown of a node scenario says when a zone stops evictions, and when a Pod is evicted", async () => {
  const { stdout } = await kubeloupe(["run", fixture("cases/104-zone-stops-evictions.scenario.yaml"), "--markdown"]);
  assert.match(stdout, /\| 110(\.\d+)?s \| zone-b \| PartialDisruption \| 7 \/ 10 \| 0 \|/);
  assert.match(stdout, /\| stuck \| .*, 405\.12s\)/);
});
