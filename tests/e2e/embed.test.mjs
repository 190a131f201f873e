import assert from "node:assert/strict";
import { after, test } from "node:test";
import { fileURLToPath } from "node:url";
import { copied, openApp } from "./helpers/app.mjs";
import { assertAccessible } from "./helpers/axe.mjs";
import { startBrowser } from "./helpers/browser.mjs";
import { sample } from "./helpers/sample.mjs";
import { chooseSource, download, idle, openFiles, sourceShown } from "./helpers/shell.mjs";

const SCENARIO = fileURLToPath(new URL("../../engine/samples/lessons/foreground.yaml", import.meta.url));
const browser = await startBrowser(after);

test("Share gives the HTML and the frame file of every view", async (t) => {
  const page = await openApp(browser, t, {
    reducedMotion: "reduce",
    permissions: ["clipboard-read", "clipboard-write"],
  });
  const click = (name) => page.getByRole("button", { name, exact: true }).click();
  await idle(page);
  await chooseSource(page, "shop-cluster");
  await sourceShown(page, "shop-cluster");
  await click("Share");
  await click("Embed");
  // This cluster is too large for a figure.
  assert.match(await page.locator(".embed-details").innerText(), /objects.*controls="steps".*deletion-scenario/s);
  await page.keyboard.press("Escape");
  await openFiles(page, SCENARIO);
  await page.locator('.top[data-source*="Foreground"]').waitFor();

  for (const lens of sample(["deletion", "nodes", "expectations", "hash"], ["deletion"])) {
    await page.locator(`.lenses [href="#/${lens}"]`).click();
    if (lens === "nodes") await click("Open an example");
    // The scenario's Deployment has no pod template.
    if (lens === "hash") {
      await chooseSource(page, "Samples");
      await page.locator(".hash-answer", { hasText: "nginx-69b9cdbbdd" }).waitFor();
    }
    await page.locator(`.${lens}-lens .picture text`).first().waitFor();
    await click("Share");
    await click("Embed");
    await click("Copy HTML");
    assert.match(await page.locator(".embed-details").innerText(), /controls="figure"/);
    const html = await copied(page, new RegExp(`src="${lens}-figure.json"`));
    const file = JSON.parse(
      (await download(page, page.getByRole("button", { name: `Save ${lens}-figure.json` }))).bytes,
    );
    assert.deepEqual([file.kubeloupeFigure, file.lens], [1, lens]);
    assert.ok(file.frames.length > 2);
    assert.ok(html.includes(`--picture-height:${file.wide.height}px;--picture-height-narrow:${file.narrow.height}px`));
  }
  await assertAccessible(page);
});
