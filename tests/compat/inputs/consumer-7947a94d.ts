// A program that uses what release 7947a94d added. It is type-checked and never run.
import * as main from "kubeloupe";
import "kubeloupe/define";
import { figure } from "kubeloupe/figure";
import type { KubeLoupeAttributes } from "kubeloupe/react";
import type { JSX } from "react";
import type { HelpDetail } from "./release/define.js";

await main.forecast("", { drain: ["node-1"], assumeHarmless: ["Site"] });
await main.load("", { namespace: "shop" });

figure("kubeloupe: v1", { step: "all", animate: false, strict: true }).stills satisfies readonly string[];

document.createElement("kube-loupe").addEventListener("help", ({ detail }) => detail satisfies HelpDetail);

declare const sources: Record<"scenario" | "src" | "frames" | "lesson" | "puzzle" | "course" | "strings", string>;
const attributes: Pick<KubeLoupeAttributes, keyof typeof sources> = sources;
export const element: JSX.IntrinsicElements["kube-loupe"] = {
  ...attributes,
  controls: "figure",
  lens: "nodes",
  step: 1,
  theme: "site",
  class: "wide",
  style: { "--picture-height": "320px" },
};
