// Takes the manual's screenshots of a running app, and writes them to `docs/screenshots`. See docs/STYLE.md.
import { writeFileSync } from "node:fs";
import type { Page, ViewportSize } from "playwright-core";
import { APP_URL, WORKBENCH } from "../e2e/helpers/app.mjs";
import { launch } from "../e2e/helpers/browser.mjs";
import { finish } from "../e2e/helpers/deletion-stage.mjs";
import { button } from "../e2e/helpers/nodes.mjs";
import { openTab } from "../e2e/helpers/panel.mjs";
import { chooseSource, idle, next, openFiles } from "../e2e/helpers/shell.mjs";

/** npm runs this program in `tests/e2e`. */
const DOCS = "../../docs";

const WIDE = { width: 1024, height: 640 };
const NARROW = { width: 390, height: 810 };

/** The variants of each screenshot, by the suffix of their file names. */
const VARIANTS: Record<string, { viewport: ViewportSize; colorScheme: "light" | "dark" }> = {
  "": { viewport: WIDE, colorScheme: "light" },
  "-dark": { viewport: WIDE, colorScheme: "dark" },
  "-narrow": { viewport: NARROW, colorScheme: "light" },
  "-narrow-dark": { viewport: NARROW, colorScheme: "dark" },
};

/** Each scene leads from the workbench's first sample to the screen that a screenshot shows. */
const SCENES: Record<string, (page: Page) => Promise<void>> = {
  async drawing(page) {
    await chooseSource(page, "New cluster");
    await button(page, "Deployment").click();
    for (const kind of ["ReplicaSet", "Pod"]) {
      await page.getByRole("menuitem", { name: `Add a dependent ${kind}` }).click();
    }
    await page.keyboard.press("Escape");
    await button(page, "Scale web to 2").click();
    await finish(page);
  },
  async queues(page) {
    await openTab(page, "Code");
    for (let step = 0; step < 4; step++) await next(page);
    await page.locator(".code-tab h2", { hasText: "attemptToDeleteItem" }).waitFor();
  },
  async table(page) {
    await openFiles(page, `${DOCS}/examples/shop.yaml`);
    await page.locator('.top[data-source="shop.yaml"]').waitFor();
    await page.evaluate('location.hash = "#/nodes"');
    await page.getByRole("row", { name: /^web/ }).getByText("Stays up", { exact: true }).waitFor();
  },
};

/** Playwright cannot write WebP, which is much smaller than PNG. */
async function capture(page: Page, viewport: ViewportSize): Promise<Buffer> {
  const session = await page.context().newCDPSession(page);
  const clip = { x: 0, y: 0, ...viewport, scale: 1.5 };
  const { data } = await session.send("Page.captureScreenshot", { format: "webp", quality: 55, clip });
  return Buffer.from(data, "base64");
}

const browser = await launch();
try {
  for (const [name, scene] of Object.entries(SCENES)) {
    for (const [suffix, variant] of Object.entries(VARIANTS)) {
      const page = await browser.newPage({ ...variant, reducedMotion: "reduce", serviceWorkers: "block" });
      await page.goto(`${APP_URL}/${WORKBENCH}`);
      await idle(page);
      await scene(page);
      await page.mouse.move(0, 0);
      await page.evaluate("document.activeElement.blur()");
      await idle(page);
      writeFileSync(`${DOCS}/screenshots/${name}${suffix}.webp`, await capture(page, variant.viewport));
      await page.close();
    }
  }
} finally {
  await browser.close();
}
