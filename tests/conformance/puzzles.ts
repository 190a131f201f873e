// Replays the runs of every built-in puzzle on a real control plane, and compiles their Go.
import assert from "node:assert/strict";
import { readdirSync } from "node:fs";
import { join } from "node:path";
import type { Binaries } from "./binaries.ts";
import { CollectorGate } from "./collector-gate.ts";
import { cli } from "./compare.ts";
import { ControlPlane } from "./control-plane.ts";
import { type Checks, runChecks } from "./live.ts";
import { manifest } from "./manifests.ts";
import { goChecks } from "./puzzle-go.ts";
import { awaitCollector, type PuzzleCluster, Replay, type Resource, type Run } from "./puzzle-replay.ts";

const CHILDREN: Resource[] = [
  { apiVersion: "v1", kind: "ConfigMap", resource: "configmaps" },
  { apiVersion: "v1", kind: "Secret", resource: "secrets" },
  { apiVersion: "v1", kind: "Pod", resource: "pods" },
  { apiVersion: "rbac.authorization.k8s.io/v1", kind: "ClusterRole", resource: "clusterroles" },
];

/** Returns whether every run agrees and every program compiles. */
export async function checkPuzzles(binaries: Binaries, folder: string, npmPackage: string): Promise<boolean> {
  const levels = join(npmPackage, "../../www/puzzles");
  const runs = await readRuns(npmPackage, levels);
  const [plane, gate] = [new ControlPlane(binaries, folder), new CollectorGate()];
  let agree: boolean;
  try {
    const api = await plane.start(gate);
    const custom = customResources([...runs.values()]);
    await prepare(plane, custom, [...runs.values()]);
    for (const resource of custom) await awaitCollector(api, resource);
    agree = await runChecks(replayChecks({ plane, api, gate, resources: [...custom, ...CHILDREN] }, runs));
  } finally {
    await plane.stop();
    gate.close();
  }
  return (await runChecks(await goChecks(npmPackage, levels, runs, plane.path("go")))) && agree;
}

/** The runs of all levels, by file and field. */
async function readRuns(npmPackage: string, levels: string): Promise<Map<string, Run>> {
  const runs = new Map<string, Run>();
  for (const file of readdirSync(levels).sort()) {
    const output = await cli(npmPackage, ["run", "--json", "--trace", join(levels, file)]);
    const { puzzle }: { puzzle: { checks: { ok: boolean }[]; runs: Run[] } } = JSON.parse(output);
    assert.ok(puzzle.runs.length > 0, `${file} has no runs.`);
    assert.ok(
      puzzle.checks.every(({ ok }) => ok),
      `${file} fails its own checks.`,
    );
    for (const run of puzzle.runs) runs.set(`${file} ${run.field}`, run);
  }
  return runs;
}

function replayChecks(cluster: PuzzleCluster, runs: Map<string, Run>): Checks {
  const checks = [...runs].map(([name, run]) => {
    const collected = run.requests.filter(({ by }) => by === "collector").length;
    const counts = `${run.requests.length} requests, ${collected} by the garbage collector`;
    return [`${name} (${counts})`, () => new Replay(cluster, run).play()] as const;
  });
  return Object.fromEntries(checks);
}

/** The resources of the reconciled objects. */
function customResources(runs: Run[]): Resource[] {
  const requests = runs.flatMap((run) => run.requests);
  const resources = runs.map(({ objects: [{ apiVersion, kind }] }) => {
    const resource = requests.find((request) => request.kind === kind)?.resource;
    assert.ok(resource, `No run sends a request for a ${kind}.`);
    return [kind, { apiVersion, kind, resource }] as const;
  });
  return [...new Map(resources).values()];
}

/** Creates the CRDs, with the status subresource, and the namespaces. */
async function prepare(plane: ControlPlane, custom: Resource[], runs: Run[]): Promise<void> {
  const crds = custom.map(({ apiVersion, kind, resource }) => {
    const [group, name] = apiVersion.split("/");
    const schema = { openAPIV3Schema: { type: "object", "x-kubernetes-preserve-unknown-fields": true } };
    const versions = [{ name, served: true, storage: true, schema, subresources: { status: {} } }];
    const spec = { group, scope: "Namespaced", names: { kind, plural: resource }, versions };
    return manifest("apiextensions.k8s.io/v1", "CustomResourceDefinition", { name: `${resource}.${group}` }, { spec });
  });
  const namespaces = new Set(runs.map(({ objects }) => objects[0].metadata.namespace ?? "default"));
  namespaces.delete("default");
  await plane.create([...crds, ...[...namespaces].map((name) => manifest("v1", "Namespace", { name }))]);
  await plane.kubectl(["wait", "--for=condition=Established", "crd", "--all"]);
  for (const namespace of ["default", ...namespaces]) {
    for (const object of ["serviceaccount/default", "configmap/kube-root-ca.crt"]) {
      await plane.kubectl(["wait", "--for=create", object, "-n", namespace, "--timeout=4m"]);
    }
  }
  await plane.settle(3);
}
