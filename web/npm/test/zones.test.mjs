import assert from "node:assert/strict";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { zones } from "kubeloupe";
import { kubeloupe } from "./helpers/cli.mjs";

const input = `
apiVersion: apps/v1
kind: Deployment
metadata: { name: cart, namespace: shop }
spec:
  selector: { matchLabels: { app: cart } }
  template:
    metadata: { labels: { app: cart } }
    spec: { containers: [{ name: cart, image: "cart:1", envFrom: [{ secretRef: { name: login } }] }] }
`;
const run = (...flags) => kubeloupe(["zones", "-", ...flags], { input });

test("the command and the function give the same table", async () => {
  const { code, stdout } = await run("--json", "--patches", "--zones", "east=2,west");
  const report = JSON.parse(stdout);
  const [{ ref, source, result, spreadRequired, patch }] = report.workloads;
  assert.deepEqual([code, report.zones], [0, ["east", "west"]]);
  assert.deepEqual(
    [ref, result, spreadRequired, patch.result],
    ["Deployment shop/cart", "interrupted", false, "stayed-up"],
  );
  assert.equal(source, "standard input:2");
  assert.deepEqual(await zones(input, { patches: true, zones: { east: 2, west: 4 } }), {
    ...report,
    workloads: [{ ...report.workloads[0], source: "input:2" }],
  });
});

test("--fail-on sets the exit code, unless the workload is accepted", async () => {
  for (const [flags, expected] of [
    ["outage", 0],
    ["interruption", 1],
    ["unsafe --no-assume", 1],
    ["unsafe --accept deployment/shop/cart", 0],
    ["unsafe --accept other", 1],
    ["upgrade", 1],
    ["unsave", 2],
  ]) {
    assert.equal((await run("--fail-on", ...flags.split(" "))).code, expected, flags);
  }
});

test("--baseline lets an unchanged workload pass, also after PowerShell has saved it", async (t) => {
  const folder = mkdtempSync(join(tmpdir(), "baseline-"));
  t.after(() => rmSync(folder, { recursive: true }));
  const file = join(folder, "baseline.json");
  const gated = () => run("--fail-on", "unsafe,upgrade", "--baseline", file);
  const report = (await run("--json")).stdout;
  for (const bytes of [report, Buffer.from(`\ufeff${report.replaceAll("\n", "\r\n")}`, "utf16le")]) {
    writeFileSync(file, bytes);
    const { code, stdout } = await gated();
    assert.deepEqual([code, stdout.includes("cart [unchanged]")], [0, true]);
  }
  assert.equal((await run("--baseline", file)).code, 2);
  writeFileSync(file, report.replace("shop/cart", "shop/other"));
  assert.equal((await gated()).code, 1);
  writeFileSync(file, (await run()).stdout);
  assert.equal((await gated()).code, 2);
});

test("input without a workload is an error", async () => {
  for (const text of ["", "{ apiVersion: v1, kind: ConfigMap, metadata: { name: a } }"]) {
    const { code, stdout } = await kubeloupe(["zones", "-"], { input: text });
    assert.deepEqual([code, stdout], [2, ""]);
  }
});
