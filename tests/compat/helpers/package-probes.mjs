// Each probe observes one part of the built npm package and returns `exact`, a value that must not change, and
// `names`, a list that may only grow. It is called with the test's context.
import { createReadStream, readdirSync, readFileSync } from "node:fs";
import { fixture } from "../../../web/npm/test/helpers/cli.mjs";
import { cliProbes, SHOP, STUCK, VOLUME } from "./cli-probes.mjs";
import { elementProbes, learningProbes, shortFormProbes, sliderProbes } from "./element-probes.mjs";
import { frozenPath, isAtLeast, RELEASES } from "./fixtures.mjs";
import { shape } from "./shape.mjs";

const PACKAGE = new URL("../../../web/npm/", import.meta.url);
const manifest = JSON.parse(readFileSync(new URL("package.json", PACKAGE), "utf8"));
const entry = (name) => import(new URL(manifest.exports[name].default, PACKAGE));

const VIEWS =
  "enabled objects queues graph absentOwners informers zones nodes evictions expectations metrics calls events nextDue".split(
    " ",
  );

const original = {
  ...cliProbes["v0.1.0"],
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
const INTERNAL = new Set(["constructor", "call", "diagnosed", "withForecast"]);

const exportProbes = (...entryPoints) =>
  Object.fromEntries(
    entryPoints.map((name) => [
      `exports of ${name}`,
      async () => ({
        names: Object.entries(await entry(name)).flatMap(([key, value]) => [
          `${key}: ${typeof value}`,
          ...methods(value.prototype)
            .filter((method) => !INTERNAL.has(method))
            .map((method) => `${key}.${method}`),
        ]),
      }),
    ]),
  );

const scenarioProbes = (release) =>
  Object.fromEntries(
    readdirSync(frozenPath("scenarios", release)).map((file) => [
      `run() of ${release === "v0.1.0" ? "" : `${release}/`}${file}`,
      async () => {
        const result = await (await entry(".")).run(readFileSync(frozenPath(`scenarios/${file}`, release)));
        const { kubernetes, quiescent, time, steps, digest } = result;
        const objects = result.objects.map(({ ref, fate, at }) => `${ref} ${fate} ${at}`);
        // For later releases, the lessons cover the shape of a result.
        const names = release === "v0.1.0" ? shape(result) : [];
        return { exact: { kubernetes, quiescent, time, steps, digest, objects }, names };
      },
    ]),
  );

/** Takes up to `limit` steps and frees the simulation. Returns each step with the given views after it. */
function stepThrough(simulation, limit, views = []) {
  const samples = [];
  for (let step = simulation.step(); step !== undefined && simulation.position < limit; step = simulation.step()) {
    samples.push({ step, ...Object.fromEntries(views.map((view) => [view, simulation[view]()])) });
  }
  simulation.free();
  return samples;
}

async function simulateFrozen(file, release) {
  return (await entry(".")).simulate(readFileSync(frozenPath(`scenarios/${file}`, release)));
}

original["Simulation views and action ids"] = async () => {
  const samples = [];
  const actions = {};
  for (const file of ["drawn.json", "scenario-rollout.yaml", "scenario-outage.yaml"]) {
    const taken = stepThrough(await simulateFrozen(file), 300, VIEWS);
    samples.push(...taken);
    actions[file] = [...new Set(taken.map(({ step }) => step.action.id))];
  }
  return { exact: actions, names: shape(samples) };
};

/** Each distinct value of `key` in the actions of `samples`, with its path, such as `.fault.count = 3`. */
function valuesOf(key, samples) {
  const visit = (value, path) =>
    Object.entries(value ?? {}).flatMap(([name, item]) => {
      if (typeof item === "object") {
        return visit(item, `${path}.${name}`);
      }
      return name === key ? [`${path}.${name} = ${JSON.stringify(item)}`] : [];
    });
  return [...new Set(samples.flatMap(({ step }) => visit(step.action, "")))].sort();
}

/** The count of a `loseEvents` fault also encodes which event is lost. */
const lostEvent = (file) => async () => {
  const samples = stepThrough(await simulateFrozen(file, "ff55295"), 200);
  const actions = samples.map(({ step }) => step.action);
  return { exact: valuesOf("count", samples), names: shape(actions) };
};

const FENCE_OPTIONS = "lens=deletion lang=zh step=1 theme=dark";
const figureScenario = () => readFileSync(frozenPath("scenarios/scenario-default.yaml"), "utf8");

const ff55295 = {
  ...cliProbes.ff55295,
  ...elementProbes,
  ...exportProbes("./figure", "./remark", "./markdown-it"),
  "encoded count of loseNextAdd": lostEvent("lost-add.json"),
  "encoded count of loseNextDeletion": lostEvent("lost-deletion.json"),
  // The `finalizer` of an agent also encodes the name of a built-in controller.
  async "encoded finalizer of a built-in controller"() {
    const dump = await (await entry(".")).load(createReadStream(fixture(VOLUME)));
    const simulation = await dump.simulate();
    await simulation.run();
    simulation.apply({ delete: { kind: "PersistentVolumeClaim", namespace: "db", name: "data" } });
    const samples = stepThrough(simulation, Number.POSITIVE_INFINITY, VIEWS);
    dump.free();
    return { names: [...valuesOf("finalizer", samples), ...shape(samples)] };
  },
  async errors() {
    const { forecast, KubeloupeError } = await entry(".");
    const dump = readFileSync(fixture(VOLUME));
    const errors = [
      await forecast("kind: [", { delete: "pvc/data" }).catch((error) => error),
      await forecast(dump, { delete: "pvc/absent" }).catch((error) => error),
      await forecast(dump, { delete: "pvc/data", cascade: "sideways" }).catch((error) => error),
    ];
    return {
      exact: errors.map((error) => [error instanceof KubeloupeError, error.name, error.code]),
      names: shape(errors[0].place),
    };
  },
  async "figure()"() {
    const result = (await entry("./figure")).figure(figureScenario());
    // Which shapes a picture uses may change.
    const frames = JSON.parse(result.frames, (key, value) => (key === "groups" ? [] : value));
    return { names: shape({ ...result, frames }) };
  },
  async "remark plugin"() {
    const tree = { children: [{ type: "code", lang: "kubeloupe", meta: FENCE_OPTIONS, value: figureScenario() }] };
    (await entry("./remark")).default()(tree, {});
    // `block` is the plugin's own record of the fenced block.
    const names = shape(tree).filter((path) => !path.startsWith(".children[].block"));
    return { exact: tree.children[0].data.hName, names };
  },
  async "markdown-it plugin"() {
    const token = { type: "fence", info: `kubeloupe ${FENCE_OPTIONS}`, content: figureScenario(), map: null };
    const ruler = { push: (_, rule) => rule({ tokens: [token] }) };
    (await entry("./markdown-it")).default({ core: { ruler } });
    return { exact: { type: token.type, tag: token.content.match(/^<([\w-]+)/)?.[1] } };
  },
};

const input = (name) => readFileSync(fixture(`compat/inputs/${name}`), "utf8");

const b0935944 = {
  ...cliProbes.b0935944,
  ...learningProbes,
  async "forecast() with helmUninstall"() {
    const { forecast } = await entry(".");
    const question = { manifests: input("helm-manifest.yaml"), namespace: "db", cascade: "background" };
    const deleted = async (helmUninstall) => {
      const { forecasts } = await forecast(input("volume.json"), { ...question, helmUninstall });
      return forecasts[0].objects
        .filter(({ fate }) => fate === "deleted")
        .map(({ ref }) => ref)
        .sort();
    };
    return { exact: { kubectl: await deleted(false), helm: await deleted(true) } };
  },
  async "figure() of a lesson"() {
    const result = (await entry("./figure")).figure(input("options.yaml"), { layouts: { wide: { width: 880 } } });
    const frames = JSON.parse(result.frames, (key, value) => (key === "groups" ? [] : value));
    return { exact: { wide: frames.wide.width, hasNarrow: "narrow" in frames }, names: shape({ ...result, frames }) };
  },
};

const release7947a94d = {
  ...cliProbes["7947a94d"],
  ...sliderProbes,
  ...exportProbes("./react"),
  async "run() of drain, memory and rollback actions"() {
    const { steps, digest, objects } = await (await entry(".")).run(input("actions.yaml"));
    return { exact: { steps, digest, objects: objects.map(({ ref, fate, at }) => `${ref} ${fate} ${at}`) } };
  },
  async "figure() with strict, animate and every step"() {
    const { figure } = await entry("./figure");
    const { svg } = figure(input("slider.yaml"), { strict: true, animate: true });
    const { stills } = figure(input("slider.yaml"), { step: "all" });
    return { exact: { stills: stills.length, isAnimated: !stills.includes(svg) } };
  },
};

const galleryFigures = (release) => async () => {
  const { figure } = await entry("./figure");
  const exact = {};
  for (const file of readdirSync(frozenPath("gallery", release)).sort()) {
    const text = readFileSync(frozenPath(`gallery/${file}`, release), "utf8");
    const { captions, warnings } = figure(text, { step: "auto" });
    exact[file] = { captions: captions.length, warnings: warnings.length };
  }
  return { exact };
};

const builtInNames = (release) => async () => {
  // The error for an unknown name lists the known ones.
  const { figure } = await entry("./figure");
  const files = readdirSync(frozenPath("gallery", release)).sort();
  const { message } = await Promise.resolve("unknown-name")
    .then(figure)
    .catch((error) => error);
  const listed = message.match(/[\w-]+/g);
  return { names: files.map((file) => file.replace(/^\d+-|\.yaml$/g, "")).filter((name) => listed.includes(name)) };
};

const release5a8a844f = {
  ...cliProbes["5a8a844f"],
  ...shortFormProbes,
  async "run() of afterSteps, garbageCollector and patch types"() {
    const result = await (await entry(".")).run(input("after-steps.yaml"));
    const { steps, digest, objects } = result;
    return {
      exact: { steps, digest, objects: objects.map(({ ref, fate, at }) => `${ref} ${fate} ${at}`) },
      names: shape({ ownerChanges: result.ownerChanges }),
    };
  },
  "figure() of each gallery figure": galleryFigures("5a8a844f"),
  "names of built-in figures": builtInNames("5a8a844f"),
};

const release83ed94b2 = {
  ...cliProbes["83ed94b2"],
  ...exportProbes("./define-slim"),
  "figure() of each gallery figure of 83ed94b2": galleryFigures("83ed94b2"),
  "names of built-in figures of 83ed94b2": builtInNames("83ed94b2"),
  async "diagnose() of a stalled rollout"() {
    const dump = readFileSync(fixture("cases/260-stalled-rollout-is-no-problem.yaml"));
    return { names: (await (await entry(".")).diagnose(dump)).findings.map(({ id }) => `finding ${id}`) };
  },
  async "figure() of actors, pin, timeline and pictureOf"() {
    const { frames, wide } = JSON.parse(
      (await entry("./figure")).figure(input("actors.yaml"), { strict: true }).frames,
    );
    const pictures = wide.frames.map((groups) => JSON.stringify(groups.map((group) => wide.groups[group])));
    const shows = (step, text) => pictures[step].includes(text);
    return {
      exact: {
        frames: frames.length,
        showsWebhook: shows(1, "Cache webhook"),
        showsPin: shows(2, "deletionTimestamp"),
        showsOperator: shows(3, "Cache operator"),
        repeatsPicture: pictures[5] === pictures[0],
      },
    };
  },
};

const release712eebc4 = {
  ...cliProbes["712eebc4"],
  "figure() of each gallery figure of 712eebc4": galleryFigures("712eebc4"),
  "names of built-in figures of 712eebc4": builtInNames("712eebc4"),
  async "Pods of an export that lacks a Secret"() {
    const { final, pendingPods } = await (await entry(".")).run(
      readFileSync(frozenPath("scenarios/missing-secret.json", "712eebc4")),
    );
    return { exact: { pending: pendingPods.length, hasSecret: final.some(({ kind }) => kind === "Secret") } };
  },
};

/** What happens to the objects of a scenario, and when. It omits the steps and the digest. */
async function fates(scenario, files) {
  const { objects, pendingPods = [] } = await (await entry(".")).run(scenario, { files });
  return {
    exact: { objects: objects.map(({ ref, fate, at }) => `${ref} ${fate} ${at}`).sort(), pending: pendingPods.length },
  };
}

const exportedFates = (release) =>
  Object.fromEntries(
    readdirSync(frozenPath("scenarios", release)).map((file) => [
      `fates of ${release}/${file}`,
      () => fates(readFileSync(frozenPath(`scenarios/${file}`, release))),
    ]),
  );

const release3c0f903c = {
  ...cliProbes["3c0f903c"],
  "figure() of each gallery figure of 3c0f903c": galleryFigures("3c0f903c"),
  "names of built-in figures of 3c0f903c": builtInNames("3c0f903c"),
  "fates with assume": () => fates(input("assume.yaml"), { "assumptions.yaml": input("assumptions.yaml") }),
  "fates with resume": () => fates(input("resume.yaml"), { "cordoned-dump.yaml": input("cordoned-dump.yaml") }),
};

/** The probes that each release adds to those of earlier ones. They are functions, because some list fixtures. */
const ADDED = {
  "v0.1.0": () => ({
    ...original,
    ...exportProbes(".", "./define", "./inline", "./worker"),
    ...scenarioProbes("v0.1.0"),
  }),
  ff55295: () => ({ ...ff55295, ...scenarioProbes("ff55295") }),
  b0935944: () => ({ ...b0935944, ...scenarioProbes("b0935944") }),
  "7947a94d": () => ({ ...release7947a94d, ...scenarioProbes("7947a94d") }),
  "5a8a844f": () => ({ ...release5a8a844f, ...scenarioProbes("5a8a844f") }),
  "83ed94b2": () => ({ ...release83ed94b2, ...scenarioProbes("83ed94b2") }),
  "712eebc4": () => ({ ...release712eebc4, ...scenarioProbes("712eebc4") }),
  "3c0f903c": () => ({ ...release3c0f903c, ...exportedFates("3c0f903c") }),
};

/** The probes that a release adds to those of earlier ones, by name. */
export const probesAddedBy = (release) => ADDED[release]();

/** The probes that apply to a release, by name. */
export const probesOf = (release) =>
  Object.assign({}, ...RELEASES.filter((first) => isAtLeast(release, first)).map(probesAddedBy));
