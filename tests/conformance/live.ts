// The fixture shared by the checks of the two live readers: the kubectl plugin and the app.
import { writeFileSync } from "node:fs";
import { STUCK_SECONDS } from "./cluster.ts";
import { forecastFromDump } from "./compare.ts";
import type { ControlPlane } from "./control-plane.ts";
import { claimSpec, HOLD, manifest } from "./manifests.ts";
import { listJson } from "./objects.ts";

export type LiveFixture = Awaited<ReturnType<typeof prepareLive>>;
export type Checks = Record<string, () => Promise<void>>;

/** Adds objects with known names to the random cluster, gives `restricted` the role `view`, and saves a dump. */
export async function prepareLive(plane: ControlPlane, npmPackage: string) {
  const namespace = "alpha";
  const labels = { app: "ledger" };
  const spec = {
    replicas: 2,
    selector: { matchLabels: labels },
    template: { metadata: { labels }, spec: { containers: [{ name: "main", image: "example/app:1" }] } },
    persistentVolumeClaimRetentionPolicy: { whenDeleted: "Delete" },
    volumeClaimTemplates: [{ metadata: { name: "data" }, spec: claimSpec("standard") }],
  };
  await plane.create([
    manifest("apps/v1", "StatefulSet", { name: "ledger", namespace }, { spec }),
    manifest("v1", "ConfigMap", { name: "held", namespace, finalizers: [HOLD] }),
  ]);
  await plane.kubectl(["create", "deployment", "web", "-n", namespace, "--image=example/app:1", "--replicas=2"]);
  await plane.kubectl(["delete", "configmap/held", "-n", namespace, "--wait=false"]);
  await plane.kubectl(["create", "clusterrolebinding", "restricted", "--clusterrole=view", "--user=restricted"]);
  await plane.settle(STUCK_SECONDS);

  const kubernetes = await plane.version();
  const objects = await plane.dump();
  const dump = plane.path("dump.json");
  writeFileSync(dump, listJson(objects));
  const fromDump = (target: string, cascade: string) =>
    forecastFromDump(npmPackage, dump, { delete: target, cascade, kubernetes });
  return { plane, npmPackage, kubernetes, objects, dump, fromDump };
}

/** Runs every check and returns whether all passed. */
export async function runChecks(checks: Checks): Promise<boolean> {
  let passed = true;
  for (const [name, check] of Object.entries(checks)) {
    try {
      await check();
      console.log(`ok   ${name}`);
    } catch (error) {
      passed = false;
      console.log(`FAIL ${name}\n${String(error).replace(/^/gm, "       ")}`);
    }
  }
  return passed;
}
