// The cluster of tests/kubectl/repairs.txt: a Deployment, old finished Jobs, and nodes that new pods cannot use.
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { createNamespaces, registerNodes } from "./cluster.ts";
import type { ControlPlane } from "./control-plane.ts";
import { recordTranscript } from "./kubectl.ts";
import { node } from "./manifests.ts";
import { listJson } from "./objects.ts";
import { Sandbox } from "./sandbox.ts";

const KINDS = "pods,deploy,rs,jobs,cj,sa";
/** Longer than the TTL that the transcript adds, which is longer than the test waits after a command. */
const JOB_AGE_SECONDS = 135;

export async function recordKubectlRepairs(plane: ControlPlane, folder: string): Promise<void> {
  await createNamespaces(plane, ["shop"]);
  const version = await plane.version();
  await registerNodes(plane, [
    node("shop", version, {}, []),
    node("cordoned", version, {}, []),
    node("tainted", version, {}, [{ key: "upgrade", value: "last-week", effect: "NoSchedule" }]),
  ]);
  const shop = new Sandbox(plane, "shop");
  await shop.kubectl("cordon", "cordoned");
  const containers = [{ name: "main", image: "example/app:1", command: ["true"] }];
  const job = { template: { spec: shop.podSpec({ restartPolicy: "Never", containers }) } };
  await shop.create("batch/v1", "Job", { name: "import" }, { spec: job });
  const cronJob = { schedule: "0 0 29 2 *", jobTemplate: { spec: job } };
  await shop.create("batch/v1", "CronJob", { name: "backup" }, { spec: cronJob });
  for (const name of ["mon", "tue"]) {
    await shop.kubectl("create", "job", name, "--from=cronjob/backup");
    await shop.kubectl("wait", "--for=condition=Complete", `job/${name}`);
    await sleep(1100);
  }
  await sleep(JOB_AGE_SECONDS * 1000);
  await shop.createWorkload("Deployment", { name: "web", labels: { app: "web" } });
  await shop.kubectl("wait", "--for=condition=Available", "deploy/web", "--timeout=2m");
  await plane.kubectl(["config", "set-context", "--current", "--namespace=shop"]);
  await plane.settle(3);
  const { items } = JSON.parse(await plane.kubectl(["get", `nodes,${KINDS}`, "-o", "json"]));
  items.push(JSON.parse(await plane.kubectl(["get", "namespace/shop", "-o", "json"])));
  writeFileSync(join(folder, "repairs.json"), listJson(items));
  await recordTranscript(plane, join(folder, "repairs.txt"));
}
