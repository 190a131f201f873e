// The top bar's menus and the sheets that they open. `scope` is a page, or the locator of a `<kube-loupe>`.
import { readFileSync } from "node:fs";

const choose = async (scope, menu, name) => {
  await scope.locator(`.top ${menu} > button`).click();
  await scope.locator(`.top ${menu} [role^="menuitem"]`).filter({ hasText: name }).first().click();
};

/** Chooses an item of the source menu, such as "New cluster", "stuck" or "Import notes". */
export const chooseSource = (scope, name) => choose(scope, ".source", name);

/** Chooses an item of the "⋯" menu, such as "Present", "中文", "Dark" or "Glossary". */
export const chooseMore = (scope, name) => choose(scope, ".more-menu", name);

/** The name of what the current lens shows. */
export const sourceName = (scope) => scope.locator(".top").getAttribute("data-source");

/** Waits until the top bar names a source. */
export const sourceShown = (scope, name) => scope.locator(`.top[data-source="${name}"]`).waitFor({ state: "attached" });

/** The number of objects in the open cluster. */
export const objectCount = async (scope) => Number(await scope.locator(".top").getAttribute("data-objects"));

/** The simulated Kubernetes version, such as "1.34". */
export const version = (scope) => scope.locator(".top").getAttribute("data-kubernetes");

/** Waits until a cluster is open and no computation is running. */
export async function idle(scope) {
  await scope.locator('.app:has(.top[data-objects]) .busy[data-busy="false"]').waitFor({ state: "attached" });
}

/** Takes the argument of Playwright's `setInputFiles`. */
export async function openFiles(scope, files) {
  await chooseSource(scope, /Open files|打开文件/);
  await scope.locator('.sheet input[type="file"]').first().setInputFiles(files);
}

export async function openPasted(scope, text) {
  await chooseSource(scope, "Open files");
  await scope.locator("#paste").fill(text);
  await scope.getByRole("button", { name: "Open pasted text" }).click();
}

/** Opens a built-in scenario, such as "foreground". */
export async function openScenario(scope, slug) {
  await chooseSource(scope, /More examples|更多示例/);
  await scope.locator(`[data-scenario="${slug}"]`).click();
}

export async function setVersion(scope, name) {
  await chooseSource(scope, "Kubernetes version");
  await scope.getByRole("radio", { name, exact: true }).click();
  await scope.locator(".sheet").getByRole("button", { name: "Close" }).click();
}

/** The dock of the current lens, optionally with further attribute selectors. */
export const dock = (scope, attributes = "") => scope.locator(`[data-main]:not([hidden]) .dock${attributes}`);

/** The dock's `step`, `steps`, `time`, `complete` and `digest`. */
export const dockState = (scope) => dock(scope).evaluate(({ dataset }) => ({ ...dataset }));

/** Moves to the next key step, and waits until the whole run is simulated. Returns the dock's state. */
export async function next(scope) {
  const { step } = await dockState(scope);
  await dock(scope).locator(".primary:not([aria-disabled])").click();
  await dock(scope, `[data-complete="true"]:not([data-step="${step}"])`).waitFor();
  return dockState(scope);
}

/** Clicks a button, and returns the name and content of the file that it saves. */
export async function download(page, button) {
  const [file] = await Promise.all([page.waitForEvent("download"), button.click()]);
  return { name: file.suggestedFilename(), bytes: readFileSync(await file.path()) };
}

/** Opens the saved cluster that was edited last. */
export async function openLastSaved(page) {
  await chooseSource(page, "Saved clusters");
  await page.locator(".sheet-choices li").first().getByRole("button").first().click();
}
