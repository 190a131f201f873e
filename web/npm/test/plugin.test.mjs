import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { existsSync } from "node:fs";
import { mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { test } from "node:test";
import { fileURLToPath } from "node:url";
import { startCluster } from "../../../tests/e2e/helpers/cluster.mjs";
import { fixture, kubeloupe } from "./helpers/cli.mjs";

const path = (relative) => fileURLToPath(new URL(relative, import.meta.url));
const DUMP = "shop-cluster/everything.json";
const ONE_POLICY = ["--cascade=background", "-o", "json"];
const fates = ({ stdout }) =>
  JSON.parse(stdout)
    .forecasts[0].objects.map(({ ref, fate }) => `${ref} ${fate}`)
    // The stand-in's discovery has one version per CRD, but an owner reference in the namespace data uses another.
    .filter((line) => !line.includes("data/orders-beta"))
    .sort();

/** Starts a stand-in API server. The stand-in kubectl is the only program on the plugin's PATH. */
async function setUp(t, options = {}) {
  const { url, requests } = await startCluster(t, { dump: DUMP, ...options });
  const folder = await mkdtemp(join(tmpdir(), "kubeloupe-"));
  t.after(() => rm(folder, { recursive: true }));
  const kubectl = join(folder, "kubectl");
  await writeFile(kubectl, `#!/bin/sh\nexec "${process.execPath}" "${path("helpers/kubectl.mjs")}" "$@"\n`, {
    mode: 0o755,
  });
  const env = { PATH: folder, KUBECTL_LOG: join(folder, "log"), KUBECTL_API_PORT: new URL(url).port };
  let child;
  return {
    kubectl,
    requests,
    interrupt: () => child.kill("SIGTERM"),
    calls: async () =>
      (await readFile(env.KUBECTL_LOG, "utf8"))
        .trim()
        .split("\n")
        .map((line) => JSON.parse(line)),
    // The proxy inherits standard error, so this resolves only after the proxy has exited too.
    loupe: (...args) =>
      new Promise((resolve) => {
        child = execFile(
          process.execPath,
          [path("../dist/kubectl-loupe.js"), ...args],
          { env },
          (error, stdout, stderr) => resolve({ code: error?.code ?? 0, stdout, stderr }),
        );
      }),
  };
}

test("a live forecast equals that of the dump, using GET and no Secret bodies", async (t) => {
  const { loupe, requests, calls } = await setUp(t, { page: 7 });
  const live = await loupe("forecast", "deploy", "web", "--context", "shop", "--kubeconfig", "a b", ...ONE_POLICY);
  assert.equal(live.code, 0, live.stderr);
  assert.deepEqual(
    fates(live),
    fates(await kubeloupe(["forecast", fixture(`dumps/${DUMP}`), "deploy/web", ...ONE_POLICY])),
  );
  assert.equal(JSON.parse(live.stdout).inferredVersion, undefined);
  assert.ok(requests.every(({ method }) => method === "GET"));
  const accepted = (resource) => [
    ...new Set(requests.filter(({ url }) => url.includes(`/${resource}?`)).map(({ accept }) => accept)),
  ];
  assert.deepEqual(accepted("secrets"), ["application/json;as=PartialObjectMetadataList;g=meta.k8s.io;v=v1"]);
  for (const resource of ["pods", "nodes", "replicasets", "ipaddresses", "apiservices", "persistentvolumeclaims"]) {
    assert.deepEqual(accepted(resource), ["application/json"], resource);
  }
  const [config, proxy] = await calls();
  for (const { args } of [config, proxy]) {
    assert.deepEqual(args.slice(-2), ["--context=shop", "--kubeconfig=a b"]);
  }
  assert.equal(existsSync(dirname(proxy.socket)), false);
});

test("a user with a Role reads one namespace, and omitted resources are named", async (t) => {
  const { loupe, requests } = await setUp(t, { role: "shop" });
  const result = await loupe("forecast", "deploy/web", "-n", "shop", "--skip-secrets", ...ONE_POLICY);
  assert.equal(result.code, 0, result.stderr);
  assert.ok(fates(result).includes("ReplicaSet shop/web-58c44d967 deleted"));
  const { access } = JSON.parse(result.stdout);
  assert.ok(access.forbidden.includes("nodes") && access.namespaceOnly.includes("pods"));
  assert.deepEqual(access.skipped, ["secrets"]);
  assert.ok(requests.every(({ url }) => !url.includes("/secrets")));
  for (const [resource, ...target] of [
    ["nodes", "node/node-1", "--ignore-not-found"],
    ["deployments.apps", "deploy/other/web"],
    ["nodes", "nodes", "--all"],
  ]) {
    const { code, stderr } = await loupe("forecast", ...target, "-n", "shop");
    assert.equal(code, 2);
    assert.ok(stderr.startsWith(`kubeloupe: listing ${resource} is forbidden`), stderr);
  }
});

test("a volume that the user may not list is at risk, and no text speaks of a dump", async (t) => {
  const { loupe } = await setUp(t, { dump: "../compat/inputs/volume.json", role: "db" });
  const { code, stdout, stderr } = await loupe("forecast", "pvc/data", "-n", "db", "--fail-on=data-loss");
  assert.equal(code, 1, stderr);
  assert.match(stdout, /Listing claims or volumes is forbidden/);
  assert.doesNotMatch(stdout + stderr + (await loupe("forecast", "--help")).stdout, /dump/i);
});

const ZONED = "../../engine/tests/zone_table/spread-dump.json";
const rows = ({ stdout }) => JSON.parse(stdout).workloads.map(({ ref, result, cause }) => [ref, result, cause]);

test("the live table of zones equals that of the dump, and -n limits what is read", async (t) => {
  const { loupe, requests } = await setUp(t, { dump: ZONED, page: 2 });
  const live = await loupe("zones", "-o", "json");
  assert.equal(live.code, 0, live.stderr);
  assert.notDeepEqual(rows(live), []);
  assert.deepEqual(rows(live), rows(await kubeloupe(["zones", fixture(`dumps/${ZONED}`), "-o", "json"])));
  assert.ok(requests.every(({ method, url }) => method === "GET" && !/secrets|configmaps/.test(url)));

  requests.length = 0;
  const namespace = /^\S+ ([^/]+)\//.exec(rows(live)[0][0])[1];
  assert.deepEqual(rows(await loupe("zones", "-n", namespace, "-o", "json")), rows(live));
  assert.ok(requests.some(({ url }) => url.startsWith(`/api/v1/namespaces/${namespace}/pods?`)));
  assert.ok(requests.every(({ url }) => !url.startsWith("/api/v1/pods")));
});

test("the live table needs the Nodes, and reports any other list that is forbidden", async (t) => {
  const forbidding = (resource) => {
    const message = `${resource} is forbidden`;
    const body = { kind: "Status", apiVersion: "v1", status: "Failure", reason: "Forbidden", code: 403, message };
    return setUp(t, {
      dump: ZONED,
      meddle: (url) => (url.includes(`/${resource}?`) ? { status: 403, body } : undefined),
    });
  };
  const withoutNodes = await (await forbidding("nodes")).loupe("zones");
  assert.equal(withoutNodes.code, 2);
  assert.match(withoutNodes.stderr, /cannot list nodes/);
  const withoutBudgets = await (await forbidding("poddisruptionbudgets")).loupe("zones", "--fail-on=not-simulated");
  assert.equal(withoutBudgets.code, 1, withoutBudgets.stderr);
  assert.match(withoutBudgets.stdout + withoutBudgets.stderr, /poddisruptionbudgets is forbidden/);
});

test("diagnose reports the context's namespace and counts other findings", async (t) => {
  const { loupe } = await setUp(t);
  const all = await loupe("diagnose", "-A");
  assert.equal(all.code, 1);
  assert.match(all.stdout, /ConfigMap monitoring\/web-dashboard/);
  const one = await loupe("diagnose", "-o", "json");
  assert.ok(JSON.parse(one.stdout).findings.every(({ ref }) => !ref.includes("monitoring/")));
  assert.match(one.stdout, /Findings outside the namespace default are not shown \(\d+\)/);
});

test("every request is retried when the server asks for it", async (t) => {
  const meddle = (_, count) =>
    count > 2 ? undefined : { status: count === 1 ? 429 : 504, body: "", headers: { "Retry-After": "0" } };
  const [busy, idle] = await Promise.all(
    [{ meddle }, {}].map(async (options) =>
      (await setUp(t, options)).loupe("forecast", "deploy/web", "-n", "shop", ...ONE_POLICY),
    ),
  );
  assert.equal(busy.code, 0, busy.stderr);
  assert.deepEqual(fates(busy), fates(idle));
});

test("a signal stops the proxy and removes its socket", async (t) => {
  const meddle = () => {
    plugin.interrupt();
    return { hold: true };
  };
  const plugin = await setUp(t, { meddle });
  assert.equal((await plugin.loupe("diagnose", "-n", "shop")).code, 143);
  assert.equal(existsSync(dirname((await plugin.calls())[0].socket)), false);
});

test("failures have exit code 2 and a remedy", async (t) => {
  const meddle = (_, count) => ({ status: count === 1 ? 401 : 500, body: "" });
  const { loupe, kubectl } = await setUp(t, { meddle });
  const fails = async (args, message) => {
    const { code, stderr } = await loupe("diagnose", ...args);
    assert.equal(code, 2);
    assert.match(stderr, message);
    assert.doesNotMatch(stderr, /\n +at /);
  };
  await fails([], /status 401; check your credentials/);
  await fails([], /unreachable; check the connection/);
  await fails(["--context=missing"], /cannot locate context missing.*get-contexts/s);
  await fails(["--context=missing", "-n", "shop"], /kubectl proxy stopped with exit code 1/);
  await fails(["-n", "a/b"], /`a\/b` is not a namespace name/);
  await fails(["dump.json"], /kubeloupe diagnose FILE/);
  await rm(kubectl);
  await fails([], /Install kubectl/);
});

test("reading one namespace does not doom a pod that a Node owns", async (t) => {
  const { loupe } = await setUp(t, { dump: "../diagnosis/inputs/static-pod.json", role: "kube-system" });
  const { code, stdout } = await loupe("diagnose", "-n", "kube-system", "-o", "json");
  assert.deepEqual([code, JSON.parse(stdout).counts], [0, { "cannot verify": 1 }]);
});

test("diagnose fails if every list is forbidden", async (t) => {
  const { loupe } = await setUp(t, { role: "elsewhere" });
  const { code, stdout, stderr } = await loupe("diagnose", "-A");
  assert.deepEqual([code, stdout], [2, ""]);
  assert.match(stderr, /forbidden/);
});

test("connection flags can precede the command, and no context is needed", async (t) => {
  const { loupe, calls } = await setUp(t);
  const flags = ["-s", "https://cluster.example", "--insecure-skip-tls-verify", "--request-timeout=5s"];
  const result = await loupe(...flags, "diagnose", "-A", "--user", "ci");
  assert.match(result.stdout, /ConfigMap monitoring\/web-dashboard/, result.stderr);
  assert.deepEqual((await calls()).at(-1).args.slice(-4), [
    "--server=https://cluster.example",
    "--insecure-skip-tls-verify=true",
    "--request-timeout=5s",
    "--user=ci",
  ]);
});

test("--all selects every object of a kind, and excludes a selector", async (t) => {
  const { loupe } = await setUp(t);
  const all = await loupe("-n", "shop", "forecast", "deploy", "--all", ...ONE_POLICY);
  assert.deepEqual(JSON.parse(all.stdout).delete, ["Deployment shop/api", "Deployment shop/web"]);
  const both = await loupe("forecast", "deploy", "--all", "-l", "app=web");
  assert.equal(both.code, 2);
  assert.match(both.stderr, /--all and --selector/);
});
