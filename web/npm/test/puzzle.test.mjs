// Puzzles in the CLI, in figures and in the element.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { after, test } from "node:test";
import Ajv from "ajv";
import { figure } from "kubeloupe/figure";
import { parse } from "yaml";
import { assertAccessible } from "../../../tests/e2e/helpers/axe.mjs";
import { startBrowser } from "../../../tests/e2e/helpers/browser.mjs";
import { eventuallyEqual } from "../../../tests/e2e/helpers/eventually.mjs";
import { fixing, PUZZLES, storeWork } from "../../../tests/e2e/helpers/puzzle-files.mjs";
import { kubeloupe } from "./helpers/cli.mjs";
import { serveSite } from "./helpers/site.mjs";

const browser = await startBrowser(after);
const [FIRST] = PUZZLES;
const changed = (fields) => {
  const file = parse(FIRST.text);
  return JSON.stringify({ ...file, puzzle: { ...file.puzzle, ...fields } });
};
const run = (input, ...flags) => kubeloupe(["run", "-", ...flags], { input });

test("the published schema accepts every puzzle and rejects a mistake", () => {
  const validate = new Ajv().compile(createRequire(import.meta.url)("kubeloupe/puzzle.schema.json"));
  for (const { id, text } of PUZZLES) assert.ok(validate(parse(text)), `${id}: ${JSON.stringify(validate.errors)}`);
  assert.equal(validate(JSON.parse(changed({ goal: "nothing" }))), false);
});

test("run prints a puzzle's checks without a scenario's result, and --trace adds its runs", async () => {
  const { code, stdout, stderr } = await run(FIRST.text, "--trace");
  assert.equal(code, 0, stderr);
  const { puzzle, ...others } = JSON.parse(stdout);
  assert.deepEqual(others, { kubeloupe: "v1", title: FIRST.title.en });
  assert.ok(puzzle.checks.length > FIRST.fixes.length && puzzle.checks.every(({ ok }) => ok));
  assert.ok(puzzle.runs[0].requests.length > 0);
});

test("run exits with 1 for a fix that fails, and with 2 for an invalid puzzle or option", async () => {
  const failed = await run(changed({ fixes: [FIRST.program], wrongFixes: [] }), "--markdown");
  assert.equal(failed.code, 1, failed.stderr);
  assert.match(failed.stdout, /^# .*\| ✗ \|.*puzzle\.fixes/s);
  const invalid = await run(FIRST.text.replace(/goal: \w+/, "goal: nothing"));
  assert.equal(invalid.code, 2);
  assert.match(invalid.stderr, /\d+.*puzzle\.goal/);
  const seeded = await run(changed({ fixes: [], wrongFixes: [] }), "--seed", "1");
  assert.equal(seeded.code, 2);
  assert.match(seeded.stderr, /is a puzzle, to which --seed does not apply/);
});

test("a figure refuses a puzzle, and its readers do not download the puzzle player", () => {
  assert.throws(() => figure(FIRST.text), { code: "input", message: /<kube-loupe puzzle="URL">/ });
  for (const [file, hasPlayer] of Object.entries({ "define.js": false, "player.js": true })) {
    const code = readFileSync(new URL(`../dist/${file}`, import.meta.url), "utf8");
    for (const marker of ["Show as Go", ".loupe-player.puzzle"]) assert.equal(code.includes(marker), hasPlayer, file);
  }
});

test("the element", async (t) => {
  const html = `<!doctype html><html lang="en"><title>Puzzle</title><link rel="stylesheet" href="/kubeloupe/style.css">
    <script type="module" src="/kubeloupe/define.js"></script>
    <main><h1>Puzzle</h1><kube-loupe puzzle="${FIRST.id}"></kube-loupe></main></html>`;
  const files = { "/": html, "/mine.yaml": FIRST.text.replace(FIRST.title.en, "Mine") };
  const site = await serveSite(t, files);
  const page = await browser.newPage({ viewport: { width: 732, height: 1200 }, reducedMotion: "reduce" });
  const errors = [];
  page.on("pageerror", ({ message }) => errors.push(message));
  t.after(async () => {
    await page.close();
    assert.deepEqual(errors, []);
  });
  const element = page.locator("kube-loupe");
  const press = (name) => element.getByRole("button", { name, exact: true }).click();
  const titled = (text) => element.locator(".puzzle .title", { hasText: text }).waitFor();
  const setOnly = (name, value) =>
    element.evaluate(
      (element, [name, value]) => {
        const fresh = document.createElement("kube-loupe");
        fresh.setAttribute(name, value);
        element.replaceWith(fresh);
      },
      [name, value],
    );

  await t.test("retries the download, and keeps the moves in another language", async () => {
    await page.route(/player_bg\.wasm/, (request) => request.abort(), { times: 1 });
    await page.goto(`${site.url}/`);
    await press("Try again");
    await titled(FIRST.title.en);
    await element.locator(".dock .next:visible").click();
    await assertAccessible(page);
    await page.evaluate(() => document.documentElement.setAttribute("lang", "zh"));
    await titled(FIRST.title.zh);
    assert.match(await element.locator(".count-moves").textContent(), /\b1\b/);
    assert.equal(await page.evaluate(() => localStorage.length), 0);
    await page.evaluate(() => document.documentElement.setAttribute("lang", "en"));
  });

  await t.test("opens a file from each source, and lists the names for an unknown one", async () => {
    for (const name of ["puzzle", "lesson", "src"]) {
      await setOnly(name, "mine.yaml");
      await titled(/^Mine$/);
    }
    await element.evaluate((element, text) => element.open(text), changed({ title: "Opened" }));
    await titled("Opened");
    await setOnly("puzzle", "nothing");
    await element.getByRole("alert").getByText(`one of: ${FIRST.id}, `).waitFor();
  });

  await t.test("resumes a puzzle in a course, and fires `complete` with the fix", async () => {
    const [lesson, work] = [`puzzles/${FIRST.id}`, fixing(FIRST.fixes[0])];
    await storeWork(page, lesson, work);
    await page.evaluate(() => addEventListener("complete", ({ detail }) => Object.assign(globalThis, { detail })));
    await setOnly("course", `${lesson} owners mine.yaml`);
    await titled(`Puzzle 1 · ${FIRST.title.en}`);
    await press("Check");
    const detail = { lesson, title: FIRST.title.en, program: work.program, course: { completed: 1, total: 3 } };
    await eventuallyEqual(() => page.evaluate(() => globalThis.detail), detail);
    await press("Next lesson");
    await element.locator(".lesson", { hasText: "Lesson 2" }).waitFor();
    await press("Lesson 3");
    await titled("Puzzle 3 · Mine");
  });
});
