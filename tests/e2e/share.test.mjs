// Links and exports of the Deletion lens. lens-links.test.mjs covers the other lenses.
import assert from "node:assert/strict";
import { after, test } from "node:test";
import { copied, openApp } from "./helpers/app.mjs";
import { assertAccessible } from "./helpers/axe.mjs";
import { startBrowser } from "./helpers/browser.mjs";
import { eventuallyEqual } from "./helpers/eventually.mjs";
import { chooseSource, dock, dockState, download, idle, next, sourceShown } from "./helpers/shell.mjs";

const browser = await startBrowser(after);
const CONTEXT = { reducedMotion: "reduce", permissions: ["clipboard-read", "clipboard-write"] };
const button = (scope, name) => scope.getByRole("button", { name, exact: true });

async function openShop(t) {
  const page = await openApp(browser, t, CONTEXT);
  await idle(page);
  await chooseSource(page, "shop-cluster");
  await sourceShown(page, "shop-cluster");
  await page.locator(".outcome", { hasText: /\d+ deleted/ }).waitFor();
  return page;
}

test("a link restores the step and the user's actions, even when it is followed in another lens", async (t) => {
  const page = await openShop(t);
  const { digest } = await next(page);
  await page.getByLabel("Simulated kubectl command").fill("kubectl delete deployment api -n shop");
  await page.keyboard.press("Enter");
  await dock(page, `[data-complete="true"]:not([data-digest="${digest}"])`).waitFor();
  await page.keyboard.press("Escape");
  await page.keyboard.press("End");
  await eventuallyEqual(() => dockState(page).then(({ step, steps }) => step === steps), true);
  const expected = await dockState(page);
  await button(page, "Share").click();
  await button(page, "Copy link").click();
  const { hash } = new URL(await copied(page, /#v5\/[\w-]+$/));

  const fresh = await openApp(browser, t, { ...CONTEXT, hash: "#/hash" });
  await idle(fresh);
  await fresh.evaluate((hash) => location.assign(hash), hash);
  await fresh.locator('.lenses [aria-current][href="#/deletion"]').waitFor();
  await eventuallyEqual(() => dockState(fresh), expected);
});

test("the picture, report and scenario can be saved", async (t) => {
  const page = await openShop(t);
  const save = async (name) => {
    if (!(await page.locator(".sheet").isVisible())) await button(page, "Share").click();
    return (await download(page, button(page, name))).bytes;
  };
  assert.match(String(await save("SVG")), /^<svg[^>]* viewBox="[^"]+".*>web<\/text>.*<\/svg>\s*$/s);
  const report = String(await save("Markdown"));
  assert.match(
    report,
    /^## Deleting Deployment shop\/web \(Kubernetes 1\.37, --cascade=foreground\)\n\nVerdict: Harmful\. .*\n\n- Objects deleted: 6\n/,
  );
  assert.match(report, /Service shop\/web is down/);
  const { kubeloupe, objects, actions } = JSON.parse(await save("Save cluster"));
  assert.deepEqual([kubeloupe, objects.length, actions[0].delete.propagationPolicy], ["v2", 139, "Foreground"]);
  await assertAccessible(page);
});
