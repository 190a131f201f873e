// Pod specs that meet or violate the Pod Security Standards.
import type { Random } from "./random.ts";

export type Level = "baseline" | "restricted";

/** Fields that replace those of a compliant spec. `container` and `context` apply to one container. */
interface Violation {
  pod?: object;
  podContext?: object;
  container?: object;
  context?: object;
}

const INHERITED = { runAsNonRoot: true, seccompProfile: { type: "RuntimeDefault" } };

export const VIOLATIONS: Record<Level, Violation[]> = {
  baseline: [
    { pod: { hostNetwork: true } },
    { pod: { hostIPC: true } },
    { pod: { volumes: [{ name: "logs", hostPath: { path: "/var/log" } }] } },
    { podContext: { sysctls: [{ name: "kernel.msgmax", value: "65536" }] } },
    { container: { ports: [{ containerPort: 80, hostPort: 8080 }] } },
    { context: { privileged: true } },
    { context: { capabilities: { add: ["NET_ADMIN"] } } },
    { context: { seccompProfile: { type: "Unconfined" } } },
    { context: { appArmorProfile: { type: "Unconfined" } } },
    { context: { seLinuxOptions: { type: "spc_t" } } },
  ],
  restricted: [
    { pod: { hostPID: true } },
    { pod: { volumes: [{ name: "share", nfs: { server: "nfs.example.com", path: "/" } }] } },
    { context: { allowPrivilegeEscalation: undefined } },
    { context: { capabilities: { drop: ["NET_RAW"] } } },
    { context: { capabilities: { drop: ["ALL"], add: ["CHOWN"] } } },
    { context: { runAsNonRoot: false } },
    { context: { runAsUser: 0 } },
    { podContext: { runAsNonRoot: undefined }, context: { runAsNonRoot: undefined } },
    { podContext: { seccompProfile: undefined }, context: { seccompProfile: undefined } },
  ],
};

/** The security contexts of a compliant pod and of its containers. */
function compliantContexts(random: Random, level: Level): [pod: object, container: object] {
  if (level === "baseline") return [{}, random.pick([{}, { runAsUser: 0 }, { capabilities: { add: ["CHOWN"] } }])];
  const capabilities = { drop: ["ALL"], add: random.pick([undefined, ["NET_BIND_SERVICE"]]) };
  const own = { allowPrivilegeEscalation: false, capabilities };
  return random.percent(50) ? [INHERITED, own] : [{}, { ...INHERITED, ...own }];
}

/** A pod spec that meets `level`, except for `violation`. */
export function securedPod(random: Random, level: Level, violation: Violation = {}): object {
  const [podContext, context] = compliantContexts(random, level);
  const hasInit = random.percent(60);
  const violator = hasInit && random.percent(70) ? "init" : "main";
  const container = (name: string) => {
    const changes = name === violator ? violation : {};
    const securityContext = { ...context, ...changes.context };
    return { name, image: "example/app:1", command: ["serve"], securityContext, ...changes.container };
  };
  return {
    securityContext: { ...podContext, ...violation.podContext },
    initContainers: hasInit ? [container("init")] : undefined,
    containers: [container("main")],
    ...violation.pod,
  };
}
