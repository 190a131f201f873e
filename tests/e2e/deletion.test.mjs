// The panel of the Deletion lens.
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { after, test } from "node:test";
import { assertAccessible } from "./helpers/axe.mjs";
import { startBrowser } from "./helpers/browser.mjs";
import { expectBox } from "./helpers/deletion-stage.mjs";
import { eventuallyEqual } from "./helpers/eventually.mjs";
import { openFixture } from "./helpers/fixture.mjs";
import {
  dropFiles,
  hasOutcome,
  isOpen,
  openDeletion,
  openDetails,
  openObjects,
  openTab,
  previewDeletion,
  seekEnd,
  shows,
} from "./helpers/panel.mjs";
import { chooseMore, openScenario, setVersion } from "./helpers/shell.mjs";

const browser = await startBrowser(after);
const DEFAULT_OUTCOME = "4 deleted, 1 loses an owner";

const click = (scope, name) => scope.getByRole("button", { name, exact: true }).click();
const choose = (scope, name) => scope.getByRole("radio", { name }).click();
const names = (page) => page.locator(".object-row .object-name b").allTextContents();
const atStep = (page, step) => page.locator(`.dock[data-step="${step}"]`).waitFor();

/** Starts the planned deletion, and waits at its first step until the whole run is known. */
async function start(page) {
  await click(page.locator(".dock"), "Next");
  await page.locator('.dock[data-step="1"][data-complete="true"]').waitFor();
}

test("the outcome opens the policies side by side, and follows the chosen one", async (t) => {
  const page = await openDeletion(browser, t);
  await hasOutcome(page, DEFAULT_OUTCOME);
  assert.equal(await page.getByRole("button", { name: /findings?$/ }).count(), 0);
  const forecast = await openTab(page, "Outcome");
  await shows(forecast, '[aria-checked="true"]', /Background.*4 deleted.*target gone at 0 s/);
  await shows(forecast, "[role=radio]", /Foreground.*4 deleted.*target gone at 30/);
  await assertAccessible(page);
  await choose(forecast, /^Orphan/);
  await hasOutcome(page, "1 deleted, 2 lose an owner");
  await choose(forecast, /^Background/);

  await click(await openDetails(page, "api"), "Add to the deletion");
  await hasOutcome(page, "17 deleted, 1 will be stuck");

  await click(forecast, "Do not delete Deployment shop/api");
  await hasOutcome(page, DEFAULT_OUTCOME);
  await setVersion(page, "1.32");
  await hasOutcome(page, DEFAULT_OUTCOME);

  await chooseMore(page, "Present");
  await page.locator(".outcome-button").waitFor({ state: "hidden" });
  await start(page);
  await seekEnd(page);
  await page.locator(".outcome-button").waitFor();
});

test("the object list is searched, filtered and used by keyboard", async (t) => {
  const page = await openDeletion(browser, t, { colorScheme: "dark" });
  await hasOutcome(page, DEFAULT_OUTCOME);
  await page.keyboard.press("/");
  await eventuallyEqual(async () => (await names(page)).slice(-3), ["token", "default", "shop"]);
  await shows(page, ".object-row", /ConfigMap shared.*loses an owner/);
  await assertAccessible(page);
  const field = page.getByRole("combobox", { name: /^Search objects/ });
  for (const [query, expected] of [
    ["web-1", ["web-1", "web-1-a", "web-1-b"]],
    ["deploy/api", ["api"]],
    ["kind:cm kind:secret", ["shared", "token"]],
    ["ns:other", []],
    ["kind:pod fate:deleted", ["web-1-a", "web-1-b"]],
  ]) {
    await field.fill(query);
    await eventuallyEqual(() => names(page), expected);
  }
  await shows(page, ".side-panel [role=status]", "2 matches");
  await field.press("ArrowDown");
  await field.press("Enter");
  await page.getByRole("heading", { name: "Pod shop/web-1-b" }).waitFor();
  await shows(page, ".object-forecast", "Will be deleted.");
  await assertAccessible(page);
  await page.keyboard.press("Escape");
  await page.locator(".side-panel").waitFor({ state: "detached" });
});

