// Small namespaces, each built around one kind of admission control or around devices.
import type { ControlPlane } from "./control-plane.ts";
import { deviceClaim, deviceClaimTemplate, deviceClass } from "./devices.ts";
import { claimSpec, manifest } from "./manifests.ts";
import { type KubeObject, referenceTo } from "./objects.ts";
import { type Level, securedPod, VIOLATIONS } from "./pod-security.ts";
import { deletionPolicy, PROTECTED, registryPolicy } from "./policies.ts";
import type { Random } from "./random.ts";
import { WorkloadGenerator, type WorkloadKind } from "./workloads.ts";

const REQUESTS = { cpu: "100m", memory: "64Mi" };

/** The content of one namespace. */
class Tenant {
  /** Created before the workloads. */
  readonly early: object[] = [];
  /** Created once the pods exist, which therefore need not comply. */
  readonly late: object[] = [];
  /** Labels that the Namespace gets once the pods exist. */
  readonly labels: string[] = [];
  readonly workloads: WorkloadGenerator;

  constructor(
    readonly random: Random,
    readonly namespace: string,
    readonly nodes: KubeObject[],
  ) {
    this.workloads = new WorkloadGenerator(random, namespace, []);
  }

  /** Adds a workload, by default of a random kind that has replicas. Returns their number. */
  addWorkload(name: string, pod: object = {}, replicas = this.random.integer(1, 2), kind?: WorkloadKind): number {
    kind ??= this.random.pick(["Deployment", "Deployment", "StatefulSet"] as const);
    const spec = kind === "Deployment" || kind === "StatefulSet" ? { replicas } : {};
    this.workloads.addShape(name, { kind, spec, pod });
    return replicas;
  }

  addQuota(hard: object, late = this.random.percent(30)): void {
    const quota = manifest("v1", "ResourceQuota", { name: "quota", namespace: this.namespace }, { spec: { hard } });
    (late ? this.late : this.early).push(quota);
  }

  addDefaults(): void {
    const limits = [{ type: "Container", [this.random.pick(["default", "defaultRequest"])]: REQUESTS }];
    this.early.push(
      manifest("v1", "LimitRange", { name: "defaults", namespace: this.namespace }, { spec: { limits } }),
    );
  }
}

function podWith(fields: object): object {
  return { containers: [{ name: "main", image: "example/app:1", command: ["serve"], ...fields }] };
}

const REQUESTING = podWith({ resources: { requests: REQUESTS } });

/** Limits that allow `count` pods with `REQUESTS`. */
function roomFor(random: Random, count: number): object {
  return random.pick([
    { pods: count },
    { "requests.cpu": `${count * 100}m` },
    { "requests.memory": `${count * 64}Mi` },
  ]);
}

function fullQuota(tenant: Tenant): void {
  const pods = tenant.addWorkload("web", REQUESTING) + tenant.addWorkload("worker", REQUESTING);
  const exceeded = tenant.random.percent(40);
  tenant.addQuota(roomFor(tenant.random, exceeded ? pods - 1 : pods), exceeded);
}

function holdingQuota(tenant: Tenant): void {
  const allowed = tenant.random.integer(1, 2);
  tenant.addWorkload("held", REQUESTING, allowed + tenant.random.integer(1, 2));
  tenant.addQuota(roomFor(tenant.random, allowed), false);
}

function requiredRequests(tenant: Tenant): void {
  tenant.addDefaults();
  tenant.addQuota(tenant.random.pick([{ "requests.cpu": "8" }, { "requests.memory": "8Gi" }, { cpu: "8", pods: 50 }]));
  tenant.addWorkload("defaulted");
  tenant.addWorkload("explicit", REQUESTING);
  const initContainers = [{ name: "init", image: "example/app:1" }];
  tenant.addWorkload("partial", { ...REQUESTING, initContainers }, 1, tenant.random.pick(["Deployment", "CronJob"]));
}

const protectedObjects = (actions: string[]) => (tenant: Tenant) => {
  const { random, namespace, early } = tenant;
  const labels = { [PROTECTED]: "true" };
  const spec = claimSpec("standard");
  early.push(
    manifest("v1", "ConfigMap", { name: "owner", namespace }),
    manifest("v1", "ConfigMap", { name: "protected", namespace, labels }),
    manifest("v1", "PersistentVolumeClaim", { name: "protected", namespace, labels }, { spec }),
    manifest("v1", "PersistentVolumeClaim", { name: "cache", namespace }, { spec }),
  );
  tenant.addWorkload("web");
  tenant.late.push(...deletionPolicy(random, namespace, actions));
};

