// Records links, exported scenarios and browser storage by operating the released app. See README.md.
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { extname } from "node:path";
import { after, test } from "node:test";
import { fileURLToPath } from "node:url";
import { isDeepStrictEqual } from "node:util";
import { APP_URL, copied, openApp } from "../e2e/helpers/app.mjs";
import { startBrowser } from "../e2e/helpers/browser.mjs";
import { appState, idle, openFile, restoreStorage, settingsState, VIEWPORT } from "./helpers/app-state.mjs";
import { frozen, frozenPath } from "./helpers/fixtures.mjs";

const browser = await startBrowser(after);
const OPTIONS = { viewport: VIEWPORT, permissions: ["clipboard-read", "clipboard-write"] };
const recorded = frozen("app.json");
after(() => writeFileSync(frozenPath("app.json"), `${JSON.stringify(recorded, null, 2)}\n`));

const path = (name) => fileURLToPath(new URL(name, import.meta.url));
const click = (page, name) => page.getByRole("button", { name, exact: true }).first().click();
const storageOf = (page) => page.evaluate(() => ({ local: { ...localStorage }, session: { ...sessionStorage } }));

async function stableState(page) {
  for (;;) {
    await idle(page);
    const state = await appState(page);
    await page.waitForTimeout(400);
    if (!state.busy && isDeepStrictEqual(state, await appState(page))) {
      assert.equal(state.error, null);
      return state;
    }
  }
}

async function forward(page, steps) {
  const from = Number((await stableState(page)).position.step);
  for (let step = from + 1; step <= from + steps; step += 1) {
    await page.locator(".stage").press("ArrowRight");
    await page.locator(`.transport[data-step="${step}"]`).waitFor();
  }
}

async function watch(page, steps) {
  await stableState(page);
  await page.keyboard.press("w");
  await click(page, "Pause");
  await page.keyboard.press("Home");
  await forward(page, steps);
}

/** Takes the last action on offer. Its index depends on the number and order of all the others. */
async function branch(page) {
  await page.getByRole("radio", { name: "I choose" }).click();
  await stableState(page);
  await page.locator(".choices button").last().click();
  await stableState(page);
  await page.getByRole("radio", { name: "Fair" }).click();
  await forward(page, 2);
}

async function draw(page) {
  await page.locator("button.source").click();
  await page.locator(".draw-blank").click();
  for (const [kind, name] of [
    ["Deployment", "web"],
    ["ConfigMap", "settings"],
  ]) {
    await page.getByRole("button", { name: "Add object" }).click();
    await page.getByRole("combobox", { name: /Search kinds/ }).fill(kind);
    await page.keyboard.press("Enter");
    await page.locator(".add-sheet").getByLabel("Name", { exact: true }).fill(name);
    await page.locator(".add-sheet button[type=submit]").click();
    await stableState(page);
  }
  await page.locator("#add-owner").fill("web");
  await page.keyboard.press("Enter");
  await stableState(page);
  await page.locator(".inspector").getByLabel("Finalizers").fill("example.com/hold");
  await page.locator(".inspector").getByLabel("Finalizers").blur();
}

async function deleteWeb(page) {
  await stableState(page);
  await page.locator('.nodes .node:has(title:text-is("web"))').click();
  await page.getByRole("button", { name: "What if I delete this?" }).click();
  await page.locator('[role="radio"]:has([data-policy="foreground"])').click();
}

async function chooseVersion(page, name) {
  await page.locator(".version-button").click();
  await page.getByRole("radio", { name }).click();
  await page.keyboard.press("Escape");
  await stableState(page);
}

const branchedScenario = (file) => async (page) => {
  await openFile(page, path(file));
  await page.locator("section.script").waitFor();
  await forward(page, 8);
  await branch(page);
};

