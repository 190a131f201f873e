// Forecasts of dumps with all controllers: the summary, created objects, the controller selection and the version.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { basename } from "node:path";
import { after, test } from "node:test";
import { gunzipSync } from "node:zlib";
import { appState, idle, openFile } from "../compat/helpers/app-state.mjs";
import { copied, openApp } from "./helpers/app.mjs";
import { assertAccessible } from "./helpers/axe.mjs";
import { startBrowser } from "./helpers/browser.mjs";
import { eventuallyEqual } from "./helpers/eventually.mjs";

const browser = await startBrowser(after);
const OPTIONS = { viewport: { width: 1280, height: 720 }, permissions: ["clipboard-read", "clipboard-write"] };

const shows = (page, selector, hasText) => page.locator(selector, { hasText }).first().waitFor();
const choose = (page, name) => page.getByRole("radio", { name }).click();

async function open(page, path) {
  const bytes = readFileSync(new URL(`../${path}`, import.meta.url));
  const name = basename(path, ".gz");
  await openFile(page, { name, mimeType: "text/plain", buffer: path.endsWith(".gz") ? gunzipSync(bytes) : bytes });
  await shows(page, ".source b", name);
  await choose(page, /^Background/);
}

async function ask(page, query) {
  const field = page.getByRole("combobox", { name: /^Find an object/ });
  await field.fill(query);
  await page.locator("#find-list [role=option]").first().waitFor();
  await field.press("Enter");
  await page.getByRole("button", { name: "Preview deletion" }).click();
  await page.locator(".impact-totals").waitFor();
}

test("data loss comes first, and a link keeps the controller selection", async (t) => {
  const page = await openApp(browser, t, OPTIONS);
  await open(page, "dumps/full-cluster/everything.json.gz");
  await ask(page, "kind:statefulset redis");
  await shows(page, ".data-loss .impact-totals p:first-child", /Volumes destroyed 2.*db\/.*redis-0/);
  await choose(page, "List");
  await shows(page, ".verdicts tbody tr:first-child", "Reclaim policy Delete destroys the data");
  await page.locator(".version-button").click();
  await page.locator(".controller-picker summary").click();
  await assertAccessible(page);
  await page.getByLabel("pvc-protection").uncheck();
  await shows(page, ".impact", /Volumes destroyed 0.*Objects stuck 2/);
  await page.locator(".share-button").click();
  await page.getByRole("button", { name: /Copy.*link/i }).click();
  const { hash } = new URL(await copied(page, /#v3\//));
  const other = await openApp(browser, t, { ...OPTIONS, hash });
  await shows(other, ".impact", /Volumes destroyed 0.*Objects stuck 2/);
});

test("created objects appear in the answer and in playback, and leave with it", async (t) => {
  const page = await openApp(browser, t, OPTIONS);
  await idle(page);
  await ask(page, "kind:replicaset web-58c44d967");
  await choose(page, /^Orphan/);
  await choose(page, "List");
  await shows(page, ".verdicts tr", /created.*ReplicaSet.*web-58c44d967/);
  await shows(page, ".verdicts tr", /changed.*Pod/);
  await choose(page, /^Background/);
  await eventuallyEqual(() => page.locator(".verdicts .mark.created").count(), 4);
  await page.getByRole("button", { name: "Advanced" }).click();
  for (const leave of ["Replay", "Exit playback"]) {
    await page.locator("button.watch").click();
    await page.getByRole("button", { name: "Pause" }).click();
    await page.keyboard.press("Home");
    await page.locator('.objects [data-live="later"]').first().click();
    await shows(page, ".inspector", "This object is created during playback.");
    await shows(page, ".happened", /creates/);
    await page.locator(".inspector .title button").click();
    await page.locator(".happened button").last().click();
    await page.getByRole("button", { name: leave }).click();
    await page.locator(".inspector .nothing").waitFor();
  }
  assert.equal(await page.locator('.objects [data-live="later"]').count(), 0);
});

test("the summary shows the second stage, warnings and assumptions", async (t) => {
  const page = await openApp(browser, t, OPTIONS);
  await open(page, "forecasts/71-applicationset-takes-the-workloads.yaml");
  await ask(page, "kind:applicationset stores");
  await shows(page, ".impact-finalized", "north/till");
  await page.getByRole("button", { name: "Show all 5" }).click();
  await eventuallyEqual(() => page.locator(".if-finalized .mark.deleted").count(), 5);

  await open(page, "forecasts/72-forecast-stops-at-a-working-finalizer.yaml");
  await ask(page, "kind:provider provider-queue");
  await shows(page, ".impact-warnings", "provider-queue-3fa9");
  await assertAccessible(page);

  await open(page, "forecasts/85-namespace-object-not-in-the-dump.yaml");
  await ask(page, "kind:namespace shop");
  await eventuallyEqual(async () => (await appState(page)).counts["background deleted"], 5);
  await page.getByRole("button", { name: /^Assumptions/ }).click();
  await shows(page, ".impact-assumptions", "Namespace shop");
});

test("an inferred version is labelled until another is chosen", async (t) => {
  const page = await openApp(browser, t, OPTIONS);
  await open(page, "dumps/version-1.31.yaml");
  await shows(page, ".version-button", /1\.31.*inferred/);
  await page.locator(".version-button").click();
  await shows(page, ".sheet.version", "newest kubelet version");
  await choose(page, "1.33");
  await shows(page, ".version-button", /1\.33$/);
});
