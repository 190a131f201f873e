import assert from "node:assert/strict";
import { mkdir, mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { delimiter, join } from "node:path";
import { after, test } from "node:test";
import { forecast as forecastInput, load } from "kubeloupe";
import { fixture, kubeloupe } from "./helpers/cli.mjs";

const object = (kind, name, labels, namespace = "shop") => ({
  apiVersion: kind === "Deployment" ? "apps/v1" : "v1",
  kind,
  metadata: { name, namespace, labels, resourceVersion: "1" },
});
const items = [
  object("Deployment", "web", { app: "web" }),
  object("Deployment", "api"),
  object("Service", "web", { app: "web" }),
  object("Service", "web", { app: "web" }, "test"),
  object("ConfigMap", "app.json", { app: "web" }),
];
const MANIFEST = `---
# An empty document.
---
apiVersion: v1
kind: Service
metadata: { name: web, namespace: test }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: web, labels: { only: manifest } }
`;

// Folders named like targets are common in repositories.
const cwd = await mkdtemp(join(tmpdir(), "kubeloupe-"));
after(() => rm(cwd, { recursive: true }));
for (const folder of ["deploy/web", "web", "api", "dumps", "tree/a/b"]) {
  await mkdir(join(cwd, folder), { recursive: true });
}
for (const file of ["dump.json", "dumps/all.json"]) {
  await writeFile(join(cwd, file), JSON.stringify({ apiVersion: "v1", kind: "List", items }));
}
await writeFile(join(cwd, "deploy/app.yaml"), MANIFEST);
await writeFile(join(cwd, "deploy/web/nested.yaml"), "not a manifest");
await writeFile(join(cwd, "tree/a/b/api.json"), JSON.stringify(items[1]));
await writeFile(join(cwd, "tree/app.yaml"), MANIFEST);

const forecast = (line) =>
  kubeloupe(["forecast", ...line.split(" "), "--cascade=background", "-o=json"], { cwd, input: MANIFEST });
const WEB = "Deployment shop/web";

for (const [line, expected] of [
  ["dump.json deploy/web cm/app.json", [WEB, "ConfigMap shop/app.json"]],
  ["dumps deploy -n shop web api", [WEB, "Deployment shop/api"]],
  ["cm app.json dump.json", ["ConfigMap shop/app.json"]],
  ["--delete deploy/web dumps", [WEB]],
  ["--delete deploy web --delete svc web dump.json -nshop", [WEB, "Service shop/web"]],
  ["dump.json deploy,svc web -n=shop", [WEB, "Service shop/web"]],
  ["dump.json svc -l app=web", ["Service shop/web", "Service test/web"]],
  ["dump.json all,deploy,cm -l app -n shop", ["Service shop/web", WEB, "ConfigMap shop/app.json"]],
  ["dump.json -f deploy", ["Service test/web", WEB]],
  ["dump.json -R -f tree", ["Deployment shop/api", "Service test/web", WEB]],
  ["dump.json -R -f tree --recursive=false", ["Service test/web", WEB]],
  ["dump.json deploy/web deploy/gone --wait=false --timeout 5m --ignore-not-found=true", [WEB]],
  ["dump.json -f - -l only=manifest", [WEB]],
  ["dump.json -f deploy/app.yaml -n test --ignore-not-found", ["Service test/web"]],
]) {
  test(`forecast ${line}`, async () => {
    const { code, stdout, stderr } = await forecast(line);
    assert.equal(code, 0, stderr);
    assert.deepEqual(JSON.parse(stdout).delete, expected);
  });
}

for (const [line, message] of [
  ["dumb.json deploy/web", /file not found: dumb\.json/],
  ["dump.json deploy web -l app", /takes only kinds/],
  ["dump.json deploy -l app=db", /no objects match/],
  ["dump.json deploy -l app=a=b", /invalid at column 6/],
  ["dump.json -f deploy -n test", /app\.yaml: Deployment test\/web was not found/],
  ["dump.json deploy/gone --ignore-not-found=false", /not found/],
  ["dump.json -k deploy -R", /-k cannot be used with -f or -R/],
  ["- -f -", /cannot both be standard input/],
  ["dump.json deploy/web --markdown", /not both/],
]) {
  test(`forecast ${line} is an error`, async () => {
    const { code, stderr } = await forecast(line);
    assert.equal(code, 2);
    assert.match(stderr, message);
  });
}

test("the API takes manifests as text and as objects", async () => {
  const dump = await load(items);
  assert.deepEqual((await dump.forecast({ manifests: MANIFEST })).delete, ["Service test/web", WEB]);
  assert.deepEqual((await dump.forecast({ manifests: [items[0]] })).delete, [WEB]);
  const otherGroup = { ...items[0], apiVersion: "v1" };
  await assert.rejects(dump.forecast({ manifests: otherGroup }), { code: "target" });
  await assert.rejects(dump.forecast({ manifests: object("Service") }), {
    code: "input",
    message: /document 1: metadata\.name/,
  });
  await assert.rejects(dump.forecast({}), { code: "option" });
});

test("selectors select what a real API server selected", async () => {
  const { labels, selected } = JSON.parse(await readFile(fixture("vectors/label-selectors.json"), "utf8"));
  const dump = await load(Object.entries(labels).map(([name, set]) => object("Secret", name, set)));
  for (const [selector, names] of Object.entries(selected)) {
    const result = dump.forecast({ delete: "secrets", selector, ignoreNotFound: true, cascade: "background" });
    if (names === null) {
      await assert.rejects(result, { code: "option" }, selector);
    } else {
      assert.deepEqual(
        (await result).delete,
        names.map((name) => `Secret shop/${name}`),
        selector,
      );
    }
  }
});

test("--cascade accepts kubectl's deprecated true and false", async () => {
  for (const [value, policy] of [
    ["true", "background"],
    ["false", "orphan"],
  ]) {
    const { stdout } = await kubeloupe(["forecast", "dump.json", "deploy/web", `--cascade=${value}`, "--json"], {
      cwd,
    });
    assert.deepEqual(
      JSON.parse(stdout).forecasts.map(({ cascade }) => cascade),
      [policy],
    );
  }
});

test("-k deletes what kubectl kustomize prints", { skip: process.platform === "win32" }, async () => {
  await mkdir(join(cwd, "bin"));
  await writeFile(join(cwd, "bin/kubectl"), '#!/bin/sh\ntest "$1" = kustomize && cat "$3/app.yaml"\n', { mode: 0o755 });
  const env = { PATH: `${join(cwd, "bin")}${delimiter}${process.env.PATH}` };
  const built = await kubeloupe(["forecast", "dump.json", "-k", "tree", "--json"], { cwd, env });
  assert.deepEqual(JSON.parse(built.stdout).delete, ["Service test/web", WEB]);
  const failed = await kubeloupe(["forecast", "dump.json", "-k", "web"], { cwd, env });
  assert.equal(failed.code, 2);
  assert.match(failed.stderr, /kubectl kustomize can build/);
});

test("objects without a namespace are in the namespace of -n", async () => {
  const chart = fixture("tests/fixtures/167-chart-objects-ignore-the-namespace-flag.yaml");
  const { code, stdout, stderr } = await kubeloupe(["forecast", chart, "cm/flags", "-n", "demo", "--fail-on=outage"]);
  assert.equal(code, 1, stderr);
  assert.match(stdout, /Deployment demo\/toggles/);

  const question = { delete: "deploy/toggles", cascade: "background" };
  for (const namespace of ["demo", undefined]) {
    const report = await forecastInput(await readFile(chart), { ...question, namespace });
    assert.deepEqual(report.delete, [`Deployment ${namespace ?? "default"}/toggles`]);
  }
});
