// What the four lenses share: the docked panel, answers to files, history and reloads.
import assert from "node:assert/strict";
import { after, test } from "node:test";
import { APP_URL, openApp } from "./helpers/app.mjs";
import { startBrowser } from "./helpers/browser.mjs";
import { choose, DESKTOP, expectBox } from "./helpers/deletion-stage.mjs";
import { eventuallyEqual } from "./helpers/eventually.mjs";
import { openFixture } from "./helpers/fixture.mjs";
import {
  closePanel,
  dropFiles,
  isOpen,
  openDeletion,
  openTab,
  previewDeletion,
  shows,
  TABS,
} from "./helpers/panel.mjs";
import { sample } from "./helpers/sample.mjs";
import { chooseSource, idle, openFiles, sourceName } from "./helpers/shell.mjs";

const browser = await startBrowser(after);
const main = (page, selector) => page.locator(`[data-main]:not([hidden]) ${selector}`);
const subjects = (page) =>
  main(page, "[data-subject]").evaluateAll((all) => all.map(({ dataset }) => dataset.subject).sort());

for (const lens of sample(["deletion", "nodes", "expectations", "hash"], ["deletion"])) {
  test(`in ${lens}, the panel never covers the picture, which has its share of the window`, async (t) => {
    const page = await openApp(browser, t, { ...DESKTOP, hash: `#/${lens}` });
    await idle(page);
    const stage = () => main(page, ".stage-picture").boundingBox();
    const share = async () => stage().then(({ width, height }) => (width * height) / (1280 * 720));
    await openTab(page, "Settings");
    const open = await share();
    await closePanel(page);
    const closed = await share();
    t.diagnostic(`${lens}: ${(100 * open).toFixed(1)}% with the panel, ${(100 * closed).toFixed(1)}% without`);
    assert.ok(open >= 0.55 && closed >= 0.7, `${open}, ${closed}`);

    // The last size is 1280x720 at 200% zoom.
    for (const [width, height] of [
      [1280, 720],
      [390, 844],
      [640, 360],
    ]) {
      await page.setViewportSize({ width, height });
      // The Hash lens runs no controller, so it has no code to show.
      for (const tab of TABS.filter((name) => lens !== "hash" || name !== "Code")) {
        await openTab(page, tab);
        const [picture, panel] = [await stage(), await main(page, ".side-panel").boundingBox()];
        const gap = width === 390 ? panel.y - picture.y - picture.height : panel.x - picture.x - picture.width;
        assert.ok(gap > -1 && picture.height >= 180, `${tab} at ${width}x${height}`);
        assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), width);
      }
    }
  });
}

test("a file is shown in the current lens, or the reason is given", async (t) => {
  const page = await openApp(browser, t, { ...DESKTOP, hash: "#/expectations" });
  await idle(page);
  await openFiles(page, new URL("../dumps/shop-cluster/everything.json", import.meta.url).pathname);
  await page.locator('.expectations-lens[data-scenario*="/"] .dock[data-complete="true"]').waitFor();
  // The UID makes it a dump, which gets no zones.
  const metadata = { name: "a", namespace: "b", uid: "c" };
  const text = JSON.stringify({ apiVersion: "v1", kind: "ConfigMap", metadata });
  for (const [lens, reason] of [
    ["expectations", "This cluster has no ReplicaSet"],
    ["nodes", "This dump has no Nodes"],
  ]) {
    await page.locator(`.lenses [href="#/${lens}"]`).click();
    await page.locator(`.${lens}-lens:visible`).waitFor();
    await dropFiles(page, { [`${lens}.json`]: text });
    await isOpen(page, `${lens}.json`);
    await shows(page, ".empty-lens:visible", reason);
  }
});

test("a reload shows the same part of an edited cluster, and Back leaves a preview", async (t) => {
  const page = await openDeletion(browser, t);
  await chooseSource(page, "shop-cluster");
  await isOpen(page, "shop-cluster");
  await page.getByRole("button", { name: "Summary", exact: true }).click();
  await page.locator(".cluster-summary").waitFor();
  await previewDeletion(page, "kind:deployment ns:shop web");
  await page.locator(".cluster-summary").waitFor({ state: "detached" });
  await page.goBack();
  await page.locator(".cluster-summary").waitFor();

  await previewDeletion(page, "kind:deployment ns:shop web");
  await choose(page, "Deployment shop/web", "Add a finalizer");
  await shows(page, ".outcome-totals", "stuck");
  const before = await subjects(page);
  await page.reload();
  await eventuallyEqual(() => subjects(page), before);
  await page.locator('.side-panel[data-tab="Outcome"]').waitFor();
});

test("when two tabs edit one drawing, both versions are listed at once", async (t) => {
  const first = await openDeletion(browser, t);
  await choose(first, "Deployment shop/api", "Add a finalizer");
  await shows(first, ".edit-status", "Saved");
  const title = await sourceName(first);
  const second = await first.context().newPage();
  await second.goto(APP_URL);
  await second.locator(".home").getByRole("button", { name: /^Draw/ }).click();
  await isOpen(second, title);
  await choose(second, "Pod shop/web-1-a", "Add a finalizer");
  await idle(second);
  await choose(first, "Pod shop/web-1-b", "Add a finalizer");
  await first.getByText(`your version is now saved as “${title} 2”`).waitFor();
  await chooseSource(first, "Saved clusters");
  await first.locator(".sheet").getByText(title, { exact: true }).waitFor();
});

test("a typed deletion has the verdict of the same deletion in a menu", async (t) => {
  const page = await openDeletion(browser, t);
  await openFixture(page, "dumps/full-cluster/everything.json.gz");
  for (const [command, output] of [
    ["kubectl delete sts redis -n db", '"redis" deleted'],
    ["kubectl get sts redis -n db", "NotFound"],
  ]) {
    await main(page, ".prompt input").fill(command);
    await page.keyboard.press("Enter");
    await shows(page, ".prompt-entry", output);
    await shows(page, ".outcome-button .harm-verdict", "Harmful");
    await idle(page);
  }
});

test("Undo takes back a deletion before the edit that preceded it", async (t) => {
  const page = await openDeletion(browser, t);
  await choose(page, "Pod shop/web-1-a", "Add a finalizer");
  await shows(page, ".outcome-totals", "1 will be stuck");
  await choose(page, "Deployment shop/web", "Foreground");
  await page.getByRole("button", { name: "Undo: the last action" }).click();
  await page.getByRole("button", { name: /^Undo: edit Pod/ }).waitFor();
  await expectBox(page, "Pod shop/web-1-a", /example\.com\/hold/);
});
