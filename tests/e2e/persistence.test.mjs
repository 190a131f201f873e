// Drawings survive navigation, other sources, reloads and closing the tab. Uploaded clusters never outlive the tab.
import assert from "node:assert/strict";
import { after, test } from "node:test";
import { APP_URL, openApp } from "./helpers/app.mjs";
import { assertAccessible } from "./helpers/axe.mjs";
import { startBrowser } from "./helpers/browser.mjs";
import { box, choose, DESKTOP, finish, menuItem } from "./helpers/deletion-stage.mjs";
import { eventuallyEqual } from "./helpers/eventually.mjs";
import { VARIATION } from "./helpers/sample.mjs";
import { chooseSource, idle, objectCount, openLastSaved, openPasted } from "./helpers/shell.mjs";

const browser = await startBrowser(after);

const UPLOAD = JSON.stringify({
  apiVersion: "v1",
  kind: "ConfigMap",
  metadata: { name: "confidential", namespace: "default", uid: "u-1" },
});

const expectObjects = (page, count) => eventuallyEqual(() => objectCount(page), count);

const draw = (page) => page.locator(".home").getByRole("button", { name: /^Draw/ }).click();

async function add(page, kind) {
  await idle(page);
  const before = await objectCount(page);
  await page.locator(".deletion-lens .toolbar").getByRole("button", { name: /^Add/ }).click();
  await menuItem(page, kind).click();
  await expectObjects(page, before + 1);
}

/** The number of objects in each drawing that survives closing the tab. */
const storedDrawings = (page) =>
  page.evaluate(() =>
    Object.entries(localStorage)
      .filter(([key]) => key.startsWith("kubeloupe.drawing."))
      .map(([, text]) => JSON.parse(text).scenario.objects.length)
      .sort(),
  );

const status = (page) => page.locator(".edit-status [role=status]").allTextContents();
const tool = (page, name) => page.locator(".deletion-lens .toolbar").getByRole("button", { name });

const warnsBeforeClosing = (page) =>
  page.evaluate(() => !dispatchEvent(new Event("beforeunload", { cancelable: true })));

test("a drawing survives Back, another source, a new drawing and a reload", async (t) => {
  const page = await openApp(browser, t, { ...DESKTOP, hash: "#/" });
  await draw(page);
  await expectObjects(page, 1);
  await add(page, "Deployment");
  await add(page, "ConfigMap");
  assert.equal(await warnsBeforeClosing(page), false);

  await page.goBack();
  await draw(page);
  await page.locator(".deletion-lens").waitFor();
  await expectObjects(page, 3);

  await chooseSource(page, "shop-cluster");
  await expectObjects(page, 139);
  await openLastSaved(page);
  await expectObjects(page, 3);
  await page.getByRole("button", { name: /^Undo/ }).click();
  await expectObjects(page, 2);

  await chooseSource(page, "New cluster");
  await expectObjects(page, 1);
  for (const kind of ["Pod", "Pod", "Pod"]) {
    await add(page, kind);
  }
  await page.reload();
  await expectObjects(page, 4);
  await add(page, "Pod");
  await eventuallyEqual(() => storedDrawings(page), [2, 5]);

  await chooseSource(page, "Saved clusters");
  await page.locator(".sheet-choices li").nth(1).waitFor();
  await assertAccessible(page);
  await page.locator(".sheet-choices li").nth(1).getByRole("button").first().click();
  await expectObjects(page, 2);
  await chooseSource(page, "Saved clusters");
  for (const name of ["Delete", "Delete permanently"]) {
    await page.locator(".sheet-choices li").first().getByRole("button", { name, exact: true }).click();
  }
  await eventuallyEqual(() => storedDrawings(page), [2]);
});

test("another tab resumes the drawing, and conflicting edits keep both versions", async (t) => {
  const first = await openApp(browser, t, { ...DESKTOP, hash: "#/" });
  await draw(first);
  await expectObjects(first, 1);
  await add(first, "Deployment");

  const second = await first.context().newPage();
  await second.goto(APP_URL);
  await draw(second);
  await expectObjects(second, 2);
  await add(second, "ConfigMap");
  await add(second, "ConfigMap");
  await second.close();

  await eventuallyEqual(() => storedDrawings(first), [4]);
  await add(first, "Pod");
  await eventuallyEqual(() => storedDrawings(first), [3, 4]);

  await first.reload();
  await chooseSource(first, "Saved clusters");
  const rows = first.locator(".sheet-choices li");
  await eventuallyEqual(() => rows.locator("b").allTextContents(), ["My cluster 2", "My cluster"]);
  assert.match(await rows.first().locator("small").textContent(), /^2 objects · edited .*\d{4}.*\d:\d\d/);
  for (const [index, name] of ["<b>Pods</b>", "ConfigMaps"].entries()) {
    await rows.nth(index).getByRole("button", { name: "Rename" }).click();
    await first.getByLabel("Name of the cluster").fill(name);
    await first.keyboard.press("Enter");
  }
  await first.keyboard.press("Escape");
  await add(first, "Pod");
  await first.reload();
  await chooseSource(first, "Saved clusters");
  await eventuallyEqual(() => rows.locator("b").allTextContents(), ["<b>Pods</b>", "ConfigMaps"]);
  assert.deepEqual(await storedDrawings(first), [4, 4]);
});

