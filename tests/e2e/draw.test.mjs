// Drawing on the Deletion stage, by pointer, keyboard and touch.
import assert from "node:assert/strict";
import { after, test } from "node:test";
import { copied, openApp } from "./helpers/app.mjs";
import { assertAccessible } from "./helpers/axe.mjs";
import { startBrowser } from "./helpers/browser.mjs";
import { box, choose, DESKTOP, dock, edges, expectBox, finish, menuItem } from "./helpers/deletion-stage.mjs";
import { eventuallyEqual } from "./helpers/eventually.mjs";
import { openDeletion } from "./helpers/panel.mjs";
import { VARIATION } from "./helpers/sample.mjs";
import { chooseSource, idle } from "./helpers/shell.mjs";

const browser = await startBrowser(after);
const [WEB, API, POD] = ["Deployment default/web", "Deployment default/api", "Pod default/web-1-a"];
const [REPLICA_SET, CONFIG] = ["ReplicaSet default/web-1", "ConfigMap default/config"];

const button = (page, name) => page.getByRole("button", { name, exact: true });
const itemOf = (page, menu, label) =>
  page.getByRole("menu", { name: menu, exact: true }).locator(menuItem(page, label));

const [SHOP_WEB, SHOP_API, TOKEN] = ["Deployment shop/web", "Deployment shop/api", "Secret shop/token"];
const arrows = (page) => page.locator("[data-arrow]");
const arrowTo = (page, subject) => page.locator(`[data-arrow][aria-label*="owns ${subject}"]`);

/** The place of each box in the drawing, by subject. */
const places = (page) =>
  page.locator(".deletion-lens [data-subject]").evaluateAll((all) => {
    const place = ({ e, f }) => [Math.round(e), Math.round(f)];
    return Object.fromEntries(all.map((one) => [one.dataset.subject, place(one.transform.baseVal[0].matrix)]));
  });

async function centreOf(locator) {
  const { x, y, width, height } = await locator.boundingBox();
  return { x: x + width / 2, y: y + height / 2 };
}

/** The middle of an arrow's line, which the centre of its bounding box can miss. */
const pointOn = (arrow) =>
  arrow.evaluate(({ firstElementChild: path }) => {
    const { x, y } = path.getPointAtLength(path.getTotalLength() / 2).matrixTransform(path.getScreenCTM());
    return [x, y];
  });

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
  const subjects = await page.locator("[data-subject]").evaluateAll((all) => all.map(({ dataset }) => dataset.subject));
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
  await box(page, CONFIG).hover();
  await page.mouse.down();
  await box(page, WEB).hover();
  await page.mouse.up();
  await expectDrawing(page);
  assert.ok((await page.evaluate(() => window.presses)) <= 12);

  await t.test("edits can be undone and redone", async () => {
    await page.keyboard.press("Control+z");
    await eventuallyEqual(() => edges(page).count(), 3);
    await button(page, "Redo: edit ConfigMap default/config").click();
    await eventuallyEqual(() => edges(page).count(), 4);
  });

  await t.test("a refused name stays in its field, with the reason", async () => {
    await box(page, CONFIG).dblclick();
    const field = page.getByRole("textbox", { name: "Name" });
    await field.fill("Not_valid");
    await field.press("Enter");
    await page.getByRole("alert").getByText("Use lowercase letters, digits and inner hyphens.").waitFor();
    await assertAccessible(page);
    await field.fill("shared");
    await field.press("Enter");
    await box(page, "ConfigMap default/shared").waitFor();
  });

  await t.test("the menu forecasts each policy, and plays the chosen one", async () => {
    await box(page, WEB).click();
    await menuItem(page, "Background").getByText("2 deleted").waitFor();
    await menuItem(page, "Foreground").getByText("3 will be stuck").waitFor();
    await menuItem(page, "Foreground").hover();
    await page.getByText("kubectl delete deployment web -n default --cascade=foreground").waitFor();
    await menuItem(page, "Foreground").click();
    await finish(page);
    await expectBox(page, WEB, /foregroundDeletion/);
    await choose(page, POD, "Remove finalizer example.com/hold");
    await finish(page);
    await expectBox(page, WEB, /deleted/i);
    await button(page, "Start over").click();
    await expectBox(page, POD, /example\.com\/hold/);
  });

  await t.test("owners and objects can be removed", async () => {
    await choose(page, "ConfigMap default/shared", "Remove owner Deployment web");
    await eventuallyEqual(() => edges(page).count(), 3);
    await choose(page, POD, "Remove from the start");
    await box(page, POD).waitFor({ state: "detached" });
  });
});

