// The home screen, the lessons and presentation mode.
import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { after, test } from "node:test";
import { parse } from "yaml";
import { copied, openApp } from "./helpers/app.mjs";
import { assertAccessible } from "./helpers/axe.mjs";
import { startBrowser } from "./helpers/browser.mjs";
import { eventuallyEqual } from "./helpers/eventually.mjs";
import { chooseMore } from "./helpers/shell.mjs";

const browser = await startBrowser(after);
const CONTEXT = { viewport: { width: 1280, height: 720 }, locale: "en-US", reducedMotion: "reduce" };
const FOLDER = new URL("../../www/lessons/", import.meta.url);
const LESSONS = readdirSync(FOLDER)
  .filter((name) => name.endsWith(".yaml"))
  .sort()
  .map((name) => ({
    id: name.replace(/^\d+-|\.yaml$/g, ""),
    ...parse(readFileSync(new URL(name, FOLDER), "utf8")).lesson,
  }));

const MARKUP = "<img src=/x onerror=alert(1)> <script>alert(2)</script>";
const OWN_LESSON = `kubeloupe: v1
objects:
  - { apiVersion: v1, kind: ConfigMap, metadata: { name: a, namespace: shop, uid: a } }
  - { apiVersion: v1, kind: ConfigMap, metadata: { name: b, namespace: shop, uid: b } }
actions:
  - { at: 1s, delete: { kind: ConfigMap, namespace: shop, name: a } }
lesson:
  title: Title ${MARKUP}
  question: Question ${MARKUP}
  steps:
    - say: A finalizer ${MARKUP}
    - { ask: Which is deleted?, all: removed, why: Only one was requested. }
    - { at: end, say: Done. }
  challenge:
    task: Delete b.
    goals: [{ say: b is gone, happens: removed ConfigMap shop/b }]
    hint: Select it.
    right: [[kubectl delete cm b]]
    wrong: [[kubectl delete cm a]]
`;

const button = (page, name) => page.getByRole("button", { name, exact: true });
const route = (page) => new URL(page.url()).hash;
const atPage = (page, index) => page.locator(`.lesson[data-page="${index}"]`).waitFor();
const feedback = (page, result) => page.locator(`.lesson-feedback[data-result="${result}"]`).innerText();

/** Presses Tab until the focused element matches the selector. */
async function tabTo(page, selector, key = "Tab") {
  for (
    let presses = 0;
    !(await page.evaluate((selector) => document.activeElement.matches(selector), selector));
    presses++
  ) {
    assert.ok(presses < 60, `${key} does not reach ${selector}`);
    await page.keyboard.press(key);
  }
}

async function activate(page, selector, key) {
  await tabTo(page, selector, key);
  await page.keyboard.press("Enter");
}

async function solve(page, challenge, solution) {
  for (const line of solution) {
    if (challenge.settings) {
      await activate(page, `.lesson-controls [value="${line}"]`, "Shift+Tab");
    } else {
      await tabTo(page, ".lesson .prompt input", "Shift+Tab");
      await page.keyboard.insertText(line);
      await page.keyboard.press("Enter");
    }
  }
}

/** Drops a file on the page, or pastes its text. */
const send = (page, type, text) =>
  page.evaluate(
    ([type, text]) => {
      const data = new DataTransfer();
      data.setData("text", text);
      data.items.add(new File([text], "mine.yaml"));
      dispatchEvent(
        type === "drop"
          ? new DragEvent(type, { dataTransfer: data })
          : new ClipboardEvent(type, { clipboardData: data }),
      );
    },
    [type, text],
  );

