// Records puzzles, courses, progress and the editor's figures.
import assert from "node:assert/strict";
import { mkdirSync, readFileSync } from "node:fs";
import { test } from "node:test";
import { kubeloupe } from "../../../web/npm/test/helpers/cli.mjs";
import { copied } from "../../e2e/helpers/app.mjs";
import {
  answerQuestion,
  listedRoutes,
  openFile,
  openLessonFile,
  runInChallenge,
  showHint,
} from "../helpers/app-state.mjs";
import { COURSE_FILES, frozenPath } from "../helpers/fixtures.mjs";
import { navigate } from "../helpers/visit.mjs";
import { click, LABELS, press, stableState } from "./controls.mjs";
import { open, recorded, savedFile, storedOver, withState } from "./recording.mjs";
import { builtIn, contentPath, path, RELEASE, writeFixture } from "./release.mjs";

const localStorageOf = (page) => page.evaluate(() => ({ local: { ...localStorage }, session: {} }));

/** Follows the hints until the puzzle's goal is reached. */
async function breakPuzzle(page) {
  while ((await page.locator('.board[data-outcome="open"]').count()) > 0) {
    await click(page, "Hint");
    await page.locator(".hinted").click();
  }
}

/** Solves the first built-in puzzle, whose last two lines must be swapped. */
async function fixFirstPuzzle(page) {
  await click(page, "2 Fix it");
  await page.locator(".listing li button").last().click();
  await page.keyboard.press("Shift+ArrowUp");
  await click(page, "Check");
  await page.locator('.board[data-verdict="holds"]').waitFor();
}

