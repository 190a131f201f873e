// The manual's Markdown. `UPDATE_EXPECT=1` regenerates its figures and counts. tests/site tests the built manual.
import assert from "node:assert/strict";
import { existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { test } from "node:test";
import { fileURLToPath } from "node:url";
import { gunzipSync } from "node:zlib";
import { parse } from "yaml";
import { figure } from "../dist/figure.js";
import { program } from "./helpers/cli.mjs";
import { node } from "./helpers/project.mjs";

const path = (file) => fileURLToPath(new URL(`../../../${file}`, import.meta.url));
const read = (file) => readFileSync(path(file), "utf8");
const list = (folder, suffix) =>
  readdirSync(path(folder), { recursive: true })
    .filter((file) => file.endsWith(suffix))
    .map((file) => `${folder}/${file}`);
const links = (file) => [...read(file).matchAll(/\]\(([^)\s]+)\)/g)].map(([, link]) => link);
const pages = list("docs", ".md");

/** The ids in a Markdown file, or the pointers to the definitions of a JSON schema. */
function anchors(file) {
  const text = read(file);
  if (file.endsWith(".json")) return Object.keys(JSON.parse(text).definitions).map((name) => `/definitions/${name}`);
  const idOf = (title) =>
    title
      .toLowerCase()
      .replaceAll(" ", "-")
      .replace(/[^\w-]/g, "");
  const headings = [...text.replace(/^```.*?^```/gms, "").matchAll(/^#+ (.*)/gm)].map(([, title]) => idOf(title));
  return [...headings, ...[...text.matchAll(/ id="([^"]+)"/g)].map(([, id]) => id)];
}

function assertGenerated(file, expected) {
  if (process.env.UPDATE_EXPECT) writeFileSync(path(file), expected);
  assert.ok(
    read(file) === expected,
    `${file} is outdated; run UPDATE_EXPECT=1 cargo xtask test web/npm/test/manual.test.mjs`,
  );
}

test("the manual's images are stills of their scenarios, whose claims hold", async () => {
  const sources = Object.entries(JSON.parse(read("docs/figures/figures.json")));
  for (const [name, { source, ...options }] of sources) {
    const { svg, warnings } = figure(read(source), { name, ...options });
    assert.deepEqual(warnings, [], name);
    assertGenerated(`docs/figures/${name}.svg`, svg);
  }
  const used = new Set(pages.flatMap(links).filter((link) => link.endsWith(".svg")));
  // A test of the engine draws the sheet of symbols.
  const names = [...sources.map(([name]) => name), "symbols"];
  assert.deepEqual([...used].sort(), names.map((name) => `figures/${name}.svg`).sort());
  for (const scenario of list("docs/figures", ".yaml")) await node([program, "run", path(scenario)]);
});

test("the README's animations are those of the manual's figures, and at most 100 kB each", () => {
  for (const name of ["queues", "gate", "sessions"]) {
    const { svg } = figure(read(`docs/figures/${name}.yaml`), { animate: true });
    assertGenerated(`docs/${name}.svg`, svg);
    assert.ok(Buffer.byteLength(svg) <= 100_000, `${name} has ${Buffer.byteLength(svg)} bytes`);
  }
  assert.ok(read("README.md").includes(read("docs/figures/sessions.yaml")));
});

test("each screenshot is used, has its four variants, and is at most 80 kB", () => {
  const used = new Set(pages.flatMap(links).filter((link) => link.endsWith(".webp")));
  const variants = [...used].flatMap((link) =>
    ["", "-dark", "-narrow", "-narrow-dark"].map((suffix) => `docs/${link.replace(".webp", suffix)}.webp`),
  );
  assert.deepEqual(list("docs/screenshots", "").sort(), variants.sort());
  for (const file of variants) assert.ok(readFileSync(path(file)).length <= 80_000, file);
});

test("the manual's counts are those of the files", () => {
  const lineCount = (file) =>
    String(gunzipSync(readFileSync(path(file))))
      .trimEnd()
      .split("\n").length;
  const sum = (numbers) => numbers.reduce((total, number) => total + number);
  const counts = {
    lessons: list("content/lessons", ".yaml").length,
    puzzles: list("content/puzzles", ".yaml").length,
    recordings: sum(list("tests/recordings", ".jsonl.gz").map(lineCount)),
  };
  for (const file of ["README.md", ...pages]) {
    const update = (_, tag, name) => `${tag}${counts[name].toLocaleString("en")}<`;
    assertGenerated(file, read(file).replace(/(<span data-count="(\w+)">)[\d,]*</g, update));
  }
  const [, results] = read("docs/recordings.md").split("\n## ");
  const rows = [...results.matchAll(/ of ([\d,]+) \|/g)].map(([, count]) => Number(count.replace(",", "")));
  assert.equal(sum(rows), counts.recordings);
});

test("the plans of the chapters have the course's titles, objectives and sizes", () => {
  const chapters = parse(read("content/course.yaml"));
  const plan = (_, number) => {
    const { title, objectives, symptom, deeper = [] } = chapters[number - 1];
    const count = (folder) => list(`content/${folder}`, ".yaml").filter((file) => file.includes(`/${number}`)).length;
    const part = (count, kind, minutes) => `${count} ${kind} in ${count * minutes} minutes`;
    const optional = deeper.length > 0 ? ` **Go deeper** adds ${part(deeper.length, "lessons", 5)}.` : "";
    const timing = symptom
      ? `${part(count("lessons") - deeper.length, "lessons", 5)}, then ${part(count("incidents"), "incidents", 5)}: "${symptom.en}"${optional}`
      : `${part(list("content/puzzles", ".yaml").length, "puzzles", 10)}.`;
    const items = objectives.map(({ en }) => `- ${en}\n`).join("");
    return `## ${number} ${title.en}\n\n**Objectives:**\n\n${items}\n**Timing:** ${timing}`;
  };
  const text = read("docs/course.md");
  assert.equal(text.match(/^## \d/gm).length, chapters.length);
  assertGenerated("docs/course.md", text.replace(/^## (\d+)[^#]*?\*\*Timing:\*\*.*/gm, plan));
});

test("the manual lists every page", () => {
  assert.doesNotMatch(read("docs/SUMMARY.md"), /-->/);
  const listed = links("docs/SUMMARY.md").map((link) => join("docs", link));
  assert.deepEqual(
    pages.filter((page) => !listed.includes(page)),
    ["docs/SUMMARY.md"],
  );
});

test("links in the manual and the READMEs lead to existing files and headings", () => {
  const others = ["", "web/npm/", "web/npm/examples/", "tests/compat/", "tests/conformance/", "tests/kubectl/"];
  const files = [...pages, "CHANGELOG.md", "CONTRIBUTING.md", "SECURITY.md", ...others.map((one) => `${one}README.md`)];
  const broken = files.flatMap((file) =>
    links(file)
      .filter((link) => {
        const [relative, anchor] = link.split("#");
        const target = relative ? join(dirname(file), relative) : file;
        return !/^\w+:/.test(link) && (!existsSync(path(target)) || (anchor && !anchors(target).includes(anchor)));
      })
      .map((link) => `${file}: ${link}`),
  );
  assert.deepEqual(broken, []);
  const leavesTarball = (link) => !link.startsWith("#") && !/^(LICENSE-|THIRD-PARTY)/.test(link);
  assert.deepEqual(links("web/npm/README.md").filter(leavesTarball), []);
});

test("every released address of the manual exists, or redirects to one that does", () => {
  const redirects = JSON.parse(read("docs/redirects.json"));
  const outside = { "changelog.html": "CHANGELOG.md", "cli.html": "web/npm/README.md" };
  const exists = (address) => {
    const [page, anchor] = address.split("#");
    const file = outside[page] ?? `docs/${page.replace("index.html", "README.html").replace(/html$/, "md")}`;
    return existsSync(path(file)) && (!anchor || anchors(file).includes(anchor));
  };
  // A redirect of a whole page keeps the fragment.
  const destination = (address) => {
    const [page, anchor] = address.split("#");
    return redirects[address] ?? (page in redirects ? `${redirects[page].split("#")[0]}#${anchor}` : address);
  };
  const released = read("tests/compat/manual-addresses.txt")
    .trimEnd()
    .split("\n")
    .map((line) => line.split(" "))
    .flatMap(([page, ...ids]) => [page, ...ids.map((id) => `${page}#${id}`)]);
  const lost = released.filter((address) => !exists(destination(address)));
  assert.deepEqual(lost, [], "add these addresses to docs/redirects.json");
  assert.deepEqual(Object.keys(redirects).filter(exists), [], "these redirects hide a page or a section");
});
