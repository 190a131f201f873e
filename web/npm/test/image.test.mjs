// Stills and animated SVG files. tests/recipes plays one in Firefox and WebKit.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, test } from "node:test";
import { fileURLToPath } from "node:url";
import { buildSync } from "esbuild";
import { figure } from "kubeloupe/figure";
import { startBrowser } from "../../../tests/e2e/helpers/browser.mjs";
import { everyNth, VARIATION } from "../../../tests/e2e/helpers/sample.mjs";

const read = (path) => readFileSync(new URL(`../../../${path}`, import.meta.url), "utf8");
const browser = await startBrowser(after);
const OWNER = read("web/npm/examples/owner.yaml");
const withSteps = (...steps) => `${OWNER}lesson: ${JSON.stringify({ steps })}\n`;
const address = (svg) => `data:image/svg+xml;base64,${Buffer.from(svg).toString("base64")}`;

async function open(t, svg, options) {
  const page = await browser.newPage({ viewport: { width: 700, height: 700 }, ...options });
  t.after(() => page.close());
  await page.goto(address(svg));
  return page;
}

const seek = (page, seconds) =>
  page.evaluate((time) => {
    document.documentElement.pauseAnimations();
    document.documentElement.setCurrentTime(time);
  }, seconds);

/** The text and the period of each caption, in seconds. Captions are the timed groups that start with a progress bar. */
const captionsOf = (page) =>
  page.$$eval(":root > g > set:has(+ rect)", (timings) =>
    timings.map((timing) => {
      const loopStart = Number.parseFloat(document.querySelector("set[id]").getAttribute("begin"));
      const start = loopStart + Number(timing.getAttribute("begin").split("+")[1]);
      const lines = [...timing.parentNode.querySelectorAll("text")].map((line) => line.textContent.trim());
      return { text: lines.join(" "), start, end: start + Number(timing.getAttribute("dur")) };
    }),
  );

/** The number of pixels in which two screenshots clearly differ. */
async function difference(page, ...screenshots) {
  const compare = async (files) => {
    const pixels = async (file) => {
      const image = await createImageBitmap(new Blob([Uint8Array.from(atob(file), (byte) => byte.charCodeAt(0))]));
      const context = new OffscreenCanvas(image.width, image.height).getContext("2d");
      context.drawImage(image, 0, 0);
      return context.getImageData(0, 0, image.width, image.height).data;
    };
    const [one, other] = await Promise.all(files.map(pixels));
    return one.filter((value, index) => index % 4 === 0 && Math.abs(value - other[index]) > 96).length;
  };
  return page.evaluate(
    compare,
    screenshots.map((file) => file.toString("base64")),
  );
}

for (const [lens, sample] of everyNth(
  Object.entries({
    deletion: "lessons/finalizer.yaml",
    nodes: "nodes/memory-pressure.json",
    expectations: "expectations/restart.json",
    hash: "hash/template-hash.yaml",
  }),
  4,
)) {
  test(`${lens}: the animation rests on each frame's still, and with reduced motion it cuts to it`, async (t) => {
    const { svg, frames, captions } = figure(read(`engine/samples/${sample}`), { lens, animate: true });
    const { stills } = figure(read(`engine/samples/${sample}`), { lens, step: "all" });
    const [moving, still] = [await open(t, svg), await open(t, svg)];
    const cutting = await open(t, svg, { reducedMotion: "reduce" });
    const clip = { x: 0, y: 0, width: 664, height: JSON.parse(frames).wide.height + 12 };
    const periods = await captionsOf(moving);
    assert.deepEqual(
      periods.map(({ text }) => text),
      captions,
    );
    const at = (page, seconds) => seek(page, seconds).then(() => page.screenshot({ clip }));
    let motion = 0;
    for (const [step, { start, end, text }] of periods.slice(0, 6).entries()) {
      assert.ok(end - start > 1.19 + 0.035 * text.length, `time to read frame ${step}`);
      await still.goto(address(stills[step]));
      const expected = await still.screenshot({ clip });
      const inSecondLoop = periods.at(-1).end + end - 0.1;
      assert.equal(await difference(still, await at(moving, inSecondLoop), expected), 0, `frame ${step}`);
      assert.equal(await difference(still, await at(cutting, start + 0.1), expected), 0, `cut ${step}`);
      motion += await difference(still, await at(moving, start + 0.1), expected);
    }
    assert.ok(motion > 0);
  });
}

test("an animation plays in an image, follows dark mode, and is its first frame where it cannot play", {
  timeout: 120_000,
}, async (t) => {
  const { svg, stills } = figure(withSteps({ say: "A" }, { at: "end", say: "B" }), { animate: true });
  const clip = { x: 0, y: 0, width: 664, height: 150 };
  const page = await open(t, stills[0]);
  const first = await page.screenshot({ clip });
  await page.goto(address(svg.replace(/<(set|animate)[^>]*>/g, "")));
  assert.equal(await difference(page, await page.screenshot({ clip }), first), 0);
  await page.emulateMedia({ colorScheme: "dark" });
  assert.equal(await page.$eval(":root > rect", (panel) => getComputedStyle(panel).fill), "rgb(23, 30, 40)");
  await page.emulateMedia({ colorScheme: "light" });
  await page.goto("about:blank");
  await page.setContent(`<body style="margin:0"><img src="${address(svg)}">`);
  for (const isFirstFrame of [false, true]) {
    while ((0 === (await difference(page, await page.screenshot({ clip }), first))) !== isFirstFrame)
      t.signal.throwIfAborted();
  }
});

