// Drawing on the Deletion stage, by pointer, keyboard and touch.
import assert from "node:assert/strict";
import { after, test } from "node:test";
import { openApp } from "./helpers/app.mjs";
import { assertAccessible } from "./helpers/axe.mjs";
import { startBrowser } from "./helpers/browser.mjs";
import { box, choose, DESKTOP, dock, edges, expectBox, finish, menuItem } from "./helpers/deletion-stage.mjs";
import { eventuallyEqual } from "./helpers/eventually.mjs";
import { chooseSource, idle } from "./helpers/shell.mjs";

const browser = await startBrowser(after);
const [WEB, API, POD] = ["Deployment default/web", "Deployment default/api", "Pod default/web-1-a"];
const [REPLICA_SET, CONFIG] = ["ReplicaSet default/web-1", "ConfigMap default/config"];

const button = (page, name) => page.getByRole("button", { name, exact: true });
const itemOf = (page, menu, label) =>
  page.getByRole("menu", { name: menu, exact: true }).locator(menuItem(page, label));

/** Draws two Deployments, a ReplicaSet, a Pod with a finalizer and a ConfigMap of the second Deployment. */
async function drawObjects(page, press) {
  await press(page.locator(".home").getByRole("button", { name: /^Draw/ }));
  await press(page.locator(".invitation").getByRole("button", { name: "Deployment" }));
  await press(itemOf(page, "Deployment web", "Add a dependent"));
  await press(itemOf(page, "ReplicaSet web-1", "Add a dependent"));
  await press(itemOf(page, "Pod web-1-a", "Add a finalizer"));
  await expectBox(page, POD, /example\.com\/hold/);
  await press(button(page, "Add object"));
  await press(menuItem(page, "Deployment"));
  await press(itemOf(page, "Deployment api", "Add a dependent of another kind…"));
  await press(menuItem(page, "ConfigMap"));
  await itemOf(page, "ConfigMap config", "Remove owner Deployment api").waitFor();
  assert.equal(await menuItem(page, "Background").count(), 0, "a new object's menu offers no deletion");
}

async function expectDrawing(page) {
  await eventuallyEqual(() => edges(page).count(), 4);
  const subjects = await page.locator("[data-control]").evaluateAll((all) => all.map(({ dataset }) => dataset.subject));
  assert.deepEqual(subjects.sort(), [CONFIG, API, WEB, POD, REPLICA_SET]);
}

test("five objects take at most 12 pointer actions from the home page", async (t) => {
  const page = await openApp(browser, t, { ...DESKTOP, hash: "" });
  await page.evaluate(() => {
    window.presses = 0;
    addEventListener("pointerdown", () => window.presses++, true);
  });
  await drawObjects(page, (locator) => locator.click());
  await assertAccessible(page);
  const places = () => Promise.all([WEB, API, POD].map((subject) => box(page, subject).getAttribute("transform")));
  const before = await places();
  await box(page, CONFIG).hover();
  await page.mouse.down();
  await box(page, WEB).hover();
  await page.mouse.up();
  await expectDrawing(page);
  assert.ok((await page.evaluate(() => window.presses)) <= 12);
  assert.deepEqual(await places(), before, "a new reference moves no box");

  await t.test("edits can be undone and redone", async () => {
    await page.keyboard.press("Control+z");
    await eventuallyEqual(() => edges(page).count(), 3);
    await button(page, "Redo: add an owner to ConfigMap default/config").click();
    await eventuallyEqual(() => edges(page).count(), 4);
  });

  await t.test("a refused name stays in its field, with the reason", async () => {
    await choose(page, CONFIG, "Rename");
    const field = page.getByRole("textbox", { name: "Name" });
    await field.fill("Not_valid");
    await field.press("Enter");
    await page.getByRole("alert").getByText("metadata.name: Invalid value").waitFor();
    await assertAccessible(page);
    await field.fill("shared");
    await field.press("Enter");
    await box(page, "ConfigMap default/shared").waitFor();
  });

  await t.test("the menu forecasts each policy, and plays the chosen one", async () => {
    await box(page, WEB).click();
    await menuItem(page, "Background").getByText("2 deleted").waitFor();
    await menuItem(page, "Foreground").getByText("3 stuck").waitFor();
    await menuItem(page, "Foreground").hover();
    await page.getByText("kubectl delete deployment web -n default --cascade=foreground").waitFor();
    await menuItem(page, "Foreground").click();
    await finish(page);
    await expectBox(page, WEB, /foregroundDeletion/);
    await choose(page, POD, "Remove finalizer example.com/hold");
    await finish(page);
    await expectBox(page, WEB, /deleted/i);
    assert.doesNotMatch(await dock(page).innerText(), /Findings/);
    await button(page, "Start over").click();
    await expectBox(page, POD, /example\.com\/hold/);
  });

  await t.test("owners and objects can be removed", async () => {
    await choose(page, "ConfigMap default/shared", "Remove owner Deployment web");
    await eventuallyEqual(() => edges(page).count(), 3);
    await choose(page, POD, "Remove from the drawing");
    await box(page, POD).waitFor({ state: "detached" });
  });
});

