// Runs the commands of the transcripts in tests/kubectl with real kubectl, and rewrites their output.
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { createInfrastructure, registerNodes } from "./cluster.ts";
import type { ControlPlane } from "./control-plane.ts";
import { HOLD, node } from "./manifests.ts";
import { listJson, referenceTo } from "./objects.ts";
import { GROUP, INDEX_CRD, Sandbox } from "./sandbox.ts";

const KINDS = "ns,nodes,crd,pv,pvc,pods,deploy,rs,sts,controllerrevisions,cm,indices";
/** Longer than the 2 s that a pod takes to stop. */
const QUIET_SECONDS = 3;
/** Ten and a half days, which kubectl prints as `10d` however long the recording takes. */
const LAST_RESTART_AGE_MS = 10.5 * 86_400_000;

async function populate(plane: ControlPlane): Promise<void> {
  await createInfrastructure(plane, [INDEX_CRD], ["shop"]);
  const version = await plane.version();
  await registerNodes(plane, [
    node("shop", version, {}, []),
    node("spare", version, { "node-role.kubernetes.io/edge": "" }, []),
  ]);
  const shop = new Sandbox(plane, "shop");
  for (const name of ["api", "web"]) await shop.createWorkload("Deployment", { name, labels: { app: name } });
  await shop.createWorkload("StatefulSet", { name: "db" }, { replicas: 1 });
  await shop.createPodWithClaim();
  await shop.create("v1", "Pod", { name: "held", finalizers: [HOLD] }, { spec: shop.podSpec() });
  const owner = await shop.create(`${GROUP}/v1`, "Index", { name: "books" });
  for (const name of ["a", "b", "c", "d"]) {
    await shop.create("v1", "ConfigMap", { name, labels: { tier: name }, ownerReferences: [referenceTo(owner, true)] });
  }
  await plane.kubectl(["config", "set-context", "--current", "--namespace=shop"]);
  await plane.kubectl(["wait", "--for=condition=Available", "deploy", "--all", "--timeout=2m"]);
  await plane.kubectl(["wait", "--for=condition=Ready", "pods", "--all", "--timeout=2m"]);
  await plane.settle(QUIET_SECONDS);
}

/** Creates a pod with each status in the file. No scheduler binds these pods, so no kubelet changes them. */
async function createPodsWithStatus(plane: ControlPlane, path: string): Promise<void> {
  await plane.kubectl(["create", "namespace", "status"]);
  await plane.settle(QUIET_SECONDS);
  const sandbox = new Sandbox(plane, "status");
  const finishedAt = new Date(Date.now() - LAST_RESTART_AGE_MS).toISOString();
  const pods: Record<string, { spec?: object; status?: object }> = JSON.parse(
    readFileSync(path, "utf8").replaceAll("LAST_RESTART", finishedAt),
  );
  for (const [name, { spec, status }] of Object.entries(pods)) {
    await sandbox.create("v1", "Pod", { name }, { spec: sandbox.podSpec({ schedulerName: "none", ...spec }) });
    const patch = JSON.stringify({ status: { conditions: [{ type: "Ready", status: "False" }], ...status } });
    if (status) await plane.kubectl(["patch", "pod", name, "-n", "status", "--subresource=status", "-p", patch]);
  }
}

export async function recordTranscript(plane: ControlPlane, path: string): Promise<void> {
  let transcript = `${await plane.version()}\n`;
  for (const [, command = ""] of readFileSync(path, "utf8").matchAll(/^\$ (.*)/gm)) {
    if (/^kubectl (get|describe|events|rollout (history|status))/.test(command)) await plane.settle(QUIET_SECONDS, 0);
    // Before an unknown command, a flag would cause another error.
    const line = command.replaceAll(/\bkubectl( [a-z][a-z-]*)?(?= |$)/g, '$& --kubeconfig="$$KUBECONFIG"');
    transcript += `$ ${command}\n${await plane.shell(`{ ${line}; } 2>&1 || echo "[exit code $?]"`, "admin")}`;
    // The output of a JSONPath template can end without a newline.
    if (!transcript.endsWith("\n")) transcript += "\n";
  }
  writeFileSync(path, transcript);
}

export async function recordKubectl(plane: ControlPlane, folder: string): Promise<void> {
  await populate(plane);
  await createPodsWithStatus(plane, join(folder, "pod-statuses.json"));
  const { items } = JSON.parse(await plane.kubectl(["get", KINDS, "-A", "-o", "json"]));
  for (const item of items) delete item.data;
  writeFileSync(join(folder, "cluster.json"), listJson(items));
  await recordTranscript(plane, join(folder, "transcript.txt"));

  for (const name of ["rollouts", "patches"]) {
    await plane.kubectl(["create", "-f", join(folder, `${name}.json`)]);
    await plane.kubectl(["config", "set-context", "--current", `--namespace=${name}`]);
    await recordTranscript(plane, join(folder, `${name}.txt`));
  }
}
