import assert from "node:assert/strict";
import { after, test } from "node:test";
import { APP_URL, openApp } from "./helpers/app.mjs";
import { assertAccessible } from "./helpers/axe.mjs";
import { startBrowser } from "./helpers/browser.mjs";
import { eventuallyEqual } from "./helpers/eventually.mjs";
import {
  chooseMore,
  chooseSource,
  dock,
  idle,
  openPasted,
  openScenario,
  sourceName,
  sourceShown,
  version,
} from "./helpers/shell.mjs";

const browser = await startBrowser(after);

const TOP_CONTROLS = ".top :is(a, button):visible";

test("the top bar, its menus and its sheets", async (t) => {
  const page = await openApp(browser, t, { viewport: { width: 1280, height: 720 }, reducedMotion: "reduce" });
  await idle(page);
  assert.equal(await page.title(), "Workbench · kubeloupe");
  assert.equal(await page.locator(TOP_CONTROLS).count(), 10);
  assert.equal((await page.locator(".top").boundingBox()).height, 48);

  await t.test("every sheet is accessible, and Escape returns the focus to its menu", async () => {
    await page.locator(".source > button").click();
    await assertAccessible(page);
    await page.keyboard.press("Escape");
    for (const item of ["Open files", "Read a live cluster", "More examples", "Kubernetes version"]) {
      await chooseSource(page, item);
      await page.locator(".sheet:focus").waitFor();
      await assertAccessible(page);
      await page.keyboard.press("Escape");
      await page.locator(".source > button:focus").waitFor();
    }
    await chooseMore(page, "Glossary");
    await page.locator(".shortcuts", { hasText: "Play or pause" }).waitFor();
    await assertAccessible(page);
    await page.keyboard.press("Escape");
  });

  await t.test("the source menu names what the current lens shows", async () => {
    await chooseSource(page, "stuck-cluster");
    await sourceShown(page, "stuck-cluster");
    for (const name of ["Expectations", "Template hash"]) {
      await page.getByRole("link", { name }).click();
      await page.locator(".lenses [aria-current]", { hasText: name }).waitFor();
      await eventuallyEqual(() => sourceName(page), "stuck-cluster");
    }
    await page.getByRole("link", { name: "Deletion" }).click();
    await sourceShown(page, "stuck-cluster");
  });

  await t.test("another version lists its differences, with their rules", async () => {
    await chooseSource(page, "Kubernetes version");
    await page.locator(".sheet").getByRole("radio").first().click();
    await page.locator(".version-changes .rule").first().click();
    await page.locator(".sheet .rule-source").waitFor();
    assert.notEqual(await version(page), "1.37");
    await page.keyboard.press("Escape");
  });

  await t.test("presentation mode enlarges the caption, and a remote steps", async () => {
    await openScenario(page, "foreground");
    await idle(page);
    const caption = dock(page).locator(".dock-caption");
    const fontSize = () => caption.evaluate((element) => Number.parseFloat(getComputedStyle(element).fontSize));
    const normal = await fontSize();
    await chooseMore(page, "Present");
    await eventuallyEqual(async () => (await fontSize()) > normal * 1.3, true);
    await page.keyboard.press("PageDown");
    await dock(page, ':not([data-step="0"])').waitFor();
    await page.keyboard.press("Escape");
    await eventuallyEqual(fontSize, normal);
  });

  await t.test("in a short window, the bar has one row", async () => {
    for (const [width, height] of [
      [640, 360],
      [667, 375],
    ]) {
      await page.setViewportSize({ width, height });
      await eventuallyEqual(async () => (await page.locator(".top").boundingBox()).height <= 44, true);
      let end = 0;
      for (const control of await page.locator(TOP_CONTROLS).all()) {
        const box = await control.boundingBox();
        assert.ok(box.x >= end - 0.5 && box.x + box.width <= width, await control.innerText());
        end = box.x + box.width;
      }
    }
    await assertAccessible(page);
  });

  await t.test("on a phone, the bar has two rows and an error does not cover the dock", async () => {
    await page.setViewportSize({ width: 390, height: 700 });
    await eventuallyEqual(async () => (await page.locator(".top").boundingBox()).height, 78);
    for (const control of await page.locator(TOP_CONTROLS).all()) {
      const { x, width } = await control.boundingBox();
      assert.ok(x >= 0 && x + width <= 390, await control.innerText());
    }
    await openPasted(page, "{");
    const [problem, below] = [await page.locator(".problem").boundingBox(), await dock(page).boundingBox()];
    assert.ok(problem.y + problem.height < below.y);
    await assertAccessible(page);
  });
});

test("the top bar works while the simulator is loading, and the workbench follows its settings", async (t) => {
  let release;
  const released = new Promise((resolve) => {
    release = resolve;
  });
  const before = (page) => page.route(/kubeloupe-www.*\.wasm$/, (route) => released.then(() => route.continue()));
  const page = await openApp(browser, t, { hash: "#/nodes", locale: "en-US", before });
  await page.locator(".waiting-room progress").waitFor();
  await chooseMore(page, "Dark");
  await chooseMore(page, "中文");
  await page.locator('html[data-theme="dark"] .top', { hasText: "学习" }).waitFor();
  await assertAccessible(page);
  release();
  await page.locator('.lenses [aria-current][href="#/nodes"]', { hasText: "节点" }).waitFor();
  await page.locator(".waiting-room").waitFor({ state: "detached" });
  await page.locator(".more-menu > button:focus").waitFor();
});

test("each change of lens is one entry of the history", async (t) => {
  const page = await openApp(browser, t);
  const shows = async (lens) => {
    await page.locator(`.lenses [aria-current][href="#/${lens}"]`).waitFor();
    await eventuallyEqual(() => new URL(page.url()).hash, `#/${lens}`);
  };
  await idle(page);
  await page.keyboard.press("]");
  await shows("nodes");
  await page.getByRole("link", { name: "Expectations" }).click();
  await shows("expectations");
  await page.getByRole("link", { name: "Learn" }).click();
  assert.equal(await page.getByRole("link", { name: "Workbench" }).getAttribute("href"), "#/expectations");
  await page.locator(".lenses").waitFor({ state: "detached" });
  for (const lens of ["expectations", "nodes", "deletion"]) {
    await page.goBack();
    await shows(lens);
  }
});

test("the content security policy refuses inline scripts and eval", async (t) => {
  const context = await browser.newContext();
  t.after(() => context.close());
  const page = await context.newPage();
  await page.goto(APP_URL);
  const ran = await page.evaluate(async () => {
    const script = document.createElement("script");
    script.textContent = "globalThis.inlineRan = true";
    document.head.append(script);
    // The debugger, which runs this function, is exempt from the policy. A timer's callback is not.
    const evalRan = await new Promise((resolve) => {
      setTimeout(() => {
        try {
          resolve(new Function("return true")());
        } catch {
          resolve(false);
        }
      });
    });
    return { inline: globalThis.inlineRan === true, eval: evalRan };
  });
  assert.deepEqual(ran, { inline: false, eval: false });
});
