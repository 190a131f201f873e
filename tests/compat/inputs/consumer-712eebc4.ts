// A program that uses what release 712eebc4 added. It is type-checked and never run.
import * as main from "kubeloupe";
import { figure } from "kubeloupe/figure";

await main.run({ kubeloupe: "v1", authored: true, zones: 3, generatedNames: {} });
const { workloads, workloadNotes } = await main.run({
  kubeloupe: "v1",
  zones: { east: 2, west: { nodes: 2, cpu: 8, memory: "32Gi" } },
  nodes: { zonalVolumes: false },
});
workloads satisfies readonly { ref: string; result: string; working: number; downFor: string }[] | undefined;
workloadNotes satisfies readonly string[] | undefined;

figure("zone-failure").notes satisfies readonly { message: string }[] | undefined;
