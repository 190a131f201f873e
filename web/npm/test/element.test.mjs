// The element's full player in a host page.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, test } from "node:test";
import { frozen } from "../../../tests/compat/helpers/fixtures.mjs";
import { assertAccessible } from "../../../tests/e2e/helpers/axe.mjs";
import { startBrowser } from "../../../tests/e2e/helpers/browser.mjs";
import { VARIATION } from "../../../tests/e2e/helpers/sample.mjs";
import { chooseMore, sourceShown } from "../../../tests/e2e/helpers/shell.mjs";
import { serveSite } from "./helpers/site.mjs";

const browser = await startBrowser(after, { outOfBounds: true });

const PAIR = `
    apiVersion: v1
    kind: List
    items:
      - apiVersion: apps/v1
        kind: ReplicaSet
        metadata: { name: web, namespace: a, uid: u1 }
      - apiVersion: v1
        kind: Pod
        metadata:
          name: web-1
          namespace: a
          uid: u2
          ownerReferences: [{ apiVersion: apps/v1, kind: ReplicaSet, name: web, uid: u1, controller: true }]
`;

const page = (body, head = "") => `<!doctype html>
<html lang="en"><head><meta charset="utf-8"><title>A page</title><link rel="stylesheet" href="/page.css">
<script type="module" src="/page.js"></script>${head}</head><body><main><h1>A page</h1>${body}</main></body></html>`;

const SCRIPT = `import { configure } from "/kubeloupe/define.js";
window.configure = configure;
window.events = [];
for (const type of ["step", "verdict", "error"]) {
  document.addEventListener(type, (event) => events.push({ id: event.target.id, type, detail: event.detail }), true);
}`;

/** Opens a page whose body is `body`; the test fails if the page throws, or logs an error that is not `expected`. */
async function open(t, body, { files = {}, expected, ...context } = {}) {
  const site = await serveSite(t, {
    "/": page(body),
    "/page.js": SCRIPT,
    "/page.css": "kube-loupe { margin: 1em 0 }",
    ...files,
  });
  const opened = await (
    await browser.newContext({ viewport: { width: 1200, height: 800 }, reducedMotion: "reduce", ...context })
  ).newPage();
  const faults = [];
  opened.on("pageerror", ({ message }) => expected?.test(message) || faults.push(message));
  opened.on("console", (message) => {
    if (message.type() === "error" && !expected?.test(message.text())) {
      faults.push(message.text());
    }
  });
  opened.on("request", (request) => {
    if (!request.url().startsWith(site.url)) {
      faults.push(`requested ${request.url()}`);
    }
  });
  t.after(async () => {
    await opened.context().close();
    assert.deepEqual(faults, []);
  });
  await opened.goto(`${site.url}/`);
  return { page: opened, site };
}

/** Waits for an element's event, and returns its detail. */
async function eventDetail(page, id, type) {
  const found = await page.waitForFunction(
    ([id, type]) => globalThis.events?.find((one) => one.id === id && one.type === type),
    [id, type],
  );
  return (await found.jsonValue()).detail;
}

test("an element shows a sample with its forecast, and its events and methods work", async (t) => {
  const { page } = await open(t, '<kube-loupe id="one" scenario="shop"><p>Fallback</p></kube-loupe>');
  const verdict = await eventDetail(page, "one", "verdict");
  assert.equal(verdict.cascade, "foreground");
  assert.equal(verdict.counts.deleted, 7);
  assert.deepEqual([verdict.summary.deleted, verdict.ifFinalized], [6, []]);
  assert.equal(verdict.objects.find(({ ref }) => ref === "Deployment shop/web").fate, "deleted");
  await page.evaluate(() => document.querySelector("#one").play());
  const step = await eventDetail(page, "one", "step");
  assert.ok(step.steps > 100 && step.complete, JSON.stringify(step));
  await page.evaluate(() => {
    document.querySelector("#one").pause();
    document.querySelector("#one").seek(20);
    document.querySelector("#one").step(-2);
  });
  await page.waitForFunction(() => globalThis.events.at(-1).detail.step === 18);
  assert.equal(await page.locator("#one > p", { hasText: "Fallback" }).isVisible(), false);
});

test("an indented YAML child script opens under a strict policy", async (t) => {
  const { page, site } = await open(
    t,
    `<kube-loupe id="one" lang="zh" theme="dark"><script type="application/yaml" title="pair.yaml">${PAIR}</script></kube-loupe>`,
  );
  await sourceShown(page, "pair.yaml");
  const modules = site.requests.filter((path) => path.endsWith(".wasm"));
  assert.deepEqual(modules, ["/kubeloupe/wasm/player_bg.wasm", "/kubeloupe/wasm/yaml_bg.wasm"]);
  assert.equal(await page.locator(".loupe-frame").getAttribute("lang"), "zh-Hans");
  const scheme = await page.locator(".loupe-frame").evaluate((frame) => getComputedStyle(frame).colorScheme);
  assert.equal(scheme, "dark");
  await page.evaluate(() => document.querySelector("#one").setAttribute("lang", "en"));
  await page.locator(".loupe-frame[lang=en]").waitFor();
});

