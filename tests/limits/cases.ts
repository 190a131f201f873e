// Inputs at and above each limit, and inputs that are built to exhaust memory or time.
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { concat, type Entry, fill, GIB, gzip, joined, MIB, type Stream, tar, zip } from "./streams.ts";

export interface Case {
  readonly name: string;
  readonly args: readonly string[];
  /** Standard input. */
  readonly input?: () => Stream;
  /** Writes files into the working directory. */
  readonly prepare?: (folder: string) => void;
  /** The message that comes with exit code 2. Without it, the input must be read. */
  readonly refusal?: RegExp;
  /** What the output must contain. */
  readonly output?: RegExp;
}

const DIAGNOSE = ["diagnose", "-"];
const RUN = ["run", "-"];
const HASH = ["hash", "-"];

const json = (value: unknown) => [JSON.stringify(value)];
const times = <T>(count: number, item: (index: number) => T) =>
  Array.from({ length: count }, (_, index) => item(index));

function object(metadata: object = {}, rest: object = {}) {
  return {
    apiVersion: "v1",
    kind: "ConfigMap",
    metadata: { name: "a", namespace: "n", uid: "a", ...metadata },
    ...rest,
  };
}

const configMap = (index: number) => JSON.stringify(object({ name: `c${index}`, uid: `u${index}` }));
const namespace = (conditions: object[]) =>
  json(object({ namespace: "" }, { kind: "Namespace", status: { conditions } }));
const scenario = (fields: object) => json({ kubeloupe: "v1", objects: [object()], ...fields });
const TARGET = { kind: "ConfigMap", namespace: "n", name: "a" };
const JSON_START = JSON.stringify(object()).slice(0, -1);
const YAML = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a, namespace: shop, uid: a}\n";

function deployment(container: object) {
  const template = { spec: { containers: [{ name: "a", image: "a", ...container }] } };
  return json(object({}, { apiVersion: "apps/v1", kind: "Deployment", spec: { template } }));
}

function lesson(fields: object) {
  const steps = [{ say: "a" }];
  return scenario({
    actions: [{ delete: TARGET }],
    lesson: { title: "a", question: "a", view: "deletion", steps, ...fields },
  });
}

/** Lessons that are within every other limit, and would each take a minute or more. */
function expensiveLessons(): Record<string, object> {
  const outage = [{ fault: { zoneOutage: { zone: "zone-a" } } }];
  const nodes = (nodesPerZone: number) => ({ generate: { zones: 3, nodesPerZone, podsPerNode: 3 }, until: "1000h" });
  const choices = (view: string, actions: object[]) => {
    const options = times(6, () => ({ label: "a", actions, steps: [{ at: "end", say: "a" }] }));
    return { view, steps: times(14, () => ({ say: "a", options })) };
  };
  const workload = (kind: string, replicas: number, name = "a") => {
    const template = { metadata: { labels: { name } }, spec: { containers: [{ name, image: "a" }] } };
    const spec = { replicas, selector: { matchLabels: { name } }, template };
    return object({ name, uid: name }, { apiVersion: "apps/v1", kind, spec });
  };
  const deletion = (kind: string) => [{ at: "1m", delete: { ...TARGET, kind, propagationPolicy: "Foreground" } }];
  const ownerReferences = [{ apiVersion: "v1", kind: "ConfigMap", name: "a", uid: "a", blockOwnerDeletion: true }];
  const slider = { label: "a", values: times(12, (i) => i), actions: deletion("ConfigMap") };
  const goals = times(12, () => ({ say: "a", has: [{ ref: "Pod *" }] }));
  const solutions = times(12, () => times(12, () => "wait"));
  return {
    "options on 900 nodes": { ...nodes(300), lesson: choices("nodes", outage) },
    goals: {
      ...nodes(100),
      actions: outage,
      lesson: { view: "nodes", steps: times(100, (i) => ({ at: `${i * 10}s`, say: "a", goals })) },
    },
    solutions: {
      ...nodes(100),
      lesson: {
        view: "nodes",
        steps: [{ say: "a" }],
        challenge: { task: "a", hint: "a", wait: "2000h", set: { actions: outage }, goals, right: solutions },
      },
    },
    sliders: {
      objects: [object(), ...times(23, (i) => object({ name: `c${i}`, uid: `c${i}`, ownerReferences }))],
      lesson: { queues: true, steps: times(100, () => ({ say: "a", slider })) },
    },
    "a large ReplicaSet": { objects: [workload("Deployment", 4000)], lesson: { view: "expectations" } },
    "a large StatefulSet": {
      ...nodes(3),
      objects: [workload("StatefulSet", 3000)],
      lesson: choices("nodes", outage),
    },
    settling: { ...nodes(30), settle: true, objects: [workload("Deployment", 2000)], lesson: choices("nodes", outage) },
    hashes: {
      objects: [workload("Deployment", 2), ...times(200, (i) => workload("Deployment", 2, `d${i}`))],
      lesson: choices("hash", deletion("Deployment")),
    },
  };
}

