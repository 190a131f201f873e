// The probes of `kubeloupe` and `kubectl loupe`: the exit code of each command line, and the shape of its JSON.
import { execFile } from "node:child_process";
import { existsSync, readdirSync } from "node:fs";
import { mkdir, mkdtemp, readdir, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { fixture, kubeloupe } from "../../../web/npm/test/helpers/cli.mjs";
import { startCluster } from "../../e2e/helpers/cluster.mjs";
import { frozenPath } from "./fixtures.mjs";
import { shape } from "./shape.mjs";

// Paths are relative to `tests/`.
export const SHOP = "dumps/shop-cluster/everything.json";
export const STUCK = "dumps/stuck-cluster/everything.json";
export const VOLUME = "compat/inputs/volume.json";
const FULL = "dumps/full-cluster/everything.json.gz";
const SMALL = "compat/inputs/no-namespaces.json";
const SERVICE = "compat/inputs/service.yaml";
const SCALED = "cases/262-apply-that-deletes-pods-replaces-none";
const SCENARIO = "compat/v0.1.0/scenarios/drawn.json";
const VERSION =
  "--kubernetes 1.33 --switch namespace_pods_first=on --feature-gate OrderedNamespaceDeletion=true --lang zh";

/** Command lines that use every command and flag that a release added. */
const COMMAND_LINES = {
  "v0.1.0": [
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
  ],
  ff55295: [
    `forecast ${VOLUME} pvc data -A --cascade background --fail-on data-loss -o json`,
    `forecast ${VOLUME} cm,pvc -l app=held --all-namespaces --fail-on stuck --output json`,
    `forecast ${VOLUME} compat/inputs/empty.dot cm --selector app=held --now 2030-01-01T00:00:00Z -o json`,
    `forecast ${SMALL} -f compat/inputs/deployment.yaml --filename ${SMALL} --ignore-not-found --fail-on data-loss,stuck`,
    `forecast ${SMALL} deploy/web --controllers garbagecollector,kubelet -o markdown`,
    `diagnose ${VOLUME} -n db --now 2030-01-01T00:00:00Z --controllers * -o text`,
    `diagnose dumps/stuck-states/stuck.json.gz -A -o json`,
    "hash cases/84-why-a-new-replicaset-from-a-dump.yaml --explain -o json",
    "run compat/inputs/lesson.yaml --events",
    "--lang zh explain GC-39 --json",
    "explain XX-1",
    "help figure",
    "hash -h",
    "-V",
  ],
  b0935944: [
    `forecast ${VOLUME} pvc --all -n db --fail-on outage,not-simulated -o json`,
    `forecast ${VOLUME} -f compat/inputs/helm-manifest.yaml --helm-uninstall -n db --fail-on data-loss`,
    `forecast ${VOLUME} -f compat/inputs/pruned.txt -n db --fail-on data-loss`,
    `forecast ${FULL} configmap/web-config -n store --fail-on outage -o json`,
    `forecast ${FULL} node/worker-2 -o json`,
    `forecast ${SMALL} deploy/web --controllers attachdetach,ttl-after-finished,cronjob`,
    "hash compat/inputs/deployment.yaml --kubernetes 1.38 --json",
    "run compat/inputs/options.yaml --json",
    "run compat/inputs/puzzle.yaml --markdown",
  ],
  "7947a94d": [
    `forecast ${FULL} --drain worker-1 --drain worker-2 --fail-on unsafe -o json`,
    `forecast ${VOLUME} -f compat/inputs/pruned.txt -R -n db --cascade=false --wait=false --timeout 5s --assume-harmless Site`,
    "run compat/inputs/lesson.yaml --explore --moves 1 --json",
    "run compat/inputs/page.md --json",
  ],
  "5a8a844f": [
    `forecast ${SERVICE} pod/web -n shop --cascade background --fail-on outage -o json`,
    "forecast forecasts/database.yaml pod/mysql-0 --cascade background --fail-on interruption -o json",
    `forecast ${FULL} --drain worker-1 --force --disable-eviction --ignore-daemonsets --delete-emptydir-data=false --grace-period 3 --timeout 1m --pod-selector app=web --chunk-size 1 --skip-wait-for-delete-timeout 1 --accept traffic:service/* -o json`,
    "hash dumps/shop-cluster/apps.json compat/inputs/deployment.yaml --explain --json",
    "run compat/inputs/harm.yaml --explore --moves 1 --json",
    "site mdbook supports html",
  ],
  "83ed94b2": [
    "diagnose cases/260-stalled-rollout-is-no-problem.yaml --json",
    `hash ${SCALED}.yaml ${SCALED}.manifest.yaml --json`,
  ],
};

const PLUGIN_COMMAND_LINES = [
  "forecast deploy/web --context shop --kubeconfig config --as jane --as-group dev --skip-secrets --cascade background -o json",
  "diagnose --namespace shop --all-namespaces -o json",
  `diagnose ${SMALL}`,
];

/** The flags that b0935944 passes on to kubectl, which is a mock that ignores their values. */
const KUBECTL_FLAGS = [
  "forecast deploy/web -n shop --as-uid 1 --cluster main --user jane --server main -s main --token none",
  "forecast deploy/web -n shop --certificate-authority ca.crt --client-certificate jane.crt --client-key jane.key --tls-server-name main --insecure-skip-tls-verify --request-timeout 5s",
];

const observe = (line, { code, stdout }) => ({
  exact: { code },
  names: /[ -]json$/.test(line) && stdout !== "" ? shape(JSON.parse(stdout)) : [],
});

const run = (args) => kubeloupe(args, { cwd: fixture("") });

async function temporaryFolder(t) {
  const folder = await mkdtemp(join(tmpdir(), "kubeloupe-compat-"));
  t.after(() => rm(folder, { recursive: true }));
  return folder;
}

/** Runs the plugin against a mock API server, as a user who can read one namespace. A mock kubectl is all of its PATH. */
async function runPlugin(t, args) {
  const packaged = (name) => fileURLToPath(new URL(`../../../web/npm/${name}`, import.meta.url));
  const { url } = await startCluster(t, { dump: "shop-cluster/everything.json", role: "shop" });
  const folder = await temporaryFolder(t);
  const script = `#!/bin/sh\nexec "${process.execPath}" "${packaged("test/helpers/kubectl.mjs")}" "$@"\n`;
  await writeFile(join(folder, "kubectl"), script, { mode: 0o755 });
  const env = { PATH: folder, KUBECTL_LOG: join(folder, "log"), KUBECTL_API_PORT: new URL(url).port };
  return new Promise((resolve) => {
    execFile(process.execPath, [packaged("dist/kubectl-loupe.js"), ...args], { env }, (error, stdout) =>
      resolve({ code: error?.code ?? 0, stdout }),
    );
  });
}

const lineProbes = (program, lines, execute) =>
  Object.fromEntries(
    lines.map((line) => [`${program} ${line}`, async (t) => observe(line, await execute(t, line.split(" ")))]),
  );

const commandProbes = (release) => lineProbes("kubeloupe", COMMAND_LINES[release], (_, args) => run(args));

/** Runs the release's copies of its lessons or puzzles. `summarize` gives what is compared of each result. */
async function runEach(release, folder, summarize) {
  const files = readdirSync(frozenPath(folder, release)).sort();
  const { code, stdout } = await run(["run", ...files.map((file) => `compat/${release}/${folder}/${file}`)]);
  const results = stdout.trim().split("\n").map(JSON.parse);
  const summaries = results.map((result, index) => [files[index], summarize(result)]);
  return { exact: { code, ...Object.fromEntries(summaries) }, names: shape(results) };
}

const hasPassed = (report) => report?.checks.length > 0 && report.checks.every(({ ok }) => ok);

const runLessons = (release) => () =>
  runEach(release, "lessons", ({ steps, digest, lesson }) => ({ steps, digest, passed: hasPassed(lesson) }));

const runPuzzles = (release) => () => runEach(release, "puzzles", ({ puzzle }) => ({ passed: hasPassed(puzzle) }));

/** What must not change in the result of a figure or lesson. Its objects are those at the end of the run. */
const outcome = ({ steps, final, lesson }) => ({
  steps,
  objects: final.map(({ kind, metadata: { namespace, name } }) => `${kind} ${namespace ? `${namespace}/` : ""}${name}`),
  passed: hasPassed(lesson),
  warnings: lesson.warnings.length,
});

const runInput = (name) => async () => {
  const { code, stdout } = await run(["run", `compat/inputs/${name}`]);
  const results = stdout.trim().split("\n").map(JSON.parse);
  return { exact: { code, results: results.map(outcome) }, names: shape(results) };
};

/** The generated part of a name: a suffix of five characters, or the UID in the name of a volume. */
const GENERATED = /(?<=-)[b-df-hj-np-tv-xz24-9]{5}$|(?<=^pvc-).+/;

/** The objects at the end of a run. Unlike `outcome`, it omits steps and generated names. */
const endState = ({ final, lesson }) => ({
  objects: final
    .map(
      ({ kind, metadata: { namespace, name } }) =>
        `${kind} ${namespace ? `${namespace}/` : ""}${name.replace(GENERATED, "*")}`,
    )
    .sort(),
  ...(lesson && { passed: hasPassed(lesson), warnings: lesson.warnings.length }),
});

/** The end state of each file in a release's folder, without the shape of the results. */
const endStates = (release, folder) => async () => ({ exact: (await runEach(release, folder, endState)).exact });

const runEndState = (name) => async () => {
  const { code, stdout } = await run(["run", `compat/inputs/${name}`]);
  const result = JSON.parse(stdout);
  // The rule says whether a Job has succeeded or failed.
  const finishedJobs = result.objects
    .filter(({ ref, fate }) => ref.startsWith("Job ") && fate === "changed")
    .map(({ ref, at, why }) => `${ref} ${why.at(-1).rule} ${Math.round(Number.parseFloat(at))}s`);
  return { exact: { code, ...endState(result), finishedJobs } };
};

/** The result of each workload. It omits the times, which `tests/upgrade` compares. */
const runWorkloads = (name) => async () => {
  const report = JSON.parse((await run(["run", `compat/inputs/${name}`])).stdout);
  return {
    exact: report.workloads.map(({ ref, result, working, desired }) => `${ref} ${result} ${working}/${desired}`).sort(),
    names: shape(report),
  };
};

/** The names in a folder, in which each checksum is replaced by `*`. */
const filesIn = async (folder) =>
  (await readdir(folder, { recursive: true })).map((name) => name.replace(/[\da-f]{16}/, "*"));

/** The files that the pages and the configuration of a site refer to. */
const SITE_FILES = /(define\.js|style\.css|kubeloupe\.json|kubeloupe\.html|figures\/\*\.\w+)$/;

const FENCED_PAGE = "```kubeloupe\ntwo-owners\n```\n";

export const cliProbes = {
  "v0.1.0": commandProbes("v0.1.0"),
  ff55295: {
    ...commandProbes("ff55295"),
    ...lineProbes("kubectl loupe", PLUGIN_COMMAND_LINES, runPlugin),
    async "kubeloupe figure"(t) {
      const folder = await temporaryFolder(t);
      const outputs = ["-o", join(folder, "figure.json"), "--output", join(folder, "figure.svg")];
      const { code } = await run([
        "figure",
        SCENARIO,
        ...outputs,
        ..."--lens deletion --step 1 --theme dark".split(" "),
      ]);
      return { exact: { code, files: (await readdir(folder)).sort() } };
    },
    async "rule ids"() {
      return { names: JSON.parse((await run(["explain", "--json"])).stdout).map(({ id }) => id) };
    },
    "kubeloupe run of each lesson": runLessons("ff55295"),
  },
  b0935944: {
    ...commandProbes("b0935944"),
    ...lineProbes("kubectl loupe", KUBECTL_FLAGS, runPlugin),
    async "kubeloupe figure --width --lang"(t) {
      const folder = await temporaryFolder(t);
      const [json, svg] = ["figure.json", "figure.svg"].map((name) => join(folder, name));
      const options = ["-o", json, "-o", svg, "--width", "narrow", "--lang", "de"];
      const { code } = await run(["figure", "compat/inputs/options.yaml", ...options]);
      const { title } = JSON.parse(await readFile(json, "utf8")).lesson;
      const [, width] = (await readFile(svg, "utf8")).match(/ width="(\d+)/);
      return { exact: { code, lang: title.lang, isNarrow: Number(width) < 640 } };
    },
    "kubeloupe run of each lesson of b0935944": runLessons("b0935944"),
    "kubeloupe run of each puzzle": runPuzzles("b0935944"),
  },
  "7947a94d": {
    ...commandProbes("7947a94d"),
    // `--kustomize` needs kubectl.
    "flags of kubeloupe forecast": async () => ({
      names: [...new Set((await run(["forecast", "--help"])).stdout.match(/(?<=^ +(-\w, )?)--?[\w-]+/gm))],
    }),
    async "kubeloupe figure --strict --animate --step all"(t) {
      const folder = await temporaryFolder(t);
      const figure = async (name, ...flags) =>
        (await run(["figure", "compat/inputs/slider.yaml", "-o", join(folder, name), ...flags])).code;
      const codes = [
        await figure("animated.svg", "--animate", "--strict", "-o", join(folder, "frames.json")),
        await figure("still.svg", "--step", "all"),
      ];
      return { exact: { codes, files: (await readdir(folder)).sort() } };
    },
    "kubeloupe run of each lesson of 7947a94d": runLessons("7947a94d"),
    "kubeloupe run of each puzzle of 7947a94d": runPuzzles("7947a94d"),
  },
  "5a8a844f": {
    ...commandProbes("5a8a844f"),
    "kubeloupe run of the short form": runInput("short-form.yaml"),
    "kubeloupe run of the short form in Markdown": runInput("short-form.md"),
    "kubeloupe run of a lesson with harm checks": runInput("harm.yaml"),
    "kubeloupe run of each gallery figure": () => runEach("5a8a844f", "gallery", outcome),
    "kubeloupe run of each lesson of 5a8a844f": runLessons("5a8a844f"),
    "kubeloupe run of each puzzle of 5a8a844f": runPuzzles("5a8a844f"),
    async "kubeloupe figure of an SVG file"(t) {
      const output = join(await temporaryFolder(t), "frames.json");
      const source = await readFile(fixture("compat/inputs/short-form.yaml"), "utf8");
      const exact = {};
      for (const name of ["still.svg", "animated.svg"]) {
        await rm(output, { force: true });
        const { code } = await run(["figure", `compat/5a8a844f/figures/${name}`, "-o", output, "--strict"]);
        exact[name] = { code, hasSameSource: JSON.parse(await readFile(output, "utf8")).source.text === source };
      }
      return { exact };
    },
    async "kubeloupe figure of a built-in name"(t) {
      const folder = await temporaryFolder(t);
      const { code } = await run(["figure", "two-owners", "-o", join(folder, "still.svg"), "--step", "auto"]);
      return { exact: { code, files: await readdir(folder) } };
    },
    async "kubeloupe site"(t) {
      const folder = await temporaryFolder(t);
      await mkdir(join(folder, "hugo/content"), { recursive: true });
      await writeFile(join(folder, "hugo/content/page.md"), FENCED_PAGE);
      const book = { items: [{ Chapter: { content: FENCED_PAGE, path: "page.md", sub_items: [] } }] };
      const input = JSON.stringify([{ root: join(folder, "book"), config: { book: {} } }, book]);
      const results = [
        await run(["site", "hugo", join(folder, "hugo"), "--strict"]),
        await run(["site", "assets", join(folder, "assets"), "--built-in"]),
        await kubeloupe(["site", "mdbook"], { input }),
      ];
      return {
        exact: {
          codes: results.map(({ code }) => code),
          bookHasElement: results[2].stdout.includes("<kube-loupe"),
          // `mkdocs.yml` names this path.
          hasMkDocsHook: existsSync(fixture("../web/npm/dist/site/mkdocs.py")),
        },
        names: (await filesIn(folder)).filter((name) => SITE_FILES.test(name)).sort(),
      };
    },
  },
  "83ed94b2": {
    ...commandProbes("83ed94b2"),
    "kubeloupe run of authored": runEndState("authored.yaml"),
    "kubeloupe run of actors": runEndState("actors.yaml"),
    "kubeloupe run of container marks": runEndState("containers.yaml"),
    "kubeloupe run of each gallery figure of 83ed94b2": () => runEach("83ed94b2", "gallery", endState),
    "kubeloupe run of each lesson of 83ed94b2": () => runEach("83ed94b2", "lessons", endState),
    // `mkdocs.yml` names this path.
    "Python-Markdown extension": () => ({ exact: existsSync(fixture("../web/npm/dist/site/markdown_extension.py")) }),
  },
  "712eebc4": {
    "kubeloupe run of zones, fail, recover and files": runWorkloads("zones.yaml"),
    "kubeloupe run of shell blocks and numbered Pods": runEndState("shell.yaml"),
    "kubeloupe run of each gallery figure of 712eebc4": () => runEach("712eebc4", "gallery", endState),
    "kubeloupe run of each lesson of 712eebc4": () => runEach("712eebc4", "lessons", endState),
    async "kubeloupe site hugo --preview"(t) {
      const folder = await temporaryFolder(t);
      await mkdir(join(folder, "content"));
      await writeFile(join(folder, "content/page.md"), "```kubeloupe\nunknown-name\n```\n");
      return { exact: { code: (await run(["site", "hugo", folder, "--preview"])).code } };
    },
  },
  "3c0f903c": {
    "kubeloupe run of a heading and files": runEndState("with-files.yaml"),
    "kubeloupe run of settings in a manifest": runEndState("settings.yaml"),
    "kubeloupe run of each gallery figure of 3c0f903c": endStates("3c0f903c", "gallery"),
    "kubeloupe run of each lesson of 3c0f903c": endStates("3c0f903c", "lessons"),
    async "kubeloupe figure of an SVG file of a figure with files"(t) {
      const output = join(await temporaryFolder(t), "frames.json");
      const { code } = await run(["figure", "compat/3c0f903c/figures/with-files.svg", "-o", output]);
      const { frames } = JSON.parse(await readFile(output, "utf8"));
      return { exact: { code, frames: frames.map(({ caption, seconds }) => ({ caption, seconds })) } };
    },
  },
};