test("a file is fetched, and a step is shown by its number or by a link", async (t) => {
  const files = { "/pair.yaml": PAIR.replaceAll(/^ {4}/gm, "") };
  const { page } = await open(
    t,
    '<kube-loupe id="one" src="pair.yaml"></kube-loupe><kube-loupe id="two" scenario="shop" step="12"></kube-loupe>',
    { files },
  );
  await sourceShown(page.locator("#one"), "pair.yaml");
  await page.locator("#two").scrollIntoViewIfNeeded();
  await page.waitForFunction(() =>
    globalThis.events?.some(({ id, type, detail }) => id === "two" && type === "step" && detail.step === 12),
  );
});

test("the step attribute opens a v1 link from release 0.1.0 at the same step", async (t) => {
  const { hash, state } = frozen("app.json").links.branched;
  const { page } = await open(t, `<kube-loupe step="${hash}"></kube-loupe>`);
  await page.locator(`.dock[data-complete="true"][data-step="${state.position.step}"]`).waitFor();
});

test("the step attribute opens a v2 link", async (t) => {
  const { hash, state } = frozen("app.json").links.plain;
  const { page } = await open(t, `<kube-loupe step="${hash.replace("#v1/", "#v2/")}"></kube-loupe>`);
  await page.locator(`.dock[data-complete="true"][data-step="${state.position.step}"]`).waitFor();
});

test("a scenario is played, from a child script or by its built-in name", async (t) => {
  const inside = `<script type="application/yaml">
    kubeloupe: v1
    title: one owner, one dependent
    objects:
    - { apiVersion: v1, kind: ConfigMap, metadata: { name: owner, namespace: a, uid: u-1 } }
    actions:
    - { at: 10s, delete: { kind: ConfigMap, namespace: a, name: owner } }
    expect: { objects: [{ ref: ConfigMap a/owner, fate: deleted }] }
  </script>`;
  const { page } = await open(
    t,
    `<kube-loupe id="one">${inside}</kube-loupe><kube-loupe id="two" scenario="finalizer" step="3"></kube-loupe>`,
  );
  await sourceShown(page.locator("#one"), "one owner, one dependent");
  const { objects } = await eventDetail(page, "one", "verdict");
  assert.deepEqual(
    objects.map(({ fate }) => fate),
    ["deleted"],
  );
  await page.locator("#one .toolbar .check-passed", { hasText: "1/1" }).waitFor();
  await page.locator("#two").scrollIntoViewIfNeeded();
  await page.waitForFunction(() =>
    globalThis.events?.some(({ id, type, detail }) => id === "two" && type === "step" && detail.step === 3),
  );
  await page.locator("#two .picture", { hasText: "ledger" }).waitFor();
});

test("an error is reported in an event and in the element", async (t) => {
  const { page } = await open(
    t,
    `<kube-loupe id="gone" src="gone.yaml"></kube-loupe>
     <kube-loupe id="none" scenario="nonsense"></kube-loupe>
     <kube-loupe id="broken"><script type="application/yaml">kind: [</script></kube-loupe>`,
    { expected: /404|^kube-loupe: / },
  );
  for (const id of ["gone", "none", "broken"]) {
    await page.locator(`#${id}`).scrollIntoViewIfNeeded();
  }
  assert.match((await eventDetail(page, "gone", "error")).message, /gone\.yaml returned HTTP 404/);
  assert.match((await eventDetail(page, "none", "error")).message, /nonsense.*shop.*stuck/);
  assert.match((await eventDetail(page, "broken", "error")).message, /kube-loupe\.yaml/);
  for (const id of ["gone", "none", "broken"]) {
    assert.equal(
      await page.locator(`#${id} [role=alert]`).innerText(),
      `kube-loupe: ${(await eventDetail(page, id, "error")).message}`,
    );
  }
});

test("elements share one module, and load nothing before they come into view", async (t) => {
  const { page, site } = await open(
    t,
    `<p>Before</p><div class="far"></div><kube-loupe id="one"></kube-loupe><kube-loupe id="two" scenario="stuck"></kube-loupe>`,
    { files: { "/page.css": ".far { height: 4000px } kube-loupe { height: 300px }" } },
  );
  await page.waitForFunction(() => customElements.get("kube-loupe"));
  await page.evaluate(() => new Promise((painted) => requestAnimationFrame(() => requestAnimationFrame(painted))));
  assert.deepEqual(
    site.requests.filter((path) => path.endsWith(".wasm")),
    [],
  );
  await page.locator("#two").scrollIntoViewIfNeeded();
  await eventDetail(page, "one", "verdict");
  await eventDetail(page, "two", "verdict");
  assert.deepEqual(
    site.requests.filter((path) => path.endsWith(".wasm")),
    ["/kubeloupe/wasm/player_bg.wasm"],
  );
});

