// The wiring of the Code tab and of the controllers' menus. `openApp` fails a test that sends a request to another origin.
import assert from "node:assert/strict";
import { after, test } from "node:test";
import { assertAccessible } from "./helpers/axe.mjs";
import { startBrowser } from "./helpers/browser.mjs";
import { eventuallyEqual } from "./helpers/eventually.mjs";
import { openDeletion, openTab, seekEnd, shows } from "./helpers/panel.mjs";
import { chooseSource, dock, dockState, idle, next, setVersion } from "./helpers/shell.mjs";

const browser = await startBrowser(after);
const lens = (page) => page.locator("[data-main]:not([hidden])");
const lineIs = (page, text) => shows(lens(page), '.code-lines [aria-current="step"]', text);
const captionSays = (page, text) => shows(dock(page), ".dock-caption", text);

async function openMenu(page) {
  await lens(page)
    .locator(".picture")
    .getByRole("button", { name: /^(Garbage collector|Node lifecycle|ReplicaSet controller)/ })
    .first()
    .click();
  return page.getByRole("menuitem");
}

test("the collector is stepped line by line, and a line opens its rule", async (t) => {
  const page = await openDeletion(browser, t);
  const tab = await openTab(page, "Code");
  await shows(tab, '[role="status"]', "waits for a watch event");
  for (let count = 0; count < 5; count++) await next(page);
  await lineIs(page, "keep item; PATCH away non-solid owners 200");
  await assertAccessible(page);
  const { step } = await dockState(page);
  const requests = lens(page).locator('[data-key="worker"][aria-label*="PATCH"]');
  await requests.waitFor();

  await page.keyboard.press(",");
  await lineIs(page, "if an owner is solid: yes");
  await captionSays(page, "checks “if an owner is solid”, and the answer is yes");
  await requests.waitFor({ state: "detached" });
  await tab.getByRole("button", { name: "Next line" }).click();
  await lineIs(page, "keep item");
  assert.equal((await dockState(page)).step, step);
  await next(page);
  await shows(tab, "h2", "processGraphChanges");

  await tab.getByRole("button", { name: /^else: remove the node/ }).click();
  await shows(page, ".sheet", "GC-17");
  await page.keyboard.press("Escape");
  await setVersion(page, "1.34");
  await eventuallyEqual(
    async () => /\/release-1\.34\/.*\.go$/.test(await tab.getByRole("link").getAttribute("href")),
    true,
  );
});

test("the collector's menu shows its graph with a virtual node, and restarts it", async (t) => {
  const page = await openDeletion(browser, t);
  const prompt = dock(page).getByRole("textbox", { name: "Simulated kubectl command" });
  await openMenu(page);
  await page.getByRole("menuitemcheckbox", { name: /^Show its graph/ }).click();
  await lens(page).getByLabel("In the collector's graph: deploy/api").waitFor();
  const owners = [{ apiVersion: "v1", kind: "ConfigMap", name: "lost", uid: "lost" }];
  const patch = JSON.stringify({ metadata: { ownerReferences: owners } });
  await prompt.fill(`kubectl patch cm shared -n shop --type merge -p '${patch}'`);
  await prompt.press("Enter");
  await idle(page);
  await (await openTab(page, "Code")).getByRole("button", { name: "Next line" }).focus();
  const virtual = lens(page).getByLabel("In the collector's graph: cm/lost virtual");
  await eventuallyEqual(async () => {
    await page.keyboard.press(".");
    return virtual.count();
  }, 1);
  await (await openMenu(page)).first().click();
  await shows(await openTab(page, "Steps"), "li", "restart");
});

for (const [name, heading] of [
  ["nodes", "monitorNodeHealth"],
  ["expectations", "syncReplicaSet"],
]) {
  test(`the controller's menu in ${name} starts with Restart, and leads to its code`, async (t) => {
    const page = await openDeletion(browser, t, { colorScheme: "dark" });
    await page.locator(`.lenses a[href="#/${name}"]`).click();
    await dock(page, '[data-complete="true"]').waitFor();
    const items = await openMenu(page);
    assert.match(await items.first().innerText(), /^Restart/);
    await items.filter({ hasText: "Show its code" }).click();
    await shows(lens(page), ".code-tab h2", heading);
    await eventuallyEqual(async () => {
      await page.keyboard.press(".");
      return dock(page)
        .locator(".dock-caption", { hasText: /(runs|checks) “/ })
        .count();
    }, 1);
    await lineIs(page, /\w/);
    await assertAccessible(page);
  });
}

test("the row of a budget that blocks a drain offers a fix", async (t) => {
  const page = await openDeletion(browser, t);
  await page.locator('.lenses a[href="#/nodes"]').click();
  await chooseSource(page, "A blocked drain");
  await lens(page).locator('[data-control^="budget"]').first().waitFor({ state: "attached" });
  await seekEnd(page);
  await lens(page).locator('[data-control^="budget"]').first().click();
  await page.getByRole("menuitem", { name: /^Allow one eviction/ }).click();
  await shows(await openTab(page, "Steps"), "li", "The drain evicts");
});

test("on a phone, Show its code replaces the prompt's log", async (t) => {
  const page = await openDeletion(browser, t, { viewport: { width: 390, height: 844 } });
  const prompt = dock(page).getByRole("textbox", { name: "Simulated kubectl command" });
  await prompt.fill("kubectl delete deploy web -n shop");
  await prompt.press("Enter");
  await shows(page, ".prompt-entry", "deleted");
  await (await openMenu(page)).filter({ hasText: "Show its code" }).click();
  await lineIs(page, "remove it from storage");
});
