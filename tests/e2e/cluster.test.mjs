// Reading a live cluster through a stand-in for `kubectl proxy`.
import assert from "node:assert/strict";
import { after, test } from "node:test";
import { assertAccessible } from "./helpers/axe.mjs";
import { startBrowser } from "./helpers/browser.mjs";
import { startCluster } from "./helpers/cluster.mjs";
import { exported, makeFigure } from "./helpers/editor.mjs";
import { eventuallyEqual } from "./helpers/eventually.mjs";
import { importNotes, isOpen, openDeletion, openTab, previewDeletion, shows } from "./helpers/panel.mjs";
import { VARIATION } from "./helpers/sample.mjs";
import { chooseSource, objectCount, version } from "./helpers/shell.mjs";

const browser = await startBrowser(after);
const SHOP = { dump: "shop-cluster/everything.json" };

const readButton = (page) => page.getByRole("button", { name: "Read this cluster" });

async function read(page, host) {
  await readButton(page).click();
  await isOpen(page, host);
}

/** Deleting the Deployment removes as many objects as in the whole dump. */
async function assertSameForecast(page) {
  await previewDeletion(page, "kind:deployment ns:shop web");
  await shows(page, ".outcome-button", "6 deleted");
}

test("a cluster is read only on request, page by page, and as metadata only", async (t) => {
  const cluster = await startCluster(t, { ...SHOP, page: 5 });
  const page = await openDeletion(browser, t, { url: cluster.url, hash: "" });
  await page.getByText("This page appears to be served by kubectl proxy.").waitFor();
  assert.deepEqual(cluster.requests, [], "no request is sent before the button is pressed");
  await assertAccessible(page);
  await page.getByLabel("Read metadata only").check();
  await read(page, cluster.host);
  assert.equal(await objectCount(page), 139);
  assert.equal(await version(page), "1.37");
  assert.ok(cluster.requests.every(({ method }) => method === "GET"));
  const lists = cluster.requests.filter(({ url }) => url.includes("limit="));
  assert.ok(lists.length > 40, `${lists.length} pages`);
  assert.ok(lists.every(({ accept }) => accept === "application/json;as=PartialObjectMetadataList;g=meta.k8s.io;v=v1"));
  assert.match(await importNotes(page), /metadata of 17 pods was read/);
  await assertSameForecast(page);
  await makeFigure(page);
  assert.ok(!(await exported(page)).includes(cluster.host), "a figure does not name the cluster");
  await page.getByRole("button", { name: "Export" }).click();
  await page.getByText("A link cannot hold data from a live cluster.").waitFor();
  assert.doesNotMatch(await page.evaluate(() => JSON.stringify(localStorage)), /shop/);
});

test("by default the kinds that controllers inspect are read whole", VARIATION, async (t) => {
  const cluster = await startCluster(t, SHOP);
  const page = await openDeletion(browser, t, { url: cluster.url });
  await read(page, cluster.host);
  const whole = cluster.requests.filter(({ url, accept }) => url.includes("limit=") && accept === "application/json");
  const isWhole = (resource) => whole.some(({ url }) => url.includes(`/${resource}?`));
  const needed = ["namespaces", "nodes", "pods", "leases", "replicasets", "persistentvolumeclaims", "databases"];
  assert.deepEqual([...needed, "secrets", "configmaps"].filter(isWhole), needed);
});

