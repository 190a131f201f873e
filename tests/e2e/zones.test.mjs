// Drawings, manifests and the first sample run on zones, and a workload is changed from its lane.
import assert from "node:assert/strict";
import { after, test } from "node:test";
import { assertAccessible } from "./helpers/axe.mjs";
import { startBrowser } from "./helpers/browser.mjs";
import { finish } from "./helpers/deletion-stage.mjs";
import { makeFigure } from "./helpers/editor.mjs";
import { eventuallyEqual } from "./helpers/eventually.mjs";
import { button, outcomeIs } from "./helpers/nodes.mjs";
import { openDeletion, openTab } from "./helpers/panel.mjs";
import { objectCount, openFiles, openPasted } from "./helpers/shell.mjs";

const browser = await startBrowser(after);

const CART = `
apiVersion: apps/v1
kind: Deployment
metadata: { name: cart }
spec:
  selector: { matchLabels: { app: cart } }
  template:
    metadata: { labels: { app: cart } }
    spec: { containers: [{ name: cart, image: "cart:1" }] }
`;

async function show(page, name) {
  await page.locator(`.lenses a[href="#/${name}"]`).click();
  return page.locator(`.${name}-lens`);
}

test("Next performs the suggestion of each lens in the first sample", async (t) => {
  const page = await openDeletion(browser, t);
  for (const [name, suggestion, result] of [
    ["nodes", "Press Next to fail zone-a", '[data-control="recover:0"]'],
    ["expectations", "scale web to 5 replicas", '[data-key="1:stored-count"][aria-label$="3 too many"]'],
    ["hash", "Press Next to set the image", '.hash-answer:has-text("replaces web-1")'],
  ]) {
    const lens = await show(page, name);
    await lens.getByText(suggestion).waitFor();
    await button(lens, "Next").click();
    await lens.locator(result).waitFor();
    await lens.getByText(suggestion).waitFor({ state: "detached" });
    await page.keyboard.press("Control+z");
  }
});

test("one button gives a file zones, whose size and volumes can be changed", async (t) => {
  const page = await openDeletion(browser, t);
  const objects = [{ apiVersion: "v1", kind: "Pod", metadata: { name: "alone", namespace: "default" } }];
  await openPasted(page, JSON.stringify({ kubeloupe: "v2", objects }));
  await eventuallyEqual(() => objectCount(page), 1);
  const lens = await show(page, "nodes");
  await button(lens, "Add three zones").click();
  await lens.getByText("Each node has 4 CPUs and 16Gi").waitFor();
  await lens.locator('[data-control="zone:0"]').press("Enter");
  await lens.getByRole("menuitem", { name: "CPUs per node… 4" }).click();
  await lens.getByLabel("CPUs per node").fill("8");
  await page.keyboard.press("Enter");
  await lens.locator(".dock-caption", { hasText: /^Press Next/ }).waitFor();
  await (await openTab(page, "Settings")).getByLabel("Volumes belong to one zone").click();
  await lens.getByRole("checkbox", { name: "Volumes belong to one zone", checked: false }).waitFor();
  await lens.getByRole("button", { name: /^Undo/ }).click();
  await lens.getByRole("checkbox", { name: "Volumes belong to one zone", checked: true }).waitFor();
  assert.equal(await objectCount(page), 1);
});

test("manifests open with the table, whose rows are watched and patched by keyboard", async (t) => {
  const page = await openDeletion(browser, t);
  await openPasted(page, CART);
  await eventuallyEqual(() => objectCount(page), 3);
  const lens = await show(page, "nodes");
  const row = lens.getByRole("row", { name: /^cart/ });
  await row.getByText("Down for about 6 minutes").waitFor();
  await row.getByRole("button", { name: /^Watch .* fails$/ }).press("Enter");
  await outcomeIs(lens, "1 workload down");
  await page.keyboard.press("Enter");
  await row.getByRole("button", { name: /^Watch .* upgraded$/ }).press("Enter");
  await lens.locator(".dock-caption", { hasText: /^You create Node zone-a-01v2/ }).waitFor();
  await page.keyboard.press("Enter");
  await row.getByRole("button", { name: /^Down while its Pod restarts/ }).press("Enter");
  await button(lens, "Try it here").dblclick();
  await row.getByText("Its budget keeps one Pod ready.").waitFor();
  await assertAccessible(page);
  await lens.getByRole("button", { name: /^Undo/ }).click();
  await row.getByText("Down while its Pod restarts").waitFor();
});

