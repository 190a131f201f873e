// Operates the released app. The labels and selectors in this folder are those of the releases, so they never change.
import assert from "node:assert/strict";
import { isDeepStrictEqual } from "node:util";
import { screenState } from "../helpers/app-state.mjs";
import { frozenPart } from "../helpers/fixtures.mjs";
import { RELEASE, since } from "./release.mjs";

export const LABELS = {
  "v0.1.0": {
    copyLink: "Copy the link",
    manual: "I choose",
    preview: "What if I delete this?",
    applyFix: "Apply and watch",
    removeFinalizer: "Force off: example.com/hold",
    export: /^(JSON|YAML)$/,
  },
  ff55295: {
    copyLink: "Copy link",
    manual: "Manual",
    preview: "Preview deletion",
    applyFix: "Simulate this fix",
    removeFinalizer: "Remove finalizer: example.com/hold",
    export: /^(JSON|YAML|Save scenario)$/,
  },
  b0935944: {
    copyLink: "Copy link",
    manual: "Manual",
    applyFix: "Simulate this fix",
    export: since("712eebc4") ? "Save cluster" : "Save scenario",
  },
}[since("b0935944") ? "b0935944" : RELEASE];

export const click = (page, name) => page.getByRole("button", { name, exact: true }).first().click();

/** Waits until the state is complete and has stopped changing. */
export async function stableState(page, details = []) {
  for (let attempt = 0; attempt < 100; attempt += 1) {
    const state = await screenState(page, details);
    await page.waitForTimeout(1000);
    assert.equal(state.error, null);
    const parts = [state, state.position ?? {}, ...(state.runs ?? [])].flatMap(Object.entries);
    const isPending = parts.some(([key, value]) => value === undefined || (key === "complete" && !value));
    if (!isPending && !state.busy && isDeepStrictEqual(state, await screenState(page, details))) {
      return frozenPart(state, RELEASE);
    }
  }
  assert.fail(`The state does not settle: ${JSON.stringify(await screenState(page))}`);
}

/** Presses keys while no control has the focus. */
export async function press(page, ...keys) {
  for (const key of keys) {
    await stableState(page);
    await page.evaluate(() => document.activeElement.blur());
    await page.keyboard.press(key);
  }
}

/** Chooses an item of one of the top bar's menus, which exist since b0935944. */
async function chooseInTopBar(page, menu, hasText) {
  await page.locator(`.top ${menu} > button`).click();
  await page.locator(`.top ${menu} [role^="menuitem"]`, { hasText }).first().click();
}

export const chooseSource = (page, name) => chooseInTopBar(page, ".source", name);
export const chooseMore = (page, name) => chooseInTopBar(page, ".more-menu", name);

export async function chooseVersion(page, name) {
  await (since("b0935944") ? chooseSource(page, "Kubernetes version") : page.locator(".version-button").click());
  await page.getByRole("radio", { name }).click();
  await page.keyboard.press("Escape");
  await stableState(page);
}
