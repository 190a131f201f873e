// Writes the screenshots in `docs`. Needs `cargo xtask serve`, or the app's address in KUBELOUPE_URL.
import { fileURLToPath } from "node:url";
import { idle, openFile, VIEWPORT } from "../compat/helpers/app-state.mjs";
import { APP_URL } from "./helpers/app.mjs";
import { launch } from "./helpers/browser.mjs";

const path = (relative) => fileURLToPath(new URL(relative, import.meta.url));

/** Brings each screen into the state that its screenshot shows. */
const SCREENS = {
  async lesson(page) {
    await page.locator(".lesson svg.figure").first().waitFor();
    const counter = page.getByText(/^9 \/ \d+$/);
    for (let presses = 0; presses < 20 && !(await counter.count()); presses += 1) {
      await page.keyboard.press("ArrowRight");
    }
    await counter.waitFor();
  },
  async deletion(page) {
    await openFile(page, path("../dumps/full-cluster/everything.json.gz"));
    await page.locator(".source b", { hasText: "everything.json" }).waitFor();
    await page.getByRole("radio", { name: /^Background/ }).click();
    const search = page.getByRole("combobox", { name: /^Find an object/ });
    await search.fill("kind:statefulset redis");
    await page.locator("#find-list [role=option]").first().waitFor();
    await search.press("Enter");
    await page.getByRole("button", { name: "Preview deletion" }).click();
    await page.locator(".data-loss .impact-totals").waitFor();
    await idle(page);
    await page.getByRole("button", { name: "Play deletion" }).click();
    await page.locator(".deck:not(.empty)").waitFor();
    await idle(page);
    // Stop while the garbage collector is deleting the dependents.
    for (let step = 0; step <= 4; step += 1) {
      await page.keyboard.press(step === 0 ? "Home" : "ArrowRight");
      await page.getByText(`key step ${step} of`).waitFor();
    }
  },
  nodes: (page) => page.locator('.outcome[data-side="A"][data-complete="true"]').waitFor(),
  expectations: (page) => page.locator('.expectations-lens .dock[data-complete="true"]').waitFor(),
  hash: (page) => page.locator('.hash-lens .outcome[aria-busy="false"]').waitFor(),
};

const browser = await launch();
try {
  for (const [name, prepare] of Object.entries(SCREENS)) {
    const page = await browser.newPage({
      viewport: VIEWPORT,
      locale: "en-US",
      colorScheme: "light",
      reducedMotion: "reduce",
      serviceWorkers: "block",
    });
    await page.goto(`${APP_URL}/#/${name === "lesson" ? "learn/cascade" : name}`);
    await prepare(page);
    if (name !== "lesson") await idle(page);
    await page.mouse.move(0, 0);
    await page.screenshot({ path: path(`../../docs/${name}.png`), animations: "disabled" });
    await page.close();
    console.log(`docs/${name}.png`);
  }
} finally {
  await browser.close();
}
