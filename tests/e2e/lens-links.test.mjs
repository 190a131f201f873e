// Links, reloads and scenario files in all four lenses.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, test } from "node:test";
import { deflateRawSync, inflateRawSync } from "node:zlib";
import { copied, openApp } from "./helpers/app.mjs";
import { assertAccessible } from "./helpers/axe.mjs";
import { startBrowser } from "./helpers/browser.mjs";
import { eventuallyEqual } from "./helpers/eventually.mjs";
import { openTab } from "./helpers/panel.mjs";
import { once } from "./helpers/sample.mjs";
import { dock, download, idle, next } from "./helpers/shell.mjs";

const browser = await startBrowser(after);
const SECRET = "hunter2";
const sample = (name) => readFileSync(new URL(`../../engine/samples/${name}`, import.meta.url), "utf8");
const SHOP = readFileSync(new URL("../../www/samples/shop.json", import.meta.url), "utf8");
const ROLLOUT = sample("lessons/rollout.yaml").replace(
  "image: nginx",
  `image: nginx, env: [{ name: PASSWORD, value: ${SECRET} }]`,
);
const encode = (content) => `#v3/${deflateRawSync(JSON.stringify(content)).toString("base64url")}`;
const decode = (hash) => inflateRawSync(Buffer.from(hash.slice(4), "base64url")).toString();
const button = (page, name) => page.getByRole("button", { name, exact: true });

async function open(t, hash) {
  const page = await openApp(browser, t, {
    hash,
    reducedMotion: "reduce",
    permissions: ["clipboard-read", "clipboard-write"],
  });
  await page.locator(".top[data-objects]").waitFor();
  return page;
}

/** The lens, its version, and its position and caption. */
const moment = (page) =>
  page.evaluate(() => {
    const find = (selector) => document.querySelector(`[data-main]:not([hidden]) ${selector}`);
    return {
      lens: document.querySelector(".lenses [aria-current]")?.hash,
      version: document.querySelector(".top")?.dataset.kubernetes,
      ...find(".dock")?.dataset,
      text: find(":is(.hash-answer, .picture)")?.textContent,
    };
  });

async function copyLink(page) {
  await page.evaluate(() => navigator.clipboard.writeText(""));
  await button(page, "Copy link").click();
  const { hash } = new URL(await copied(page, /#v5\//));
  await page.keyboard.press("Escape");
  return hash;
}

/** Checks that a link and a reload both show the current moment. Returns the link. */
async function assertRestored(t, page) {
  const expected = await moment(page);
  await button(page, "Share").click();
  const hash = await copyLink(page);
  const fresh = await open(t, hash);
  await eventuallyEqual(() => moment(fresh), expected);
  await page.reload();
  await eventuallyEqual(() => moment(page), expected);
  assert.equal(await page.locator(".problem").count(), 0);
  return hash;
}

/** Moves to the first key step. */
async function advance(page) {
  await idle(page);
  if ((await moment(page)).lens !== "#/deletion") await dock(page, '[data-complete="true"]').waitFor();
  await next(page);
}

async function drop(page, name, text, title = name) {
  await page.evaluate(
    ([name, text]) => {
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(new File([text], name));
      document.body.dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true }));
    },
    [name, text.replace(/^title: .*/m, `title: ${title}`)],
  );
  await page.locator(`.top[data-source*="${title}"]`).waitFor();
}

/** Reloads, and returns what the browser had stored before the app started again. */
async function reloadStorage(page) {
  await page.addInitScript(() => {
    globalThis.stored = JSON.stringify([{ ...sessionStorage }, { ...localStorage }]);
  });
  await page.reload();
  return page.evaluate(() => globalThis.stored);
}

for (const lens of ["deletion", "nodes", "expectations", "hash"]) {
  test(`${lens}: a short link and a reload show the same moment`, once("short link"), async (t) => {
    const page = await open(t, `#/${lens}`);
    if (lens === "hash") {
      await page.locator(".hash-workload select").selectOption({ label: "Deployment shop/web" });
      await (await openTab(page, "Settings")).getByRole("radio", { name: "Compare" }).click();
      await page.getByLabel("Compare with").selectOption({ label: "Deployment shop/web-1e9" });
      await page.locator(".hash-answer", { hasText: "no rollout" }).waitFor();
    } else {
      await advance(page);
    }
    const hash = await assertRestored(t, page);
    t.diagnostic(`${hash.length} characters`);
    // The link of the Deletion lens also has the request that was played.
    assert.ok(hash.length < (lens === "deletion" ? 340 : 170), decode(hash));
  });
}

test("a reload keeps the steps taken after a link was opened, and a new link wins", async (t) => {
  const link = (name) => encode({ script: [name, "en", 33], place: { cascade: "foreground", step: 0 } });
  const page = await open(t, link("foreground"));
  await advance(page);
  assert.equal((await moment(page)).version, "1.33");
  assert.ok((await assertRestored(t, page)).length < 170);
  await page.goto(new URL(`?again${link("finalizer")}`, page.url()).href);
  await page.locator('.top[data-source*="finalizer" i]').waitFor();
});

