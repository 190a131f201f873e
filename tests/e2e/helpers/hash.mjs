// The Template hash lens.
import { openApp } from "./app.mjs";
import { shows } from "./panel.mjs";

export const VIEWPORT = { width: 1280, height: 720 };

export async function openHash(browser, t, options = {}) {
  const page = await openApp(browser, t, { hash: "#/hash", viewport: VIEWPORT, reducedMotion: "reduce", ...options });
  await page.locator('.hash-lens .outcome[aria-busy="false"]').waitFor({ state: "attached" });
  return page;
}

export const captionSays = (page, text) => shows(page, ".hash-answer", text);
export const nameIs = (page, name) => page.locator(`.hash-lens [data-key="name"][aria-label$="${name}"]`).waitFor();
export const control = (page, id) => page.locator(`.hash-lens [data-control="${id}"]`);
export const selectWorkload = (page, label) => page.getByLabel("Workload").selectOption({ label });
