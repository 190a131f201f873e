// A program that uses what release b0935944 added. It is type-checked and never run.
import * as main from "kubeloupe";
import "kubeloupe/define";
import { figure } from "kubeloupe/figure";
import type { AnswerDetail, CompleteDetail } from "./release/define.js";
import type { FigureProblem } from "./release/figure.js";
import type * as Release from "./release/index.js";

declare const objects: Release.TypedObject[];

await main.forecast(objects, { manifests: "kind: Secret", helmUninstall: true });

const layouts = { narrow: { width: 288 }, wide: { width: 880, height: 520 } };
figure("kubeloupe: v1", { lang: "de", width: "narrow", layouts }).warnings satisfies readonly FigureProblem[];

const element = document.createElement("kube-loupe");
element.addEventListener("answer", ({ detail }) => detail satisfies AnswerDetail);
element.addEventListener("complete", ({ detail }) => detail satisfies CompleteDetail);