/** A text followed by spaces. */
const padded = (text: string, size: number) => concat(text, fill(" ", size - text.length));
const dump = (size: number, index = 0): Entry => ({
  name: `${index}.json`,
  size,
  content: padded(configMap(index), size),
});
const log = (size: number): Entry => ({ name: "pod.log", size, content: fill("log\n", size) });

/** One case at the limit and one above it. `margin` is for limits that count more than the input's `size`. */
function boundary(
  name: string,
  max: number,
  args: string[],
  input: (size: number) => Stream,
  refusal: RegExp,
  margin = 0,
): Case[] {
  return [
    { name: `${name}: at the limit`, args, input: () => input(max - margin) },
    { name: `${name}: above`, args, input: () => input(max + margin + 1), refusal },
  ];
}

function folderBoundary(
  name: string,
  max: number,
  write: (folder: string, size: number) => void,
  refusal: RegExp,
): Case[] {
  const args = ["diagnose", "."];
  return [
    { name: `${name}: at the limit`, args, prepare: (folder) => write(folder, max) },
    { name: `${name}: above`, args, prepare: (folder) => write(folder, max + 1), refusal },
  ];
}

const OBJECT_LIMITS = [
  boundary(
    "Finalizers",
    1000,
    DIAGNOSE,
    (size) => json(object({ finalizers: times(size, (i) => `a.io/f${i}`) })),
    /finalizers per object/,
  ),
  boundary(
    "OwnerReferences",
    1000,
    DIAGNOSE,
    (size) =>
      json(
        object({
          ownerReferences: times(size, (i) => ({ apiVersion: "v1", kind: "ConfigMap", name: `o${i}`, uid: `o${i}` })),
        }),
      ),
    /owner references per object/,
  ),
  boundary(
    "Labels",
    1000,
    DIAGNOSE,
    (size) => json(object({ labels: Object.fromEntries(times(size, (i) => [`l${i}`, "a"])) })),
    /labels per object/,
  ),
  boundary(
    "Versions",
    100,
    DIAGNOSE,
    (size) =>
      json({
        apiVersion: "apiextensions.k8s.io/v1",
        kind: "CustomResourceDefinition",
        metadata: { name: "xs.a.io" },
        spec: {
          group: "a.io",
          scope: "Cluster",
          names: { kind: "X", plural: "xs" },
          versions: times(size, (i) => ({ name: `v${i + 1}`, served: true })),
        },
      }),
    /versions per CRD/,
  ),
  boundary(
    "Conditions",
    100,
    DIAGNOSE,
    (size) => namespace(times(size, (i) => ({ type: `C${i}` }))),
    /conditions per object/,
  ),
  boundary("NameBytes", 1024, DIAGNOSE, (size) => json(object({ name: "a".repeat(size) })), /bytes per name/),
  boundary(
    "MessageBytes",
    32 * 1024,
    DIAGNOSE,
    (size) => namespace([{ type: "C", message: "a".repeat(size) }]),
    /bytes per message/,
  ),
  boundary(
    "Depth",
    64,
    DIAGNOSE,
    (size) => [`${YAML}x: ${"[".repeat(size - 1)}${"]".repeat(size - 1)}\n`],
    /levels of nesting/,
  ),
  boundary(
    "Aliases",
    1000,
    DIAGNOSE,
    (size) => [`${YAML}x: &x a\nz: [${times(size, () => "*x")}]\n`],
    /aliases per document/,
  ),
  boundary(
    "AliasExpansion",
    200_000,
    DIAGNOSE,
    (size) => [`${YAML}x: &x [${times(size, () => "a")}]\nz: *x\n`],
    /expanded from aliases/,
    5,
  ),
  boundary(
    "TemplateValues",
    200_000,
    HASH,
    (size) => deployment({ args: times(size, () => "a") }),
    /values per object/,
    50,
  ),
];

