// The cases of 5a8a844f, whose links hold the user's actions in one format for all views.
import assert from "node:assert/strict";
import { test } from "node:test";
import { chooseSource } from "../../e2e/helpers/shell.mjs";
import { visit } from "../helpers/visit.mjs";
import { click, press, stableState } from "./controls.mjs";
import { open, recorded, storedOver, withState } from "./recording.mjs";
import { act, drawOnStage, kubectl, seek } from "./stage.mjs";

/** Sets a number in the menu of a zone. */
async function setCount(page, zone, item, count) {
  await page.locator(`[data-control="zone:${zone}"]`).press("Enter");
  await page.getByRole("menuitem", { name: item }).click();
  await page.locator(".rename input").fill(String(count));
  await page.keyboard.press("Enter");
  await stableState(page);
}

async function buildCluster(page) {
  await click(page, "New cluster");
  await stableState(page);
  await setCount(page, 0, /^Number of nodes/, 4);
  await page.locator(".nodes-lens").getByRole("button", { name: "Add", exact: true }).click();
  await page.getByRole("menuitem", { name: "PodDisruptionBudget" }).click();
  await stableState(page);
  await setCount(page, 1, /^Fail some/, 2);
  await press(page, "End");
  await kubectl(page, "kubectl cordon zone-a-01");
  await press(page, "End");
}

export const WORKBENCH_CASES = {
  "drawn-actions": {
    exported: true,
    stored: true,
    async prepare(page) {
      await drawOnStage(page);
      await act(page, "Deployment default/web", "Foreground");
      // An action between two steps of the same time is exported with `afterSteps`.
      await seek(page, 6);
      await kubectl(page, "kubectl create configmap late --from-literal=a=b");
      await press(page, "End");
      await kubectl(page, `kubectl patch pod web-1-a --type json -p '[{"op":"remove","path":"/metadata/finalizers"}]'`);
      await press(page, "End", "ArrowLeft");
    },
  },
  "nodes example": {
    route: "#/nodes",
    prepare: (page) => press(page, "ArrowRight", "ArrowRight", "ArrowRight"),
  },
  "nodes-built": { route: "#/nodes", exported: true, stored: true, details: ["cordoned"], prepare: buildCluster },
  "expectations-actions": {
    route: "#/expectations",
    exported: true,
    stored: true,
    async prepare(page) {
      await press(page, "End");
      await act(page, "0:watch", "Drop the next ADDED event");
      await kubectl(page, "kubectl scale rs web --replicas=6");
      await press(page, "ArrowRight");
    },
  },
};

export function recordSavedWork() {
  // Without the record of a reload, the app opens the tab's drawing itself, after its last action.
  test("saved drawing with actions", async (t) => {
    const { hash, storage } = recorded.storage["drawn-actions"];
    const { "kubeloupe.state": _, ...session } = storage.session;
    const stored = await withState(t, { hash, storage: { ...storage, session } });
    assert.notEqual(stored.state.position, null);
    recorded.storage["saved drawing with actions"] = stored;
  });

  test("saved cluster", async (t) => {
    const page = await open(t, "#/nodes");
    await buildCluster(page);
    await stableState(page);
    const stored = { hash: "#/nodes", storage: { local: (await storedOver(page)).storage.local, session: {} } };
    await visit(page, stored);
    const initial = await stableState(page);
    const title = "My cluster";
    await page.locator('.nodes-lens .dock[data-complete="true"]').waitFor();
    await chooseSource(page, title);
    recorded.savedCluster = { ...stored, title, state: await stableState(page) };
    assert.notDeepEqual(recorded.savedCluster.state, initial);
  });
}