test("an edited upload stays in the tab, and never reaches localStorage", async (t) => {
  const page = await openApp(browser, t, DESKTOP);
  await idle(page);
  await openPasted(page, UPLOAD);
  await expectObjects(page, 1);
  assert.equal(await warnsBeforeClosing(page), false);
  await add(page, "Pod");
  assert.equal(await warnsBeforeClosing(page), true);

  await chooseSource(page, "shop-cluster");
  await expectObjects(page, 139);
  page.on("dialog", (dialog) => dialog.accept());
  await page.reload();
  await expectObjects(page, 139);
  await openLastSaved(page);
  await box(page, "ConfigMap default/confidential").waitFor();
  await add(page, "Pod");

  await page.reload();
  await expectObjects(page, 3);
  await add(page, "Pod");
  assert.doesNotMatch(await page.evaluate(() => JSON.stringify(localStorage)), /confidential/);
});

test("a drawing falls back to the tab's storage when localStorage is full", async (t) => {
  const page = await openApp(browser, t, DESKTOP);
  await idle(page);
  await page.evaluate(() => {
    for (let size = 1 << 23; size >= 1; size >>= 1) {
      try {
        localStorage.setItem(`filler-${size}`, "x".repeat(size));
      } catch {
        // A smaller item can still fit.
      }
    }
  });
  await add(page, "Pod");
  assert.deepEqual(await storedDrawings(page), []);
  assert.equal(await warnsBeforeClosing(page), true);
  const edited = await objectCount(page);
  await chooseSource(page, "New cluster");
  await expectObjects(page, 1);
  await openLastSaved(page);
  await expectObjects(page, edited);
});

test("objects that are added during a run survive Start over through Undo", async (t) => {
  const page = await openApp(browser, t, { ...DESKTOP, hash: "#/" });
  await draw(page);
  await expectObjects(page, 1);
  await add(page, "Deployment");
  assert.deepEqual(await status(page), ["Saved"]);
  await page.keyboard.press("Escape");
  await choose(page, "Deployment default/web", "Background");
  await finish(page);
  assert.deepEqual(await status(page), ["Saved"]);
  await add(page, "StatefulSet");
  await choose(page, "StatefulSet default/db", "Add a dependent");
  await expectObjects(page, 4);
  assert.deepEqual(await status(page), ["Saved"]);
  await assertAccessible(page);

  await tool(page, "Start over").click();
  await expectObjects(page, 2);
  await tool(page, "Undo: Start over").click();
  await expectObjects(page, 4);
});

test("an action at an earlier step keeps the later ones, and offers to remove them", async (t) => {
  const page = await openApp(browser, t, { ...DESKTOP, hash: "#/" });
  await draw(page);
  await expectObjects(page, 1);
  await add(page, "Deployment");
  await add(page, "ConfigMap");
  await page.keyboard.press("Escape");
  await choose(page, "Deployment default/web", "Background");
  await finish(page);
  await add(page, "StatefulSet");
  await page.keyboard.press("Escape");
  await page.locator(".dock:visible").getByRole("button", { name: "Back" }).click();
  await choose(page, "ConfigMap default/config", "Add a finalizer");
  const note = page.locator(".deletion-lens .repeated-actions", { hasText: "Your later action runs again" });
  await note.waitFor();
  await assertAccessible(page);
  await finish(page);
  await expectObjects(page, 5);
  await note.getByRole("button", { name: "Remove it" }).click();
  await note.waitFor({ state: "detached" });
  await expectObjects(page, 3);
});

test("after seeded random actions, whatever is labelled Saved opens in a new tab", VARIATION, async (t) => {
  const page = await openApp(browser, t, { ...DESKTOP, hash: "#/" });
  await draw(page);
  await expectObjects(page, 1);
  await add(page, "Deployment");
  let seed = 7;
  const pick = (items) => {
    seed = (seed * 48271) % 2147483647;
    return items[seed % items.length];
  };
  const boxes = (tab) => tab.locator('.deletion-lens [data-control^="object:"]');
  const subjects = (tab) => boxes(tab).evaluateAll((all) => all.map(({ dataset }) => dataset.subject).sort());
  const clickAny = async (locator) => (await locator.count()) > 0 && pick(await locator.all()).click();
  const useMenu = async (label) => {
    await clickAny(boxes(page));
    await clickAny(page.getByRole("menuitem", { name: label }));
  };
  const actions = [
    () => add(page, pick(["ConfigMap", "Pod"])),
    () => useMenu(/^Add a dependent/),
    () => useMenu(/^(Background|Foreground|Orphan)/),
    () => clickAny(tool(page, "Start over")),
    () => clickAny(tool(page, /^(Undo|Redo)/)),
  ];
  const seen = new Set();
  for (let step = 0; step < 24; step++) {
    await page.keyboard.press("Escape");
    await pick(actions)();
    await idle(page);
    const [label] = await status(page);
    seen.add(label);
    if (label !== "Saved" || step % 4 !== 3) continue;
    const other = await page.context().newPage();
    await other.goto(APP_URL);
    await draw(other);
    await idle(other);
    await eventuallyEqual(async () => String(await subjects(other)) === String(await subjects(page)), true);
    await other.close();
    seen.add("compared");
  }
  assert.ok(seen.has("compared"), String([...seen]));
});
