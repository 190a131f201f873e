// Records puzzles, progress and the editor's figures.
import assert from "node:assert/strict";
import { mkdirSync, readFileSync } from "node:fs";
import { test } from "node:test";
import { kubeloupe } from "../../../web/npm/test/helpers/cli.mjs";
import { openLessonFile } from "../helpers/app-state.mjs";
import { frozenPath } from "../helpers/fixtures.mjs";
import { navigate } from "../helpers/visit.mjs";
import { click, stableState } from "./controls.mjs";
import { open, recorded, savedFile, storedOver, withState } from "./recording.mjs";
import { contentPath, path, RELEASE, writeFixture } from "./release.mjs";

const localStorageOf = (page) => page.evaluate(() => ({ local: { ...localStorage }, session: {} }));

/** Follows the hints until the puzzle's goal is reached. */
async function breakPuzzle(page) {
  while ((await page.locator('.board[data-outcome="open"]').count()) > 0) {
    await click(page, "Hint");
    await page.locator(".hinted").click();
  }
}

/** Exports the progress of the list that is shown. */
export async function recordProgress(page, name) {
  const state = await stableState(page);
  const file = `progress/${name}.json`;
  writeFixture(file, (await savedFile(page, "Export progress")).bytes);
  return { file, storage: await localStorageOf(page), state };
}

export function recordPuzzles(puzzles) {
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

/** Records what the browser has stored, and checks that it restores the screen. */
export async function recordStorage(t, page, name, details = []) {
  const state = await stableState(page, details);
  recorded.storage[name] = await withState(t, await storedOver(page), details);
  assert.deepEqual(recorded.storage[name].state, state);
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
