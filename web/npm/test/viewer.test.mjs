// Figures and the player in an article, under a strict Content Security Policy.
import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { after, test } from "node:test";
import { gzipSync } from "node:zlib";
import { assertAccessible } from "../../../tests/e2e/helpers/axe.mjs";
import { startBrowser } from "../../../tests/e2e/helpers/browser.mjs";
import { eventuallyEqual } from "../../../tests/e2e/helpers/eventually.mjs";
import { once, sample, VARIATION } from "../../../tests/e2e/helpers/sample.mjs";
import { ARTICLE, observeLayoutShift } from "./helpers/figures.mjs";
import { serveSite } from "./helpers/site.mjs";
import { importSources } from "./helpers/sources.mjs";

const { inflate } = await importSources("web/npm/src/element/inflate.ts");
const browser = await startBrowser(after);
const DIST = new URL("../dist/", import.meta.url);
const SAMPLES = {
  foreground: "lessons/foreground.yaml",
  "half-zone": "nodes/half-zone.json",
  behind: "expectations/behind.json",
  "template-hash": "hash/template-hash.yaml",
};
const readSample = (path) => readFileSync(new URL(`../../../engine/samples/${path}`, import.meta.url), "utf8");
const frames = async (name, lang = "en") => inflate((await import(`${DIST}frames/${name}.${lang}.js`)).default);
const click = (scope, name) => scope.getByRole("button", { name, exact: true }).click();
const article = readFileSync(`${ARTICLE["/"]}index.html`, "utf8");

/** Opens the example article, with `first` in place of its first figure. The script loads after the first paint. */
async function open(t, { first, files = {}, width = 732, policy, expected, ...context } = {}) {
  const html = first ? article.replace(/<kube-loupe.*?<\/kube-loupe>/s, first) : article;
  const site = await serveSite(t, { "/": html, ...files }, { folders: ARTICLE, policy });
  const page = await browser.newPage({ viewport: { width, height: 1200 }, ...context });
  const errors = [];
  page.on("pageerror", ({ message }) => errors.push(message));
  page.on("console", (entry) => entry.type() === "error" && !expected?.test(entry.text()) && errors.push(entry.text()));
  t.after(async () => {
    await page.close();
    assert.deepEqual(errors, []);
  });
  const layoutShift = await observeLayoutShift(page);
  let reserved;
  await page.route("**/define.js", async (route) => {
    await page.waitForFunction(() => performance.getEntriesByType("paint").length > 0);
    reserved = await heights(page);
    await route.continue();
  });
  await page.goto(`${site.url}/`);
  return { page, site, layoutShift, reserved, element: page.locator("kube-loupe").first() };
}

const heights = (page) => page.locator("kube-loupe").evaluateAll((all) => all.map((one) => one.offsetHeight));

/** Replaces an element with a new one, which keeps the detail of its last `step` event. */
const replace = (element, attributes) =>
  element.evaluate((old, attributes) => {
    const next = document.createElement("kube-loupe");
    for (const [name, value] of Object.entries(attributes)) next.setAttribute(name, value);
    next.append(...old.childNodes);
    next.addEventListener("step", ({ detail }) => Object.assign(next, { detail }));
    old.replaceWith(next);
    return next.begin();
  }, attributes);

const reported = (element, field) => () => element.evaluate((one, field) => one.detail?.[field], field);

/** Steps through a figure and describes each frame. */
const allFrames = (element) =>
  element.evaluate(async (one) => {
    await one.begin();
    const figure = one.shadowRoot.querySelector(".figure");
    const picture = figure.querySelector("svg");
    return Array.from({ length: figure.dataset.frames }, (_, frame) => {
      one.seek(frame);
      const sizes = [...picture.querySelectorAll("text")].map((text) => text.getAttribute("font-size"));
      return {
        content: picture.outerHTML + figure.querySelector(".caption").textContent,
        height: one.offsetHeight,
        overflow: one.scrollWidth - one.clientWidth,
        smallestText: Math.min(...sizes) * picture.getScreenCTM().a,
      };
    });
  });

test("every built-in figure is at most 100 kB with the viewer", () => {
  const size = (file) => gzipSync(readFileSync(new URL(file, DIST))).length;
  for (const file of readdirSync(new URL("frames", DIST))) {
    assert.ok(size("define.js") + size("style.css") + size(`frames/${file}`) <= 100_000, file);
  }
});

