// The app opens the links, files, browser storage and routes of each release in the same state as that release.
import { after, test } from "node:test";
import { openApp, WORKBENCH } from "../e2e/helpers/app.mjs";
import { startBrowser } from "../e2e/helpers/browser.mjs";
import { eventuallyEqual } from "../e2e/helpers/eventually.mjs";
import {
  openFile,
  openLessonFile,
  openSourceDialog,
  screenName,
  screenState,
  settingsState,
  VIEWPORT,
} from "./helpers/app-state.mjs";
import { frozen, frozenPath, RELEASES } from "./helpers/fixtures.mjs";
import { navigate, visit } from "./helpers/visit.mjs";

// All tests share one tab. An error on its console fails this file.
const page = await openApp(await startBrowser(after), { after }, { viewport: VIEWPORT, hash: "#/learn" });

async function assertScreen(route, screen) {
  await navigate(page, route);
  await eventuallyEqual(() => screenName(page), screen);
}

for (const release of RELEASES) {
  const { links, scenarios, storage, settings, lessons = {} } = frozen("app.json", release);

  for (const [name, link] of Object.entries(links)) {
    test(`${release}: a link opens in the same state: ${name}`, async () => {
      await visit(page, link);
      await eventuallyEqual(() => screenState(page), link.state);
    });
  }

  for (const [file, state] of Object.entries(scenarios)) {
    test(`${release}: an exported scenario opens in the same state: ${file}`, async () => {
      // Start from a state that no export has. The default sample would already match its own export.
      await visit(page, links.request);
      await eventuallyEqual(() => screenState(page), links.request.state);
      await assertScreen(`#/${state.screen ?? "deletion"}`, state.screen ?? "deletion");
      await openFile(page, frozenPath(file, release));
      // v0.1.0 created no pods for StatefulSets and DaemonSets, so this scenario now has more objects and steps.
      const compared =
        `${release}/${file}` === "v0.1.0/scenarios/scenario-sets.yaml"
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
      await eventuallyEqual(async () => withoutPages(await screenState(page)), stored.state);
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
