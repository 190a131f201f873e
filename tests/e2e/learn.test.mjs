// The home page, the lessons, courses and presentation mode.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, test } from "node:test";
import { copied, openApp } from "./helpers/app.mjs";
import { assertAccessible } from "./helpers/axe.mjs";
import { startBrowser } from "./helpers/browser.mjs";
import { CHAPTERS, go, MAIN_PATH, routeAfter } from "./helpers/course.mjs";
import { eventuallyEqual } from "./helpers/eventually.mjs";
import { failSixthNode } from "./helpers/home.mjs";
import { activate, atPage, feedback, LESSONS, leave, plain, player, playSteps, solve } from "./helpers/lesson.mjs";
import { sample, VARIATION } from "./helpers/sample.mjs";
import { chooseMore, download, sourceShown } from "./helpers/shell.mjs";
import { startSite } from "./helpers/site.mjs";
import { ASSET_LIST } from "./helpers/site-files.mjs";

const browser = await startBrowser(after);
const CONTEXT = { viewport: { width: 1280, height: 720 }, locale: "en-US", reducedMotion: "reduce" };
const POD = JSON.stringify({ apiVersion: "v1", kind: "Pod", metadata: { name: "p", namespace: "a", uid: "p" } });
const MODULE = /kubeloupe-www.*\.wasm$/;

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
const file = (name, text) => ({ name, mimeType: "text/plain", buffer: Buffer.from(text) });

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