test("the same drawing by keyboard", VARIATION, async (t) => {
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

test("the same drawing by touch on a phone", VARIATION, async (t) => {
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
  await chooseSource(page, "New cluster");
  await button(page, "Another kind or name…").click();
  assert.equal(await page.locator(".edit-status").count(), 0, "there is nothing to save yet");
  const form = page.locator(".side-panel form");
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

test("a box is moved, saved, shared and tidied", async (t) => {
  const page = await openDeletion(browser, t);
  await expectBox(page, SHOP_WEB, /will be deleted/);
  const automatic = await places(page);
  assert.equal(await button(page, "Tidy").count(), 0);
  const { x, y } = await centreOf(box(page, TOKEN));
  await page.mouse.move(x, y);
  await page.mouse.down();
  await page.mouse.move(x - 20, y + 120, { steps: 3 });
  await page.mouse.up();
  await button(page, "Tidy").waitFor();
  const moved = { ...automatic, [TOKEN]: [automatic[TOKEN][0] - 20, automatic[TOKEN][1] + 120] };
  await eventuallyEqual(() => places(page), moved);
  assert.equal(await page.getByRole("menu").count(), 0, "a drag is not a click");

  await t.test("Shift with an arrow key moves it, and each move is undone", async () => {
    await page.keyboard.press("Shift+ArrowLeft");
    await eventuallyEqual(() => places(page), { ...moved, [TOKEN]: [moved[TOKEN][0] - 24, moved[TOKEN][1]] });
    await button(page, "Undo: move Secret token").click();
    await eventuallyEqual(() => places(page), moved);
  });

  await t.test("Tidy keeps a run, and is undone", async () => {
    await dock(page).getByRole("button", { name: "Next" }).click();
    await expectBox(page, SHOP_WEB, /, deleted/);
    // The collector has taken its space.
    const inRun = await places(page);
    await button(page, "Tidy").press("Enter");
    await eventuallyEqual(async () => (await places(page))[TOKEN][1] < inRun[TOKEN][1], true);
    assert.equal(await button(page, "Tidy").count(), 0);
    await page.keyboard.press("Control+z");
    await eventuallyEqual(() => places(page), inRun);
    await expectBox(page, SHOP_WEB, /, deleted/);
  });

  await t.test("a reload, a link and the saved drawing show the same places", async () => {
    await button(page, "Start over").click();
    await page.reload();
    await eventuallyEqual(() => places(page), moved);
    await button(page, "Share").click();
    await page.getByText("Copy link", { exact: true }).click();
    const linked = await openApp(browser, t, { ...DESKTOP, hash: new URL(await copied(page, /#v5/)).hash });
    await eventuallyEqual(() => places(linked), moved);
    const other = await page.context().newPage();
    await other.goto(page.url().split("#")[0]);
    await other.locator(".home").getByRole("button", { name: /^Draw/ }).click();
    await other.getByRole("button", { name: /^Garbage collector: idle/ }).click();
    await eventuallyEqual(() => places(other), moved);
  });
});

test("a new arrow leaves placed boxes where they are, and its menu sets the reference's fields", async (t) => {
  const page = await openDeletion(browser, t);
  await expectBox(page, SHOP_WEB, /will be deleted/);
  await box(page, TOKEN).press("Shift+ArrowDown");
  await button(page, "Tidy").waitFor();
  const before = await places(page);
  await box(page, TOKEN).hover();
  await page.mouse.down();
  await box(page, SHOP_WEB).hover();
  await page.mouse.up();
  await eventuallyEqual(() => arrowTo(page, TOKEN).count(), 2);
  assert.deepEqual(await places(page), before);
  const arrow = page.locator(`[data-arrow][aria-label*="web owns ${TOKEN}"]`);
  for (const name of [/^blockOwnerDeletion/, /^blockOwnerDeletion/]) {
    await idle(page);
    await arrow.press("Enter");
    const field = page.getByRole("menuitemcheckbox", { name });
    const wasChecked = await field.getAttribute("aria-checked");
    await field.click();
    await idle(page);
    await arrow.press("Enter");
    await field.and(page.locator(`:not([aria-checked="${wasChecked}"])`)).waitFor();
    await page.getByRole("menuitemcheckbox", { name: /^controller/ }).waitFor();
    await page.keyboard.press("Escape");
  }
});

test("Delete removes the selected arrow or box", async (t) => {
  const page = await openDeletion(browser, t);
  await eventuallyEqual(() => arrows(page).count(), 6);
  await page.mouse.click(...(await pointOn(arrowTo(page, TOKEN))));
  await itemOf(page, "Owner reference of Secret token", "Remove owner Deployment api").waitFor();
  assert.equal(await arrowTo(page, TOKEN).getAttribute("aria-pressed"), "true");
  await assertAccessible(page);
  await page.keyboard.press("Delete");
  await arrowTo(page, TOKEN).waitFor({ state: "detached" });
  await box(page, TOKEN).click();
  await page.keyboard.press("Backspace");
  await box(page, TOKEN).waitFor({ state: "detached" });
  await button(page, "Undo: remove Secret shop/token").click();
  await box(page, TOKEN).waitFor();

  await t.test("during a run, by keyboard, as API requests", async () => {
    await dock(page).getByRole("button", { name: "Next" }).press("Enter");
    await expectBox(page, SHOP_WEB, /, deleted/);
    await idle(page);
    await box(page, "Pod shop/web-1-a").press("ArrowUp");
    await page.locator("[data-arrow]:focus").waitFor();
    await page.keyboard.press("Delete");
    await arrowTo(page, "Pod shop/web-1-a").waitFor({ state: "detached" });
    await page.locator("[data-control]:focus").waitFor();
    await idle(page);
    await box(page, TOKEN).press("Delete");
    await expectBox(page, TOKEN, /Terminating/);
    await button(page, "Undo: the last action").waitFor();
  });
});

test("a finger moves a box, connects two boxes and removes an arrow", VARIATION, async (t) => {
  const page = await openDeletion(browser, t, { viewport: { width: 390, height: 844 }, hasTouch: true });
  await expectBox(page, SHOP_WEB, /will be deleted/);
  const session = await page.context().newCDPSession(page);
  const drag = async (from, to) => {
    const send = (type, ...touchPoints) => session.send("Input.dispatchTouchEvent", { type, touchPoints });
    await send("touchStart", from);
    for (const t of [0.5, 1])
      await send("touchMove", { x: from.x + t * (to.x - from.x), y: from.y + t * (to.y - from.y) });
    await send("touchEnd");
  };
  const [before, start] = [await places(page), await centreOf(box(page, TOKEN))];
  await drag(start, { x: start.x, y: start.y + 60 });
  await eventuallyEqual(async () => (await places(page))[TOKEN][1] > before[TOKEN][1], true);
  await button(page, "Tidy").tap();
  await eventuallyEqual(() => places(page), before);

  await drag(await centreOf(box(page, SHOP_API)), await centreOf(box(page, SHOP_WEB)));
  await arrowTo(page, SHOP_API).waitFor({ state: "attached" });
  const { [SHOP_WEB]: owner, [SHOP_API]: dependent } = await places(page);
  assert.ok(owner[1] < dependent[1], "the new dependent moves below its owner");
  await idle(page);
  await page.touchscreen.tap(...(await pointOn(arrowTo(page, SHOP_API))));
  await menuItem(page, "Remove owner Deployment web").tap();
  await arrowTo(page, SHOP_API).waitFor({ state: "detached" });
});

test("a double click on a kind adds one object, without an error", async (t) => {
  const page = await openApp(browser, t, { ...DESKTOP, hash: "" });
  await page.locator(".home").getByRole("button", { name: /^Draw/ }).click();
  await page.locator(".invitation").getByRole("button", { name: "Deployment" }).dblclick();
  await box(page, WEB).waitFor();
  await idle(page);
  assert.equal(await page.getByText("already exists").count(), 0);
  assert.equal(await box(page, API).count(), 0);
});
