// The Nodes lens and its default example.
import { openApp } from "./app.mjs";

export const UNTIL_TAINTING_STOPS = [
  "You fail zone-b. The heartbeats stop. You fail 4 nodes of zone-c.",
  "3 nodes are Unknown",
  "zone-c-04 is tainted",
  "stops tainting",
];
export const DEFAULT_OUTCOME = "21 Pods evicted from zone-b and zone-c";

export async function openNodes(browser, t, context = {}) {
  const defaults = {
    hash: "#/nodes",
    viewport: { width: 1280, height: 720 },
    locale: "en-US",
    reducedMotion: "reduce",
  };
  const page = await openApp(browser, t, { ...defaults, ...context });
  const lens = page.locator(".nodes-lens");
  await lens.locator('.dock[data-complete="true"]').waitFor();
  return { page, lens };
}

export const button = (lens, name) => lens.getByRole("button", { name, exact: true });
export const outcomeIs = (lens, text) =>
  lens.locator('.outcome [data-complete="true"]:visible', { hasText: text }).waitFor();
export const texts = async (lens, key) =>
  (await lens.locator(`[data-key^="${key}"]`).allTextContents()).map((text) => text.trim());

/** Presses Next once for each pattern, and waits for a caption that matches it. */
export async function stepThrough(lens, ...captions) {
  for (const hasText of captions) {
    await button(lens, "Next").click();
    await lens.locator(".dock-caption", { hasText }).waitFor();
  }
}
