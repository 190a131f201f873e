// Browser tests are slow, so one that could run over a whole list runs over a sample, except before a release.
import assert from "node:assert/strict";

/** The items with these names, in the list's order. If KUBELOUPE_EXHAUSTIVE is set, all items. */
export function sample(items, names, nameOf = (item) => item.id ?? item) {
  const chosen = items.filter((item) => names.includes(nameOf(item)));
  assert.deepEqual(chosen.map(nameOf).sort(), names.toSorted(), "the sample must be part of the list");
  return "KUBELOUPE_EXHAUSTIVE" in process.env ? items : chosen;
}
