// Forecasts of dumps with all controllers: the summary, data loss, created objects, controllers and the version.
import { after, test } from "node:test";
import { copied } from "./helpers/app.mjs";
import { assertAccessible } from "./helpers/axe.mjs";
import { startBrowser } from "./helpers/browser.mjs";
import { eventuallyEqual } from "./helpers/eventually.mjs";
import { openFixture } from "./helpers/fixture.mjs";
import { isOpen, openDeletion, openDetails, openObjects, previewDeletion, shows } from "./helpers/panel.mjs";
import { chooseSource, setVersion, version } from "./helpers/shell.mjs";

const browser = await startBrowser(after);

test("an upload suggests deletions, data loss stays visible, and a link keeps the controllers", async (t) => {
  const page = await openDeletion(browser, t);
  await openFixture(page, "dumps/full-cluster/everything.json.gz");
  const summary = page.getByRole("region", { name: "Cluster summary" });
  await shows(summary, "h3", /377 objects in \d+ namespaces/);
  await shows(summary, ".suggestions button", /Namespace\s*db.*volume claims/);
  await assertAccessible(page);
  await summary.getByRole("button", { name: /^Namespace/ }).click();
  await shows(page, ".data-loss", /Volumes destroyed 4 \((db\/[\w-]+(, |\))){4}/);
  await page.locator('[data-subject="Pod db/redis-0"]').waitFor();
  await previewDeletion(page, "kind:statefulset redis");
  await shows(page, ".data-loss", /Volumes destroyed 2.*db\/.*redis-0/);
  await page.getByRole("button", { name: "List the affected objects" }).click();
  await shows(page, ".object-row:first-child", "Reclaim policy Delete destroys the data");
  await assertAccessible(page);

  const inUse = await previewDeletion(page, "kind:configmap web-config");
  await shows(page, ".data-loss", "Stops working 1 (Deployment store/web)");
  await shows(inUse, ".forecast-verdict", /^Harmful /);
  await shows(inUse, ".outages", /still refers to ConfigMap store\/web-config/);
  await assertAccessible(page);
  await previewDeletion(page, "kind:node worker-2");
  await shows(page, ".forecast", "Not simulated: pods and files that go with a Node");
  await previewDeletion(page, "kind:deployment thumbnails");
  await shows(page, ".outcome-button .harm-verdict", "No harm found");
  await previewDeletion(page, "kind:statefulset redis");

  await chooseSource(page, "Kubernetes version");
  await page.locator(".controller-picker summary").click();
  await page.getByRole("checkbox", { name: "pvc-protection" }).uncheck();
  await shows(page, ".outcome-button", "2 will be stuck");
  await page.locator(".sheet").getByRole("button", { name: "Close" }).click();
  await page.getByRole("button", { name: "Share", exact: true }).click();
  await page.getByRole("button", { name: /Copy.*link/i }).click();
  const { hash } = new URL(await copied(page, /#v5\//));
  await shows(await openDeletion(browser, t, { hash }), ".outcome-button", "2 will be stuck");
});

test("objects that controllers create are counted, and are listed during the run", async (t) => {
  const page = await openDeletion(browser, t);
  await chooseSource(page, "shop-cluster");
  await isOpen(page, "shop-cluster");
  const forecast = await previewDeletion(page, "kind:replicaset web-58c44d967");
  await shows(forecast, "[role=radio]", /Orphan.*1 created.*changed/);
  await forecast.getByRole("radio", { name: /^Background.*4 created/ }).click();
  await page.locator(".dock").getByRole("button", { name: "Next" }).click();
  await (await openObjects(page)).getByRole("combobox").fill("web-58c44d967");
  await eventuallyEqual(() => page.locator('.object-row[data-live="later"]').count(), 4);
  await page.locator('.object-row[data-live="later"]').first().click();
  await shows(page, ".object-forecast", "This object is created during the run.");
  await page.getByRole("radio", { name: "History" }).click();
  await shows(page, ".object-history", "creates");

  // Another deletion ends the run, and the created objects leave with it.
  await page.locator(".dock").getByRole("slider").fill("0");
  await previewDeletion(page, "kind:deployment ns:shop web");
  await (await openObjects(page)).getByRole("combobox").fill("");
  await shows(page, ".side-panel [role=status]", "139 objects");
});

test("the forecast shows what follows finalizers, its warnings and its assumptions", async (t) => {
  const page = await openDeletion(browser, t);
  await openFixture(page, "forecasts/71-applicationset-takes-the-workloads.yaml");
  await previewDeletion(page, "kind:applicationset stores");
  await shows(page, ".if-finalized", "north/till");
  await eventuallyEqual(() => page.locator(".if-finalized .mark.deleted").count(), 5);
  await shows(await openDetails(page, "north/till"), ".object-forecast", /Once operators.*Will be deleted/);

  await openFixture(page, "forecasts/72-forecast-stops-at-a-working-finalizer.yaml");
  await previewDeletion(page, "kind:provider provider-queue");
  await shows(page, ".forecast .warnings", "provider-queue-3fa9");
  await assertAccessible(page);

  await openFixture(page, "forecasts/85-namespace-object-not-in-the-dump.yaml");
  const forecast = await previewDeletion(page, "kind:namespace shop");
  await shows(page, ".outcome-button", "5 deleted");
  await shows(forecast, ".bullets", "Namespace shop");

  await openFixture(page, "dumps/version-1.31.yaml");
  await eventuallyEqual(() => version(page), "1.31");
  await chooseSource(page, "Kubernetes version");
  await shows(page, ".sheet", "newest kubelet version");
  await page.locator(".sheet").getByRole("button", { name: "Close" }).click();
  await setVersion(page, "1.33");
  await eventuallyEqual(() => version(page), "1.33");
});
