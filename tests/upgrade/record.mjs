// Prints what a release makes of each figure, as one line of JSON. README.md says how to run it.
import { readdirSync, readFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { applicationFigure } from "./applications.mjs";
import { randomSource, seededFigure } from "./seeded.mjs";

const SEEDED_COUNT = 100;
const [checkout, firstSeed = "0"] = process.argv.slice(2);
const built = (path) => pathToFileURL(resolve(checkout, "web/npm/dist", path));

// These are the modules that the release's CLI calls.
const [player, yaml, api] = await Promise.all(
  ["wasm/player.js", "wasm/yaml.js", "index.js"].map((path) => import(built(path))),
);
yaml.initSync({ module: readFileSync(built("wasm/yaml_bg.wasm")) });
player.initSync({ module: readFileSync(built("wasm/player_bg.wasm")) });
player.setYamlParser(yaml);

/** Returns `undefined` if the release refuses the figure. */
function unlessRefused(create, use) {
  let handle;
  try {
    handle = create();
    return use(handle);
  } catch (error) {
    if (error.cause?.problems === undefined) throw error;
  } finally {
    handle?.free();
  }
}

const outline = (source) =>
  unlessRefused(
    () => new player.OutlineHandle("figure.yaml", source, "en", false),
    (handle) => {
      const { steps, clip } = JSON.parse(handle.outline());
      return {
        events: JSON.parse(handle.events(steps.length)).events,
        steps: steps.map(({ seconds, answers }, index) => ({
          seconds,
          objects: clip.keyframes[index].groups
            .map((group) => clip.groups[group])
            .flatMap(({ subject, label = "" }) => (subject ? [[subject, label]] : [])),
          answers: (answers ?? [])
            .filter(({ correct }) => correct)
            .map(({ label }) => label.spans.map(({ text }) => text).join("")),
        })),
      };
    },
  );

/** The Pods that controllers create in a scenario, in the order of their creation, which is that of their UIDs. */
async function createdPods(scenario) {
  const { objects, final } = await api.run(scenario);
  const pods = new Map([
    ...objects.filter(({ ref }) => ref.startsWith("Pod ")).map(({ uid, ref }) => [uid, ref.split("/")[1]]),
    ...final.filter(({ kind }) => kind === "Pod").map(({ metadata }) => [metadata.uid, metadata.name]),
  ]);
  return [...pods].sort().flatMap(([uid, name]) => (uid.startsWith("5eed") ? [name] : []));
}

async function record(name, source, files) {
  if (acceptedEarlier.has(source)) return;
  const inlined = files ? player.inlineFiles("figure.yaml", Buffer.from(source), "en", (file) => files[file]) : source;
  const scenario = unlessRefused(
    () => new player.FigureHandle("figure.yaml", inlined, "", "en", () => undefined, false),
    (handle) => handle.warnings(true) && handle.scenario(1000, 0),
  );
  const result = scenario && { pods: await createdPods(scenario), steps: outline(inlined).steps };
  console.log(JSON.stringify({ name, source, files, result }));
}

const filesIn = (folder, extension) =>
  readdirSync(folder)
    .filter((name) => name.endsWith(extension))
    .map((name) => [name.slice(0, -extension.length), readFileSync(join(folder, name), "utf8")]);

/** An earlier recording and `differences.md` already determine the meaning of these figures. */
const acceptedEarlier = new Set(
  filesIn(import.meta.dirname, ".jsonl")
    .flatMap(([, text]) => text.split("\n").filter(Boolean))
    .map((line) => JSON.parse(line))
    .flatMap(({ source, result }) => (result ? [source] : [])),
);

for (const [group, folder] of [
  ["gallery", join(checkout, "content/gallery")],
  ["manual", join(checkout, "docs/figures")],
  ["inputs", join(import.meta.dirname, "inputs")],
]) {
  for (const [name, source] of filesIn(folder, ".yaml")) await record(`${group}/${name}`, source);
}
const pages = filesIn(join(checkout, "docs"), ".md");
for (const [page, text] of pages) {
  const blocks = [...text.matchAll(/^```(?:kubeloupe|yaml).*\n([\s\S]*?)^```$/gm)].map(([, block]) => block);
  const figures = blocks.filter((block) => /^(tree|kubeloupe):/m.test(block) && !/^(puzzle|files):/m.test(block));
  for (const [index, source] of figures.entries()) await record(`manual/${page}-${index + 1}`, source);
}
const hasAdditions = pages.some(([, text]) => text.includes("`pin`"));
const hasZones = pages.some(([page]) => page === "zones");
for (let seed = Number(firstSeed); seed < Number(firstSeed) + SEEDED_COUNT; seed++) {
  const { source, files } =
    hasZones && seed % 5 < 3
      ? applicationFigure(randomSource(seed))
      : { source: seededFigure(seed, outline, hasAdditions) };
  await record(`seeded/${seed}`, source, files);
}
