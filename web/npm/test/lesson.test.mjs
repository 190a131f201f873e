import assert from "node:assert/strict";
import { mkdtemp, readdir, readFile, rm, writeFile } from "node:fs/promises";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import Ajv from "ajv";
import { figure } from "kubeloupe/figure";
import { parse } from "yaml";
import { kubeloupe } from "./helpers/cli.mjs";

const root = new URL("../../../", import.meta.url);
const read = (path) => readFile(new URL(path, root), "utf8");
const blocks = [...(await read("docs/lessons.md")).matchAll(/```yaml\n(.*?)```/gs)].map(([, block]) => block);
const [example] = blocks;
const operator = await read("engine/tests/database.yaml");
const run = (input, ...flags) => kubeloupe(["run", "-", ...flags], { input });

test("the schema accepts every lesson and rejects mistakes", async () => {
  const validate = new Ajv().compile(createRequire(import.meta.url)("kubeloupe/lesson.schema.json"));
  assert.ok(validate(parse(example)), JSON.stringify(validate.errors));
  assert.ok(validate(parse(operator)), JSON.stringify(validate.errors));
  for (const name of await readdir(new URL("content/lessons", root))) {
    assert.ok(validate(parse(await read(`content/lessons/${name}`))), `${name}: ${JSON.stringify(validate.errors)}`);
  }
  for (const [from, to] of [
    ["hint:", "tip:"],
    ["why:", "# why:"],
    ["zh:", "french:"],
    ["all: removed", "all: vanished"],
    ["keeps:", "never: removed, keeps:"],
    ["kubeloupe: v2", "kubeloupe: v3"],
  ]) {
    assert.equal(validate(parse(example.replace(from, to))), false, to);
  }
});

test("run reports the answers and solutions of the guide's example", async () => {
  const { code, stdout, stderr } = await run(example);
  assert.equal(code, 0, stderr);
  const { title, checks } = JSON.parse(stdout).lesson;
  assert.equal(title, "Deleting a Job");
  assert.match(checks[1].message, /Answer: Pod shop\/report-a$/);
  assert.equal(checks[2].message, "Meets every goal.");
});

test("a right solution that misses a goal gives exit code 1", async () => {
  const { code, stdout } = await run(example.replace(" --cascade=orphan", ""), "--markdown");
  assert.equal(code, 1);
  assert.match(stdout, /✗.*31.*right.*Does not meet: The Pod still exists/);
});

test("an assertion that the run contradicts gives exit code 1", async () => {
  const assertion = "      assert: [{ happens: removed Pod *, at: 30s..31s }]\n";
  const { code, stdout } = await run(example.replace("  challenge:", `${assertion}$&`), "--markdown");
  assert.equal(code, 1);
  assert.match(stdout, /✗.*assert.*contradicts this assertion.*happens once, at 0\.02s/);
});

test("--explore lists the wins and dead ends of a challenge", async () => {
  const { code, stdout } = await run(example, "--explore", "--moves", "1", "--markdown");
  assert.equal(code, 0);
  assert.match(
    stdout,
    /up to length 1\..*## Wins: 1.*--cascade=orphan.*## Dead ends.*Lost goal: The Pod still exists/s,
  );
  for (const [input, flags, message] of [
    [operator, ["--explore"], /no challenge/],
    [example, ["--moves", "1"], /Add --explore/],
    [example, ["--explore", "--trace"], /cannot be combined with --trace/],
  ]) {
    const refused = await run(input, ...flags);
    assert.equal(refused.code, 2);
    assert.match(refused.stderr, message);
  }
});

test("a missing event gives exit code 2, and --events still lists the events", async () => {
  const broken = example.replace("at: removed Pod shop/report-a", "at: removed Pod shop/other");
  const { code, stderr } = await run(broken);
  assert.equal(code, 2);
  assert.match(stderr, /:22: lesson\.steps\[2\]\.at: .*never happens/);
  assert.match(stderr, /^ {2}removed Pod shop\/report-a$/m);
  const listed = await run(broken, "--events");
  assert.equal(listed.code, 0);
  assert.match(listed.stdout, /^ +0s {2}removed Job shop\/report +# /m);
});

test("a figure takes its captions from the steps, and reports warnings and failed expectations", () => {
  const { captions, svg, frames, warnings } = figure(operator.replace("[ControllerRevision]", "[Secrets]"), {
    lang: "de",
    step: 1,
    width: "narrow",
    layouts: { wide: { width: 800 } },
  });
  assert.equal(captions[1], "Our finalizer keeps it while the operator takes a final backup.");
  assert.match(svg, /^<svg[^>]* width="312"/m);
  const { narrow, wide, lesson } = JSON.parse(frames);
  assert.deepEqual([narrow, wide.width, lesson.lang], [undefined, 800, "de"]);
  assert.deepEqual([warnings.length, warnings[0].line], [1, 27]);
  assert.match(warnings[0].message, /Did you mean `Secret`/);
  const failing = operator.replace("label: Delete it,", "$& expect: [{ ref: Database prod/orders, fate: stuck }],");
  assert.throws(() => figure(failing), { code: "expectation", message: /^scenario.yaml:30: .*expected stuck/ });
  const lenient = figure(operator.replace("lesson:", "lesson:\n  titel: Orders"), { strict: false });
  assert.match(lenient.warnings[0].message, /section is not used.*titel/);
  assert.equal(JSON.parse(lenient.frames).lesson, undefined);
});

test("run warns about an action on a misspelled name, and still succeeds", async () => {
  const { code, stderr } = await run(
    example.split("lesson:")[0].replace("report, prop", "reprot, prop").slice(example.indexOf("\n")),
  );
  assert.equal(code, 0);
  assert.match(stderr, /warning: .*:12: actions\[0\]\.delete\.name: .*Did you mean `Job shop\/report`/);
});

test("figure prints the lesson element for a file with a question or a challenge", async (t) => {
  const cwd = await mkdtemp(join(tmpdir(), "kubeloupe-"));
  t.after(() => rm(cwd, { recursive: true }));
  await writeFile(join(cwd, "job.yaml"), example);
  const { stdout, stderr } = await kubeloupe(["figure", "job.yaml", "-o", "job.json"], { cwd });
  assert.equal(stdout, '<kube-loupe lesson="job.json">\n</kube-loupe>\n', stderr);
});