const SCENARIO_LIMITS = [
  boundary(
    "Actions",
    10_000,
    RUN,
    (size) => scenario({ actions: times(size, () => ({ delete: TARGET })) }),
    /actions per scenario/,
  ),
  boundary(
    "Expectations",
    100_000,
    RUN,
    (size) => scenario({ expect: { objects: times(size, () => ({ ref: "ConfigMap n/a", fate: "untouched" })) } }),
    /expected results per scenario/,
  ),
  boundary("Steps", 100_000_000, RUN, (maxSteps) => scenario({ maxSteps }), /maxSteps.*100,?000,?000/),
  boundary(
    "Nodes",
    20_000,
    RUN,
    (nodesPerZone) => scenario({ controllers: ["nodelifecycle"], generate: { nodesPerZone }, until: "10s" }),
    /nodes with simulated kubelets/,
  ),
  boundary(
    "Objects, generated",
    499,
    RUN,
    (podsPerNode) => scenario({ objects: [], generate: { nodesPerZone: 1000, podsPerNode }, until: "1s" }),
    /limit of .* objects/,
  ),
  boundary("Lesson bytes", 256 * 1024, RUN, (size) => padded(lesson({}).join(""), size), /256/),
  boundary(
    "Lesson steps",
    100,
    RUN,
    (size) => lesson({ steps: times(size, () => ({ say: "a" })) }),
    /lesson.steps.*100/,
  ),
  boundary(
    "Lesson variants",
    3,
    RUN,
    (size) => lesson({ variants: times(size, (i) => ({ name: `v${i}` })) }),
    /lesson.variants.*3/,
  ),
  boundary("Lesson text", 1000, RUN, (size) => lesson({ question: "a".repeat(size) }), /lesson.question.*1,?000/),
  ...Object.entries(expensiveLessons()).map(([name, fields]) => ({
    name: `Lesson work: ${name}`,
    args: RUN,
    input: () => scenario({ controllers: ["*"], ...fields }),
    refusal: /needs too much simulation/,
  })),
  {
    name: "Recorded: above",
    args: [...RUN, "--json"],
    input: () =>
      scenario({
        generate: { nodesPerZone: 1000, podsPerNode: 60, replicaSets: true },
        maxSteps: 2_000_000,
        actions: times(60, (i) => ({ delete: { kind: "ReplicaSet", namespace: "default", name: `app-${i + 1}` } })),
      }),
    output: /The result is truncated/,
  },
];

const list = (size: number) => concat('{"apiVersion":"v1","kind":"List","items":[', joined(size, ",", configMap), "]}");

const COUNT_LIMITS = [
  boundary("Objects, diagnosis", 1_000_000, DIAGNOSE, list, /limit of .* objects/),
  boundary("Objects, forecast", 1_000_000, ["forecast", "-", "cm/c0", "-n", "n"], list, /limit of .* objects/),
  boundary(
    "Documents, JSON",
    1_000_000,
    DIAGNOSE,
    (size) => joined(size, "\n", (i) => (i ? '{"kind":"List","items":[]}' : configMap(0))),
    /documents per file/,
  ),
  boundary(
    "Documents, YAML",
    1_000_000,
    DIAGNOSE,
    (size) => joined(size, "---\n", (i) => (i ? "kind: List\nitems: []\n" : YAML)),
    /documents per file/,
  ),
  // The archive counts as a file.
  boundary("Files, tar", 100_000, DIAGNOSE, (size) => tar(times(size - 1, (i) => dump(128, i))), /limit of .* files/),
  folderBoundary(
    "Folder depth",
    32,
    (folder, size) => {
      const deepest = join(folder, "d/".repeat(size));
      mkdirSync(deepest, { recursive: true });
      writeFileSync(join(deepest, "a.json"), configMap(0));
    },
    /32/,
  ),
];

const BYTE_LIMITS = [
  boundary(
    "Piece, JSON",
    128 * MIB,
    DIAGNOSE,
    (size) => concat(`${JSON_START},"x":"`, fill("a", size), '"}'),
    /limit of 128 MiB/,
    MIB,
  ),
  boundary(
    "Piece, YAML",
    128 * MIB,
    DIAGNOSE,
    (size) => concat(`${YAML}x: `, fill("a", size), "\n"),
    /limit of 128 MiB/,
    MIB,
  ),
  boundary(
    "Piece, YAML values",
    128 * MIB,
    DIAGNOSE,
    (size) => concat(`${YAML}x:\n`, fill("- a\n", size)),
    /limit of 128 MiB/,
    MIB,
  ),
  boundary("Zip size", 512 * MIB, DIAGNOSE, (size) => zip(dump(size), 0), /512 MiB/, MIB),
  boundary(
    "Archive nesting",
    4,
    DIAGNOSE,
    (size) => times(size, () => gzip).reduce<Stream>((inner, pack) => pack(inner), json(object())),
    /4 layers/,
  ),
  boundary("SourceBytes, plain", 2 * GIB, DIAGNOSE, (size) => dump(size).content, /bytes per file/),
  boundary("SourceBytes, gzip", 2 * GIB, DIAGNOSE, (size) => gzip(dump(size).content), /bytes per file/),
  boundary("SourceBytes, zip", 2 * GIB, DIAGNOSE, (size) => zip(dump(size)), /bytes per file/),
  boundary(
    "InputBytes",
    3 * GIB,
    DIAGNOSE,
    (size) => gzip(tar([dump(2 * GIB), dump(size - 2 * GIB, 1)])),
    /bytes of input/,
  ),
  boundary(
    "UnpackedBytes",
    16 * GIB,
    DIAGNOSE,
    (size) => gzip(tar([dump(128), log(6 * GIB), log(6 * GIB), log(size - 12 * GIB)])),
    /uncompressed bytes/,
    8192,
  ),
];

