import assert from "node:assert/strict";
import { test } from "node:test";
import { fixture, kubeloupe } from "./helpers/cli.mjs";

const DUMP = fixture("dumps/full-cluster/everything.json.gz");

test("diagnose rejects a namespace that the dump does not have", async () => {
  const { code, stderr } = await kubeloupe(["diagnose", DUMP, "-n", "typo"]);
  assert.equal(code, 2);
  assert.match(stderr, /no namespace "typo"/);
});
