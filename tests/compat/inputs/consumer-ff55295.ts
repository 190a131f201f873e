// A program that uses what release ff55295 added. It is type-checked and never run.
import * as main from "kubeloupe";
import "kubeloupe/define";
import { FigureError, figure } from "kubeloupe/figure";
import * as inline from "kubeloupe/inline";
import * as worker from "kubeloupe/worker";
import type { Figure, FigureOptions, FigureProblem } from "./release/figure.js";
import type * as Release from "./release/index.js";

declare const stream: Release.StreamedData;
declare const namedStream: Release.NamedStream;
declare const deletion: Release.Deletion & Release.LoadOptions;
declare const scope: Release.DiagnosisScope & Release.LoadOptions;
declare const figureOptions: FigureOptions;

for (const api of [main, inline]) {
  const report = await api.forecast([namedStream], deletion);
  report.forecasts.map(({ summary }) => summary) satisfies (Release.ForecastSummary | undefined)[];
  (await api.diagnose(stream, scope)).causes?.map(({ id }) => id) satisfies string[] | undefined;
}
(await worker.forecast(stream, { ...deletion, format: "markdown" })) satisfies string;
(await (await worker.load(namedStream)).diagnose(scope)) satisfies main.Diagnosis;

figure("kubeloupe: v1", figureOptions) satisfies Figure;
new FigureError("input", "scenario.yaml", [{ message: "invalid" }]).problems satisfies readonly FigureProblem[];

document.createElement("kube-loupe").addEventListener("verdict", ({ detail }) => detail.summary?.deleted);
