// The browser and the content of `app.json`, which the app's recorders share.
import { existsSync, readFileSync } from "node:fs";
import { after } from "node:test";
import { openApp, WORKBENCH } from "../../e2e/helpers/app.mjs";
import { startBrowser } from "../../e2e/helpers/browser.mjs";
import { VIEWPORT } from "../helpers/app-state.mjs";
import { frozen, frozenPath } from "../helpers/fixtures.mjs";
import { visit } from "../helpers/visit.mjs";
import { click, stableState } from "./controls.mjs";
import { RELEASE } from "./release.mjs";

const browser = await startBrowser(after);

export const recorded = existsSync(frozenPath("app.json", RELEASE))
  ? frozen("app.json", RELEASE)
  : { links: {}, scenarios: {}, storage: {} };

export async function open(t, hash = WORKBENCH, expected = undefined) {
  const permissions = ["clipboard-read", "clipboard-write"];
  const reducedMotion = "reduce";
  const page = await openApp(browser, t, { viewport: VIEWPORT, permissions, reducedMotion, hash, expected });
  await stableState(page);
  return page;
}

/** Adds the state in which the release opens a link or browser storage. */
export async function withState(t, start, details = []) {
  const page = await open(t, "#/hash");
  await visit(page, start);
  const state = await stableState(page, details);
  await page.close();
  return { ...start, state };
}

/** Calls `reload`, and returns the route and what was stored before the app started again and removed entries. */
export async function storedOver(page, reload = () => page.reload()) {
  await page.addInitScript(() => {
    globalThis.stored = {
      hash: location.hash,
      storage: { local: { ...localStorage }, session: { ...sessionStorage } },
    };
  });
  await Promise.all([page.waitForEvent("load"), reload()]);
  return page.evaluate(() => globalThis.stored);
}

/** Clicks a button, and returns the name and content of the file that it saves. */
export async function savedFile(page, label) {
  const [download] = await Promise.all([page.waitForEvent("download"), click(page, label)]);
  return { name: download.suggestedFilename(), bytes: readFileSync(await download.path()) };
}
