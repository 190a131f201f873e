// Records whether the real scheduler can put all Pods of a workload in one zone.
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { basename, join, resolve } from "node:path";
import { parseAllDocuments } from "yaml";
import type { ApiClient } from "../api-client.ts";
import { findBinaries } from "../binaries.ts";
import { withControlPlane } from "../cluster.ts";
import type { ControlPlane } from "../control-plane.ts";
import { type KubeObject, listJson } from "../objects.ts";
import { waitFor } from "../processes.ts";
import { CAPACITY, createZones, hasCondition, nodesIn, PODS, RECORDINGS, ZONES } from "./zoned-cluster.ts";

/** Longer than the scheduler's first back-off, so that a Pod that met a stale cache is tried again. */
const RETRY_SECONDS = 2;

class Experiment {
  constructor(
    private readonly plane: ControlPlane,
    private readonly api: ApiClient,
    private readonly pods: () => KubeObject[],
  ) {}

  /** Returns how many Pods of `app` get a node if only `zones` have room for them. */
  async place(app: KubeObject, neighbours: KubeObject[], zones: string[]): Promise<number> {
    const others = ZONES.filter((zone) => !zones.includes(zone));
    for (const neighbour of neighbours) {
      await this.#create(neighbour, others.length > 0 ? others : ZONES);
      await waitFor("the neighbour's Pods", () => this.#isComplete(neighbour));
    }
    await this.#create(app, zones);
    const isRefused = () => this.pods().some((pod) => hasCondition(pod, "PodScheduled", "False"));
    await waitFor("the scheduler", () => this.#isComplete(app) || isRefused());
    if (!this.#isComplete(app)) await this.plane.settle(RETRY_SECONDS);
    const placed = this.#placed(app);
    await this.plane.kubectl(["delete", "deployments,statefulsets,replicasets", "--all", "--wait=false"]);
    await waitFor("the removal of all Pods", async () => {
      await this.api.write("DELETE", PODS, { gracePeriodSeconds: 0 });
      return this.pods().length === 0;
    });
    return placed;
  }

  /** The Nodes outside `zones` offer less CPU than any Pod requests. The Pods that they already have stay. */
  async #create(workload: KubeObject, zones: string[]): Promise<void> {
    for (const zone of ZONES) {
      const status = { allocatable: { cpu: zones.includes(zone) ? CAPACITY.cpu : "1m" } };
      for (const name of nodesIn(zone)) await this.api.write("PATCH", `/api/v1/nodes/${name}/status`, { status });
    }
    await this.plane.settle(0.2);
    await this.plane.kubectl(["create", "--validate=strict", "-f", "-"], { input: listJson([workload]) });
  }

  #placed(workload: KubeObject): number {
    return this.pods().filter((pod) => pod.metadata.labels?.app === workload.metadata.name && pod.spec?.nodeName)
      .length;
  }

  #isComplete(workload: KubeObject): boolean {
    return this.#placed(workload) === workload.spec?.replicas;
  }
}

async function measure(experiment: Experiment, file: string): Promise<object> {
  const objects: KubeObject[] = parseAllDocuments(readFileSync(file, "utf8")).map((document) => document.toJS());
  const app = objects.find(({ metadata }) => metadata.name === "app");
  if (!app) throw new Error(`${file} has no workload named app.`);
  const neighbours = objects.filter((object) => object !== app);
  const replicas = app.spec?.replicas;
  if ((await experiment.place(app, neighbours, ZONES)) !== replicas) {
    throw new Error(`The workload in ${file} is incomplete even when all zones have room.`);
  }
  const placed: Record<string, number> = {};
  for (const zone of ZONES) placed[zone] = await experiment.place(app, neighbours, [zone]);
  return { replicas, placed, required: Object.values(placed).every((count) => count < replicas) };
}

withControlPlane(findBinaries(), resolve("target/conformance/control-planes/zone-spread"), async (plane, api) => {
  const kubernetes = await createZones(plane);
  const experiment = new Experiment(plane, api, await api.watch(PODS));
  const workloads: Record<string, object> = {};
  const files = readdirSync(RECORDINGS).filter((file) => file.endsWith(".yaml"));
  for (const name of files.map((file) => basename(file, ".yaml")).sort()) {
    workloads[name] = await measure(experiment, join(RECORDINGS, `${name}.yaml`));
    console.log(name, JSON.stringify(workloads[name]));
  }
  writeFileSync(join(RECORDINGS, "recording.json"), `${JSON.stringify({ kubernetes, workloads }, null, 2)}\n`);
});