async function recordLink(t, page, name, details = []) {
  const sender = await stableState(page, details);
  await page.evaluate(() => navigator.clipboard.writeText(""));
  await click(page, LABELS.copyLink);
  recorded.links[name] = await withState(t, { hash: new URL(await copied(page, /#\/learn\/./)).hash }, details);
  assert.deepEqual(recorded.links[name].state, sender);
}

/** Exports the progress of the list that is shown. */
export async function recordProgress(page, name) {
  const state = await stableState(page);
  const file = `progress/${name}.json`;
  writeFixture(file, (await savedFile(page, "Export progress")).bytes);
  return { file, storage: await localStorageOf(page), state };
}

function recordPuzzles(puzzles) {
  test("puzzles", async (t) => {
    const page = await open(t, "#/learn");
    recorded.puzzles = {};
    for (const { source: file, id } of puzzles) {
      const route = `#/learn/${id}`;
      writeFixture(file, readFileSync(contentPath(file)));
      await navigate(page, "#/learn");
      await openLessonFile(page, frozenPath(file, RELEASE));
      const state = await stableState(page);
      await navigate(page, route);
      await stableState(page);
      // The sandbox has no goal, and so no hint.
      await (id.includes("sandbox") ? page.locator(".dock .run").click() : breakPuzzle(page));
      recorded.puzzles[file] = { route, state, resumed: await stableState(page) };
    }
    recorded.puzzleStorage = await localStorageOf(page);
  });
}

export function recordLearning() {
  recordPuzzles(builtIn("puzzles"));

  test("puzzle links", async (t) => {
    const page = await open(t, "#/learn/puzzles/late-finalizer");
    await page.locator(".dock .run").click();
    await page.locator(".dock .crash").click();
    await breakPuzzle(page);
    await recordLink(t, page, "broken puzzle");
    await click(page, "2 Fix it");
    await page.locator(".listing li button").last().click();
    await page.keyboard.press("Shift+ArrowUp");
    await recordLink(t, page, "edited puzzle");
    await navigate(page, "#/learn");
    await openLessonFile(page, path("tests/compat/inputs/puzzle.yaml"));
    for (const move of ["run", "run", "run", "act", "overtake", "fail"]) {
      await page.locator(`.dock .${move}`).click();
    }
    await recordLink(t, page, "puzzle file");
  });

  test("link to a lesson with options", async (t) => {
    const page = await open(t, "#/learn");
    await openLessonFile(page, path("tests/compat/inputs/options.yaml"));
    await recordLink(t, page, "lesson with options");
  });

  test("progress of the built-in lessons", async (t) => {
    const page = await open(t, "#/learn/cascade");
    await press(page, "End");
    for (const target of ["deployment web", "replicaset web-1"]) {
      await page.locator(".lesson .prompt input").fill(`kubectl delete ${target} --cascade=orphan`);
      await page.keyboard.press("Enter");
    }
    await page.locator(".lesson[data-solved]").waitFor();
    await navigate(page, "#/learn/jobs");
    await press(page, "End", "ArrowLeft");
    await navigate(page, "#/learn/puzzles/late-finalizer");
    await fixFirstPuzzle(page);
    await navigate(page, "#/learn/puzzles/foreground");
    await stableState(page);
    await breakPuzzle(page);
    await navigate(page, "#/learn");
    recorded.progress = { ...recorded.progress, "built-in": await recordProgress(page, "built-in") };
  });

  test("progress of a course", async (t) => {
    const page = await open(t, "#/learn");
    await openLessonFile(page, COURSE_FILES);
    await stableState(page);
    await navigate(page, "#/learn/course/2");
    await press(page, "End");
    await navigate(page, "#/learn/course/3");
    await fixFirstPuzzle(page);
    await navigate(page, "#/learn/course/4");
    await stableState(page);
    await page.locator(".dock .run").click();
    await navigate(page, "#/learn/course");
    const progress = await recordProgress(page, "course");
    recorded.progress = { ...recorded.progress, course: { ...progress, course: await listedRoutes(page) } };
  });
}

/** Records what the browser has stored, and checks that it restores the screen. */
export async function recordStorage(t, page, name, details = []) {
  const state = await stableState(page, details);
  recorded.storage[name] = await withState(t, await storedOver(page), details);
  assert.deepEqual(recorded.storage[name].state, state);
}

export function recordCoursesAndFigures() {
  recordPuzzles(builtIn("puzzles").filter(({ source }) => /0[129]/.test(source)));

  test("course links and a stored course", async (t) => {
    const ids = builtIn("lessons", "incidents", "puzzles").map(({ id }) => id);
    const page = await open(t, `#/learn/course?lessons=${ids}&title=Week%201`);
    await recordLink(t, page, "course of every built-in id", ["course"]);
    await navigate(page, "#/learn");
    await openLessonFile(page, COURSE_FILES);
    await recordLink(t, page, "course with files", ["course"]);
    const hash = `${recorded.links["course with files"].hash.replace("?", "/2?")}&step=2`;
    recorded.links["step of a course"] = await withState(t, { hash });
    await recordStorage(t, page, "course", ["course"]);
  });

  test("challenge in progress", async (t) => {
    const page = await open(t, "#/learn");
    await openLessonFile(page, path("tests/compat/inputs/lesson.yaml"));
    await press(page, "End");
    await showHint(page);
    await recordStorage(t, page, "challenge in progress");
  });

  test("progress with answers", async (t) => {
    const page = await open(t, "#/learn/cascade?step=2");
    await page.getByText("Predict", { exact: true }).waitFor();
    await answerQuestion(page.locator(".loupe-player"), "Pod");
    await press(page, "End");
    await showHint(page);
    await navigate(page, "#/learn/puzzles/late-finalizer");
    await stableState(page);
    await breakPuzzle(page);
    await click(page, "2 Fix it");
    await navigate(page, "#/learn");
    await page.getByLabel("Name").fill("Student 1");
    recorded.progress = { answers: await recordProgress(page, "answers") };
  });

  // A figure of an example is kept in `localStorage`, and one of a dump in `sessionStorage`.
  for (const source of ["an example", "a dump"]) {
    test(`figure of ${source}`, async (t) => {
      const page = await open(t);
      if (source === "a dump") {
        await openFile(page, path("tests/compat/inputs/no-namespaces.json"));
        await stableState(page);
      }
      await click(page, "Share");
      await click(page, "Make a figure");
      await page.locator(".editor-caption textarea").fill(`A figure of ${source}.`);
      page.on("dialog", (dialog) => dialog.accept());
      await recordStorage(t, page, `figure of ${source}`);
    });
  }
}

export function recordMovesAndPages() {
  // This puzzle has `requireStatus`, `cloudRefusal` and `finalizerRemoved`.
  recordPuzzles(builtIn("puzzles").filter(({ source }) => /06/.test(source)));

  test("course link", async (t) => {
    const ids = builtIn("lessons", "incidents", "puzzles").map(({ id }) => id);
    const page = await open(t, `#/learn/course?lessons=${ids}&title=Week%201`);
    await recordLink(t, page, "course of every built-in id", ["course"]);
  });

  test("progress with moves", async (t) => {
    const page = await open(t, "#/learn/cascade");
    await press(page, "End");
    await runInChallenge(page, "kubectl delete deployment web --cascade=orphan");
    await stableState(page);
    await navigate(page, "#/learn");
    recorded.progress = { moves: await recordProgress(page, "moves") };
  });

  test("routes of pages and gallery figures", () => {
    recorded.pages = builtIn("lessons", "incidents").map(({ id }) => id);
    recorded.gallery = builtIn("gallery").map(({ id }) => `#/${id}`);
  });
}

/** Exports SVG files with the CLI, and opens them in the editor. `images` has the input and the flags of each. */
export function recordImages(images) {
  test("SVG files", async (t) => {
    recorded.images = {};
    mkdirSync(frozenPath("figures", RELEASE), { recursive: true });
    for (const [name, [input, ...flags]] of Object.entries(images)) {
      const file = `figures/${name}.svg`;
      const output = frozenPath(file, RELEASE);
      const { code, stderr } = await kubeloupe([
        "figure",
        path(`tests/compat/inputs/${input}`),
        "-o",
        output,
        ...flags,
      ]);
      assert.equal(code, 0, stderr);
      const page = await open(t, "#/figures");
      await openLessonFile(page, output);
      await page.locator(".editor-card").first().waitFor();
      recorded.images[file] = await stableState(page);
    }
  });
}