test("legacy discovery, a path prefix, an expired page and forbidden resources are handled", VARIATION, async (t) => {
  const cluster = await startCluster(t, {
    ...SHOP,
    prefix: "/loupe/",
    base: "/k8s/clusters/c-1",
    page: 5,
    aggregated: false,
    meddle: (url, count) => {
      if (url.includes("/secrets?")) {
        return { status: 403, body: { kind: "Status", code: 403 } };
      }
      if (url.endsWith("/apis/policy/v1")) {
        return { status: 503, body: "service unavailable" };
      }
      if (url.includes("/jobs?")) {
        return { status: 500, body: "" };
      }
      if (url.includes("/configmaps?") && url.includes("continue=from-5") && count === 1) {
        return { status: 410, body: { kind: "Status", code: 410, reason: "Expired" } };
      }
      if (/\/nodes\?|\/version$|\/apis$/.test(url) && count === 1) {
        return { status: 429, body: "", headers: { "Retry-After": "0" } };
      }
      return undefined;
    },
  });
  const page = await openDeletion(browser, t, { url: cluster.url, expected: /status of (403|410|429|500|503)/ });
  await chooseSource(page, "Read a live cluster");
  await page.getByLabel("API path prefix").fill("k8s/clusters/c-1/");
  await read(page, cluster.host);
  // 2 secrets, 3 jobs and 1 disruption budget are missing.
  assert.equal(await objectCount(page), 133);
  const notes = await importNotes(page);
  for (const note of [
    /Could not list secrets: .*403/,
    /Could not list jobs\.batch: .*500/,
    /Could not list policy\/v1: .*503/,
  ]) {
    assert.match(notes, note);
  }
  const first = cluster.requests.filter(({ url }) => url.endsWith("/api/v1/configmaps?limit=500"));
  assert.equal(first.length, 2, "an expired page restarts the list");
  // The path prefix is remembered.
  await chooseSource(page, "Read a live cluster");
  assert.equal(await page.getByLabel("API path prefix").inputValue(), "k8s/clusters/c-1/");
});

test("reading can be cancelled, and the open cluster stays", async (t) => {
  const cluster = await startCluster(t, {
    ...SHOP,
    meddle: (url) => (url.includes("/pods?") ? { hold: true } : undefined),
  });
  const page = await openDeletion(browser, t, { url: cluster.url });
  await readButton(page).click();
  await page.locator(".busy progress").waitFor();
  await shows(page, ".busy", /2\d of 30 resources/);
  await assertAccessible(page);
  await page.getByRole("button", { name: "Cancel" }).click();
  await page.locator('.busy[data-busy="false"]').waitFor({ state: "attached" });
  await eventuallyEqual(() => cluster.aborted, ["/api/v1/pods?limit=200"]);
  await isOpen(page, "web-app");
  assert.equal(await page.locator(".problem").count(), 0);
});

test("a path without an API is reported", async (t) => {
  const cluster = await startCluster(t, { ...SHOP, base: "/elsewhere" });
  const page = await openDeletion(browser, t, { url: cluster.url, expected: /status of 404/ });
  await readButton(page).click();
  await page.getByText("There is no Kubernetes API at this path").waitFor();
  await page.getByRole("button", { name: "Dismiss" }).click();
  await chooseSource(page, "Read a live cluster");
  await page.getByLabel("API path prefix").fill("https://other.example/");
  await readButton(page).click();
  await page.getByText("must be a plain path on this host").waitFor();
  assert.equal(cluster.requests.length, 1);
});

test("a user with access to one namespace reads only that one, with a note", async (t) => {
  const cluster = await startCluster(t, { ...SHOP, role: "shop" });
  const page = await openDeletion(browser, t, { url: cluster.url });
  await page.getByLabel("Namespace", { exact: true }).fill("Shop/..");
  await readButton(page).click();
  await page.getByText("Invalid namespace name").waitFor();
  assert.deepEqual(cluster.requests, []);
  await page.getByLabel("Namespace", { exact: true }).fill("shop");
  await assertAccessible(page);
  await read(page, cluster.host);
  const lists = cluster.requests.filter(({ url }) => url.includes("limit="));
  assert.ok(lists.length > 10, `${lists.length} lists`);
  assert.ok(
    lists.every(({ url }) => url.includes("/namespaces/shop/")),
    "no other namespace is listed",
  );
  const notes = await importNotes(page);
  assert.match(notes, /Only the namespace shop was read/);
  assert.doesNotMatch(notes, /Could not list .*403/);
  await assertSameForecast(page);
  await chooseSource(page, "Read a live cluster");
  assert.equal(await page.getByLabel("Namespace", { exact: true }).inputValue(), "shop");
});

test("reading one namespace does not report a Pod that a Node owns as garbage", VARIATION, async (t) => {
  const cluster = await startCluster(t, { dump: "../diagnosis/inputs/static-pod.json" });
  const page = await openDeletion(browser, t, { url: cluster.url });
  await page.getByLabel("Namespace", { exact: true }).fill("kube-system");
  await read(page, cluster.host);
  await openTab(page, "Outcome");
  await page.getByText(/No problems were found in .* Some objects could not be checked/).waitFor();
});
