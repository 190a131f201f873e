// How folders, archives and links are read. An entry of `files` stays inside the scenario's folder.
import assert from "node:assert/strict";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, truncateSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { gzipSync } from "node:zlib";
import { fixture, kubeloupe } from "./helpers/cli.mjs";

const MANIFESTS = fixture("reports/305-misindented-secret-enters-a-link.yaml");

test("run and figure read a folder or an archive, but follow no link", async (t) => {
  const cwd = mkdtempSync(join(tmpdir(), "kubeloupe-"));
  t.after(() => rmSync(cwd, { recursive: true }));
  mkdirSync(join(cwd, "app/web"), { recursive: true });
  writeFileSync(join(cwd, "app/web/web.yaml"), readFileSync(MANIFESTS));
  writeFileSync(join(cwd, "app.yaml.gz"), gzipSync(readFileSync(MANIFESTS)));
  const short = "files: [app]\nassume: true\nsteps: [fail: zone-a]\n";
  const long = "kubeloupe: v1\nauthored: true\nfiles: [app/]\n";
  for (const input of [short, long, short.replace("app", "app.yaml.gz")]) {
    const { code, stdout, stderr } = await kubeloupe(["run", "-"], { cwd, input });
    assert.equal(code, 0, stderr);
    assert.match(stdout, /(app\/web\/web\.yaml|app\.yaml\.gz), line 24/);
  }
  await kubeloupe(["figure", "-", "-o", "figure.json"], { cwd, input: short });
  assert.doesNotMatch(readFileSync(join(cwd, "figure.json"), "utf8"), /made-up-305/);

  symlinkSync(MANIFESTS, join(cwd, "app/outside.yaml"));
  for (const input of [short, long]) {
    const { code, stderr } = await kubeloupe(["run", "-"], { cwd, input });
    assert.equal(code, 2);
    assert.match(stderr, /outside\.yaml, which is a link/);
  }
});

test("zones reads a link to a file, and refuses a zip archive above the limit", async (t) => {
  const cwd = mkdtempSync(join(tmpdir(), "kubeloupe-"));
  t.after(() => rmSync(cwd, { recursive: true }));
  const spec = { containers: [{ name: "app", image: "example.com/app:1" }] };
  writeFileSync(
    join(cwd, "cart.json"),
    JSON.stringify({ apiVersion: "v1", kind: "Pod", metadata: { name: "cart" }, spec }),
  );
  mkdirSync(join(cwd, "prod"));
  symlinkSync("../cart.json", join(cwd, "prod/cart.json"));
  symlinkSync(".", join(cwd, "prod/circle"));
  const linked = await kubeloupe(["zones", "prod", "--json"], { cwd });
  assert.equal(linked.code, 0, linked.stderr);
  assert.equal(JSON.parse(linked.stdout).workloads[0].ref, "Pod default/cart");
  assert.doesNotMatch(linked.stdout, /links are not followed/);

  writeFileSync(join(cwd, "large.zip"), "PK\x03\x04");
  truncateSync(join(cwd, "large.zip"), 513 * 2 ** 20);
  const large = await kubeloupe(["zones", "large.zip"], { cwd });
  assert.equal(large.code, 2);
  assert.match(large.stderr, /exceeds the limit of 512 MiB/);
});
