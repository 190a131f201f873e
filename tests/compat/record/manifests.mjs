// The manifests that the recorders paste into the app.
import { openPasted } from "../../e2e/helpers/shell.mjs";
import { stableState } from "./controls.mjs";

const template = (name, spec = {}) => ({
  metadata: { labels: { app: name } },
  spec: { containers: [{ name, image: `${name}:1` }], ...spec },
});

export const workload = (kind, name, replicas) => ({
  apiVersion: "apps/v1",
  kind,
  metadata: { name, namespace: "default" },
  spec: { replicas, selector: { matchLabels: { app: name } }, template: template(name) },
});

export const job = (name, pods) => ({
  apiVersion: "batch/v1",
  kind: "Job",
  metadata: { name, namespace: "default" },
  spec: { parallelism: pods, completions: pods, template: template(name, { restartPolicy: "Never" }) },
});

export const service = (name) => ({
  apiVersion: "v1",
  kind: "Service",
  metadata: { name, namespace: "default" },
  spec: { selector: { app: name }, ports: [{ port: 80 }] },
});

export const NODES = ["node-1", "node-2", "node-3"].map((name) => ({
  apiVersion: "v1",
  kind: "Node",
  metadata: { name },
}));

export async function paste(page, ...items) {
  await openPasted(page, JSON.stringify({ apiVersion: "v1", kind: "List", items }));
  await stableState(page);
}
