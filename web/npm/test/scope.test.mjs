import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { diagnose } from "kubeloupe";
import { fixture, kubeloupe } from "./helpers/cli.mjs";

const DUMP = fixture("dumps/full-cluster/everything.json.gz");

test("diagnose rejects a namespace that the dump does not have", async () => {
  const { code, stderr } = await kubeloupe(["diagnose", DUMP, "-n", "typo"]);
  assert.equal(code, 2);
  assert.match(stderr, /no namespace "typo"/);
});

const STUCK = fixture("dumps/stuck-cluster/everything.json");
const report = async (...args) => JSON.parse((await kubeloupe(["diagnose", ...args, "--json"])).stdout);

test("-n selects the same findings in the CLI and the API", async () => {
  const scoped = await report(STUCK, "-n", "team-x");
  assert.deepEqual(scoped.findings.map(({ ref }) => ref).sort(), ["ConfigMap team-x/held", "Namespace team-x"]);
  assert.deepEqual(await diagnose(readFileSync(STUCK), { namespace: "team-x" }), scoped);
});

test("--now decides whether a finalizer is overdue", async () => {
  const file = fixture("diagnosis/inputs/guessed-plural.json");
  assert.deepEqual((await report(file, "--now", "2026-01-02T00:00:08Z")).counts, { slow: 5 });
  const later = await diagnose(readFileSync(file), { now: "2026-01-02T04:00:00Z" });
  assert.deepEqual([later.counts, later.findings[0].deletedFor], [{ stuck: 5 }, "14400s"]);
  assert.match((await report(file, "--now", "2025-01-01T00:00:00Z")).summary.join(), /timestamps after the given time/);
  const invalid = await kubeloupe(["diagnose", file, "--now", "yesterday"]);
  assert.equal(invalid.code, 2);
  assert.match(invalid.stderr, /yesterday.*RFC 3339/);
});

test("case 83: input without objects is an error, and skipped files are in the JSON report", async () => {
  const folder = fixture("diagnosis/inputs/83-nothing-read-nothing-wrong");
  const { code, stdout, stderr } = await kubeloupe(["diagnose", folder]);
  assert.deepEqual([code, stdout], [2, ""]);
  assert.match(stderr, /No object could be read.*pods\.json/);
  assert.equal((await report(folder, STUCK)).leftOut.length, 2);
  const forbidden =
    '{"kind":"List","items":[]}\nError from server (Forbidden): pods is forbidden: User "me" cannot list\n';
  await assert.rejects(diagnose(forbidden), /No object could be read/);
});
