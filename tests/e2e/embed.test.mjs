import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, test } from "node:test";
import { fileURLToPath } from "node:url";
import { copied, openApp } from "./helpers/app.mjs";
import { assertAccessible } from "./helpers/axe.mjs";
import { startBrowser } from "./helpers/browser.mjs";

const SCENARIO = fileURLToPath(new URL("../../www/samples/lessons/foreground.yaml", import.meta.url));
const browser = await startBrowser(after);

test("Share gives the HTML and the frame file of every view", async (t) => {
  const page = await openApp(browser, t, { hash: "#/deletion", permissions: ["clipboard-read", "clipboard-write"] });
  const click = (name) => page.getByRole("button", { name, exact: true }).click();
  await page.locator(".pill").waitFor();
  await click("Share");
  await click("Embed");
  // The sample cluster is too large for a figure.
  assert.match(await page.locator(".embed-details").innerText(), /24 objects.*controls="steps".*deletion-scenario/s);
  await page.keyboard.press("Escape");
  await page.locator("button.source").click();
  await page.locator("input[type=file]").first().setInputFiles(SCENARIO);
  await page.locator(".script").waitFor();

  const contents = { deletion: ".script", nodes: ".nodes-lens .picture", expectations: ".expectations-lens .picture", hash: ".hash-lens .picture" };
  for (const [lens, content] of Object.entries(contents)) {
    await page.keyboard.press("Escape");
    await page.locator(`.lenses [href="#/${lens}"]`).click();
    await page.locator(content).first().waitFor();
    await click("Share");
    await click("Embed");
    await click("Copy HTML");
    assert.match(await page.locator(".embed-details").innerText(), /controls="figure"/);
    const html = await copied(page, new RegExp(`src="${lens}-figure.json"`));
    const [download] = await Promise.all([page.waitForEvent("download"), click(`Save ${lens}-figure.json`)]);
    const file = JSON.parse(readFileSync(await download.path()));
    assert.deepEqual([file.kubeloupeFigure, file.lens], [1, lens]);
    assert.ok(file.frames.length > 2);
    assert.ok(html.includes(`--picture-height:${file.wide.height}px;--picture-height-narrow:${file.narrow.height}px`));
  }
  await assertAccessible(page);
});
