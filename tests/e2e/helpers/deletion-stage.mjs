// The picture, object menu and dock of the Deletion lens.
import { eventuallyEqual } from "./eventually.mjs";
import { idle } from "./shell.mjs";

export const DESKTOP = { viewport: { width: 1280, height: 720 }, reducedMotion: "reduce" };

/** The box of an object, given as `Kind namespace/name`. */
export const box = (page, subject) => page.locator(`.deletion-lens [data-control][data-subject="${subject}"]`);

export const edges = (page) => page.locator('.deletion-lens [data-key^="edge:"]');

export const dock = (page) => page.locator(".deletion-lens .dock");

export const menuItem = (page, label) =>
  page.getByRole("menuitem").filter({ has: page.locator(".menu-label").getByText(label, { exact: true }) });

/** Opens an object's menu and chooses an item. */
export async function choose(page, subject, label) {
  await box(page, subject).click();
  await menuItem(page, label).click();
}

/** Waits until the description of an object's box matches. */
export async function expectBox(page, subject, pattern) {
  await eventuallyEqual(async () => {
    const labels = await box(page, subject).evaluateAll((all) =>
      all.map((one) => one.ariaDescription ?? one.ariaLabel),
    );
    return labels.some((label) => pattern.test(label)) ? pattern : labels;
  }, pattern);
}

/** Shows the last step of the run. */
export async function finish(page) {
  await idle(page);
  await dock(page).getByRole("button", { name: "Back", exact: true }).press("End");
  await page.locator(".deletion-lens[data-played]").waitFor();
}
