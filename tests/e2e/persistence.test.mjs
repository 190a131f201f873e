// Drawings survive navigation, other sources, reloads and closing the tab. Uploaded clusters never outlive the tab.
import assert from "node:assert/strict";
import { after, test } from "node:test";
import { APP_URL, openApp } from "./helpers/app.mjs";
import { assertAccessible } from "./helpers/axe.mjs";
import { startBrowser } from "./helpers/browser.mjs";
import { box, DESKTOP, menuItem } from "./helpers/deletion-stage.mjs";
import { eventuallyEqual } from "./helpers/eventually.mjs";
import { chooseSource, idle, objectCount, openPasted } from "./helpers/shell.mjs";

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
  await chooseSource(page, "My drawing");
  await expectObjects(page, 3);
  await page.getByRole("button", { name: /^Undo/ }).click();
  await expectObjects(page, 2);

  await chooseSource(page, "New drawing");
  await expectObjects(page, 1);
  for (const kind of ["Pod", "Pod", "Pod"]) {
    await add(page, kind);
  }
  await page.reload();
  await expectObjects(page, 4);
  await add(page, "Pod");
  await eventuallyEqual(() => storedDrawings(page), [2, 5]);

  await chooseSource(page, "Saved drawings");
  await page.locator(".sheet-choices li").nth(1).waitFor();
  await assertAccessible(page);
  await page.locator(".sheet-choices li").nth(1).getByRole("button").first().click();
  await expectObjects(page, 2);
  await chooseSource(page, "Saved drawings");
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
  await chooseSource(page, "My drawing");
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
  await chooseSource(page, "New drawing");
  await expectObjects(page, 1);
  await chooseSource(page, "My drawing");
  await expectObjects(page, edited);
});
