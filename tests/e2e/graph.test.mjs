// The workbench graph shows the state at the current step.
import assert from "node:assert/strict";
import { after, test } from "node:test";
import { openApp } from "./helpers/app.mjs";
import { startBrowser } from "./helpers/browser.mjs";
import { eventuallyEqual } from "./helpers/eventually.mjs";

const browser = await startBrowser(after);
const TYPE = { apiVersion: "v1", kind: "ConfigMap" };
const ownedBy = (name) => ({ ownerReferences: [{ ...TYPE, name, uid: name, blockOwnerDeletion: true }] });
const object = (name, more) => ({ ...TYPE, metadata: { namespace: "x", name, uid: name, ...more } });
const target = { ...TYPE, namespace: "x", name: "a" };

// The patch closes the cycle a, b, c. The garbage collector breaks it, and then d blocks the deletion.
const SCENARIO = {
  kubeloupe: "v1",
  objects: [
    object("a"),
    object("b", ownedBy("a")),
    object("c", ownedBy("b")),
    object("d", { ...ownedBy("b"), finalizers: ["example.com/hold"] }),
  ],
  actions: [
    { patch: { ...target, metadata: ownedBy("c") } },
    { at: 1, delete: { ...target, propagationPolicy: "Foreground" } },
  ],
};

test("badges and edges follow the step", async (t) => {
  const page = await openApp(browser, t, { hash: "#/deletion", viewport: { width: 1280, height: 720 } });
  await page.locator(".deck:not(.empty)").waitFor();
  await page.locator(".node", { hasText: "will be deleted" }).first().waitFor();
  await page.locator("button.source").click();
  const file = { name: "cycle.json", mimeType: "application/json", buffer: Buffer.from(JSON.stringify(SCENARIO)) };
  await page.locator('input[type="file"]').first().setInputFiles(file);
  await page.locator("section.script .acts button:not([disabled])").nth(1).waitFor();

  const badges = async (name) =>
    (await page.locator(`.node:has(title:text-is("${name}")) text`).allTextContents()).slice(2);
  const state = async () => ({
    a: await badges("a"),
    d: await badges("d"),
    blocking: await page.locator(".edge.blocking").count(),
    other: await page.locator(".edge:not(.blocking)").count(),
    labels: await page.locator(".edge-labels text").allTextContents(),
  });
  const start = { a: [], d: ["example.com/hold"], blocking: 3, other: 0, labels: [] };
  await eventuallyEqual(state, start);
  assert.ok(await page.locator(".legend .removed").isVisible());

  await page.keyboard.press("End");
  await eventuallyEqual(state, {
    a: ["foregroundDeletion", "Terminating"],
    d: ["example.com/hold", "Terminating"],
    blocking: 3,
    other: 1,
    labels: ["waiting", "waiting", "waiting"],
  });
  await page.keyboard.press("Home");
  await eventuallyEqual(state, start);
});
