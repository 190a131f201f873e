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

const list = (items: object[]) => ({ apiVersion: "v1", kind: "List", items });

/** A budget that lets one Pod of each of these Deployments be evicted at a time. */
function budgets(deployments: object[]): object[] {
  return (deployments as { metadata: object; spec: { selector: object } }[]).map(({ metadata, spec }) => ({
    apiVersion: "policy/v1",
    kind: "PodDisruptionBudget",
    metadata,
    spec: { maxUnavailable: 1, selector: spec.selector },
  }));
}

/** Deployments with a Service each, and without any rule or budget. */
function plainWorkloads(workloads: number, replicas: number): object[] {
  return Array.from({ length: workloads }, (_, index) => {
    const [metadata, labels] = [{ name: `app-${index}` }, { app: `app-${index}` }];
    const containers = [{ name: "app", image: "app:1", resources: { requests: { cpu: "100m" } } }];
    const template = { metadata: { labels }, spec: { containers } };
    const spec = { replicas, selector: { matchLabels: labels }, template };
    return [
      { apiVersion: "apps/v1", kind: "Deployment", metadata, spec },
      { apiVersion: "v1", kind: "Service", metadata, spec: { selector: labels, ports: [{ port: 80 }] } },
    ];
  }).flat();
}

function tables(setup: Setup, file: string): void {
  const plain = (pods: number) => list(application(setup.root, pods));
  const guarded = (pods: number) => list([...plain(pods).items, ...budgets(plain(pods).items)]);
  const inputs = [
    ["Manifests", 60, plain],
    ["Manifests with budgets", 60, guarded],
    ["Manifests", 1500, plain],
    ["Manifests with budgets", 1500, guarded],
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
  printTable("Both columns of the table", ["Input", "Pods", "Elapsed time", "CPU time", "Peak memory"], rows);

  const patched = [10, 100].map((workloads) => {
    writeFileSync(file, JSON.stringify(list(plainWorkloads(workloads, 1))));
    const [usage] = alternate(setup, 3, [cli(setup, "zones", file, "--json", "--patches")]);
    const report: { workloads: { patch?: object; upgrade: { patch?: object } }[] } = JSON.parse(lastOutput(setup));
    assert.equal(report.workloads.filter(({ patch, upgrade }) => patch && upgrade.patch).length, workloads);
    return [count(workloads), seconds(usage.elapsedSeconds), seconds(usage.cpuSeconds)];
  });
  printTable("Two patches for each workload", ["Workloads", "Elapsed time", "CPU time"], patched);

  const refused = [4, 40].map((workloads) => {
    writeFileSync(file, JSON.stringify(list(plainWorkloads(workloads, 5000))));
    const [usage] = alternate(setup, 3, [{ ...cli(setup, "zones", file), exitCodes: [2] }]);
    return [count(workloads * 5000), seconds(usage.elapsedSeconds), megabytes(usage.peakMegabytes)];
  });
  printTable("Refusing too many Pods", ["Pods", "Elapsed time", "Peak memory"], refused);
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
