// Replays the runs of every built-in puzzle on a real control plane, runs the Go of its fixes, and compiles more Go.
import type { Binaries } from "./binaries.ts";
import { CollectorGate } from "./collector-gate.ts";
import { ControlPlane } from "./control-plane.ts";
import { type Checks, runChecks } from "./live.ts";
import { manifest } from "./manifests.ts";
import { compileChecks, GoModule } from "./puzzle-go.ts";
import { type BuiltInLevel, CHILDREN, loadPuzzles, readLevels } from "./puzzle-levels.ts";
import { NAMESPACES, operatorChecks } from "./puzzle-operators.ts";
import { awaitCollector, type PuzzleCluster, Replay, type Resource } from "./puzzle-replay.ts";

/** Returns whether every run agrees, every fix works and every program compiles. */
export async function checkPuzzles(binaries: Binaries, folder: string, npmPackage: string): Promise<boolean> {
  const [levels, open] = [await readLevels(npmPackage), await loadPuzzles(npmPackage)];
  const [plane, gate] = [new ControlPlane(binaries, folder), new CollectorGate()];
  const module = new GoModule(npmPackage, `${folder}-go`);
  const compilation = compileChecks(module, levels, open);
  const operators = await operatorChecks(plane, module, levels, open);
  const results: boolean[] = [];
  try {
    const api = await plane.start(gate);
    const custom = [...new Map(levels.map(({ object }) => [object.kind, object])).values()];
    await prepare(plane, custom, levels);
    for (const resource of custom) await awaitCollector(api, resource);
    results.push(await runChecks(replayChecks({ plane, api, gate, resources: [...custom, ...CHILDREN] }, levels)));
    results.push(await runChecks(operators));
  } finally {
    await plane.stop();
    gate.close();
  }
  results.push(await runChecks(compilation));
  return results.every(Boolean);
}

function replayChecks(cluster: PuzzleCluster, levels: BuiltInLevel[]): Checks {
  const checks = levels.flatMap(({ fileName, file, runs }) =>
    runs.map((run, index) => {
      const collected = run.requests.filter(({ by }) => by === "collector").length;
      const counts = `${run.requests.length} requests, ${collected} by the garbage collector`;
      const replay = () => new Replay(cluster, run, file.objects[0].metadata).play();
      return [`${fileName} run ${index + 1}, ${run.field} (${counts})`, replay] as const;
    }),
  );
  return Object.fromEntries(checks);
}

/** Creates the CRDs, with the status subresource, and the namespaces. */
async function prepare(plane: ControlPlane, custom: Resource[], levels: BuiltInLevel[]): Promise<void> {
  const crds = custom.map(({ apiVersion, kind, resource }) => {
    const [group, name] = apiVersion.split("/");
    const schema = { openAPIV3Schema: { type: "object", "x-kubernetes-preserve-unknown-fields": true } };
    const versions = [{ name, served: true, storage: true, schema, subresources: { status: {} } }];
    const spec = { group, scope: "Namespaced", names: { kind, plural: resource }, versions };
    return manifest("apiextensions.k8s.io/v1", "CustomResourceDefinition", { name: `${resource}.${group}` }, { spec });
  });
  const namespaces = new Set([...NAMESPACES, ...levels.map(({ file }) => file.objects[0].metadata.namespace)]);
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
