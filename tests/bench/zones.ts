// The section `zones`: the failure of a zone under an application, and in a cluster of 1,000 nodes.
import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { alternate, cli, count, lastOutput, megabytes, printTable, type Setup, seconds } from "./measure.ts";

const actions = [{ fault: { zoneOutage: { zone: "zone-a" } } }];

/** Three Deployments, of which one has a required spread constraint and one a preferred anti-affinity. */
function application(root: string, pods: number): object {
  const file = join(root, "tests/bench/application.json");
  const { items }: { items: { spec: { replicas: number } }[] } = JSON.parse(readFileSync(file, "utf8"));
  for (const { spec } of items) spec.replicas = pods / items.length;
  return { kubeloupe: "v1", authored: true, zones: 3, objects: items, actions };
}

export function zones(setup: Setup): void {
  const file = join(setup.work, "zones.json");
  const rows = [60, 600].map((pods) => {
    writeFileSync(file, JSON.stringify(application(setup.root, pods)));
    const [usage] = alternate(setup, 3, [cli(setup, "run", file, "--json")]);
    assert.equal(JSON.parse(lastOutput(setup)).workloads.length, 3);
    return [count(pods), seconds(usage.cpuSeconds), megabytes(usage.peakMegabytes)];
  });
  printTable("Failing one of three zones", ["Pods", "CPU time", "Peak memory"], rows);

  const dists = [setup.dist, ...setup.otherDists];
  const programs = dists.map((dist) => cli({ ...setup, dist }, "run", file, "--json"));
  const generate = { zones: 4, nodesPerZone: 250, podsPerNode: 2 };
  const clusters = {
    "Pods that are not replaced": { controllers: ["kubelet", "nodelifecycle", "tainteviction"], generate },
    "Authored, with ReplicaSets": { authored: true, generate: { ...generate, replicaSets: true } },
  };
  printTable(
    "Failing 250 of 1,000 nodes",
    ["Cluster", ...dists],
    Object.entries(clusters).map(([name, fields]) => {
      writeFileSync(file, JSON.stringify({ kubeloupe: "v1", ...fields, actions }));
      return [name, ...alternate(setup, 3, programs).map((usage) => seconds(usage.cpuSeconds))];
    }),
  );
}
