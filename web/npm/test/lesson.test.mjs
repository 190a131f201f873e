import assert from "node:assert/strict";
import { readdir, readFile } from "node:fs/promises";
import { createRequire } from "node:module";
import { test } from "node:test";
import Ajv from "ajv";
import { parse } from "yaml";
import { kubeloupe } from "./helpers/cli.mjs";

const root = new URL("../../../", import.meta.url);
const read = (path) => readFile(new URL(path, root), "utf8");
const [, example] = /```yaml\n(.*?)```/s.exec(await read("docs/lessons.md"));
const run = (input, ...flags) => kubeloupe(["run", "-", ...flags], { input });

test("the schema accepts every lesson and rejects mistakes", async () => {
  const validate = new Ajv().compile(createRequire(import.meta.url)("kubeloupe/lesson.schema.json"));
  assert.ok(validate(parse(example)), JSON.stringify(validate.errors));
  for (const name of await readdir(new URL("www/lessons", root))) {
    assert.ok(validate(parse(await read(`www/lessons/${name}`))), `${name}: ${JSON.stringify(validate.errors)}`);
  }
  for (const [from, to] of [
    ["hint:", "tip:"],
    ["why:", "# why:"],
    ["zh:", "fr:"],
    ["all: removed", "all: vanished"],
    ["keeps:", "never: removed, keeps:"],
    ["actions:", "files: [dump.json]\nactions:"],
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

test("a missing event gives exit code 2, and --events still lists the events", async () => {
  const broken = example.replace("at: removed Pod shop/report-a", "at: removed Pod shop/other");
  const { code, stderr } = await run(broken);
  assert.equal(code, 2);
  assert.match(stderr, /:23: lesson\.steps\[2\]\.at: .*never happens/);
  assert.match(stderr, /^ {2}removed Pod shop\/report-a$/m);
  const listed = await run(broken, "--events");
  assert.equal(listed.code, 0);
  assert.match(listed.stdout, /^ +0s {2}removed Job shop\/report +# /m);
});