test("the same drawing by keyboard", async (t) => {
  const page = await openApp(browser, t, { ...DESKTOP, hash: "" });
  /** Repeats the keys, in turn, until the element has the focus, and presses Enter. */
  const reach = async (locator, keys) => {
    await locator.waitFor();
    for (let presses = 0; !(await locator.evaluate((element) => element.closest(":focus") !== null)); presses++) {
      assert.ok(presses < 60, `${locator} cannot be reached`);
      await page.keyboard.press(keys[presses % keys.length]);
    }
    await page.keyboard.press("Enter");
  };
  const press = async (locator) => reach(locator, (await locator.getAttribute("role")) ? ["ArrowDown"] : ["Tab"]);
  await drawObjects(page, press);
  await press(menuItem(page, "Add an owner…"));
  await page.getByText("Select the owner of ConfigMap config.").waitFor();
  await reach(box(page, WEB), ["ArrowUp", "ArrowLeft"]);
  await expectDrawing(page);
});

test("the same drawing by touch on a phone", async (t) => {
  const page = await openApp(browser, t, {
    ...DESKTOP,
    hash: "",
    viewport: { width: 390, height: 844 },
    hasTouch: true,
  });
  await drawObjects(page, (locator) => locator.tap());
  await assertAccessible(page);
  await menuItem(page, "Add an owner…").tap();
  await box(page, WEB).tap();
  await expectDrawing(page);
  assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 390);
});

test("the form adds a custom kind in a new namespace, and reports what is refused", async (t) => {
  const page = await openApp(browser, t, DESKTOP);
  await idle(page);
  await chooseSource(page, "New drawing");
  await button(page, "Another kind or name…").click();
  assert.equal(await page.locator(".top .storage").count(), 0, "there is nothing to save yet");
  const form = page.getByRole("dialog", { name: "Add object" });
  // The fields for a Pod come and go while the kind is typed.
  await form.getByLabel("Kind").pressSequentially("PodGroup");
  await form.getByLabel("apiVersion").fill("v1");
  await form.getByLabel("Namespace").fill("data");
  await page.keyboard.press("Enter");
  await form.getByRole("alert").getByText("must be group/version").waitFor();
  await assertAccessible(page);
  await form.getByLabel("apiVersion").fill("db.example.com/v1");
  await page.keyboard.press("Enter");
  await itemOf(page, "PodGroup podgroup-1", "Add a dependent").click();
  await box(page, "ConfigMap data/config").waitFor();
});

test("a dependent beside its owner moves below it when playback starts", async (t) => {
  const page = await openApp(browser, t, { ...DESKTOP, hash: "" });
  await page.locator(".home").getByRole("button", { name: /^Draw/ }).click();
  await page.locator(".invitation").getByRole("button", { name: "Deployment" }).click();
  await itemOf(page, "Deployment web", "Rename").waitFor();
  await button(page, "Add object").click();
  await menuItem(page, "ConfigMap").click();
  await itemOf(page, "ConfigMap config", "Add an owner…").click();
  await box(page, WEB).click();
  await eventuallyEqual(() => edges(page).count(), 1);
  const isBelow = async () => {
    const [owner, dependent] = await Promise.all([WEB, CONFIG].map((subject) => box(page, subject).boundingBox()));
    return dependent.y > owner.y + owner.height;
  };
  assert.equal(await isBelow(), false);
  await choose(page, WEB, "Orphan");
  await eventuallyEqual(isBelow, true);
});
