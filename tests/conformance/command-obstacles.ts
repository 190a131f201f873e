// What can keep the Pods of a random sequence from being admitted or from starting; see command-sequence.ts.
import { FAILING_PROBE, manifest } from "./manifests.ts";
import type { Random } from "./random.ts";

export const apply = (...objects: object[]) =>
  `apply -f - <<'EOF'\n${objects.map((object) => `---\n${JSON.stringify(object)}\n`).join("")}EOF`;

/** Fields of a Pod and of its container. */
export interface Trait {
  pod?: object;
  container?: object;
  /** The arguments of the kubectl command that creates what the Pod refers to, but without the key that it needs. */
  setup?: string;
  /** The arguments of the kubectl command that provides what is missing. */
  repair?: string;
  /** Whether the API server refuses the Pod until the repair. */
  isRefused?: boolean;
}

const initContainer = (...command: string[]) => ({
  pod: { initContainers: [{ name: "setup", image: "busybox:1.36", command }] },
});
const resources = (requests?: object, limits?: object) => ({ container: { resources: { requests, limits } } });
const variable = (valueFrom: object) => ({ env: [{ name: "COLOR", valueFrom }] });

/** The file from which a `setup` command reads. */
export const WRITE_FILE = "cat > mode <<'EOF'\nfast\nEOF";
const KEY = { name: "settings", key: "color" };
const CONFIG_MAP = {
  setup: "create configmap settings --from-file=mode",
  repair: `patch configmap settings -p '{"data":{"color":"blue"}}'`,
};

/** Traits that matter only to a policy. */
export const POLICY_TRAITS: Trait[] = [
  resources({ cpu: "200m", memory: "128Mi" }),
  resources({ cpu: "200m", memory: "128Mi" }, { cpu: "400m", memory: "256Mi" }),
  resources(undefined, { cpu: "300m", memory: "512Mi" }),
  resources({ cpu: "50m" }, { cpu: "500m" }),
  { container: { securityContext: { privileged: true } } },
  { pod: { volumes: [{ name: "logs", hostPath: { path: "/var/log" } }] } },
  {
    pod: { securityContext: { runAsNonRoot: true, seccompProfile: { type: "RuntimeDefault" } } },
    container: { securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: ["ALL"] } } },
  },
];

/** Traits that decide by themselves whether a Pod is admitted, starts and becomes ready. */
export const START_TRAITS: Trait[] = [
  initContainer("true"),
  initContainer("false"),
  initContainer("sleep", "3600"),
  { container: { readinessProbe: FAILING_PROBE } },
  { container: { startupProbe: { exec: { command: ["sh", "-c", "exit 1"] }, failureThreshold: 360 } } },
  { pod: { serviceAccountName: "robot" }, repair: "create serviceaccount robot", isRefused: true },
  { pod: { priorityClassName: "high" }, repair: "create priorityclass high --value=1000", isRefused: true },
  { ...CONFIG_MAP, container: variable({ configMapKeyRef: KEY }) },
  { setup: CONFIG_MAP.setup, container: variable({ configMapKeyRef: { ...KEY, optional: true } }) },
  {
    ...CONFIG_MAP,
    pod: { volumes: [{ name: "settings", configMap: { name: "settings", items: [{ key: "color", path: "color" }] } }] },
    container: { volumeMounts: [{ name: "settings", mountPath: "/etc/app" }] },
  },
  {
    setup: "create secret generic settings --from-file=style=mode",
    repair: `patch secret settings -p '{"stringData":{"color":"blue"}}'`,
    container: variable({ secretKeyRef: KEY }),
  },
];

/** For each admission policy of the namespace, the arguments of the kubectl commands that add and remove it. */
export function policies(random: Random): Record<string, [add: string, remove: string]> {
  const enforce = "label namespace default pod-security.kubernetes.io/enforce";
  const limit = random.pick([
    { default: { cpu: "300m", memory: "256Mi" }, defaultRequest: { cpu: "200m", memory: "128Mi" } },
    { default: { cpu: "100m" } },
    { max: { cpu: "350m" } },
    { min: { cpu: "100m" } },
    { maxLimitRequestRatio: { cpu: "2" } },
    { type: "Pod", max: { memory: "300Mi" } },
  ]);
  const spec = { limits: [{ type: "Container", ...limit }] };
  const hard = random.pick(["requests.cpu=700m", "cpu=1,memory=400Mi", "limits.cpu=1", "limits.memory=1Gi,pods=3"]);
  return {
    security: [`${enforce}=${random.pick(["baseline", "restricted"])}`, `${enforce}-`],
    limits: [apply(manifest("v1", "LimitRange", { name: "bounds" }, { spec })), "delete limitrange bounds"],
    compute: [`create quota compute --hard=${hard}`, "delete quota compute"],
  };
}
