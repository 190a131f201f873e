// The one rule of playback, and the changes of view that keep the user's actions.
import assert from "node:assert/strict";
import { after, test } from "node:test";
import { openApp } from "./helpers/app.mjs";
import { startBrowser } from "./helpers/browser.mjs";
import { DESKTOP } from "./helpers/deletion-stage.mjs";
import { eventuallyEqual } from "./helpers/eventually.mjs";
import { chooseSource, dock, dockState, idle, openScenario, sourceShown } from "./helpers/shell.mjs";

const browser = await startBrowser(after);
const MOVING = { ...DESKTOP, locale: "en-US", reducedMotion: "no-preference" };

const button = (page, name) => dock(page).getByRole("button", { name, exact: true });
const showLens = (page, lens) => page.locator(`.lenses a[href="#/${lens}"]`).click();
const steps = (page) => page.locator("[data-main]:not([hidden]) .panel-body");

async function type(page, command) {
  const prompt = dock(page).getByRole("textbox", { name: "Simulated kubectl command" });
  await prompt.fill(command);
  await prompt.press("Enter");
}

test("a command plays in each lens, unless motion is reduced", async (t) => {
  const page = await openApp(browser, t, MOVING);
  await idle(page);
  for (const [index, lens] of ["deletion", "nodes", "expectations"].entries()) {
    await showLens(page, lens);
    await button(page, "Play").waitFor();
    await type(page, `kubectl scale deploy web -n shop --replicas=${index + 3}`);
    await button(page, "Pause").waitFor();
  }
  await page.emulateMedia({ reducedMotion: "reduce" });
  await showLens(page, "deletion");
  await type(page, "kubectl scale deploy web -n shop --replicas=1");
  await dock(page).getByText("You scale web from 5 to 1").waitFor();
  assert.equal(await button(page, "Pause").count(), 0);
  assert.equal(await dock(page).locator(".prompt-entry code", { hasText: "$ kubectl scale" }).count(), 4);
});

test("the caption of Expectations follows the picture on a phone, as the counts do", async (t) => {
  const page = await openApp(browser, t, { ...MOVING, viewport: { width: 390, height: 800 }, hash: "#/expectations" });
  await dock(page, '[data-complete="true"]').waitFor();
  const caption = () => dock(page).locator(".dock-caption").textContent();
  for (let count = 0; count < 3; count++) {
    const before = await caption();
    await button(page, "Next").click();
    await eventuallyEqual(async () => (await caption()) !== before, true);
  }
});

test("Next performs a suggestion without playing, and clicks on + become one action", async (t) => {
  const page = await openApp(browser, t, MOVING);
  await idle(page);
  await button(page, "Next").click();
  await dock(page).getByText("You delete").waitFor();
  assert.equal(await button(page, "Pause").count(), 0);

  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.getByRole("button", { name: "Start over" }).click();
  // The first click moves the button away from the pointer.
  await page.getByRole("button", { name: "Scale web to 3" }).click({ clickCount: 3, delay: 60 });
  await steps(page).getByText("You scale web from 2 to 5").waitFor();
});

test("the summary of a large cluster keeps the run", async (t) => {
  const page = await openApp(browser, t, DESKTOP);
  await chooseSource(page, "shop-cluster");
  await sourceShown(page, "shop-cluster");
  await idle(page);
  await type(page, "kubectl scale deploy web -n shop --replicas=1");
  await dock(page).getByText("You scale web").waitFor();
  const { step } = await dockState(page);
  for (const leave of [() => page.goBack(), () => page.getByRole("button", { name: "Summary" }).click()]) {
    await leave();
    await page.locator(".suggestions button").first().click();
    await page.locator('.deletion-lens[data-content="objects"]').waitFor();
    assert.equal((await dockState(page)).step, step);
  }
});

test("the collector's example opens on its flags, which change the queue's pace", async (t) => {
  const page = await openApp(browser, t, DESKTOP);
  await idle(page);
  await openScenario(page, "queue");
  const pace = async () => (await page.locator(".backlog").textContent()).split(", and ")[1];
  await eventuallyEqual(pace, "the workers need 3 s for them.");
  await page.getByRole("slider", { name: "--concurrent-gc-syncs" }).press("Home");
  await eventuallyEqual(pace, "the workers need 6 s for them.");
});

test("a typed command sees the time that has really passed, unless playback is paused", async (t) => {
  const page = await openApp(browser, t, MOVING);
  await idle(page);
  const output = dock(page).locator(".prompt-entry pre").last();
  await type(page, "kubectl create deployment late --image=late --replicas=8");
  await page.waitForTimeout(2500);
  await type(page, "kubectl get deployment late");
  await output.getByText("8/8").waitFor();

  await type(page, "kubectl create deployment paused --image=paused --replicas=8");
  await button(page, "Pause").click();
  await page.waitForTimeout(2500);
  await type(page, "kubectl get deployment paused");
  await output.getByText("0/8").waitFor();
});

test("a running watch prints what a click causes, in each lens", async (t) => {
  const page = await openApp(browser, t, DESKTOP);
  await idle(page);
  await type(page, "kubectl get rs -n shop -w");
  const rows = dock(page).locator(".prompt-watch pre").last();
  await showLens(page, "expectations");
  await page.locator('.expectations-lens [data-control="0:more:0"]').click();
  await rows.getByText(/3 +2 +2.*3 +3 +3/s).waitFor({ state: "attached" });
  await showLens(page, "nodes");
  await page.locator('.nodes-lens [data-control="fail:0"]').click();
  await rows.getByText(/3 +3 +2.*3 +3 +3/s).waitFor({ state: "attached" });
});
