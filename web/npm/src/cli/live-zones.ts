// Reads what the table of zones needs from a live cluster.
import { setTimeout as sleep } from "node:timers/promises";
import { Failure } from "./failure.js";
import { type ApiGet, type ApiResponse, withProxy } from "./kubectl.js";
import { tr } from "./language.js";
import { KUBECTL_OPTIONS, kubectlFlags } from "./live.js";
import type { Source } from "./sources.js";
import type { ZoneSource } from "./zones.js";

/** The API path of each resource. `{}` stands for the namespace of a namespaced one. */
const RESOURCES = [
  "/api/v1/nodes",
  "/api/v1{}/pods",
  "/api/v1{}/replicationcontrollers",
  "/api/v1{}/services",
  "/api/v1{}/persistentvolumeclaims",
  "/api/v1/persistentvolumes",
  "/apis/apps/v1{}/deployments",
  "/apis/apps/v1{}/replicasets",
  "/apis/apps/v1{}/statefulsets",
  "/apis/apps/v1{}/daemonsets",
  "/apis/batch/v1{}/jobs",
  "/apis/batch/v1{}/cronjobs",
  "/apis/policy/v1{}/poddisruptionbudgets",
  "/apis/autoscaling/v2{}/horizontalpodautoscalers",
  "/apis/storage.k8s.io/v1/storageclasses",
  "/apis/admissionregistration.k8s.io/v1/mutatingwebhookconfigurations",
  "/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations",
];

/** There is no table without these. */
const REQUIRED = ["nodes", "pods"];

const PAGE_SIZE = 500;
const MAX_RETRIES = 5;

interface Page {
  readonly metadata?: { readonly continue?: string };
  readonly items?: readonly unknown[] | null;
}

/** The cluster that kubectl is configured for. */
export const LIVE_ZONES: ZoneSource = {
  synopsis: "[-n NS]",
  details: tr("live_zones_details"),
  options: { namespace: { value: "NS", short: "n", help: tr("option_zones_namespace") }, ...KUBECTL_OPTIONS },
  async open(given, terminal) {
    const flags = kubectlFlags(given.positionals(), given);
    const namespace = given.value("namespace");
    const scope = namespace ? `/namespaces/${encodeURIComponent(namespace)}` : "";
    const sources: Source[] = [];
    let objects = 0;
    await withProxy(flags, async (get) => {
      for (const [done, resource] of RESOURCES.entries()) {
        terminal.progress(tr("progress_listing", { done, total: RESOURCES.length, objects }));
        const name = resource.slice(resource.lastIndexOf("/") + 1);
        const { status, body, count } = await list(get, resource.replace("{}", scope));
        if (status !== 200 && REQUIRED.includes(name)) {
          throw new Failure(tr("kubectl_list_failed", { resource: name, status }), tr("kubectl_check_zones_access"));
        }
        objects += count;
        // The engine reports the body of a failed request as input that was not read.
        if (status !== 404) sources.push({ name, bytes: body, found: true });
      }
    }).finally(() => terminal.progress(undefined));
    return { sources };
  },
};

/** Returns all pages as one list, or else the response that failed. */
async function list(get: ApiGet, path: string): Promise<Pick<ApiResponse, "status" | "body"> & { count: number }> {
  const items: unknown[] = [];
  for (let next = "", retries = 0; ;) {
    const query = new URLSearchParams({ limit: `${PAGE_SIZE}`, ...(next && { continue: next }) });
    const { status, retryAfter, body } = await get(`${path}?${query}`, "application/json");
    if (status === 200) {
      const page: Page = JSON.parse(new TextDecoder().decode(body));
      for (const item of page.items ?? []) items.push(item);
      next = page.metadata?.continue ?? "";
      if (next === "") {
        const whole = JSON.stringify({ ...page, metadata: {}, items });
        return { status, body: new TextEncoder().encode(whole), count: items.length };
      }
    } else if (retryAfter !== undefined && retries++ < MAX_RETRIES) {
      await sleep(retryAfter * 1000);
    } else {
      return { status, body, count: 0 };
    }
  }
}
