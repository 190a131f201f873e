// The app opens links, scenarios and browser storage from release 0.1.0 in the same state as that release.
import { after, test } from "node:test";
import { openApp } from "../e2e/helpers/app.mjs";
import { startBrowser } from "../e2e/helpers/browser.mjs";
import { eventuallyEqual } from "../e2e/helpers/eventually.mjs";
import { appState, idle, openFile, restoreStorage, settingsState, VIEWPORT } from "./helpers/app-state.mjs";
import { frozen, frozenPath } from "./helpers/fixtures.mjs";

const browser = await startBrowser(after);
const release = frozen("app.json");
const open = (t, hash) => openApp(browser, t, { viewport: VIEWPORT, hash });

for (const [name, { hash, state }] of Object.entries(release.links)) {
  test(`v1 link opens in the same state: ${name}`, async (t) => {
    const page = await open(t, hash);
    await eventuallyEqual(() => appState(page), state);
  });
}

for (const [file, state] of Object.entries(release.scenarios)) {
  test(`exported scenario opens in the same state: ${file}`, async (t) => {
    // Start from a state that no export has. The default sample would already match its own export.
    const page = await open(t, release.links.request.hash);
    await eventuallyEqual(() => appState(page), release.links.request.state);
    await openFile(page, frozenPath(file));
    // The release created no pods for StatefulSets and DaemonSets, so this scenario now has more objects and steps.
    const compared = file.endsWith("scenario-sets.yaml")
      ? ({ objects: _, position, ...rest }) => ({ ...rest, step: position?.step })
      : (whole) => whole;
    await eventuallyEqual(async () => compared(await appState(page)), compared(state));
  });
}

for (const [name, { storage, state }] of Object.entries(release.storage)) {
  test(`session storage is restored: ${name}`, async (t) => {
    const page = await open(t, "");
    await restoreStorage(page, storage);
    await eventuallyEqual(() => appState(page), state);
  });
}

test("settings are restored from local storage", async (t) => {
  const page = await open(t);
  await restoreStorage(page, release.settings.storage);
  await idle(page);
  await page.locator("button.source").click();
  await eventuallyEqual(() => settingsState(page), release.settings.state);
});

test("each route opens its lens", async (t) => {
  const page = await open(t);
  for (const route of ["#/nodes", "#/expectations", "#/hash", "#/deletion"]) {
    await page.goto(new URL(route, page.url()).href);
    await eventuallyEqual(() => page.locator('a[aria-current="page"]').getAttribute("href"), route);
  }
});