test("details edit the initial state, and reject invalid values", async (t) => {
  const page = await openDeletion(browser, t);
  const details = await openDetails(page, "shared");
  await click(details, "Remove the reference to Deployment api");
  await hasOutcome(page, "5 deleted");
  await details.getByLabel("blockOwnerDeletion").click();
  await eventuallyEqual(() => details.getByLabel("blockOwnerDeletion").isChecked(), true);
  const finalizer = details.getByLabel("Add a finalizer");
  await finalizer.fill("not a name");
  await finalizer.press("Enter");
  await shows(details, ".text-field [role=alert]", "Invalid value");
  await finalizer.fill("example.com/keep");
  await finalizer.press("Enter");
  await hasOutcome(page, "4 deleted, 1 will be stuck");
  await details.getByLabel("Add an owner").fill("token");
  await click(details, "Secret shop/token");
  await hasOutcome(page, DEFAULT_OUTCOME);
  await details.getByText("Enter a reference manually").click();
  for (const [field, value] of Object.entries({ apiVersion: "v1", kind: "Secret", name: "gone", uid: "x" })) {
    await details.getByLabel(field, { exact: true }).fill(value);
  }
  await click(details, "Add reference");
  await shows(details, ".references li", /Secret gone.*dangling/);

  await choose(details, "Metadata");
  await details.getByLabel("Labels").fill("tier");
  await details.getByLabel("Labels").blur();
  await shows(details, ".text-field [role=alert]", "key=value");
  await details.getByLabel("Labels").fill("tier=web");
  await details.getByLabel("Labels").blur();
  await details.getByLabel("Name", { exact: true }).fill("settings");
  await page.keyboard.press("Enter");
  await page.getByRole("heading", { name: "ConfigMap shop/settings" }).waitFor();
  await assertAccessible(page);
  await choose(details, "YAML");
  await shows(details, "pre", /example\.com\/keep.*tier: web.*name: settings/s);
});

test("during the run, details show the current state and history, and make requests", async (t) => {
  const page = await openDeletion(browser, t, { viewport: { width: 390, height: 844 } });
  await hasOutcome(page, DEFAULT_OUTCOME);
  await start(page);
  await seekEnd(page);
  const details = await openDetails(page, "web-1");
  await shows(details, ".object-status", "Now: deleted.");
  await choose(details, "History");
  await details.locator(".object-history button").first().click();
  await details.locator(".object-history .ahead").first().waitFor();
  await assertAccessible(page);
  await click(await openDetails(page, "token"), "Delete (Background)");
  await shows(details, ".object-status", "blocked by a finalizer");
  await hasOutcome(page, "4 deleted, 1 loses an owner, 1 stuck");
  await page.getByRole("button", { name: /^Undo/ }).click();
  await hasOutcome(page, DEFAULT_OUTCOME);
});

test("a step opens into its queue operations and API calls, each of which moves the picture", async (t) => {
  const page = await openDeletion(browser, t);
  await hasOutcome(page, DEFAULT_OUTCOME);
  const steps = await openTab(page, "Steps");
  await steps
    .getByRole("button", { name: /^A worker deletes rs\/web-1 ReplicaSet web-1 has a dangling reference/ })
    .click();
  await shows(steps, ".operations li", "Take rs/web-1 from attemptToDelete");
  await shows(steps, ".operations li", /DELETE rs\/web-1.*200/);
  await expectBox(page, "ReplicaSet shop/web-1", /, deleted/);
  await assertAccessible(page);
  await steps.getByRole("button", { name: /^GET rs\/web-1/ }).click();
  await shows(page, ".dock-caption", /GET .*web-1.*200/);
  await expectBox(page, "ReplicaSet shop/web-1", /web-1$/);
  await page.keyboard.press("ArrowDown");
  await page.keyboard.press("Enter");
  await shows(steps, "[aria-current]", "DELETE rs/web-1");
  await steps.getByRole("button", { name: /^GET rs\/web-1/ }).click();
  await page.reload();
  await shows(steps, "[aria-current]", "GET rs/web-1");
});

test("a queue is read in full, with the reason for each item", async (t) => {
  const page = await openDeletion(browser, t);
  await openScenario(page, "workers");
  await (await openTab(page, "Steps"))
    .getByRole("button", { name: /other objects are queued/ })
    .first()
    .click();
  await page.locator('[data-control="queue:attemptToDelete"]').click();
  await shows(page, ".queue-items li", "Its owner is gone");
  assert.ok((await page.locator(".queue-items li").count()) > 5);
  await page.locator(".panel-body:focus").press("End");
  await shows(page, ".queue-items li", "key-8");
  await assertAccessible(page);
});