for (const [width, colorScheme] of [
  [732, "light"],
  [320, "dark"],
]) {
  test(`the article's figures fit their reserved space at ${width} px, without WebAssembly`, once("fit"), async (t) => {
    const { page, site, layoutShift, reserved } = await open(t, { width, colorScheme, policy: "default-src 'self'" });
    assert.equal(reserved.length, 5);
    for (const [index, element] of (await page.locator("kube-loupe").all()).entries()) {
      for (const { height, overflow, smallestText } of await allFrames(element)) {
        assert.deepEqual({ index, height, overflow }, { index, height: reserved[index], overflow: 0 });
        assert.ok(smallestText >= 12, `${smallestText} px`);
      }
    }
    assert.ok((await layoutShift()) < 0.01);
    assert.doesNotMatch(site.requests.join(), /wasm|player/);
    await assertAccessible(page);
  });
}

test("a figure works by keyboard, plays, and follows the site's theme, font and language", async (t) => {
  const { page, element } = await open(t);
  const shows = (frame) => element.locator(`[data-frame="${frame}"]`).waitFor();
  const last = (await frames("foreground")).frames.length - 1;
  await shows(0);
  for (const step of ["Tab 0", "Enter 0", "Tab 0", "Enter 1", "ArrowRight 2", "Home 0", `End ${last}`]) {
    await page.keyboard.press(step.split(" ")[0]);
    await shows(step.split(" ")[1]);
  }
  await page.clock.install();
  await click(element, "Play");
  await element.getByRole("button", { name: "Pause" }).waitFor();
  await page.clock.runFor(600_000);
  await shows(last);
  await element.getByRole("button", { name: "Play" }).waitFor();

  // React and Vue assign the property.
  await element.evaluate((one) => Object.assign(one, { step: "3" }).step(-1));
  await shows(2);
  const text = element.locator("text:not(.mono)").first();
  const style = (name) => text.evaluate((one, name) => getComputedStyle(one)[name], name);
  for (const [theme, color] of Object.entries({ dark: "oklch(0.9 0.02 250 / 0.8)", light: "#333" })) {
    await page.evaluate((color) => Object.assign(document.body.style, { color, fontFamily: "serif" }), color);
    await eventuallyEqual(() => style("colorScheme"), theme);
  }
  assert.equal(await style("fontFamily"), "serif");
  await page.evaluate(() => document.documentElement.setAttribute("lang", "zh-CN"));
  await click(element, "下一步");
  assert.equal(await element.locator(".caption").textContent(), (await frames("foreground", "zh")).frames[3].caption);

  // built-in-frames.test.mjs reads all of them.
  const files = readdirSync(new URL("frames", DIST));
  for (const file of sample(files, ["behind.en.js", "budget-drain.zh.js", "orphan-deletion.en.js"])) {
    const [scenario, lang] = file.split(".");
    await replace(element, { controls: "figure", scenario, lang });
    assert.equal(await reported(element, "step")(), 0, file);
  }
});

test("a frame file's content is only data, and bad sources are reported with the fallback", async (t) => {
  const files = { "/broken.yaml": "kubeloupe: v1\nobjcts: []\n" };
  const { page, element, site } = await open(t, { files, policy: false, expected: /404|^kube-loupe: / });
  const good = await frames("foreground");
  const changed = (fields) => ({ controls: "figure", frames: JSON.stringify({ ...good, ...fields }) });
  const withShape = (shape) =>
    changed({ wide: { ...good.wide, groups: good.wide.groups.map((group) => ({ ...group, shapes: [shape] })) } });
  const text = { type: "text", x: 0, y: 0, size: 12, fill: "ink", text: '<img src="/extra">' };
  await replace(element, withShape({ ...text, href: "/extra", onclick: "extra()" }));
  assert.equal(await element.locator("text").first().textContent(), text.text);
  assert.equal(await element.locator("img, [href], [onclick]").count(), 0);

  for (const [attributes, message] of [
    [withShape({ ...text, fill: "url(/extra)" }), /wide\.groups\[0\]\.shapes\[0\]\.fill/],
    [withShape({ type: "image", href: "/extra" }), /shapes\[0\]\.type/],
    [changed({ narrow: { ...good.narrow, groups: [] } }), /narrow\.frames/],
    [changed({ frames: Array(401).fill(good.frames[0]) }), /field frames/],
    [changed({ kubeloupeFigure: 2 }), /version 2.*upgrade/],
    [{ controls: "figure", frames: "{" }, /not valid JSON/],
    [{ controls: "figure" }, /needs `scenario`/],
    [{ controls: "figure", src: "nope.json" }, /nope\.json returned HTTP 404/],
    [{ controls: "figure", src: "index.html" }, /index\.html is a web page/],
    [{ controls: "figure", scenario: "forground" }, /"forground".*foreground/],
    [{ controls: "figure", src: "broken.yaml" }, /broken\.yaml.*objcts/],
    [{ controls: "steps", lens: "nodes", src: "broken.yaml" }, /broken\.yaml.*objcts/],
    [{ lesson: "nope" }, /unknown lesson "nope"/],
  ]) {
    await replace(element, attributes);
    assert.match(await element.locator(".loupe-status [role=alert]").innerText(), message);
    assert.ok(await element.locator("> p").isVisible());
  }
  assert.ok(!site.requests.includes("/extra"));
  await assertAccessible(page);
  await element.evaluate((one) => {
    one.removeAttribute("lesson");
    one.setAttribute("controls", "figure");
    one.setAttribute("scenario", "finalizer");
  });
  await click(element, "Next");
});

