// A program that uses what release 5a8a844f added. It is type-checked and never run.
import * as main from "kubeloupe";
import { figure } from "kubeloupe/figure";

await main.forecast("", {
  drain: "node-1",
  drainFlags: {
    ignoreDaemonSets: true,
    deleteEmptyDirData: false,
    force: true,
    disableEviction: false,
    gracePeriod: 3,
    timeout: "20s",
    podSelector: "app=web",
  },
  accept: ["traffic:service/shop/web"],
});

await main.run({ kubeloupe: "v1", tree: "Pod/web", steps: [{ say: "A Pod." }] });
await main.run({
  kubeloupe: "v1",
  garbageCollector: { ignoredResources: [{ apiVersion: "v1", kind: "Secret" }], absentOwnerCacheSize: 1 },
  actions: [
    { afterSteps: 1, patch: { kind: "Pod", name: "web", type: "json", body: [] } },
    { afterSteps: "all", patch: { kind: "Pod", name: "web", type: "strategic", body: {} } },
  ],
});

figure("two-owners", { step: "auto" }).alt satisfies string;
