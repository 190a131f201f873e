// Asks the API server whether it admits the next pod of each workload.
import type { ApiClient } from "./api-client.ts";
import { type KubeObject, refOf } from "./objects.ts";

export interface NextPod {
  /** The workload. */
  ref: string;
  uid: string;
  /** The API server's message, if it refuses the pod. */
  refusal?: string;
}

/** Forbidden, and Invalid, which is the default of an admission policy. */
const REFUSAL_CODES = [403, 422];

/** The template of a workload that can still create pods. */
function activeTemplate({ kind, metadata, spec, status }: KubeObject) {
  const finished =
    kind === "Job" &&
    status?.conditions?.some(({ type, status }) => (type === "Complete" || type === "Failed") && status === "True");
  return finished || metadata.deletionTimestamp ? undefined : (spec?.jobTemplate?.spec ?? spec)?.template;
}

/** Creates a pod from each template, as a server-side dry run. */
export async function nextPods(api: ApiClient, objects: KubeObject[]): Promise<NextPod[]> {
  const results: NextPod[] = [];
  for (const object of objects) {
    const template = activeTemplate(object);
    if (!template) continue;
    const { name, namespace, uid } = object.metadata;
    const pod = { metadata: { ...template.metadata, generateName: `${name}-` }, spec: template.spec };
    const { code, body } = await api.request("POST", `/api/v1/namespaces/${namespace}/pods?dryRun=All`, pod);
    const { message } = body as { message?: string };
    if (code !== 201 && !REFUSAL_CODES.includes(code)) {
      throw new Error(`The dry run for ${refOf(object)} failed with status ${code}: ${message}`);
    }
    results.push({ ref: refOf(object), uid, refusal: code === 201 ? undefined : message });
  }
  return results;
}