test(
  "in every view, precomputed frames equal a live run, and the player continues from the frame",
  VARIATION,
  async (t) => {
    const files = Object.fromEntries(Object.entries(SAMPLES).map(([name, path]) => [`/${name}`, readSample(path)]));
    const { page, element } = await open(t, { files, reducedMotion: "reduce", expected: /503/ });
    let attempts = 0;
    await page.route("**/player_bg.wasm", async (route) => {
      await element.getByRole("progressbar").waitFor();
      await (attempts++ === 0 ? route.fulfill({ status: 503 }) : route.continue());
    });
    await click(element, "Try it from here");
    await element.getByText("HTTP 503").waitFor();
    await click(element, "Try it from here");
    await element.locator(".deletion-lens .picture text").first().waitFor();
    for (const scenario of Object.keys(SAMPLES)) {
      const file = await frames(scenario);
      const contents = async (attributes) => {
        await replace(element, { controls: "figure", ...attributes });
        return (await allFrames(element)).map(({ content }) => content);
      };
      const live = await contents({ src: scenario, lens: file.lens });
      assert.equal(new Set(live).size, file.frames.length);
      assert.deepEqual(await contents({ scenario }), live);

      await element.evaluate((one) => one.seek(3));
      await click(element, "Try it from here");
      // The Hash lens has no run, so its cluster continues in Deletion.
      const lens = file.lens === "hash" ? "deletion" : file.lens;
      await element.locator(`.${lens}-lens .picture text`).first().waitFor();
      assert.equal(await element.locator(":is(.top, .toolbar) button:visible").count(), 0);
      assert.equal(await element.locator(".prompt:visible").count(), 1);
      const { seconds, caption } = file.frames[3];
      const time = Math.round(seconds * 1e9);
      const moment = {
        // The player does not count the steps of the controllers' startup, so the caption identifies the step.
        deletion: `.dock[data-time="${time}"]:has-text("${caption}")`,
        nodes: `.dock[data-time="${time}"]`,
        expectations: `.dock[data-time="${time}"]:has-text("${caption}")`,
        hash: '.deletion-lens .picture:has([data-subject="Deployment shop/web"])',
      };
      await element.locator(`${moment[file.lens]}:visible`).waitFor();
      await click(element, "Back to the figure");
      await element.locator('[data-frame="3"] .try:focus').waitFor();
    }
  },
);

