// The panel of the current lens, and the pages that it has in the Deletion lens.
import { openApp } from "./app.mjs";
import { eventuallyEqual } from "./eventually.mjs";
import { chooseSource, idle, sourceName } from "./shell.mjs";

/** Opens the Deletion lens without motion, and waits for its default sample. */
export async function openDeletion(browser, t, options) {
  const page = await openApp(browser, t, {
    viewport: { width: 1280, height: 720 },
    reducedMotion: "reduce",
    permissions: ["clipboard-read", "clipboard-write"],
    ...options,
  });
  await idle(page);
  return page;
}

/** Waits for an element that contains the text. */
export const shows = (scope, selector, hasText) => scope.locator(selector, { hasText }).first().waitFor();

/** Waits until the source with this name is open. */
export async function isOpen(page, name) {
  await eventuallyEqual(async () => (await sourceName(page))?.trim(), name);
  await idle(page);
}

export const TABS = ["Steps", "Code", "Object", "Outcome", "Settings"];

/** Shows one of the `TABS`, in any language. Returns its content. */
export async function openTab(page, name) {
  const lens = page.locator("[data-main]:not([hidden])");
  if ((await lens.locator(".panel-toggle").getAttribute("aria-expanded")) === "false") {
    await lens.locator(".panel-toggle").click();
  }
  const order = (await lens.and(page.locator(".hash-lens")).count()) ? ["Object", "Steps", ...TABS.slice(3)] : TABS;
  await lens.locator(".panel-tabs > button").nth(order.indexOf(name)).click();
  const body = lens.locator(`.side-panel[data-tab="${name}"] .panel-body`);
  await body.waitFor();
  return body;
}

export const closePanel = (page) =>
  page.locator('[data-main]:not([hidden]) .panel-toggle[aria-expanded="true"]').click();

/** Shows the list of all objects. */
export async function openObjects(page) {
  const body = await openTab(page, "Object");
  const back = body.locator("header > .link");
  if (await back.count()) await back.click();
  return body;
}

/** Shows the details of the best match of a search. */
export async function openDetails(page, query) {
  const body = await openObjects(page);
  await body.getByRole("combobox").fill(query);
  await body.getByRole("combobox").press("Enter");
  await body.locator(".details").waitFor();
  return body;
}

/** Plans the deletion of the best match of a search, which shows its forecast. */
export async function previewDeletion(page, query) {
  await (await openDetails(page, query)).getByRole("button", { name: /Preview deletion|Compare policies/ }).click();
  await page.locator(".outcome-button:not(.findings-button)").waitFor({ state: "attached" });
  return page.locator(".side-panel .forecast");
}

/** Waits for the toolbar's outcome, such as "4 deleted, 1 stuck". */
export const hasOutcome = (page, totals) =>
  eventuallyEqual(async () => (await page.locator(".outcome-totals").textContent()).replace("Outcome: ", ""), totals);

/** Goes to the last step of the run, which must have started. */
export async function seekEnd(page) {
  const dock = page.locator('.dock[data-complete="true"]:visible');
  const steps = await dock.getAttribute("data-steps");
  await dock.getByRole("slider").fill(steps);
  await page.locator(`.dock[data-step="${steps}"]:visible`).waitFor();
}

/** Drops files, given as names and texts. `PADDING` in a text becomes enough blank lines to make the file streamed. */
export const dropFiles = (page, files) =>
  page.evaluate((files) => {
    const transfer = new DataTransfer();
    for (const [name, text] of Object.entries(files)) {
      transfer.items.add(new File([text.replace("PADDING", `${" ".repeat(1023)}\n`.repeat(3000))], name));
    }
    window.dispatchEvent(new DragEvent("drop", { dataTransfer: transfer, cancelable: true }));
  }, files);

/** The text of the import notes. */
export async function importNotes(page) {
  await chooseSource(page, "Import notes");
  const sheet = page.locator(".sheet");
  const text = await sheet.innerText();
  await sheet.getByRole("button", { name: "Close" }).click();
  return text;
}
