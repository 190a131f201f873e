// Moving through a deletion: key steps, motion, scrubbing, and acting at an earlier step.
import assert from "node:assert/strict";
import { after, test } from "node:test";
import { openApp } from "./helpers/app.mjs";
import { assertAccessible } from "./helpers/axe.mjs";
import { startBrowser } from "./helpers/browser.mjs";
import { box, choose, DESKTOP, dock, expectBox, finish, menuItem } from "./helpers/deletion-stage.mjs";
import { eventuallyEqual } from "./helpers/eventually.mjs";

const browser = await startBrowser(after);
const [WEB, REPLICA_SET, SHARED] = ["Deployment shop/web", "ReplicaSet shop/web-1", "ConfigMap shop/shared"];

const step = async (page) => Number(await dock(page).getAttribute("data-step"));
const button = (page, name) => dock(page).getByRole("button", { name, exact: true });

test("stepping, scrubbing and acting at an earlier step", async (t) => {
  const page = await openApp(browser, t, DESKTOP);
  await expectBox(page, WEB, /will be deleted/);

  await t.test("Next starts the deletion and stops at key steps", async () => {
    await button(page, "Next").click();
    await eventuallyEqual(() => step(page), 1);
    await expectBox(page, WEB, /, deleted/i);
    await button(page, "Next").click();
    await eventuallyEqual(async () => (await step(page)) > 2, true);
    await button(page, "Next").click();
    await dock(page).getByText("The graph builder").waitFor();
    assert.equal(await dock(page).locator(".rule").count(), 0);
    await assertAccessible(page);
    await page.keyboard.press("ArrowLeft");
    await page.keyboard.press("ArrowLeft");
    await eventuallyEqual(() => step(page), 1);
  });

  await t.test("the slider scrubs through every step", async () => {
    const slider = dock(page).getByRole("slider");
    await slider.fill(await dock(page).getAttribute("data-steps"));
    await expectBox(page, REPLICA_SET, /, deleted/i);
    await slider.fill("2");
    await eventuallyEqual(() => step(page), 2);
    await expectBox(page, REPLICA_SET, /^(?!.*deleted)/i);
  });

  await t.test("a request at an earlier step changes the end", async () => {
    await choose(page, REPLICA_SET, "Add an owner…");
    await box(page, "Deployment shop/api").click();
    await finish(page);
    await expectBox(page, WEB, /, deleted/i);
    await expectBox(page, REPLICA_SET, /^(?!.*deleted)/i);
    await page.getByRole("button", { name: "Undo: the last action" }).click();
    await eventuallyEqual(() => step(page), 2);
    await finish(page);
    await expectBox(page, REPLICA_SET, /, deleted/i);
  });

  await t.test("a deleted target can be created again, or deleted with another policy", async () => {
    await choose(page, WEB, "Create again with the same name");
    await finish(page);
    await eventuallyEqual(() => box(page, WEB).count(), 1);
    await expectBox(page, WEB, /^(?!.*deleted)/i);
    await page.getByRole("button", { name: "Undo: the last action" }).click();
    await expectBox(page, WEB, /, deleted/i);
    await box(page, WEB).click();
    await menuItem(page, "Orphan").click();
    await finish(page);
    await eventuallyEqual(() => box(page, WEB).count(), 1);
    await expectBox(page, SHARED, /^(?!.*deleted)/i);
    await expectBox(page, REPLICA_SET, /^(?!.*deleted)/i);
  });
});

test("Next moves the picture, and Play continues to the end", async (t) => {
  const page = await openApp(browser, t, { ...DESKTOP, reducedMotion: "no-preference" });
  await expectBox(page, WEB, /will be deleted/);
  await page.clock.install();
  await page.evaluate(() => {
    window.requestPlaces = new Set();
    new MutationObserver(() => {
      const request = document.querySelector('[data-moving] [data-key^="request:"]');
      if (request) window.requestPlaces.add(request.getAttribute("transform"));
    }).observe(document.querySelector(".picture"), { attributes: true, subtree: true });
  });
  await button(page, "Play").click();
  await eventuallyEqual(async () => {
    await page.clock.runFor(200);
    return (await page.evaluate(() => window.requestPlaces.size)) > 3;
  }, true);
  await eventuallyEqual(async () => {
    await page.clock.fastForward(5000);
    return (await page.locator("[data-played]").count()) + (await button(page, "Play").count());
  }, 2);
  assert.equal(await step(page), Number(await dock(page).getAttribute("data-steps")));
});