test("an element takes keys only while it has the focus, and leaves the page's address alone", async (t) => {
  const { page } = await open(t, '<button id="other">other</button><kube-loupe id="one" scenario="shop"></kube-loupe>');
  await eventDetail(page, "one", "verdict");
  await page.locator("#other").focus();
  await page.keyboard.press("?");
  assert.equal(await page.locator("[role=dialog]").count(), 0);
  await page.locator(".dock .primary").focus();
  await page.keyboard.press("?");
  await page.locator("[role=dialog]").waitFor();
  await page.keyboard.press("Escape");
  await page.locator("[role=dialog]").waitFor({ state: "detached" });
  await page.evaluate(() => document.querySelector("#one").setAttribute("lens", "nodes"));
  await page.locator(".nodes-lens").waitFor();
  await chooseMore(page, "Template hash");
  await page.locator(".hash-lens").waitFor();
  assert.equal(new URL(page.url()).hash, "");
});

test("controls=steps fits a narrow column and takes the page's colours", async (t) => {
  const { page } = await open(
    t,
    '<div class="column"><kube-loupe id="one" scenario="shop" controls="steps"></kube-loupe></div>',
    { files: { "/page.css": ".column { width: 380px } kube-loupe { height: 420px; --accent: #b00060 }" } },
  );
  await eventDetail(page, "one", "verdict");
  assert.equal(await page.locator(":is(.top, .toolbar) button:visible, .prompt:visible").count(), 0);
  assert.equal(await page.locator(".dock").isVisible(), true);
  const accent = await page
    .locator(".app")
    .evaluate((app) => getComputedStyle(app).getPropertyValue("--accent").trim());
  assert.equal(accent, "#b00060");
  const overflow = await page.locator(".app").evaluate((app) => app.scrollWidth - app.clientWidth);
  assert.equal(overflow, 0);
});

test("without scripts and on paper the fallback is shown", async (t) => {
  const body = '<kube-loupe id="one"><p>What a deletion does.</p></kube-loupe>';
  const { page: still } = await open(t, body, { javaScriptEnabled: false });
  assert.equal(await still.locator("#one > p").isVisible(), true);
  const { page } = await open(t, body);
  await eventDetail(page, "one", "verdict");
  assert.equal(await page.locator("#one > p").isVisible(), false);
  await page.emulateMedia({ media: "print" });
  assert.equal(await page.locator("#one > p").isVisible(), true);
});

test("an element and its menu are accessible", async (t) => {
  const { page } = await open(t, '<kube-loupe id="one" scenario="stuck"></kube-loupe>');
  await eventDetail(page, "one", "verdict");
  await page.getByRole("button", { name: "More options" }).click();
  await assertAccessible(page);
});

test("an element has the app's menu, drops and errors", async (t) => {
  const { page } = await open(t, '<kube-loupe id="one" lang="en"></kube-loupe>');
  const element = page.locator("#one");
  const drop = (files) =>
    element.locator(".loupe-frame").evaluate((frame, files) => {
      const dataTransfer = new DataTransfer();
      for (const [name, text] of Object.entries(files)) dataTransfer.items.add(new File([text], name));
      frame.dispatchEvent(new DragEvent("drop", { dataTransfer, cancelable: true }));
    }, files);
  const list = (...lessons) => JSON.stringify({ kubeloupeCourse: 1, lessons });
  await eventDetail(page, "one", "verdict");

  await drop({ "list.json": list("absent.yaml") });
  assert.match((await eventDetail(page, "one", "error")).message, /^absent\.yaml is not among the opened files/);
  await element.locator(".problem", { hasText: "absent.yaml" }).waitFor();
  await element.locator(".loupe-frame").press("Escape");
  await element.locator(".problem").waitFor({ state: "detached" });

  await drop({ "pair.yaml": PAIR.replaceAll(/^ {4}/gm, "") });
  await sourceShown(element, "pair.yaml");
  await chooseMore(element, "中文");
  await chooseMore(element, "节点");
  await element.locator(".nodes-lens .empty-lens", { hasText: "打开示例" }).waitFor();
  assert.equal(await page.locator("html").getAttribute("lang"), "en");

  const lesson = `kubeloupe: v1
objects: [{ apiVersion: v1, kind: ConfigMap, metadata: { name: a, namespace: a } }]
lesson: { steps: [{ say: Dropped }, { say: Done }] }`;
  await drop({ "list.json": list("mine.yaml", "owners"), "mine.yaml": lesson });
  await element.locator(".caption", { hasText: "Dropped" }).waitFor();
  assert.equal(await element.locator(".loupe-course").count(), 1);
});