test("the home page and a lesson work without WebAssembly, and what needs it waits and can be retried", async (t) => {
  const before = (page) => page.route(MODULE, (request) => request.abort());
  const page = await openApp(browser, t, { ...CONTEXT, hash: "", before, expected: /ERR_FAILED/ });
  const assets = await page.locator("#assets").textContent();
  assert.match(assets, /lessons\//, "the app has no precomputed lessons; test the site that `cargo xtask dist` builds");
  await failSixthNode(page);
  await page.getByRole("link", { name: "Learn" }).click();
  await page.locator(".lessons a").first().click();
  const [{ steps, challenge }] = LESSONS;
  await playSteps(page, steps);
  await leave(page, steps.at(-1));
  await page.locator(".challenge").getByRole("button", { name: "Try again" }).waitFor();

  await page.getByRole("navigation", { name: "Site" }).getByRole("link", { name: "Workbench" }).click();
  await page.locator(".waiting-room").getByRole("button", { name: "Try again" }).waitFor();
  await assertAccessible(page);
  await page.goBack();
  await atPage(page, steps.length);

  await send(page, "drop", POD);
  const retry = page.locator(".waiting-place").getByRole("button", { name: "Try again" });
  await retry.waitFor();
  await page.unroute(MODULE);
  await retry.click();
  await sourceShown(page, "mine.yaml");
  await eventuallyEqual(() => route(page), "#/deletion");
  await page.goBack();
  await page.locator(".challenge").getByRole("button", { name: "Try again" }).click();
  await solve(page, challenge, challenge.right[0]);
  await player(page, "[data-solved]").waitFor();
});

test("without precomputed files, the app computes the home page, the list and a lesson", VARIATION, async (t) => {
  // As on the development server, the page lists no lesson files.
  const withoutLessons = (_, tag, json) => {
    const assets = Object.entries(JSON.parse(json)).filter(([name]) => !name.startsWith("lessons/"));
    return tag + JSON.stringify(Object.fromEntries(assets));
  };
  const alter = (path, text) => (path === "" ? text.replace(ASSET_LIST, withoutLessons) : text);
  const { url, state } = await startSite(t, { alter });
  const page = await openApp(browser, t, { ...CONTEXT, url, hash: "" });
  await failSixthNode(page);
  await page.getByRole("link", { name: "Learn" }).click();
  const { id, steps, challenge } = LESSONS.find(({ id }) => id === "owners");
  await page.locator(`.lessons a[href="#/learn/${id}"]`).click();
  await playSteps(page, steps);
  await leave(page, steps.at(-1));
  await solve(page, challenge, challenge.right[0]);
  await player(page, "[data-solved]").waitFor();
  assert.doesNotMatch(state.asked.join(), /\/lessons\//);
});

test("the home page has three tasks, and shares its settings with the workbench", async (t) => {
  const page = await openApp(browser, t, { ...CONTEXT, hash: "" });
  await failSixthNode(page);
  await page.locator(".home-figure").scrollIntoViewIfNeeded();
  await page.locator(".home-figure").getByRole("button", { name: "Next" }).waitFor();
  await assertAccessible(page);

  const openFile = async () => {
    await page.getByRole("button", { name: "Open your cluster" }).click();
    await page.locator('.sheet input[type="file"]').first().setInputFiles(file("pod.json", POD));
  };
  const openManifests = async () => {
    const chooser = page.waitForEvent("filechooser");
    await page.getByRole("button", { name: "Open your manifests" }).click();
    await (await chooser).setFiles(file("shop.yaml", POD));
  };
  for (const [go, text, hash] of [
    [() => page.getByRole("link", { name: "Learn" }).click(), `0 of ${MAIN_PATH.length} completed`, "#/learn"],
    [openManifests, "shop.yaml", "#/nodes"],
    [openFile, "pod.json", "#/deletion"],
    [() => send(page, "drop", POD), "mine.yaml", "#/deletion"],
    [() => page.getByRole("button", { name: "Draw" }).click(), "My cluster", "#/deletion"],
  ]) {
    await go();
    await page.locator(".source > button, .lesson-progress", { hasText: text }).first().waitFor();
    await eventuallyEqual(() => route(page), hash);
    await page.goBack();
    await page.locator(".home").waitFor();
  }
  await chooseMore(page, "Dark");
  await chooseMore(page, "中文");
  await page.getByRole("heading", { name: "五个节点故障" }).waitFor();
  await page.goForward();
  await page.locator('html[data-theme="dark"] .lenses', { hasText: "删除" }).waitFor();
  await page.locator(".home").waitFor({ state: "detached" });
  await chooseMore(page, "English");
  await page.getByRole("link", { name: "Learn" }).waitFor();
  await page.getByRole("link", { name: "kubeloupe" }).click();
  await page.getByRole("heading", { name: "Five nodes fail" }).waitFor();
});

test("the home page's main button starts the zone lesson", async (t) => {
  const page = await openApp(browser, t, { ...CONTEXT, hash: "" });
  await page.getByRole("link", { name: "Find out in 5 minutes" }).click();
  await player(page).getByRole("button", { name: "Fail five nodes" }).waitFor();
});

test("lessons can be completed with the keyboard", async (t) => {
  // One lesson of each view. Together they have every kind of step and move. lesson-files.test.mjs walks all lessons.
  const oneOfEachView = ["finalizers", "evictions", "deletion-expectations", "hash-collisions"];
  const lessons = sample(LESSONS, oneOfEachView.slice(0, 1));
  const page = await openApp(browser, t, { ...CONTEXT, hash: "#/learn" });
  await eventuallyEqual(() => page.locator(".chapter").count(), CHAPTERS.length);
  await activate(page, page.locator(".lessons a").first());
  for (const { id, title, view = "deletion", steps, challenge, hide = [], queues } of lessons) {
    await t.test(id, async () => {
      await page.evaluate((id) => location.assign(`#/learn/${id}`), id);
      await playSteps(page, steps);
      await leave(page, steps.at(-1));
      await atPage(page, steps.length);
      await solve(page, challenge, challenge.right[0]);
      assert.match(await feedback(page, "right"), /^Solved/);
      if (oneOfEachView.includes(id)) {
        await assertAccessible(page);
        await activate(page, button(page, "Try it from here"));
        await sourceShown(page, plain(title));
        // The Hash lens has no run, so its cluster continues in Deletion.
        const lens = view === "hash" ? "deletion" : view;
        await eventuallyEqual(() => route(page), `#/${lens}`);
        assert.deepEqual(await page.locator(".problem").allInnerTexts(), []);
        const hidesParts = lens === "deletion" ? !queues || hide.length > 0 : hide.includes("rateLimiter");
        await eventuallyEqual(() => page.locator(".framing-note:visible").count(), Number(hidesParts));
        await page.goBack();
        await player(page, "[data-solved]").waitFor();
      }
      const endsAtManifests = CHAPTERS.some((chapter) => chapter.endsAtManifests?.includes(id));
      await activate(page, page.locator(endsAtManifests ? "a.aside" : "a.next"));
      await eventuallyEqual(() => route(page), routeAfter(id));
    });
  }
  await go(page, "#/learn");
  // An optional lesson counts once it is completed.
  const counted = new Set([...MAIN_PATH, ...lessons].map(({ id }) => id));
  await page.getByText(`${lessons.length} of ${counted.size} completed`).waitFor();
  await assertAccessible(page);
});

test("the user's own files", async (t) => {
  const page = await openApp(browser, t, {
    ...CONTEXT,
    hash: "#/learn",
    colorScheme: "dark",
    permissions: ["clipboard-read", "clipboard-write"],
  });
  const choose = (...files) => page.getByLabel("Open lesson or puzzle files").setInputFiles(files);
  const problem = (hasText) => page.locator(".problem", { hasText }).waitFor();
  const titles = () => page.locator(".lesson-list li b").allInnerTexts();

  await t.test("a lesson file plays, reports errors, and is shared as a link", async () => {
    await choose(file("mine.yaml", OWN_LESSON.replace("at: end", "at: finish")));
    await problem(/mine\.yaml\D+13\b.*lesson\.steps\[2\]\.at/);
    await send(page, "drop", OWN_LESSON);
    assert.equal(await page.locator(".caption").textContent(), `A finalizer ${MARKUP}`);
    assert.equal(await page.locator("h1").textContent(), `Question ${MARKUP}`);
    assert.equal(await page.locator(".app :is(img, script)").count(), 0);
    await button(page, "Next").click();
    await page.locator('[data-control="ConfigMap shop/a"]').click();
    await button(page, "Check").click();
    assert.match(await feedback(page, "right"), /Only one was requested/);
    await assertAccessible(page);
    await button(page, "Copy link").click();
    const link = await copied(page, /#\/learn\/file\/./);

    await page.reload();
    await atPage(page, 1);
    await page.goto(link);
    await atPage(page, 1);
    await page.goto(link.slice(0, -20));
    await problem("This link is incomplete");
    await send(page, "paste", OWN_LESSON);
    await atPage(page, 1);
  });

  const lesson = (title) =>
    OWN_LESSON.replace(/title: .*/, `title: ${title}`).replace(
      / {2}steps:.*/s,
      "  steps: [{ say: One }, { say: Two }]\n",
    );
  const files = [file("10.yaml", lesson("Ten")), file("9.yaml", lesson("Nine"))];

  await t.test("several files make a course, whose progress moves as a file", async () => {
    await page.getByRole("link", { name: "Learn" }).click();
    await choose(...files);
    await eventuallyEqual(titles, ["Nine", "Ten"]);
    await page.getByRole("link", { name: "Nine" }).click();
    await button(page, "Next").click();
    await page.getByRole("link", { name: "Next lesson" }).click();
    await page.getByText("Lesson 2 · Ten").waitFor();
    await page.goBack();
    await page.goBack();
    await page.getByText("1 of 2 completed").waitFor();
    const { name, bytes } = await download(page, button(page, "Export progress"));
    await page.evaluate(() => localStorage.clear());
    await choose(...files);
    await page.getByText("0 of 2 completed").waitFor();
    await page.locator('.loupe-progress input[type="file"]').setInputFiles(file(name, bytes));
    await page.getByText("1 of 2 completed").waitFor();
  });

  await t.test("a list sets the title, order and strings, and missing or unused files are reported", async () => {
    const [{ id, title }] = LESSONS;
    const strings = { back: "Zurück", lesson: "Lektion {number}", progress: "{done} von {total}" };
    const list = (...lessons) =>
      file("list.json", JSON.stringify({ kubeloupeCourse: 1, title: "Kurs", strings, lessons }));
    await choose(list("10.yaml", "8.yaml"), ...files);
    await problem("8.yaml is not among the opened files");
    await choose(list("lessons/10.yaml", id), ...files);
    await eventuallyEqual(titles, ["Ten", plain(title)]);
    assert.equal(await page.locator("h1").innerText(), "Kurs");
    await page.getByText("were skipped: 9.yaml").waitFor();
    await assertAccessible(page);
    // An embedded course identifies a lesson by its URL.
    const lessons = [{ id: "/course/10.de.json", page: 1, completed: true }];
    const progress = file("progress.json", JSON.stringify({ kubeloupeProgress: 1, lessons }));
    await page.locator('.loupe-progress input[type="file"]').setInputFiles(progress);
    await page.getByText("1 von 2").waitFor();
    await page.getByRole("link", { name: "Ten" }).click();
    await page.getByText("Lektion 1 · Ten").waitFor();
    await button(page, "Zurück").waitFor();
  });
});

test("a reload keeps the step, and damaged or blocked storage is ignored", async (t) => {
  const [first, second] = LESSONS;
  const page = await openApp(browser, t, { ...CONTEXT, hash: "#/learn/nothing" });
  await page.getByText("Page not found: #/learn/nothing").waitFor();
  const damaged = { [`kubeloupe.lesson.${first.id}`]: '{"page":', [`kubeloupe.lesson.${second.id}`]: '{"page":999}' };
  await page.evaluate((items) => void Object.assign(localStorage, items), damaged);
  await page.locator(`.lessons a[href="#/learn/${second.id}"]`).click();
  await atPage(page, second.steps.length);
  await page.goto(page.url().replace(second.id, first.id));
  await atPage(page, 0);
  await page.keyboard.press("End");
  await atPage(page, first.steps.length);
  await page.reload();
  await atPage(page, first.steps.length);
  await page.addInitScript(() => {
    Object.defineProperty(globalThis, "localStorage", {
      get() {
        throw new DOMException("blocked", "SecurityError");
      },
    });
  });
  await page.reload();
  await atPage(page, 0);
  await page.keyboard.press("End");
  await atPage(page, first.steps.length);
});

test("presentation mode has large type and page keys, and hides answers until they are revealed", async (t) => {
  const page = await openApp(browser, t, { ...CONTEXT, hash: "#/learn" });
  await page.locator(".lesson-list li").first().waitFor();
  await send(page, "drop", OWN_LESSON);
  await atPage(page, 0);
  await chooseMore(page, "Present");
  const fontSize = () =>
    page.locator(".caption").evaluate((caption) => Number.parseFloat(getComputedStyle(caption).fontSize));
  await eventuallyEqual(async () => (await fontSize()) >= 22, true);
  await page.keyboard.press("PageDown");
  await atPage(page, 1);
  assert.equal(await page.locator("[data-result]").count(), 0);
  await page.keyboard.press("PageDown");
  assert.match(await feedback(page, "neutral"), /^Explanation/);
  await page.keyboard.press("PageUp");
  await atPage(page, 0);

  await page.getByRole("link", { name: "Workbench" }).click();
  await button(page, "Reveal outcomes").waitFor();
  assert.equal(await page.locator(".spoiler:visible").count(), 0);
  await button(page, "Reveal outcomes").click();
  await page.locator(".spoiler:visible").first().waitFor();
  await page.keyboard.press("PageDown");
  await page.locator('.dock[data-complete="true"]').waitFor();
  await assertAccessible(page);
  await page.goBack();
  await atPage(page, 0);
  assert.ok((await fontSize()) >= 22);
  await page.keyboard.press("Escape");
  await eventuallyEqual(async () => (await fontSize()) < 22, true);
});

test("manifests that are dropped on the home page's card give the table, as a click does", async (t) => {
  const page = await openApp(browser, t, { ...CONTEXT, hash: "" });
  const text = readFileSync(new URL("../../docs/examples/shop.yaml", import.meta.url), "utf8");
  await page.locator(".home-demo").getByRole("slider").first().waitFor();
  await page.locator(".home-drop b").evaluate((target, text) => {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([text], "shop.yaml"));
    target.dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true }));
  }, text);
  await page.getByText("2 of 3 workloads can go down").first().waitFor();
  assert.equal(await route(page), "#/nodes");
});
