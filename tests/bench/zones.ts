// The section `zones`: the table of zones, and the failure of a zone under an application and in a cluster of 1,000 nodes.
import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { healthyDump } from "./healthy-dump.ts";
import { alternate, cli, count, lastOutput, megabytes, printTable, type Setup, seconds } from "./measure.ts";

const actions = [{ fault: { zoneOutage: { zone: "zone-a" } } }];

/** Three Deployments, of which one has a required spread constraint and one a preferred anti-affinity. */
function application(root: string, pods: number): object[] {
  const file = join(root, "tests/bench/application.json");
  const { items }: { items: { spec: { replicas: number } }[] } = JSON.parse(readFileSync(file, "utf8"));
  for (const { spec } of items) spec.replicas = pods / items.length;
  return items;
}

function tables(setup: Setup, file: string): void {
  const list = (pods: number) => ({ apiVersion: "v1", kind: "List", items: application(setup.root, pods) });
  const inputs = [
    ["Manifests", 60, list],
    ["Manifests", 1500, list],
    ["Dump", 1500, healthyDump],
  ] as const;
  const rows = inputs.map(([name, pods, make]) => {
    writeFileSync(file, JSON.stringify(make(pods)));
    const [usage] = alternate(setup, 3, [cli(setup, "zones", file, "--json")]);
    const { workloads }: { workloads: { desired: number; zone: string | null }[] } = JSON.parse(lastOutput(setup));
    assert.equal(
      workloads.reduce((sum, { desired, zone }) => sum + (zone ? desired : 0), 0),
      pods,
    );
    return [
      name,
      count(pods),
      seconds(usage.elapsedSeconds),
      seconds(usage.cpuSeconds),
      megabytes(usage.peakMegabytes),
    ];
  });
  printTable("The table of three zones", ["Input", "Pods", "Elapsed time", "CPU time", "Peak memory"], rows);
}

export function zones(setup: Setup): void {
  const file = join(setup.work, "zones.json");
  tables(setup, file);
  const rows = [60, 600].map((pods) => {
    const objects = application(setup.root, pods);
    writeFileSync(file, JSON.stringify({ kubeloupe: "v2", zones: 3, objects, actions }));
    const [usage] = alternate(setup, 3, [cli(setup, "run", file, "--json")]);
    assert.equal(JSON.parse(lastOutput(setup)).workloads.length, 3);
    return [count(pods), seconds(usage.cpuSeconds), megabytes(usage.peakMegabytes)];
  });
  printTable("Failing one of three zones", ["Pods", "CPU time", "Peak memory"], rows);

  const dists = [setup.dist, ...setup.otherDists];
  const programs = dists.map((dist) => cli({ ...setup, dist }, "run", file, "--json"));
  const generate = { zones: 4, nodesPerZone: 250, podsPerNode: 2 };
  const clusters = {
    "Pods that are not replaced": {
      start: "listed",
      controllers: ["kubelet", "nodelifecycle", "tainteviction"],
      generate,
    },
    "Applied, with ReplicaSets": { generate: { ...generate, replicaSets: true } },
  };
  printTable(
    "Failing 250 of 1,000 nodes",
    ["Cluster", ...dists],
    Object.entries(clusters).map(([name, fields]) => {
      writeFileSync(file, JSON.stringify({ kubeloupe: "v2", ...fields, actions }));
      return [name, ...alternate(setup, 3, programs).map((usage) => seconds(usage.cpuSeconds))];
    }),
  );
}
