import assert from "node:assert/strict";
import type { ControlPlane } from "./control-plane.ts";
import { claimSpec, crd, manifest, type NewMetadata } from "./manifests.ts";
import { type KubeObject, referenceTo } from "./objects.ts";

export const GROUP = "search.example.com";
/** No suffix rule derives this plural from the kind. */
export const INDEX_CRD = crd({ kind: "Index", group: GROUP, scope: "Namespaced" }, "indices");

/** A namespace with a node and a finalizer of the same name, so that no two states share a cause. */
export class Sandbox {
  readonly finalizer: string;

  /** `command` is what the pods run. */
  constructor(
    readonly plane: ControlPlane,
    readonly name: string,
    private readonly command = "serve",
  ) {
    this.finalizer = `${GROUP}/${name}`;
  }

  kubectl(...args: string[]): Promise<string> {
    return this.plane.kubectl([...args, `--namespace=${this.name}`]);
  }

  delete(...args: string[]): Promise<string> {
    return this.kubectl("delete", "--wait=false", ...args);
  }

  patch(target: string, patch: object, ...flags: string[]): Promise<string> {
    return this.kubectl("patch", target, "--type=merge", "-p", JSON.stringify(patch), ...flags);
  }

  /** Does what an operator does after its cleanup. */
  finalize(target: string): Promise<string> {
    return this.patch(target, { metadata: { finalizers: null } });
  }

  async get(target: string): Promise<KubeObject> {
    return JSON.parse(await this.kubectl("get", target, "-o", "json"));
  }

  async create(apiVersion: string, kind: string, metadata: NewMetadata, fields?: object): Promise<KubeObject> {
    const [object] = await this.plane.create([
      manifest(apiVersion, kind, { namespace: this.name, ...metadata }, fields),
    ]);
    assert.ok(object);
    return object;
  }

  podSpec(fields: object = {}): object {
    const containers = [{ name: "main", image: "example/app:1", command: [this.command] }];
    return { containers, nodeSelector: { "kubernetes.io/hostname": this.name }, ...fields };
  }

  createWorkload(kind: string, metadata: NewMetadata, fields: object = {}): Promise<KubeObject> {
    const labels = { app: metadata.name };
    const template = { metadata: { labels }, spec: this.podSpec() };
    return this.create("apps/v1", kind, metadata, {
      spec: { replicas: 2, selector: { matchLabels: labels }, template, ...fields },
    });
  }

  /** The StatefulSet `db`. Scaling it down or deleting it deletes claims and their volumes. */
  createStatefulSet(): Promise<KubeObject> {
    return this.createWorkload(
      "StatefulSet",
      { name: "db" },
      {
        persistentVolumeClaimRetentionPolicy: { whenDeleted: "Delete", whenScaled: "Delete" },
        volumeClaimTemplates: [{ metadata: { name: "data" }, spec: claimSpec("standard") }],
      },
    );
  }

  /** The pod `writer`, which mounts the claim `data`. */
  async createPodWithClaim(): Promise<void> {
    await this.create("v1", "PersistentVolumeClaim", { name: "data" }, { spec: claimSpec("standard") });
    const volumes = [{ name: "data", persistentVolumeClaim: { claimName: "data" } }];
    await this.create("v1", "Pod", { name: "writer" }, { spec: this.podSpec({ volumes }) });
  }

  /** The Index `books`, which has a finalizer and owns a Deployment and a claim. */
  async createIndex(): Promise<void> {
    const owner = await this.create(`${GROUP}/v1`, "Index", { name: "books", finalizers: [this.finalizer] });
    const metadata = { name: "books", ownerReferences: [referenceTo(owner, true)] };
    await this.createWorkload("Deployment", metadata);
    await this.create("v1", "PersistentVolumeClaim", metadata, { spec: claimSpec("standard") });
  }

  /** A webhook for this namespace whose Service does not exist. */
  async createWebhook(
    type: "Validating" | "Mutating",
    operation: string,
    group: string,
    resource: string,
  ): Promise<void> {
    const webhook = {
      name: `${this.name}.example.com`,
      admissionReviewVersions: ["v1"],
      sideEffects: "None",
      clientConfig: { service: { namespace: "default", name: this.name } },
      namespaceSelector: { matchLabels: { "kubernetes.io/metadata.name": this.name } },
      rules: [{ operations: [operation], apiGroups: [group], apiVersions: ["v1"], resources: [resource] }],
    };
    await this.create(
      "admissionregistration.k8s.io/v1",
      `${type}WebhookConfiguration`,
      { name: this.name },
      { webhooks: [webhook] },
    );
  }

  stopKubelet(): void {
    this.plane.stoppedNodes.add(this.name);
  }

  async startKubelet(): Promise<void> {
    const now = new Date().toISOString();
    const conditions = [{ type: "Ready", status: "True", lastHeartbeatTime: now, lastTransitionTime: now }];
    await this.patch(`node/${this.name}`, { status: { conditions } }, "--subresource=status");
    this.plane.stoppedNodes.delete(this.name);
  }
}