const ANY_LIMIT = /the limit of /;
const nested = (open: string, close: string) => concat(fill(open, 16 * MIB), fill(close, (16 * MIB) / open.length));
const laughs = times(9, (i) => `a${i + 1}: &a${i + 1} [${times(9, () => `*a${i}`)}]\n`).join("");

const bomb = (name: string, args: string[], input: () => Stream, refusal?: RegExp): Case => ({
  name: `Bomb: ${name}`,
  args,
  input,
  refusal,
});

const BOMBS = [
  bomb("60 million YAML values in one line", DIAGNOSE, () => concat(`${YAML}x:\n- [`, fill("a,", 120 * MIB), "a]\n")),
  bomb(
    "60 million values in a template",
    HASH,
    () => concat('{"apiVersion":"v1","kind":"PodTemplate","template":{"x":[', fill("1,", 120 * MIB), "1]}}"),
    /values per object/,
  ),
  bomb("30 million volumes in a pod", DIAGNOSE, () =>
    concat(
      '{"apiVersion":"v1","kind":"Pod","metadata":{"name":"a"},"spec":{"volumes":[',
      fill("{} ,", 120 * MIB),
      "{}]}}",
    ),
  ),
  bomb(
    "DOT node with 500,000 owners",
    DIAGNOSE,
    () =>
      concat(
        "digraph g { a [version=v1 kind=Node name=a]\n",
        joined(500_000, "\n", (i) => `a -> o${i}`),
        "}",
      ),
    /owner references per object/,
  ),
  bomb("gzip of 1,200 MiB of spaces", DIAGNOSE, () => gzip(dump(1200 * MIB).content)),
  bomb("gzip of gzip of 64 GiB", DIAGNOSE, () => gzip(gzip(dump(64 * GIB).content)), ANY_LIMIT),
  bomb("gzip of 1,200 MiB of spaces, hashed", HASH, () => gzip(padded(deployment({}).join(""), 1200 * MIB))),
  bomb("gzip of 1,200 MiB of spaces, as a scenario", RUN, () => gzip(padded(scenario({}).join(""), 1200 * MIB))),
  bomb(
    "one JSON string of 1,900 MiB",
    DIAGNOSE,
    () => concat(`${JSON_START},"x":"`, fill("a", 1900 * MIB), '"}'),
    ANY_LIMIT,
  ),
  bomb("one YAML line of 1,900 MiB", DIAGNOSE, () => concat(`${YAML}x: `, fill("a", 1900 * MIB), "\n"), ANY_LIMIT),
  bomb("one DOT name of 1,900 MiB", DIAGNOSE, () => concat('digraph g { "', fill("a", 1900 * MIB), '" }'), ANY_LIMIT),
  bomb(
    "one scenario of 1,900 MiB",
    RUN,
    () => concat("kubeloupe: v1\ntitle: ", fill("a", 1900 * MIB), "\n"),
    ANY_LIMIT,
  ),
  bomb("deep JSON in a skipped field", DIAGNOSE, () => concat(`${JSON_START},"x":`, nested("[", "]"), "}")),
  bomb("deep JSON arrays", DIAGNOSE, () => nested("[", "]"), /levels of nesting/),
  bomb("deep JSON lists", DIAGNOSE, () => fill('{"items":      [', 16 * MIB), /levels of nesting/),
  bomb("deep JSON, hashed", HASH, () => concat(`${JSON_START},"spec":`, nested("[", "]"), "}"), /levels of nesting/),
  bomb("deep JSON in a scenario", RUN, () => concat('{"kubeloupe":"v1","objects":', nested("[", "]"), "}"), /./),
  bomb("deep YAML", DIAGNOSE, () => concat(`${YAML}x:\n`, fill("- ", MIB), "a\n"), /levels of nesting/),
  bomb("billion laughs", DIAGNOSE, () => [`${YAML}a0: &a0 a\n${laughs}`], /expanded from aliases/),
  bomb(
    "aliases of a long string",
    DIAGNOSE,
    () => concat(`${YAML}x: &x `, fill("a", 8 * MIB), `\nz: [${times(999, () => "*x")}]\n`),
    ANY_LIMIT,
  ),
];

export const CASES: readonly Case[] = [OBJECT_LIMITS, SCENARIO_LIMITS, COUNT_LIMITS, BYTE_LIMITS, BOMBS].flat(2);