/** Makes the WebAssembly module trap, by calling a method with an invalid pointer. */
const trap = (page) =>
  page.evaluate(async () => {
    const { Player } = await import("/kubeloupe/player.js");
    setTimeout(() => Player.prototype.pause.call({ __wbg_ptr: 0xffff_fff0 }));
  });

test("after a crash, each element can save and restore its content", async (t) => {
  const { page } = await open(
    t,
    `<p><button id="own" type="button">0</button></p>
     <kube-loupe id="one" scenario="shop" lang="en"></kube-loupe>
     <kube-loupe id="two" lang="zh" theme="dark"><script type="application/yaml" title="pair.yaml">${PAIR}</script></kube-loupe>`,
    { expected: /memory access|unreachable|out of bounds/i },
  );
  await eventDetail(page, "one", "verdict");
  await page.locator("#two").scrollIntoViewIfNeeded();
  await sourceShown(page.locator("#two"), "pair.yaml");
  await trap(page);
  const box = (id) => page.locator(`#${id} [part="crash"]`);
  await box("one").waitFor();
  await box("two").getByText("kubeloupe 因内部错误而停止").waitFor();
  const { message } = await eventDetail(page, "one", "error");
  assert.match(message, /memory|unreachable/);
  assert.match(await box("one").getByLabel("Error report").inputValue(), /delete Deployment web with Foreground/);
  const [download] = await Promise.all([
    page.waitForEvent("download"),
    box("one").getByRole("button", { name: "Save cluster" }).click(),
  ]);
  const scenario = JSON.parse(readFileSync(await download.path()));
  assert.equal(scenario.objects.length, 139);
  await assertAccessible(page);
  // The host page still works.
  await page.locator("#own").evaluate((own) => own.addEventListener("click", () => own.replaceChildren("1")));
  await page.locator("#own").click();
  assert.equal(await page.locator("#own").innerText(), "1");

  await page.evaluate(() => globalThis.events.splice(0));
  await box("one").getByRole("button", { name: "Restart and restore" }).click();
  await eventDetail(page, "one", "verdict");
  await page.locator("#one .dock-caption", { hasText: "Deployment web" }).waitFor();
  await page.evaluate(() => document.querySelector("#one").play());
  await eventDetail(page, "one", "step");
  // The other element restarts separately.
  assert.equal(await box("two").count(), 1);
  await box("two").getByRole("button", { name: "重启并恢复" }).click();
  await page.locator("#two .loupe-frame[lang=zh-Hans] .picture", { hasText: "web-1" }).waitFor();
  assert.equal(await page.locator(".loupe-crash").count(), 0);
  // A second crash is handled too.
  await trap(page);
  await box("one").waitFor();
  await box("two").waitFor();
});

test("adding and removing 200 elements leaks no memory", VARIATION, async (t) => {
  const files = { "/pair.yaml": PAIR.replaceAll(/^ {4}/gm, "") };
  const { page } = await open(t, '<div id="place"></div>', { files });
  await page.waitForFunction(() => customElements.get("kube-loupe"));
  const rounds = (count) =>
    page.evaluate(async (count) => {
      const place = document.querySelector("#place");
      for (let round = 0; round < count; round += 1) {
        const element = document.createElement("kube-loupe");
        element.id = `e${round}`;
        element.setAttribute("src", "/pair.yaml");
        place.append(element);
        await element.begin();
        while (element.shadowRoot.querySelector(".top")?.dataset.source !== "pair.yaml") {
          await new Promise((painted) => requestAnimationFrame(painted));
        }
        element.remove();
        await new Promise((done) => setTimeout(done));
        globalThis.events.length = 0;
      }
      const { memoryBytes } = await import("/kubeloupe/player.js");
      return memoryBytes();
    }, count);
  const client = await page.context().newCDPSession(page);
  // The last element's tree can survive a garbage collection until the browser has rendered another frame.
  // Leaked nodes appear in every sample, so the minimum still includes them.
  const nodes = async () => {
    const samples = [];
    while (samples.length < 5) {
      await page.evaluate(() => new Promise((painted) => requestAnimationFrame(() => requestAnimationFrame(painted))));
      await client.send("HeapProfiler.collectGarbage");
      samples.push((await client.send("Memory.getDOMCounters")).nodes);
    }
    return Math.min(...samples);
  };
  const before = [await rounds(20), await nodes()];
  const afterwards = [await rounds(180), await nodes()];
  assert.ok(afterwards[0] <= before[0] * 1.05, `wasm memory grew from ${before[0]} to ${afterwards[0]} bytes`);
  assert.ok(afterwards[1] <= before[1] * 1.2 + 200, `nodes grew from ${before[1]} to ${afterwards[1]}`);
});