const parameter = (notFoundAction: string) => (tenant: Tenant) => {
  const { random, namespace } = tenant;
  tenant.addWorkload("web");
  tenant.addWorkload("legacy", podWith({ image: "legacy/app:1" }));
  tenant.addWorkload("task", {}, 1, random.pick(["Job", "CronJob", "DaemonSet"]));
  tenant.late.push(...registryPolicy(random, namespace, notFoundAction));
};

const podSecurity = (level: Level) => (tenant: Tenant) => {
  const { random } = tenant;
  for (const index of [0, 1]) tenant.addWorkload(`compliant${index}`, securedPod(random, level), 1);
  for (const [index, violation] of random.shuffled(VIOLATIONS[level]).slice(0, 3).entries()) {
    tenant.addWorkload(`violating${index}`, securedPod(random, level, violation));
  }
  tenant.labels.push(`pod-security.kubernetes.io/enforce=${level}`);
  if (random.percent(30)) tenant.labels.push("pod-security.kubernetes.io/enforce-version=v1.30");
  if (random.percent(50)) tenant.labels.push("pod-security.kubernetes.io/warn=restricted");
  if (random.percent(30)) tenant.addQuota({ pods: 50 });
};

function devices(tenant: Tenant): void {
  const { random, namespace, nodes } = tenant;
  const scarce = random.integer(1, 2);
  tenant.early.push(
    ...deviceClass("gpu", nodes, random.integer(2, 4)),
    // The first three nodes have no taints.
    ...deviceClass("fpga", [random.pick(nodes.slice(0, 3))], scarce),
    deviceClaimTemplate({ name: "own", namespace }, "gpu"),
    deviceClaimTemplate({ name: "scarce", namespace }, "fpga"),
    deviceClaim({ name: "shared", namespace }, "gpu"),
  );
  const claiming = (source: object) => ({
    ...podWith({ resources: { claims: [{ name: "card" }] } }),
    resourceClaims: [{ name: "card", ...source }],
  });
  tenant.addWorkload("own", claiming({ resourceClaimTemplateName: "own" }));
  tenant.addWorkload("shared", claiming({ resourceClaimName: "shared" }));
  tenant.addWorkload("scarce", claiming({ resourceClaimTemplateName: "scarce" }), scarce + random.integer(0, 1));
  if (random.percent(30)) tenant.addDefaults();
}

const TENANTS = {
  "quota-full": fullQuota,
  "quota-held": holdingQuota,
  "quota-requests": requiredRequests,
  "delete-deny": protectedObjects(["Deny"]),
  "delete-warn": protectedObjects(["Warn"]),
  "param-deny": parameter("Deny"),
  "param-allow": parameter("Allow"),
  baseline: podSecurity("baseline"),
  restricted: podSecurity("restricted"),
  devices,
};
export type TenantName = keyof typeof TENANTS;
export const TENANT_NAMES = Object.keys(TENANTS) as TenantName[];

/** Fills the tenants' namespaces. Returns the step that must follow once their pods exist. */
export async function createTenants(plane: ControlPlane, random: Random): Promise<() => Promise<void>> {
  const nodes: KubeObject[] = JSON.parse(await plane.kubectl(["get", "nodes", "-o", "json"])).items;
  const tenants = TENANT_NAMES.map((name) => {
    const tenant = new Tenant(random, name, nodes);
    TENANTS[name](tenant);
    return tenant;
  });
  const early = await plane.create(tenants.flatMap((tenant) => tenant.early));
  const dependents = early
    .filter(({ metadata }) => metadata.name === "owner")
    .map((owner) => {
      const metadata = { name: "dependent", namespace: owner.metadata.namespace, labels: { [PROTECTED]: "true" } };
      return manifest("v1", "ConfigMap", { ...metadata, ownerReferences: [referenceTo(owner, true)] });
    });
  await plane.create([...dependents, ...tenants.flatMap((tenant) => tenant.workloads.manifests)]);
  return async () => {
    await plane.create(tenants.flatMap((tenant) => tenant.late));
    for (const { namespace, labels } of tenants) {
      if (labels.length > 0) await plane.kubectl(["label", "namespace", namespace, ...labels]);
    }
  };
}
