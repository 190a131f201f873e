// Measures how soon the editor shows a typed caption and other changes.
import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { serveSite } from "../../web/npm/test/helpers/site.mjs";
import { launch } from "../e2e/helpers/browser.mjs";
import { button, caption, cards, makeFigure, openInEditor } from "../e2e/helpers/editor.mjs";

const APP = `${process.argv[2] ?? fileURLToPath(new URL("../../dist/app", import.meta.url))}/`;
const LESSONS = ["102-owners", "210-cleanup", "302-zones", "307-evictions"];

/** Runs in the page. Records the time from each key or click to the frame after its handlers. */
function record() {
  window.times = { keydown: [], click: [] };
  for (const [type, times] of Object.entries(window.times)) {
    const measure = ({ timeStamp }) =>
      requestAnimationFrame(() => setTimeout(() => times.push(performance.now() - timeStamp)));
    addEventListener(type, measure, true);
  }
}

async function edit(page, name) {
  const item = (index) => page.getByRole("menuitem").nth(index).click();
  await caption(page).waitFor();
  await page.waitForTimeout(500);
  await page.evaluate(record);
  await caption(page).pressSequentially("A caption.", { delay: 120 });
  await page.locator(".editor-add").first().click();
  await item(-1);
  await button(page, "Prediction").click();
  await button(page, "Caption").click();
  await button(page, "Remove step").click();
  await page.locator(".editor-canvas > :first-child > button").last().click();
  await item(-1);
  await button(page, "Undo").click();
  await cards(page).last().click();
  await page.waitForTimeout(500);
  const worst = (times) => Math.max(...times).toFixed(0);
  const { keydown, click } = await page.evaluate(() => window.times);
  console.log(
    `${name}: a key takes at most ${worst(keydown)} ms, and another change ${worst(click)} ms (${click.map(Math.round).join(", ")})`,
  );
  await page.close();
}

const browser = await launch();
const cleanups = [() => browser.close()];
try {
  const { url } = await serveSite({ after: (close) => cleanups.push(close) }, {}, { folders: { "/": APP } });
  const open = async (route) => {
    const page = await browser.newPage({
      viewport: { width: 1280, height: 720 },
      locale: "en-US",
      serviceWorkers: "block",
    });
    await page.goto(`${url}/#/${route}`);
    return page;
  };
  for (const lens of ["deletion", "nodes", "expectations"]) {
    const page = await open(lens);
    await page.locator("[data-main]:not([hidden]) .picture [data-key]").first().waitFor();
    await page.waitForTimeout(2000);
    await makeFigure(page);
    await edit(page, `The first run of ${lens}`);
  }
  for (const name of LESSONS) {
    const page = await open("figures");
    await openInEditor(page, name, readFileSync(new URL(`../../content/lessons/${name}.yaml`, import.meta.url)));
    await edit(page, `Lesson ${name}`);
  }
} finally {
  for (const cleanup of cleanups) await cleanup();
}
