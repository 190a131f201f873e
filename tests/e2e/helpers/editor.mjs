// The figure editor.
import { download } from "./shell.mjs";

export const button = (scope, name) => scope.getByRole("button", { name, exact: true });
export const cards = (page) => page.locator(".editor-card");
export const caption = (page) => page.locator(".editor-caption textarea");
export const status = (page) => page.locator(".editor-status").innerText();
export const item = (page, hasText) => page.getByRole("menuitem").filter({ hasText }).first();
export const object = (page, subject) => page.locator(`.editor-canvas [data-control="${subject}"]`);

export async function makeFigure(page) {
  await button(page, "Share").click();
  await button(page, "Make a figure").click();
  await caption(page).waitFor();
}

export async function openInEditor(page, name, text) {
  await page.evaluate(() => location.assign("#/figures"));
  const file = { name, mimeType: "text/plain", buffer: Buffer.from(text) };
  await page.getByLabel("Open a lesson or frame file").setInputFiles(file);
}

/** The file that a button of the Export dialog saves. */
export async function exported(page, name = "Save YAML") {
  await button(page, "Export").click();
  const { bytes } = await download(page, button(page, name));
  await page.keyboard.press("Escape");
  return name === "One SVG for each step" ? bytes : bytes.toString();
}

/** Adds the step whose generated caption contains a text. */
export async function addStep(page, number, hasText) {
  await button(page, `Add a step as number ${number}`).click();
  await item(page, hasText).click();
}
