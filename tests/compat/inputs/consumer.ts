// A program written against release 0.1.0. It is type-checked and never run.
import * as main from "kubeloupe";
import { configure } from "kubeloupe/define";
import * as inline from "kubeloupe/inline";
import * as worker from "kubeloupe/worker";
import type * as Release from "./release/index.js";

declare const input: Release.DumpInput;
declare const scenario: Release.ScenarioInput;
declare const question: Release.ForecastQuestion & Release.LoadOptions;
declare const loadOptions: Release.LoadOptions;
declare const scenarioOptions: Release.ScenarioOptions;
declare const hashOptions: Release.HashOptions;
declare const runOptions: Release.RunOptions;
declare const request: Release.Request;
declare const source: Release.ModuleSource;
declare const writtenScenario: Release.Scenario;
writtenScenario satisfies main.Scenario;

await Promise.all([main.init(source), main.initYaml(source), inline.init(), worker.init("engine.wasm")]);

for (const api of [main, inline]) {
  const report = await api.forecast(input, question);
  report.forecasts.flatMap(({ objects }) => objects.map(({ fate }) => fate)) satisfies Release.Fate[];
  (await api.forecast(input, { ...question, format: "text" })) satisfies string;
  (await api.diagnose(input, loadOptions)).findings.map(({ ref }) => ref) satisfies string[];
  (await api.diagnose(input, { format: "markdown" })) satisfies string;
}
(await worker.forecast(input, question)) satisfies main.ForecastReport;
(await worker.diagnose(input)) satisfies main.Diagnosis;

for (const api of [main, inline, worker]) {
  (await api.run(scenario, scenarioOptions)) satisfies main.ScenarioResult;
  (await api.podTemplateHash(input, hashOptions)) satisfies main.HashReport;
  (await api.filesNeeded(scenario)) satisfies readonly string[];
  using dump = await api.load(input, loadOptions);
  (await dump.forecast(question)) satisfies main.ForecastReport;
  for (const simulation of [await dump.simulate(loadOptions), await api.simulate(scenario, scenarioOptions)]) {
    (await simulation.apply(request)) satisfies main.Step;
    (await simulation.run(runOptions)) satisfies Release.RunEnd;
    await simulation.seek(0);
    (await (await simulation.fork()).digest()) satisfies string;
    (await simulation.objects()) satisfies readonly Release.KubernetesObject[];
  }
}

new main.InputError("message", "input", { line: 1 }).place satisfies Release.Place | undefined;

configure({ module: source, yaml: source });
const element = document.createElement("kube-loupe");
element.addEventListener("step", ({ detail }) => element.seek(detail.steps - detail.step));
element.addEventListener("verdict", ({ detail }) => detail.counts satisfies Record<string, number>);
element.addEventListener("error", ({ detail }) => detail.message satisfies string);
await element.begin();
await element.open("kind: List", "list.yaml");
element.play();
element.pause();
element.step(-1);