test("the home screen has a live graph, few controls and three ways to continue", async (t) => {
  const page = await openApp(browser, t, { ...CONTEXT, hash: "" });
  await eventuallyEqual(() => page.locator('.home [data-key^="object:"]').count(), 5);
  assert.ok((await page.locator('a[href], button, input, select, textarea, [tabindex="0"]').count()) <= 12);
  await assertAccessible(page);
  await button(page, "Delete the Deployment").click();
  await page.locator(".home-demo > p", { hasText: "ReplicaSet shop/web-1 has lost its owner" }).waitFor();

  const pod = JSON.stringify({ apiVersion: "v1", kind: "Pod", metadata: { name: "p", namespace: "a", uid: "p" } });
  const openFile = async () => {
    await page.getByRole("button", { name: "Open your cluster" }).click();
    const file = { name: "pod.json", mimeType: "application/json", buffer: Buffer.from(pod) };
    await page.locator('.sheet input[type="file"]').first().setInputFiles(file);
  };
  for (const [go, text, hash] of [
    [() => page.getByRole("link", { name: "Learn" }).click(), `0 of ${LESSONS.length} completed`, "#/learn"],
    [openFile, "pod.json", "#/deletion"],
    [() => send(page, "drop", pod), "mine.yaml", "#/deletion"],
    [() => page.getByRole("button", { name: "Draw" }).click(), "My drawing", "#/deletion"],
  ]) {
    await go();
    await page.locator(".source > button, .lesson-progress", { hasText: text }).waitFor();
    await eventuallyEqual(() => route(page), hash);
    await page.goBack();
    await page.locator(".home").waitFor();
  }
  await page.goForward();
  await page.locator(".source > button", { hasText: "My drawing" }).waitFor();
  await page.getByRole("link", { name: "kubeloupe" }).click();
  await page.locator(".home").waitFor();
});

test("every lesson can be completed with the keyboard", async (t) => {
  const page = await openApp(browser, t, { ...CONTEXT, hash: "#/learn" });
  await eventuallyEqual(() => page.locator(".lesson-list li").count(), LESSONS.length);
  await activate(page, ".lesson-list a");
  const navigation = () =>
    page.evaluate(() =>
      [...document.querySelectorAll(".lesson-back, .lesson-next")].map((one) => one.getBoundingClientRect().toJSON()),
    );
  for (const { id, steps, challenge } of LESSONS) {
    await atPage(page, 0);
    await eventuallyEqual(() => route(page), `#/learn/${id}`);
    const place = await navigation();
    for (const step of steps) {
      if (step.ask) {
        await activate(page, ".lesson-choices button");
        if (step === steps.find(({ ask }) => ask)) {
          await assertAccessible(page);
        }
        await page.keyboard.press("ArrowRight");
        assert.match(await page.locator(".lesson-feedback").innerText(), /^(Correct|Not quite)\s+\S/, id);
      }
      await page.keyboard.press("ArrowRight");
      assert.deepEqual(await navigation(), place, id);
    }
    await atPage(page, steps.length);
    await solve(page, challenge, challenge.wrong[0]);
    assert.match(await feedback(page, "wrong"), /Unmet goal: \S/, id);
    await activate(page, ".lesson-actions button");
    assert.equal(await page.locator(".lesson-feedback").count(), 0, `${id} is reset`);
    await solve(page, challenge, challenge.right[0]);
    assert.match(await feedback(page, "right"), /^Solved/, id);
    await assertAccessible(page);
    await activate(page, ".lesson-next");
  }
  await eventuallyEqual(() => page.locator(".lesson-list .completed").count(), LESSONS.length);
  await assertAccessible(page);
});

test("a lesson of each view opens in the workbench, and Back returns to it", async (t) => {
  const page = await openApp(browser, t, { ...CONTEXT, hash: "#/learn" });
  for (const [view, { id, title, steps }] of new Map(LESSONS.map((lesson) => [lesson.view ?? "deletion", lesson]))) {
    await page.locator(`[href="#/learn/${id}"]`).click();
    await atPage(page, 0);
    await page.keyboard.press("End");
    await button(page, "Open in the workbench").click();
    await page.locator(".source > button", { hasText: title.en }).waitFor();
    await eventuallyEqual(() => route(page), `#/${view}`);
    assert.deepEqual(await page.locator(".problem").allInnerTexts(), []);
    await page.goBack();
    await atPage(page, steps.length);
    await page.getByRole("link", { name: "Learn" }).click();
  }
});

