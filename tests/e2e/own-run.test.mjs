// A user's own run keeps its private values, shows all its notes, and becomes a short figure.
import assert from "node:assert/strict";
import { after, test } from "node:test";
import { fileURLToPath } from "node:url";
import { inflateRawSync } from "node:zlib";
import { copied, openApp } from "./helpers/app.mjs";
import { startBrowser } from "./helpers/browser.mjs";
import { box, DESKTOP, finish } from "./helpers/deletion-stage.mjs";
import { button, exported, makeFigure } from "./helpers/editor.mjs";
import { shows } from "./helpers/panel.mjs";
import { VARIATION } from "./helpers/sample.mjs";
import { chooseSource, idle, next, openFiles, openPasted } from "./helpers/shell.mjs";

const browser = await startBrowser(after);

async function open(t, options) {
  const page = await openApp(browser, t, {
    ...DESKTOP,
    permissions: ["clipboard-read", "clipboard-write"],
    ...options,
  });
  await idle(page);
  return page;
}

async function kubectl(page, command) {
  const input = page.locator(".prompt :is(input, textarea):visible").first();
  await input.fill(`kubectl ${command}`);
  await input.press("Enter");
  await idle(page);
}

async function newShop(t) {
  const page = await open(t);
  await chooseSource(page, "New cluster");
  await idle(page);
  await kubectl(page, "create deployment shop --image=nginx --replicas=3");
  await finish(page);
  return page;
}

test("a typed environment value needs the same consent for storage and for links", async (t) => {
  const page = await newShop(t);
  await kubectl(page, "set env deployment/shop PASSWORD=hunter2");
  await shows(page, ".edit-status:visible", "Saved");
  const [warns, stored] = await page.evaluate(() => {
    const warns = !dispatchEvent(new Event("beforeunload", { cancelable: true }));
    dispatchEvent(new Event("pagehide"));
    return [warns, JSON.stringify([{ ...localStorage }, { ...sessionStorage }])];
  });
  assert.ok(!warns && stored.includes("PASSWORD") && !stored.includes("hunter2"));
  await button(page, "Without private values").click();
  await button(page, "Copy link without private values").click();
  const link = inflateRawSync(Buffer.from(new URL(await copied(page, /#v5/)).hash.slice(4), "base64url")).toString();
  assert.ok(link.includes("PASSWORD") && !link.includes("hunter2"));
  await page.getByLabel("Include private values").check();
  await page.reload();
  await shows(page, ".edit-status:visible", "Saved");
  assert.equal(await page.locator(".problem").count(), 0);
  await page.getByText("You change the variable PASSWORD of shop").first().waitFor();
  assert.doesNotMatch(await page.evaluate(() => JSON.stringify({ ...localStorage })), /hunter2/);
});

test("a link from the hash lens has the cluster too", VARIATION, async (t) => {
  const page = await newShop(t);
  await page.locator('a[href="#/hash"]').click();
  await shows(page, ".hash-answer", "default/shop");
  await button(page, "Share").click();
  await button(page, "Copy link").click();
  const other = await open(t, { hash: new URL(await copied(page, /#v5/)).hash });
  await shows(other, ".hash-answer", "default/shop");
  await other.locator('a[href="#/deletion"]').click();
  await box(other, "Deployment default/shop").waitFor();
});

test("one line counts and opens all notes", async (t) => {
  const page = await open(t);
  await openFiles(page, fileURLToPath(new URL("../reports/287-fourth-note-is-hidden.yaml", import.meta.url)));
  await page.locator(".input-notes summary", { hasText: "4 notes" }).click();
  await shows(page, ".input-notes li", "Deployment mail");
});

test("the collector stays in view while a long picture scrolls", async (t) => {
  const page = await open(t, { viewport: { width: 390, height: 844 } });
  const owner = { apiVersion: "v1", kind: "ConfigMap", name: "a", uid: "a" };
  const objects = [
    { apiVersion: "v1", kind: "ConfigMap", metadata: { name: "a", uid: "a" } },
    ...Array.from({ length: 24 }, (_, index) => ({
      apiVersion: "v1",
      kind: ["Secret", "ConfigMap", "ServiceAccount"][index % 3],
      metadata: { name: `a-rather-long-name-${index}`, ownerReferences: [owner] },
    })),
  ];
  await openPasted(page, objects.map((object) => JSON.stringify(object)).join("\n---\n"));
  await box(page, "ConfigMap default/a").waitFor();
  await kubectl(page, "delete configmap a");
  await next(page);
  const [panel, dock] = await Promise.all(
    ['[data-key="collector"]', ".dock"].map((part) => page.locator(`.deletion-lens ${part}`).boundingBox()),
  );
  assert.ok(panel.y > 0 && panel.y + panel.height <= dock.y, JSON.stringify([panel, dock]));
});

test("each action becomes a step of a short figure", async (t) => {
  const page = await newShop(t);
  await page.locator('a[href="#/nodes"]').click();
  await page
    .getByRole("button", { name: /^Fail zone/ })
    .first()
    .click();
  await idle(page);
  await next(page);
  await next(page);
  await page
    .getByRole("button", { name: /^Recover/ })
    .first()
    .click();
  await idle(page);
  await makeFigure(page);
  const source = String(await exported(page));
  assert.match(
    source,
    /kubectl create deployment shop --image=nginx --replicas=3\n.*fail: zone-a\n.*recover: zone-a\n/s,
  );
  assert.ok(source.split("\n").length <= 22, source);
});

test("a figure has a typed environment value only with consent", async (t) => {
  const page = await newShop(t);
  await kubectl(page, "set env deployment/shop PASSWORD=hunter2");
  await finish(page);
  await makeFigure(page);
  await shows(page, ".input-notes:visible li", "instead of your private values");
  assert.doesNotMatch(await exported(page), /hunter2/);
  await page.goBack();
  await button(page, "Share").click();
  await page.getByLabel("Include private values").check();
  await button(page, "Make a figure").click();
  await shows(page, ".editor-status", "Saved in this tab");
  assert.match(await exported(page), /kubectl set env deployment\/shop PASSWORD=hunter2/);
});

test("a figure keeps the fields that decide a rollout, and the container that was changed", VARIATION, async (t) => {
  for (const [field, command, expected] of [
    ["strategy: { type: Recreate }", "rollout restart deploy/pay", /pay replicas=2 spec.strategy.type=Recreate/],
    ["minReadySeconds: 20", "rollout restart deploy/pay", /pay replicas=2 spec.minReadySeconds=20/],
    ["", "set image deploy/pay proxy=envoy:2", /pay:1.*set image deploy\/pay proxy=envoy:2/s],
  ]) {
    const page = await open(t);
    await openPasted(
      page,
      `apiVersion: apps/v1
kind: Deployment
metadata: { name: pay }
spec:
  replicas: 2
  ${field}
  selector: { matchLabels: { app: pay } }
  template:
    metadata: { labels: { app: pay } }
    spec: { containers: [{ name: pay, image: "pay:1" }, { name: proxy, image: "envoy:1" }] }`,
    );
    await box(page, "Deployment default/pay").waitFor();
    await kubectl(page, command);
    await finish(page);
    if (!field) await shows(page, ".deletion-lens .picture", "envoy:2");
    await makeFigure(page);
    if (field.includes("Recreate")) await shows(page, ".input-notes:visible li", "generated names can differ");
    assert.match(await exported(page), expected);
  }
});

test("a figure of a delayed watch says that it has only one of the two runs", async (t) => {
  const page = await open(t, { hash: "#/expectations" });
  await makeFigure(page);
  await shows(page, ".input-notes:visible li", "only the run with expectations");
});
