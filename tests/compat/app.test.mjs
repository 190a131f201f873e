// The app opens the links, files, browser storage and routes of each release in the same state as that release.
import assert from "node:assert/strict";
import { after, test } from "node:test";
import { openApp, WORKBENCH } from "../e2e/helpers/app.mjs";
import { startBrowser } from "../e2e/helpers/browser.mjs";
import { eventuallyEqual } from "../e2e/helpers/eventually.mjs";
import {
  exportProgress,
  importProgress,
  listedRoutes,
  openFile,
  openLessonFile,
  openSourceDialog,
  savedDrawings,
  screenName,
  screenState,
  settingsState,
  VIEWPORT,
} from "./helpers/app-state.mjs";
import { COURSE_FILES, frozen, frozenPath, RELEASES } from "./helpers/fixtures.mjs";
import { removed, shape } from "./helpers/shape.mjs";
import { navigate, visit } from "./helpers/visit.mjs";

// All tests share one tab. An error on its console fails this file.
const page = await openApp(await startBrowser(after), { after }, { viewport: VIEWPORT, hash: "#/learn" });

async function assertScreen(route, screen) {
  await navigate(page, route);
  await eventuallyEqual(() => screenName(page), screen);
}

/** The records of a progress file that have any progress, without titles and keys that were added later. */
const started = ({ lessons }) =>
  lessons
    .filter(({ page, completed, puzzle }) => page > 0 || completed || puzzle)
    .map(({ id, file, page, completed, help, answers, puzzle: { phase, program, moves, order } = {} }) => ({
      id,
      file,
      page,
      completed,
      help,
      answers: answers?.map(({ step, key, choices, correct, missed }) => ({ step, key, choices, correct, missed })),
      puzzle: { phase, program, moves, order },
    }))
    .sort((one, other) => one.id.localeCompare(other.id));

/** A link to a state that no exported scenario has. The default sample would already match its own export. */
const UNEXPORTED = frozen("app.json", "ff55295").links.request;

for (const release of RELEASES) {
  const recorded = frozen("app.json", release);
  const { links, scenarios, storage, settings, drawings, lessons = {}, puzzles, progress = {} } = recorded;

  for (const [name, link] of Object.entries(links)) {
    test(`${release}: a link opens in the same state: ${name}`, async () => {
      await visit(page, link);
      await eventuallyEqual(() => screenState(page, Object.keys(link.state)), link.state);
    });
  }

  for (const [file, state] of Object.entries(scenarios)) {
    test(`${release}: an exported scenario opens in the same state: ${file}`, async () => {
      await visit(page, UNEXPORTED);
      await eventuallyEqual(() => screenState(page), UNEXPORTED.state);
      await assertScreen(`#/${state.screen ?? "deletion"}`, state.screen ?? "deletion");
      await openFile(page, frozenPath(file, release));
      // v0.1.0 created no pods for StatefulSets and DaemonSets, and ignored a patch of `replicas`. These scenarios
      // now have more objects or steps.
      const compared = /^v0\.1\.0\/scenarios\/scenario-(sets|rollout)\.yaml$/.test(`${release}/${file}`)
        ? ({ objects: _, position, ...rest }) => ({ ...rest, step: position?.step })
        : (whole) => whole;
      await eventuallyEqual(async () => compared(await screenState(page)), compared(state));
    });
  }

  for (const [name, stored] of Object.entries(storage)) {
    test(`${release}: browser storage is restored: ${name}`, async () => {
      await visit(page, stored);
      // A built-in lesson can gain or lose pages, so their number is not recorded.
      const withoutPages = ({ pages: _, ...state }) => state;
      const keys = Object.keys(stored.state);
      await eventuallyEqual(async () => withoutPages(await screenState(page, keys)), withoutPages(stored.state));
    });
  }

  test(`${release}: settings are restored`, async () => {
    await visit(page, { hash: WORKBENCH, storage: settings.storage });
    await openSourceDialog(page);
    await eventuallyEqual(() => settingsState(page), settings.state);
  });

  if (Object.keys(lessons).length > 0) {
    test(`${release}: each lesson keeps its route, and its file opens`, async (t) => {
      await visit(page, { hash: "#/learn" });
      for (const [file, { route, state }] of Object.entries(lessons)) {
        await t.test(file, async () => {
          await assertScreen("#/learn", "lessons");
          await assertScreen(route, "lesson");
          await assertScreen("#/learn", "lessons");
          await openLessonFile(page, frozenPath(file, release));
          await eventuallyEqual(() => screenState(page), state);
        });
      }
    });
  }

  if (drawings !== undefined) {
    test(`${release}: each saved drawing opens with its objects, owners and finalizers`, async () => {
      await visit(page, drawings);
      assert.deepEqual(await savedDrawings(page), drawings.state);
    });
  }

  if (puzzles !== undefined) {
    test(`${release}: each puzzle resumes its stored moves, and its file opens`, async (t) => {
      await visit(page, { hash: "#/learn", storage: recorded.puzzleStorage });
      for (const [file, { route, state, resumed }] of Object.entries(puzzles)) {
        await t.test(file, async () => {
          await navigate(page, route);
          await eventuallyEqual(() => screenState(page), resumed);
          await assertScreen("#/learn", "lessons");
          await openLessonFile(page, frozenPath(file, release));
          await eventuallyEqual(() => screenState(page), state);
        });
      }
    });
  }

  for (const [name, { file, storage, course, state }] of Object.entries(progress)) {
    for (const source of ["browser storage", "a file"]) {
      test(`${release}: progress from ${source} is listed and exported: ${name}`, async () => {
        await visit(page, { hash: "#/learn", storage: source === "a file" ? {} : storage });
        if (course !== undefined) {
          await openLessonFile(page, COURSE_FILES);
          await eventuallyEqual(() => listedRoutes(page), course);
        }
        if (source === "a file") {
          await importProgress(page, frozenPath(file, release));
        }
        await eventuallyEqual(() => screenState(page), state);
        const [before, now] = [frozen(file, release), await exportProgress(page)];
        assert.deepEqual(started(now), started(before));
        // An import does not set the reader's name.
        const { name: reader, ...records } = before;
        assert.equal(now.name, source === "a file" ? undefined : reader);
        assert.deepEqual(removed(shape(records), shape(now)), []);
      });
    }
  }
}

test("each route opens its screen", async () => {
  await visit(page, { hash: "" });
  await eventuallyEqual(() => screenName(page), "home");
  for (const view of ["nodes", "expectations", "hash", "deletion"]) {
    await assertScreen(`#/${view}`, view);
  }
  await assertScreen("#/learn", "lessons");
  await assertScreen("#/", "home");
});
