// Acts at random in the workbench, and checks that the page never fails and that a reload shows the same picture.
// With `cargo xtask serve` running: `node tests/e2e/random_actions.mjs [ACTIONS] [SEED]`.
import { APP_URL } from "./helpers/app.mjs";
import { launch } from "./helpers/browser.mjs";

const [actionCount = 1_500, seed = 1] = process.argv.slice(2).map(Number);
const ACTIONS_PER_RELOAD = 25;
const ACTIONS_PER_START = 125;
const STARTS = [
  ["deletion", "web-app"],
  ["nodes", "New cluster"],
  ["deletion", "New cluster"],
  ["expectations", "Stale cache"],
  ["deletion", "shop-cluster"],
  ["nodes", "Three zones"],
];
const KEYS = [
  "ArrowRight",
  "ArrowRight",
  "ArrowLeft",
  "End",
  "Home",
  "Control+z",
  "Control+y",
  "1",
  "2",
  "3",
  "Escape",
];
const CONTROLS = [
  ".stage-picture :is([data-control], [data-arrow]), .invitation button, .cluster-summary button",
  ".toolbar button, .panel-toggle, .panel-tabs button",
  ".panel-body :is(button, .object-row, [type=checkbox])",
  ".dock .primary",
];

let state = seed;
function below(limit) {
  state = (state * 48_271) % 2_147_483_647;
  return state % limit;
}

const browser = await launch();
const options = { viewport: { width: 1280, height: 720 }, reducedMotion: "reduce", serviceWorkers: "block" };
const page = await browser.newPage({ ...options, locale: "en-US" });
const [faults, history] = [[], []];
page.on("pageerror", ({ message }) => faults.push(message));
page.on("console", (message) => message.type() === "error" && faults.push(message.text()));
page.on("dialog", (dialog) => dialog.accept());
const main = page.locator("[data-main]:not([hidden])");

/** The text and place of everything in the picture, once that has stopped changing. */
async function picture() {
  await page
    .locator('.top[data-objects] ~ * .busy[data-busy="false"], .busy[data-busy="false"]')
    .first()
    .waitFor({ state: "attached" });
  await page.locator('.dock[data-complete="true"]:visible, .deletion-lens .dock:visible').waitFor();
  for (let previous; ; await page.waitForTimeout(700)) {
    const current = await main
      .locator(".stage-picture:visible [data-key], .cluster-summary:visible")
      .evaluateAll((groups) =>
        groups
          .map((group) => `${group.textContent} ${group.getAttribute("transform")}`.trim())
          .sort()
          .join("\n"),
      );
    if (current === previous) return current;
    previous = current;
  }
}

/** Returns a description of the action, or nothing if the chosen control cannot be used. */
async function act() {
  const menuItems = main.locator('[role^="menuitem"]:not([aria-disabled="true"])');
  const hasMenu = (await menuItems.count()) > 0;
  if (below(hasMenu ? 8 : 4) === 0) {
    const key = KEYS[below(KEYS.length)];
    await page.keyboard.press(key);
    return key;
  }
  const controls = hasMenu ? menuItems : main.locator(CONTROLS[below(CONTROLS.length)]).locator("visible=true");
  const count = await controls.count();
  if (count === 0) return undefined;
  const control = controls.nth(below(count));
  const name = await control.evaluate((element) => element.ariaLabel ?? element.textContent, null, { timeout: 400 });
  await control.click({ timeout: 400 });
  return name;
}

let [reloadCount, changedCount] = [0, 0];
for (let count = 0; count < actionCount; count += ACTIONS_PER_RELOAD) {
  if (count % ACTIONS_PER_START === 0) {
    const [lens, source] = STARTS[(count / ACTIONS_PER_START) % STARTS.length];
    await page.goto(`${APP_URL}/#/${lens}`);
    await page.locator(`.${lens}-lens:visible`).waitFor();
    await page.locator(".top .source > button").click();
    await page.locator('.top .source [role^="menuitem"]', { hasText: source }).first().click();
  }
  history.length = 0;
  while (history.length < ACTIONS_PER_RELOAD) {
    // A control can disappear before it is clicked.
    const action = await act().catch(() => undefined);
    if (action) history.push(action.slice(0, 40));
  }
  // Menus, forms and the pointer are not part of what a reload restores.
  while (await page.locator('[role="menu"], .rename, .side-panel form:has(:focus), .problem').count()) {
    await page.keyboard.press("Escape");
  }
  await page.mouse.move(0, 0);
  // The dock keeps the height of its longest caption, so that the picture does not jump from step to step.
  await main.locator(".dock-caption").evaluate(({ style }) => style.removeProperty("--tallest"));
  const before = await picture();
  await page.reload();
  await page.locator(".top[data-objects]").waitFor();
  const after = await picture();
  reloadCount += 1;
  if (before !== after) {
    changedCount += 1;
    const only = (text, other) =>
      text
        .split("\n")
        .filter((line) => !other.includes(line))
        .slice(0, 4);
    console.log(
      `After action ${count + ACTIONS_PER_RELOAD}:`,
      history.join(" | "),
      only(before, after),
      only(after, before),
    );
  }
}
await browser.close();
console.log(
  `${actionCount} actions, ${reloadCount} reloads, ${changedCount} changed pictures, ${faults.length} errors`,
  faults,
);
process.exitCode = changedCount + faults.length > 0 ? 1 : 0;