for (const [lens, control] of [
  ["nodes", "fail:0"],
  ["expectations", "0:more:0"],
]) {
  test(`${lens}: a link carries the open cluster without its pod templates`, once("templates"), async (t) => {
    const page = await open(t, `#/${lens}`);
    const dump = JSON.stringify(
      JSON.parse(SHOP, (key, value) => (key === "image" ? SECRET : key === "tolerationSeconds" ? 77 : value)),
    );
    await page.locator('a[href="#/deletion"]').click();
    await drop(page, "mine.json", dump);
    await page.locator(`a[href="#/${lens}"]`).click();
    await page.locator('.top[data-source*="mine.json"]').waitFor();
    if (lens === "nodes") await page.getByRole("button", { name: "Show the nodes" }).click();
    // An idle cluster has no key steps.
    await page.locator(`.${lens}-lens [data-control="${control}"]`).click();
    await page.locator(`.${lens}-lens .dock[data-complete="true"]`).waitFor();
    await advance(page);
    const content = decode(await assertRestored(t, page));
    assert.ok(content.includes("mine.json") && !content.includes(SECRET));
    assert.match(content, /"tolerationSeconds":77/);
    // The remaining parts of the templates would give wrong hashes.
    await page.locator('a[href="#/hash"]').click();
    await page.locator(".hash-lens:visible").waitFor();
    await page.locator(".hash-lens .empty-lens", { hasText: "were not kept" }).waitFor();
  });
}

for (const [lens, text] of [
  ["nodes", `${sample("lessons/outage.yaml")}# ${SECRET}\n`],
  ["expectations", ROLLOUT],
]) {
  test(`${lens}: a scenario file is played, and its private values need consent`, once("consent"), async (t) => {
    const page = await open(t, `#/${lens}`);
    await drop(page, "mine.yaml", text);
    assert.ok(!(await reloadStorage(page)).includes(SECRET));
    await page.locator('.top[data-source*="mine.yaml"]').waitFor();
    await drop(page, "again.yaml", text);
    await advance(page);
    assert.equal((await moment(page)).lens, `#/${lens}`);
    await button(page, "Share").click();
    await button(page, "Copy link without private values").waitFor();
    await page.getByLabel("Include private values").check();
    await page.keyboard.press("Escape");
    assert.ok(decode(await assertRestored(t, page)).includes(SECRET));
    await drop(page, "other.yaml", sample("lessons/finalizer.yaml"));
    assert.equal((await moment(page)).lens, "#/deletion");
  });
}

test("hash: the user's templates are shared and stored with private values only by consent", async (t) => {
  const page = await open(t, "#/hash");
  await drop(page, "mine.yaml", ROLLOUT);
  await page.locator(".hash-answer", { hasText: "shop/web" }).waitFor();
  await button(page, "Share").click();
  await button(page, "Copy link without private values").waitFor();
  await page.getByLabel("Include private values").check();
  await assertAccessible(page);
  const { bytes } = await download(page, button(page, "Save cluster"));
  assert.equal(JSON.parse(bytes).objects[0].metadata.name, "web");
  const fresh = await open(t, await copyLink(page));
  await eventuallyEqual(() => moment(fresh), await moment(page));
  await page.keyboard.press("Escape");
  await button(page, "Share").click();
  await page.getByLabel("Include private values").uncheck();
  assert.ok(!(await reloadStorage(page)).includes(SECRET));
  await page.locator(".problem", { hasText: "private values" }).waitFor();
  await page.locator(".hash-answer", { hasText: "shop/web" }).waitFor();
});

test("a cluster that the storage refuses is reported after a reload", async (t) => {
  const page = await open(t, "#/deletion");
  await drop(page, "mine.json", SHOP);
  await page.evaluate(() => sessionStorage.setItem("filler", "x".repeat(5 * 2 ** 20 - 2000)));
  await page.reload();
  await page.locator(".problem", { hasText: "too large to restore" }).waitFor();
});

test("invalid lens data in a link is reported", async (t) => {
  const page = await open(t, "#/deletion");
  for (const [content, hasText] of [
    [[], "damaged"],
    [{ nodes: { at: 0 } }, "damaged"],
    [{ minor: 4000, hash: { preset: "templates", at: 0 } }, "damaged"],
    [{ hash: { preset: "templates", at: 0, options: { tab: 99 } } }, '"tab" has an invalid value'],
    [{ hash: { preset: "templates", at: 0, options: 7 } }, "settings are damaged"],
    [{ nodes: { script: { name: "bad.yaml", text: "kubeloupe: [", files: {} }, at: 0 } }, "bad.yaml"],
    [{ hash: { preset: "<b>x", at: 0 } }, 'no preset named "<b>x"'],
    ...["expectations", "nodes"].map((lens) => [{ [lens]: { preset: "<b>x", at: 0 } }, "damaged"]),
  ]) {
    await page.evaluate((hash) => location.assign(hash), encode(content));
    await page.locator(".problem", { hasText }).getByRole("button").click();
  }
});