test(
  "a lesson plays its questions with their answers, and each branch of a choice without a main option",
  VARIATION,
  async (t) => {
    const { svg } = figure(read("content/lessons/202-finalizers.yaml"), { animate: true });
    const texts = (await captionsOf(await open(t, svg))).map(({ text }) => text);
    assert.match(texts[1], /\? \$ kubectl delete database .* Database shop\/orders Secret shop\/password$/);
    assert.match(texts[2], /^Answer .* None of these The API server only sets the field deletionTimestamp/);
    assert.match(texts[3], /Add a finalizer to save it Remove the finalizer$/);
    assert.match(texts[4], /^→ Add a finalizer to save it \$ kubectl patch/);
    assert.match(texts[5], /^→ Remove the finalizer/);
    assert.match(texts.at(-1), /open the lesson/);
    assert.match(figure(read("content/lessons/102-owners.yaml"), { animate: true }).svg, /The image shows one value/);
  },
);

test("a still shows the options of a question or a choice, but no answer", () => {
  const choices = ["ConfigMap shop/owner", "Secret shop/dependent"];
  const question = { at: "end", ask: "What is removed?", all: "removed", choices, why: "Both are." };
  const options = [{ label: "Wait" }, { label: "Look", steps: [{ say: "A side branch" }] }];
  const { stills } = figure(withSteps({ say: "Choose.", options }, question), { step: "all" });
  assert.match(stills[0], />Wait<.*>Look</);
  assert.match(stills[1], />ConfigMap shop\/owner<.*>Secret shop\/dependent</);
  assert.doesNotMatch(stills.join("").replace(/<metadata.*?<\/metadata>/gs, ""), /Both are|A side branch/);
});

test("captions stay text, and fit the narrow image in full", async (t) => {
  const says = [
    `</text><script>alert(1)</script> ]]> &amp; "'><image href="x"/>`,
    `${"W".repeat(60)} \`${"example.com/".repeat(8)}\` **${"mm ".repeat(30)}m**`,
    "属主已删除，（依赖对象）随后被垃圾收集器删除。".repeat(5),
  ];
  const scenario = withSteps(...says.map((say) => ({ say }))).replace(/^title: .*/m, 'title: "</title><b>\\x01"');
  const { svg, captions } = figure(scenario, { animate: true, width: "narrow" });
  const page = await open(t, svg);
  assert.equal(await page.locator("parsererror, script, image, b").count(), 0);
  assert.equal(await page.title(), "</title><b>\ufffd");
  assert.ok((await page.locator("tspan.kl-mono").count()) > 1);
  for (const [step, { text, start }] of (await captionsOf(page)).entries()) {
    assert.equal(text.replaceAll(" ", ""), captions[step].replaceAll(" ", ""));
    await seek(page, start + 0.1);
    const lines = await page.$$eval("text", (all) =>
      all.map((one) => [one.textContent, one.getBoundingClientRect().right]),
    );
    assert.deepEqual(
      lines.filter(([line, right]) => right > 312 || /^[，。）]|（$/.test(line)),
      [],
    );
  }
});

test("a huge animation loses its motion with a warning, or is refused", async () => {
  const entry = fileURLToPath(new URL("../src/image/animation.ts", import.meta.url));
  const options = { bundle: true, format: "esm", loader: { ".css": "text" }, write: false };
  const [{ text }] = buildSync({ entryPoints: [entry], ...options }).outputFiles;
  const { animation } = await import(`data:text/javascript,${encodeURIComponent(text)}`);
  const file = JSON.parse(figure(OWNER).frames);
  const shapes = [{ type: "text", x: 0, y: 0, size: 12, fill: "ink", text: "x".repeat(2e6) }];
  const groups = [file.wide.groups.push({ key: "huge", x: 0, y: 0, shapes }) - 1];
  file.motion.wide[0].unshift({ ...file.motion.wide[0][0], groups });
  const { svg, warning } = animation(file);
  assert.match(warning, /exceed 2 MB, so it cuts/);
  assert.ok(svg.includes(file.frames.at(-1).caption.slice(0, 20)) && !svg.includes("xxx"));
  file.wide.frames[0] = groups;
  assert.throws(() => animation(file), /even without motion/);
});

test("during a long motion, the animation keeps the caption", async (t) => {
  const { svg, frames } = figure(read("docs/figures/rolling-update.yaml"), { animate: true });
  const [page, cutting] = [await open(t, svg), await open(t, svg, { reducedMotion: "reduce" })];
  const { start, end } = (await captionsOf(page)).at(-1);
  const clip = { x: 0, y: JSON.parse(frames).wide.height + 24, width: 664, height: 60 };
  const captionAt = (one, seconds) => seek(one, seconds).then(() => one.screenshot({ clip }));
  const differenceAt = async (seconds) =>
    difference(page, await captionAt(page, seconds), await captionAt(cutting, seconds));
  assert.equal(await differenceAt(start + 1), 0);
  assert.equal(await differenceAt(end - 1), 0);
});