test("a lesson file plays, reports errors, and is shared as a link", async (t) => {
  const page = await openApp(browser, t, {
    ...CONTEXT,
    hash: "#/learn",
    colorScheme: "dark",
    permissions: ["clipboard-read", "clipboard-write"],
  });
  const broken = Buffer.from(OWN_LESSON.replace("at: end", "at: finish"));
  await page
    .getByLabel("Open a lesson file")
    .setInputFiles({ name: "mine.yaml", mimeType: "text/yaml", buffer: broken });
  assert.match(await page.locator(".problem").innerText(), /mine\.yaml\D+13\b.*lesson\.steps\[2\]\.at/);
  await send(page, "drop", OWN_LESSON);
  assert.equal(await page.locator(".lesson-caption").textContent(), `A finalizer ${MARKUP}`);
  assert.equal(await page.locator("h1").textContent(), `Question ${MARKUP}`);
  assert.equal(await page.locator(".app :is(img, script)").count(), 0);
  await button(page, "finalizer").click();
  await page.locator(".term-definition").waitFor();

  for (const [name, result, reason] of [
    ["b", "wrong", /ConfigMap (shop\/)?b/],
    ["a", "right", /Only one was requested/],
  ]) {
    await button(page, "Restart the lesson").click();
    await button(page, "Next").click();
    await page.locator(`[data-control="ConfigMap shop/${name}"]`).first().click();
    await button(page, "Check").click();
    assert.match(await feedback(page, result), reason);
  }
  await assertAccessible(page);
  await page.keyboard.press("End");
  await button(page, "Hint").click();
  await page.getByText("Select it.").waitFor();
  await page.locator('[data-control="ConfigMap shop/b"]').first().press("Enter");
  await page.getByRole("button", { name: /^kubectl delete/ }).click();
  assert.match(await feedback(page, "right"), /^Solved/);
  await button(page, "Copy link").click();
  const link = await copied(page, /#\/learn\/file\/./);

  await page.reload();
  await page.getByText("Lesson files are not stored").waitFor();
  await page.goto(link);
  await atPage(page, 3);
  await page.goto(link.slice(0, -20));
  await page.getByText("This link is incomplete").waitFor();
  await send(page, "paste", OWN_LESSON);
  await atPage(page, 3);
});

test("a reload keeps the step, and damaged or blocked storage is ignored", async (t) => {
  const [first, second] = LESSONS;
  const page = await openApp(browser, t, { ...CONTEXT, hash: "#/learn/nothing" });
  await page.getByText("Page not found: #/learn/nothing").waitFor();
  const damaged = { [`kubeloupe.lesson.${first.id}`]: '{"page":', [`kubeloupe.lesson.${second.id}`]: '{"page":999}' };
  await page.evaluate((items) => void Object.assign(localStorage, items), damaged);
  await page.locator(".lesson-list a").nth(1).click();
  await atPage(page, second.steps.length);
  await page.goto(page.url().replace(second.id, first.id));
  await button(page, "Next").click();
  await page.reload();
  await atPage(page, 1);
  await page.addInitScript(() => {
    Object.defineProperty(globalThis, "localStorage", {
      get() {
        throw new DOMException("blocked", "SecurityError");
      },
    });
  });
  await page.reload();
  await button(page, "Next").click();
  await atPage(page, 1);
});

test("presentation mode has large type and page keys, and hides answers until they are revealed", async (t) => {
  const [{ id, steps }] = LESSONS;
  const page = await openApp(browser, t, { ...CONTEXT, hash: `#/learn/${id}` });
  await chooseMore(page, "Present");
  await page.locator(".app[data-presenting]").waitFor();
  assert.ok(
    (await page
      .locator(".lesson-caption")
      .evaluate((caption) => Number.parseFloat(getComputedStyle(caption).fontSize))) >= 22,
  );
  const prediction = steps.findIndex(({ ask }) => ask);
  for (let step = 0; step < prediction; step++) {
    await page.keyboard.press("PageDown");
  }
  await atPage(page, prediction);
  assert.equal(await page.locator("[data-result]").count(), 0);
  await page.keyboard.press("PageDown");
  assert.match(await feedback(page, "revealed"), /^Explanation/);
  await page.keyboard.press("PageUp");
  await atPage(page, prediction - 1);

  await page.getByRole("link", { name: "Workbench" }).click();
  await button(page, "Reveal outcomes").waitFor();
  assert.equal(await page.locator(".spoiler:visible").count(), 0);
  await button(page, "Reveal outcomes").click();
  await page.locator(".spoiler:visible").first().waitFor();
  await page.keyboard.press("PageDown");
  await page.locator('.dock[data-complete="true"]').waitFor();
  await assertAccessible(page);
  await page.keyboard.press("Escape");
  await page.locator(".app:not([data-presenting])").waitFor();
});
