// The buttons in the pictures of the lenses.
import assert from "node:assert/strict";
import { after, test } from "node:test";
import { openApp } from "./helpers/app.mjs";
import { startBrowser } from "./helpers/browser.mjs";
import { DESKTOP, finish } from "./helpers/deletion-stage.mjs";
import { eventuallyEqual } from "./helpers/eventually.mjs";
import { sample } from "./helpers/sample.mjs";
import { idle } from "./helpers/shell.mjs";

const browser = await startBrowser(after);

test("Tab reaches a control of the picture in every lens", async (t) => {
  for (const lens of sample(["deletion", "nodes", "expectations", "hash"], ["deletion"])) {
    const page = await openApp(browser, t, { ...DESKTOP, hash: `#/${lens}` });
    await page.locator(`.${lens}-lens [data-control]`).first().waitFor();
    for (let count = 0; count < 30 && !(await page.locator("svg:focus-within").count()); count += 1) {
      await page.keyboard.press("Tab");
    }
    assert.equal(await page.locator(`.${lens}-lens [data-control]:focus`).count(), 1, lens);
  }
});

test("a workload is scaled from its box, which leaves the collector one line", async (t) => {
  const page = await openApp(browser, t, { ...DESKTOP, hash: "#/deletion" });
  await idle(page);
  await page.locator('[data-key="attemptToDelete:name"]').waitFor();
  await page.getByRole("button", { name: "Scale web to 3" }).click();
  await page.getByRole("button", { name: "Scale web to 4" }).click();
  await finish(page);
  await eventuallyEqual(() => page.locator('[data-control][data-subject^="Pod "]').count(), 4);
  await page.getByRole("button", { name: /^Garbage collector: idle/ }).click();
  await page.locator('[data-key="attemptToDelete:name"]').waitFor();
});
