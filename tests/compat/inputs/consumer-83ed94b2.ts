// A program that uses what release 83ed94b2 added. It is type-checked and never run.
import * as main from "kubeloupe";
import { KubeLoupe } from "kubeloupe/define-slim";

await main.forecast("", { drain: "node-1", drainFlags: { skipWaitForDeleteTimeout: 60 } });
await main.run({ kubeloupe: "v1", authored: true, objects: [] });

declare const preview: main.RolloutPreview;
preview.replicas satisfies { from: number; to: number } | undefined;

new KubeLoupe() satisfies HTMLElement;
