// Accessibility rules, checked by axe-core inside the page.
import assert from "node:assert/strict";
import { createRequire } from "node:module";
import { readFileSync } from "node:fs";
import { IS_EXHAUSTIVE } from "./sample.mjs";

const source = readFileSync(createRequire(import.meta.url).resolve("axe-core/axe.min.js"), "utf8");

const checkedScreens = new Set();

/** Runs in the page, and identifies its route, theme, width and open dialog. */
function describeScreen() {
  const route = location.origin + location.pathname + location.hash.split("?")[0];
  const dialog = document.querySelector('dialog[open], [role$="dialog"]');
  return [route, getComputedStyle(document.body).color, innerWidth, dialog?.className].join();
}

/**
 * Fails with each violated rule and the elements that violate it. A check takes about a second, so a test file checks
 * each screen only once, unless KUBELOUPE_EXHAUSTIVE is set.
 */
export async function assertAccessible(page, { exclude = [] } = {}) {
  // What fades in has its contrast when it has faded in.
  await page.evaluate(() => {
    const ends = (animation) => animation.effect.getComputedTiming().endTime !== Infinity;
    return Promise.allSettled(document.getAnimations().filter(ends).map((animation) => animation.finished));
  });
  const screen = await page.evaluate(describeScreen);
  if (checkedScreens.has(screen) && !IS_EXHAUSTIVE) return;
  checkedScreens.add(screen);
  // The debugger evaluates this, so the page's content security policy stays as it is.
  await page.evaluate(source);
  const violations = await page.evaluate(async (exclude) => {
    const { violations } = await globalThis.axe.run({ exclude }, { resultTypes: ["violations"] });
    return violations.map(({ id, help, nodes }) => ({ id, help, elements: nodes.map(({ html }) => html) }));
  }, exclude);
  assert.deepEqual(violations, []);
}