test("a manifest's workload is repaired from its lane, and meets the same failure", async (t) => {
  const page = await openDeletion(browser, t);
  await openPasted(page, CART);
  await eventuallyEqual(() => objectCount(page), 3);
  const lens = await show(page, "nodes");
  await button(lens, "Show the nodes").click();
  await lens.locator('[data-control="fail:0"]').click();
  await outcomeIs(lens, "1 workload down");
  const result = (await openTab(page, "Outcome")).locator(".workload-results li");
  await result.getByText(/^Was down for/).waitFor();
  assert.match(await result.getByRole("link").getAttribute("href"), /learn\/\w/);

  const choose = async (name) => {
    await lens.locator('[data-control^="workload:"]').click();
    await lens.locator(".menu-pod", { hasText: "Deployment cart" }).waitFor();
    await assertAccessible(page);
    await lens.getByRole("menuitem", { name }).click();
  };
  await choose("Replicas");
  await lens.getByLabel("Replicas").fill("3");
  await page.keyboard.press("Enter");
  await result.getByText(/^Stay\w+ up/).waitFor();

  await choose("Edit manifest");
  const editor = lens.getByRole("dialog");
  const text = await editor.getByRole("textbox").inputValue();
  await editor.getByRole("textbox").fill(`${text}[`);
  await button(editor, "Apply").click();
  await editor.getByRole("alert").waitFor();
  assert.equal(await editor.getByRole("textbox").inputValue(), `${text}[`);
  await assertAccessible(page);
  await editor.getByRole("textbox").fill(text.replace("replicas: 3", "replicas: 1"));
  await button(editor, "Apply").click();
  await editor.waitFor({ state: "detached" });
  await result.getByText(/^Was down for/).waitFor();
});

test("assumptions and skipped objects are shown, and outlast Start over and a reload", async (t) => {
  const page = await openDeletion(browser, t);
  const cart = CART.replace('"cart:1"', '"cart:1", envFrom: [{ secretRef: { name: login } }]');
  // A file of this size is streamed.
  const text = `${cart}---\napiVersion: v1\nkind: Secrte\nmetadata: { name: login }\n---\n#${"-".repeat(3e6)}`;
  await openFiles(page, { name: "shop.yaml", mimeType: "text/yaml", buffer: Buffer.from(text) });
  await eventuallyEqual(() => objectCount(page), 3);
  const lens = await show(page, "nodes");
  await button(lens, "Show the nodes").click();
  await lens.locator('[data-control="fail:0"]').click();
  await lens.getByText("1 assumption").click();
  await lens.getByLabel("Secret default/login exists. Deployment default/cart needs this.").click();
  await (await openTab(page, "Outcome")).getByText("Secret login is missing").first().waitFor();
  await assertAccessible(page);
  await button(lens, "Start over").click();
  await page.reload();
  await lens.getByText("Assumptions in use: 0 of 1").waitFor();
  await lens.locator("summary", { hasText: "cart starts with 0 of 1 Pods ready" }).click();
  await lens.locator("li", { hasText: "shop.yaml, line 12: Secrte login was skipped" }).waitFor();
});

test("a dump without Nodes says why it is a dump, and how to include them", async (t) => {
  const page = await openDeletion(browser, t);
  await openPasted(page, CART.replace("{ name: cart }", '{ name: cart, resourceVersion: "7" }'));
  await page.locator("summary", { hasText: "Deployment cart in pasted has metadata.resourceVersion" }).waitFor();
  await (await show(page, "nodes")).getByText("kubectl get all,nodes").waitFor();
});

test("Nodes offers to start over after the sample's deletion, and a figure keeps the zones", async (t) => {
  const page = await openDeletion(browser, t);
  const prompt = page.getByRole("textbox", { name: "Simulated kubectl command" });
  await prompt.fill("kubectl delete deploy web api -n shop");
  await prompt.press("Enter");
  await finish(page);
  const lens = await show(page, "nodes");
  await lens.getByText("Press Next to start over and fail zone-a").waitFor();
  await button(lens, "Next").click();
  await outcomeIs(lens, "2 workloads stayed up");
  await makeFigure(page);
  await page.locator(".picture text:visible", { hasText: "zone-c" }).first().waitFor();
});

test("the line below the lanes opens the results of all workloads", async (t) => {
  const page = await openDeletion(browser, t);
  await openPasted(page, CART);
  await eventuallyEqual(() => objectCount(page), 3);
  const lens = await show(page, "nodes");
  await button(lens, "Show the nodes").click();
  await lens.locator('[data-control="fail:2"]').click();
  await lens.locator('[data-control="workloads"]').click();
  await lens.locator(".workload-results li", { hasText: "Spared by luck" }).waitFor();
});