test("attributes, methods and events drive the player in every view", async (t) => {
  const files = {
    "/nodes.json": readSample("nodes/one-node.json"),
    "/hash.yaml": readSample(SAMPLES["template-hash"]),
  };
  const metadata = { name: "node-1", uid: "1", labels: { "topology.kubernetes.io/zone": "only" } };
  files["/dump.json"] = JSON.stringify({ apiVersion: "v1", kind: "Node", metadata });
  const { element } = await open(t, { files, width: 390, reducedMotion: "reduce" });
  for (const [attributes, lens, text] of [
    [{ scenario: "foreground" }, "deletion", "web-notes"],
    [{ scenario: "half-zone" }, "nodes", "zone-"],
    [{ scenario: "outage", lens: "nodes" }, "nodes", "not ready"],
    [{ src: "nodes.json", lens: "nodes" }, "nodes", "not ready"],
    [{ scenario: "lost-add" }, "expectations", "Cache"],
    [{ src: "dump.json", lens: "nodes" }, "nodes", "only"],
    [{ src: "hash.yaml", lens: "hash" }, "hash", "web-"],
  ]) {
    await replace(element, { controls: "steps", step: "3", ...attributes });
    await eventuallyEqual(reported(element, "step"), 3);
    await element.locator(`.${lens}-lens .picture`, { hasText: text }).waitFor();
    assert.equal(await element.locator(".prompt:visible, [data-control]:visible").count(), 0);
    const [stage, host] = [await element.locator(".stage-picture:visible").boundingBox(), await element.boundingBox()];
    assert.ok(stage.width > 300 && stage.y + stage.height < host.y + host.height, JSON.stringify(attributes));
    await element.evaluate((one) => [one.seek(4), one.step(-3)]);
    await eventuallyEqual(reported(element, "step"), 1);
    if (attributes.lens === "hash") continue;
    await element.evaluate((one) => one.play());
    await eventuallyEqual(async () => (await reported(element, "step")()) > 1, true);
    await element.evaluate((one) => one.pause());
    await element.getByRole("button", { name: "Play", exact: true }).waitFor();
  }
});

/** Too many objects for the stage's picture, so that they are drawn on the canvas. */
const LARGE_DELETION = {
  kubeloupe: "v1",
  objects: Array.from({ length: 250 }, (_, index) => ({
    apiVersion: "v1",
    kind: "ConfigMap",
    metadata: {
      name: `cm-${index}`,
      namespace: "a",
      uid: `u-${index}`,
      ownerReferences: index === 0 ? [] : [{ apiVersion: "v1", kind: "ConfigMap", name: "cm-0", uid: "u-0" }],
    },
  })),
  actions: [{ delete: { kind: "ConfigMap", namespace: "a", name: "cm-0" } }],
};

test("the wheel and one finger scroll the page; Ctrl+wheel and two fingers zoom a large graph", async (t) => {
  const first = '<kube-loupe scenario="half-large-zone" controls="prompt"></kube-loupe>';
  const files = { "/large.json": JSON.stringify(LARGE_DELETION) };
  const context = { width: 390, hasTouch: true, reducedMotion: "reduce" };
  const { page, element, layoutShift } = await open(t, { first, files, ...context });
  const stage = element.locator(".nodes-lens .stage-picture[tabindex]");
  await stage.waitFor();
  assert.ok((await layoutShift()) < 0.01);
  const [x, y] = [195, (await element.boundingBox()).y + 150];
  const client = await page.context().newCDPSession(page);
  const touch = async (pointsAt) => {
    for (let moved = 0; moved <= 60; moved += 10) {
      const type = moved === 0 ? "touchStart" : "touchMove";
      await client.send("Input.dispatchTouchEvent", { type, touchPoints: pointsAt(moved) });
    }
    await client.send("Input.dispatchTouchEvent", { type: "touchCancel", touchPoints: [] });
  };
  const assertPageScrolls = async () => {
    for (const gesture of [() => page.mouse.wheel(0, 60), () => touch((moved) => [{ x, y: y - moved }])]) {
      await gesture();
      await page.waitForFunction(() => scrollY > 30);
      await page.evaluate(() => scrollTo(0, 0));
    }
  };
  await page.mouse.move(x, y);
  await assertPageScrolls();
  // After a click in the player, the wheel scrolls a picture that does not fit.
  await element.locator(".dock-clock:visible").click();
  await page.mouse.move(x, y);
  await page.mouse.wheel(0, 200);
  await eventuallyEqual(() => stage.evaluate((stage) => stage.scrollTop > 0), true);

  await replace(element, { src: "large.json", controls: "prompt" });
  await element.locator("canvas").waitFor();
  await page.evaluate(() => scrollTo(0, 0));
  const image = () => element.locator("canvas").evaluate((canvas) => canvas.toDataURL());
  await assertPageScrolls();
  const pinch = () => touch((moved) => [-1, 1].map((side, id) => ({ id, x: x + side * (100 + moved), y })));
  const controlWheel = async () => {
    await page.keyboard.down("Control");
    await page.mouse.wheel(0, 100);
    await page.keyboard.up("Control");
  };
  for (const zoom of [pinch, controlWheel]) {
    const before = await image();
    await zoom();
    await eventuallyEqual(async () => (await image()) === before, false);
  }
  assert.equal(await page.evaluate(() => scrollY), 0);
});
