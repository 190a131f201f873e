// A browser that lacks `light-dark()`, which is emulated by renaming the function in every response.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, test } from "node:test";
import { figure } from "../../web/npm/dist/figure.js";
import { serveSite } from "../../web/npm/test/helpers/site.mjs";
import { APP_URL, openApp } from "./helpers/app.mjs";
import { startBrowser } from "./helpers/browser.mjs";

const browser = await startBrowser(after);
const SCENARIO = readFileSync(new URL("../../web/npm/examples/owner.yaml", import.meta.url), "utf8");

async function open(t, options) {
  const before = (page) =>
    page.route(/\.(css|js|svg)$/, async (route) => {
      const response = await route.fetch();
      await route.fulfill({ response, body: (await response.text()).replaceAll("light-dark(", "unknown(") });
    });
  const page = await openApp(browser, t, { hash: "", before, ...options });
  await page.waitForLoadState("networkidle");
  return page;
}

test("still and animated images do not need light-dark()", () => {
  const { svg, stills } = figure(SCENARIO, { animate: true });
  for (const image of [svg, ...stills]) assert.doesNotMatch(image, /light-dark/);
});

test("an embedded figure keeps its still image and its list of captions", async (t) => {
  const html = `<!doctype html><link rel="stylesheet" href="kubeloupe/style.css">
    <script type="module" src="kubeloupe/define.js"></script>
    <kube-loupe controls="figure" scenario="foreground"><img src="a.svg"><ol><li>A caption</ol></kube-loupe>`;
  const { url } = await serveSite(t, { "/": html, "/a.svg": figure(SCENARIO).svg }, { policy: false });
  const page = await open(t, { url, expected: /needs a newer browser/ });
  await page.locator("kube-loupe").evaluate((element) => element.begin());
  assert.equal(await page.locator("svg.picture").count(), 0);
  assert.ok((await page.locator("img").isVisible()) && (await page.getByText("A caption").isVisible()));
  assert.match(await page.getByRole("alert").innerText(), /Safari.*Firefox.*Chrome/);
});

test("an article keeps its still images", async (t) => {
  const page = await open(t, { url: `${APP_URL}/learn/finalizers/` });
  assert.equal(await page.locator(".player-host").count(), 0);
  const image = page.locator("figure[data-kind] img").first();
  assert.ok(await image.isVisible());
  assert.doesNotMatch(await image.evaluate(async ({ src }) => (await fetch(src)).text()), /unknown\(/);
});

for (const [locale, hash, sentence] of [
  ["en", "", /^kubeloupe needs .*Safari.*Firefox.*Chrome.*\.$/],
  ["zh-CN", "#/deletion", /^kubeloupe 需要.*Safari.*Firefox.*Chrome.*。$/],
]) {
  test(`the app shows only a sentence that names the supported browsers (${locale})`, async (t) => {
    const page = await open(t, { locale, hash });
    assert.match(await page.locator("body").innerText(), sentence);
  });
}