test("Settings changes the size and order of steps", async (t) => {
  const page = await openDeletion(browser, t);
  await hasOutcome(page, DEFAULT_OUTCOME);
  await start(page);
  const settings = await openTab(page, "Settings");
  await settings.getByLabel("All steps").check();
  await click(page.locator(".dock"), "Next");
  await shows(page, ".dock-caption", "receives a watch event");
  await settings.getByText("Step order", { exact: true }).click();
  await choose(settings, "Manual");
  const step = Number(await page.locator(".dock").getAttribute("data-step"));
  await assertAccessible(page);
  await (await openTab(page, "Steps")).getByRole("button", { name: /You restart the controllers/ }).click();
  await atStep(page, step + 1);
  await choose(await openTab(page, "Settings"), "Random");
  await seekEnd(page);
  await shows(await openDetails(page, "web-1-a"), ".object-status", "Now: deleted.");
});

test("the collector's metrics are shown, and its graph is saved and compared", async (t) => {
  const page = await openDeletion(browser, t);
  const settings = await openTab(page, "Settings");
  await settings.locator(".collector-tools > summary").click();
  await shows(settings, "tbody th", "attempt_to_delete");
  await shows(settings, "dl", /\d+ nodes, 0 of them virtual/);
  await assertAccessible(page);
  const download = page.waitForEvent("download");
  await click(settings, "Save as DOT (corrected edges)");
  const graph = await readFile(await (await download).path(), "utf8");
  assert.match(graph, /^strict digraph full \{/);
  const compare = (name, text) =>
    settings.getByLabel("Compare with").setInputFiles({ name, mimeType: "text/plain", buffer: Buffer.from(text) });
  const difference = settings.getByText(/is owned by .* only in the simulated graph/);
  await compare("other.dot", graph.replace(/.*->.*\n/, ""));
  await difference.waitFor();
  await compare("same.dot", graph);
  await difference.waitFor({ state: "detached" });
});

test("a long list renders only nearby rows, and a cancelled forecast can be resumed", async (t) => {
  const page = await openDeletion(browser, t);
  const item = (name, ownerReferences) => ({
    apiVersion: "v1",
    kind: "ConfigMap",
    metadata: { name, namespace: "n", uid: name, ownerReferences },
  });
  const owner = [{ apiVersion: "v1", kind: "ConfigMap", name: "top", uid: "top" }];
  const items = [item("top"), ...Array.from({ length: 12_000 }, (_, index) => item(`child-${index}`, owner))];
  await dropFiles(page, { "many.json": JSON.stringify({ kind: "List", apiVersion: "v1", items }) });
  await isOpen(page, "many.json");
  await openObjects(page);
  await page.getByRole("listbox").evaluate((list) => list.scrollTo(0, list.scrollHeight));
  await eventuallyEqual(async () => (await names(page)).includes("child-11999"), true);
  assert.ok((await names(page)).length < 100);
  // The page cancels, because a fast machine finishes before the driver could click.
  await page.evaluate(() => {
    new MutationObserver((_, observer) => {
      if (/Forecasting/.test(document.querySelector(".busy").textContent)) {
        observer.disconnect();
        document.querySelector(".busy button").click();
      }
    }).observe(document.body, { childList: true, subtree: true, characterData: true });
  });
  const forecast = await previewDeletion(page, "top");
  await forecast.getByRole("radio", { name: /Background.*Cancelled/ }).click();
  await hasOutcome(page, "12,001 deleted");
});

test("a new target gets its own picture, and Summary leads back", async (t) => {
  const page = await openDeletion(browser, t);
  await openFixture(page, "dumps/full-cluster/everything.json.gz");
  const boxes = page.locator(".deletion-lens [data-subject]");
  const summary = page.getByRole("button", { name: "Summary", exact: true });
  await page.locator(".cluster-summary").waitFor();
  assert.equal(await summary.count(), 0);
  await previewDeletion(page, "kind:ns db");
  await eventuallyEqual(async () => (await boxes.count()) > 40, true);
  await previewDeletion(page, "sts/redis");
  await eventuallyEqual(() => boxes.count(), 8);
  await previewDeletion(page, "crd caches");
  await eventuallyEqual(() => boxes.count(), 13);
  await page.keyboard.press("Escape");
  await assertAccessible(page);
  await summary.click();
  await page.locator(".cluster-summary").waitFor();
  await summary.waitFor({ state: "detached" });
});
