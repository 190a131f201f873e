// Browser tests are slow, so one that could run over a whole list runs over a sample, except before a release.
import assert from "node:assert/strict";

export const IS_EXHAUSTIVE = "KUBELOUPE_EXHAUSTIVE" in process.env;

/** Every `stride`th item, starting with the first. If KUBELOUPE_EXHAUSTIVE is set, all items. */
export const everyNth = (items, stride) => [...items].filter((_, index) => IS_EXHAUSTIVE || index % stride === 0);

/** The items with these names, in the list's order. If KUBELOUPE_EXHAUSTIVE is set, all items. */
export function sample(items, names, nameOf = (item) => item.id ?? item) {
  const chosen = items.filter((item) => names.includes(nameOf(item)));
  assert.deepEqual(chosen.map(nameOf).sort(), names.toSorted(), "the sample must be part of the list");
  return IS_EXHAUSTIVE ? items : chosen;
}

/** The options of a test that repeats another test's flow in another lens, window, theme or input. */
export const VARIATION = { skip: !IS_EXHAUSTIVE && "`cargo xtask release` runs this variation" };

const seenFlows = new Set();

/** The options of a test in a loop. Only the first test of each flow is not a variation. */
export function once(flow) {
  const options = seenFlows.has(flow) ? VARIATION : {};
  seenFlows.add(flow);
  return options;
}
