// Each probe observes one part of the built npm package and returns `exact`, a value that must not change, and
// `names`, a list that may only grow.
import { readdirSync, readFileSync } from "node:fs";
import { fixture, kubeloupe } from "../../../web/npm/test/helpers/cli.mjs";
import { frozenPath } from "./fixtures.mjs";
import { shape } from "./shape.mjs";

const PACKAGE = new URL("../../../web/npm/", import.meta.url);
const manifest = JSON.parse(readFileSync(new URL("package.json", PACKAGE), "utf8"));
const entry = (name) => import(new URL(manifest.exports[name].default, PACKAGE));

/** Command lines that use every flag of the release. Paths are relative to `tests/`. */
const VERSION =
  "--kubernetes 1.33 --switch namespace_pods_first=on --feature-gate OrderedNamespaceDeletion=true --lang zh";
const SHOP = "dumps/shop-cluster/everything.json";
const STUCK = "dumps/stuck-cluster/everything.json";
const SMALL = "compat/inputs/no-namespaces.json";
const SCENARIO = "compat/v0.1.0/scenarios/drawn.json";
const COMMAND_LINES = [
  "--version",
  "--help",
  `forecast ${SHOP} --delete deployment/shop/web --json`,
  `forecast ${SMALL} --delete deploy/web rs/web-1 --delete pod/web-1-a -n store --cascade orphan ${VERSION} --json`,
  `forecast ${SMALL} --delete deployment.apps/web --namespace store --cascade default --markdown`,
  `forecast ${SMALL} --delete deployment/store/absent`,
  `diagnose ${STUCK} --json`,
  `diagnose ${SMALL} ${VERSION} --markdown`,
  `run ${SCENARIO} --trace --seed 7 --schedule random --any-files ${VERSION} --json`,
  `run ${SCENARIO} --markdown`,
  `run ${SMALL}`,
  `graph ${SMALL} --form upstream ${VERSION}`,
  `graph ${SMALL} --compare compat/inputs/empty.dot --json`,
  "hash dumps/shop-cluster/apps.json --json",
  "hash compat/inputs/deployment.yaml --kubernetes all --collision-count 1 --explain --json",
  "hash compat/inputs/deployment.yaml --find-collision nginx:2 --json",
  "hash compat/inputs/deployment.yaml --lang zh --markdown",
  "hash --encode 12345 --json",
  "hash --decode 58c44d967 --json",
  "versions --json",
  "versions 1.32 1.37 --lang zh --json",
];

const VIEWS =
  "enabled objects queues graph absentOwners informers zones nodes evictions expectations metrics calls events nextDue".split(
    " ",
  );

export const probes = {
  "package.json": () => ({ names: shape({ exports: manifest.exports, bin: manifest.bin }) }),
  "element attributes": async () => ({ names: (await entry("./define")).KubeLoupe.observedAttributes }),
  async "forecast()"() {
    const { forecast } = await entry(".");
    return { names: shape(await forecast(readFileSync(fixture(SHOP)), { delete: "deploy/web", namespace: "shop" })) };
  },
  async "diagnose()"() {
    const report = await (await entry(".")).diagnose(readFileSync(fixture(STUCK)));
    return { names: [...shape(report), ...new Set(report.findings.map(({ id }) => `finding ${id}`))] };
  },
};

/** The methods and accessors of a class, including inherited ones. */
function methods(prototype) {
  return prototype && prototype !== Object.prototype && prototype !== Error.prototype
    ? [...Object.getOwnPropertyNames(prototype), ...methods(Object.getPrototypeOf(prototype))]
    : [];
}

/** Methods that exist at run time but are not public in the declarations. */
const INTERNAL = new Set(["constructor", "call", "diagnosed"]);

for (const name of [".", "./define", "./inline", "./worker"]) {
  probes[`exports of ${name}`] = async () => ({
    names: Object.entries(await entry(name)).flatMap(([key, value]) => [
      `${key}: ${typeof value}`,
      ...methods(value.prototype)
        .filter((method) => !INTERNAL.has(method))
        .map((method) => `${key}.${method}`),
    ]),
  });
}

for (const line of COMMAND_LINES) {
  probes[`kubeloupe ${line}`] = async () => {
    const { code, stdout } = await kubeloupe(line.split(" "), { cwd: fixture("") });
    return { exact: { code }, names: line.endsWith("--json") && stdout !== "" ? shape(JSON.parse(stdout)) : [] };
  };
}

for (const file of readdirSync(frozenPath("scenarios"))) {
  const scenario = readFileSync(frozenPath(`scenarios/${file}`));
  probes[`run() of ${file}`] = async () => {
    const result = await (await entry(".")).run(scenario);
    const { kubernetes, quiescent, time, steps, digest } = result;
    const objects = result.objects.map(({ ref, fate, at }) => `${ref} ${fate} ${at}`);
    return { exact: { kubernetes, quiescent, time, steps, digest, objects }, names: shape(result) };
  };
}

probes["Simulation views and action ids"] = async () => {
  const { simulate } = await entry(".");
  const samples = [];
  const actions = {};
  for (const file of ["drawn.json", "scenario-rollout.yaml", "scenario-outage.yaml"]) {
    const simulation = await simulate(readFileSync(frozenPath(`scenarios/${file}`)));
    const ids = new Set();
    for (let step = simulation.step(); step !== undefined && simulation.position < 300; step = simulation.step()) {
      ids.add(step.action.id);
      samples.push({ step, ...Object.fromEntries(VIEWS.map((view) => [view, simulation[view]()])) });
    }
    actions[file] = [...ids];
    simulation.free();
  }
  return { exact: actions, names: shape(samples) };
};