const LINKS = {
  forecast: (page) => page.locator('[role="radio"]:has([data-policy="orphan"])').click(),
  plain: (page) => watch(page, 12),
  async random(page) {
    await watch(page, 0);
    await page.getByRole("radio", { name: "Random" }).click();
    await forward(page, 12);
  },
  async branched(page) {
    await watch(page, 5);
    await branch(page);
  },
  async fix(page) {
    await page.locator("button.source").click();
    await page.getByRole("button", { name: /stuck-cluster/ }).click();
    await page
      .locator(".finding", { hasText: /ConfigMap\s*team-x\/\s*held/ })
      .first()
      .click();
    await click(page, "Apply and watch");
    await page.locator('.transport[data-complete="true"]').waitFor();
    await page.getByRole("button", { name: "To the end" }).click();
  },
  async drawn(page) {
    await draw(page);
    await deleteWeb(page);
    await watch(page, 6);
  },
  async request(page) {
    await draw(page);
    await stableState(page);
    await page.locator(".deed-panel").getByRole("button", { name: "Delete" }).click();
    await page.getByRole("button", { name: "Force off: example.com/hold" }).click();
    await page.getByRole("button", { name: "To the end" }).click();
  },
  "scenario-default": branchedScenario("../../www/samples/lessons/foreground.yaml"),
  "scenario-rollout": branchedScenario("../../www/samples/lessons/rollout.yaml"),
  "scenario-outage": branchedScenario("../../www/samples/lessons/outage.yaml"),
  "scenario-sets": branchedScenario("inputs/sets.yaml"),
  async "no-namespaces-1.34"(page) {
    await chooseVersion(page, "1.34");
    await openFile(page, path("inputs/no-namespaces.json"));
    await deleteWeb(page);
    await watch(page, 4);
    await branch(page);
  },
};

/** Links whose export would repeat another link's objects, or would have no actions. */
const NOT_EXPORTED = new Set(["forecast", "random", "branched", "request", "fix"]);

for (const [name, prepare] of Object.entries(LINKS)) {
  test(name, async (t) => {
    const page = await openApp(browser, t, OPTIONS);
    await stableState(page);
    await prepare(page);
    const sender = await stableState(page);
    await click(page, "Share");
    await click(page, "Copy the link");
    await page.getByRole("button", { name: "Copied" }).waitFor();
    const { hash } = new URL(await copied(page, /#v1\//));
    const state = await stableState(await openApp(browser, t, { ...OPTIONS, hash }));
    assert.equal(state.position?.step, sender.position?.step);
    if (!isDeepStrictEqual(state, sender)) {
      t.diagnostic(`The sender saw ${JSON.stringify(sender)}, the recipient ${JSON.stringify(state)}.`);
    }
    recorded.links[name] = { hash, state };
    if (!NOT_EXPORTED.has(name)) {
      const [download] = await Promise.all([page.waitForEvent("download"), click(page, /^(JSON|YAML)$/)]);
      const file = `scenarios/${name}${extname(download.suggestedFilename())}`;
      await download.saveAs(frozenPath(file));
      const fresh = await openApp(browser, t, OPTIONS);
      await openFile(fresh, frozenPath(file));
      recorded.scenarios[file] = await stableState(fresh);
    }
  });
}

async function recordStorage(t, name, storage) {
  const page = await openApp(browser, t, OPTIONS);
  await restoreStorage(page, storage);
  recorded.storage[name] = { storage, state: await stableState(page) };
}

test("unsaved drawing", async (t) => {
  const page = await openApp(browser, t, OPTIONS);
  await stableState(page);
  await draw(page);
  await stableState(page);
  await recordStorage(t, "unsaved drawing", await storageOf(page));
});

test("crash recovery", async (t) => {
  const page = await browser.newPage(OPTIONS);
  await page.goto(`${APP_URL}/${recorded.links.drawn.hash}`);
  await stableState(page);
  // The app removes the entry when it starts, so copy it first.
  await page.addInitScript(() => {
    globalThis.initialSession = { ...sessionStorage };
  });
  await page.evaluate(() => reportError(new WebAssembly.RuntimeError("unreachable")));
  await Promise.all([page.waitForEvent("load"), page.locator("#crash .primary").click()]);
  await recordStorage(t, "crash recovery", {
    local: {},
    session: await page.evaluate(() => globalThis.initialSession),
  });
});

test("settings", async (t) => {
  const page = await openApp(browser, t, { ...OPTIONS, expected: /404/ });
  await stableState(page);
  await chooseVersion(page, "1.32");
  await click(page, /^Theme/);
  await click(page, /^Theme/);
  await page.locator("button.source").click();
  await page.locator("#cluster-base").fill("/cluster/");
  await page.locator("#cluster-namespace").fill("shop");
  await click(page, "Read this cluster");
  await page.locator("button.language").click();
  await page.reload();
  await idle(page);
  await page.locator("button.source").click();
  recorded.settings = { storage: await storageOf(page), state: await settingsState(page) };
});
