// Lessons on a phone, and the keyboard's focus in their pictures.
import assert from "node:assert/strict";
import { after, test } from "node:test";
import { openApp } from "./helpers/app.mjs";
import { startBrowser } from "./helpers/browser.mjs";
import { answer, go } from "./helpers/course.mjs";
import { eventuallyEqual } from "./helpers/eventually.mjs";
import { atPage, feedback, LESSONS, plain, player } from "./helpers/lesson.mjs";
import { sample } from "./helpers/sample.mjs";
import { chooseMore } from "./helpers/shell.mjs";

const browser = await startBrowser(after);
const PHONE = { viewport: { width: 390, height: 760 }, locale: "en-US", reducedMotion: "reduce", hasTouch: true };

function measure(element) {
  const texts = [...element.querySelectorAll(".picture text")].filter((text) => text.getBoundingClientRect().width);
  const { bottom } = element.querySelector(".captions").getBoundingClientRect();
  const options = [...element.querySelectorAll(".options button")];
  return {
    textSize: Math.min(...texts.map((text) => text.getAttribute("font-size") * text.getScreenCTM().a)),
    hiddenOptions: options.filter((option) => option.getBoundingClientRect().bottom > bottom).length,
    pictureHeight: element.querySelector(".scene").clientHeight,
  };
}

test("each step has legible picture text, and all its options beside the picture", async (t) => {
  // These have the longest questions and options. lesson-files.test.mjs checks the size of the text in all lessons.
  const lessons = sample(LESSONS, ["owners", "namespaces", "rollout"]);
  const page = await openApp(browser, t, { ...PHONE, hash: "#/learn" });
  for (const { id, title, steps } of lessons) {
    await go(page, `#/learn/${id}`);
    await player(page).getByText(plain(title)).first().waitFor();
    for (const index of steps.keys()) {
      while (Number(await player(page).getAttribute("data-page")) < index) await player(page).press("ArrowRight");
      await page.evaluate(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))));
      const size = await player(page).evaluate(measure);
      const isLegible = size.textSize >= 11.95 && size.hiddenOptions === 0 && size.pictureHeight >= 240;
      assert.ok(isLegible, `${id}, step ${index}: ${JSON.stringify(size)}`);
    }
  }
});

test("a slider or a challenge scrolls as a whole, and opens with its task in view", async (t) => {
  const page = await openApp(browser, t, { ...PHONE, hash: "#/learn" });
  const findFaults = (element) => {
    const [scene, task, foot] = [".scene", ".caption", ".foot"].map((part) => element.querySelector(part));
    const box = (part) => part.getBoundingClientRect();
    const faults = {
      picture: box(scene.querySelector(".picture")).bottom > box(scene).bottom + 1,
      task: box(task).top < box(element).top || box(task).bottom > box(foot).top,
      next: box(foot).bottom > innerHeight + 1,
      explanation: box(element.querySelector('.words > [role="status"] .feedback') ?? task).bottom > box(foot).top + 12,
      width: element.scrollWidth > element.clientWidth,
    };
    element.scrollTop = element.scrollHeight;
    faults.text = [...element.querySelectorAll(".words > *")].some((part) => box(part).bottom > box(foot).top + 1);
    return Object.keys(faults).filter((name) => faults[name]);
  };
  for (const { id, steps } of sample(LESSONS, ["dead-node", "rollout", "zone-failure"])) {
    for (const index of [...steps.keys()].filter((index) => steps[index].slider).concat(steps.length)) {
      await go(page, `#/learn/${id}?step=${index + 1}`);
      await player(page, `[data-page="${index}"]`).locator(".picture").waitFor();
      await player(page).locator(".loading").waitFor({ state: "detached" });
      assert.deepEqual(await player(page).evaluate(findFaults), [], `${id}, step ${index + 1}`);
    }
    await go(page, "#/learn");
  }
});

test("a lane stays on screen while the reader repairs a manifest", async (t) => {
  const page = await openApp(browser, t, { ...PHONE, hash: "#/learn/zone-failure?step=11" });
  await player(page).locator("select").first().selectOption({ index: 1 });
  await player(page).locator(".details .feedback").waitFor();
  await player(page).evaluate((element) => element.scrollTo(0, element.scrollHeight));
  const lane = await player(page).locator(".picture text", { hasText: "Stays at 2 of 3" }).boundingBox();
  assert.ok(lane.y >= (await player(page).boundingBox()).y, JSON.stringify(lane));
});

test("a tap on the scrubber rewinds the step", async (t) => {
  const page = await openApp(browser, t, { ...PHONE, hash: "#/learn/collector" });
  await atPage(page, 0);
  await player(page).locator(".next").tap();
  await page.getByRole("slider").tap({ position: { x: 6, y: 18 } });
  await player(page).locator(".stop-name", { hasText: "Before this step" }).waitFor();
});

test("an object keeps the focus after a move from its menu", async (t) => {
  const context = { viewport: { width: 1280, height: 720 }, locale: "en-US" };
  const page = await openApp(browser, t, { ...context, hash: "#/learn/owners" });
  await player(page).press("End");
  const service = player(page).locator('[data-control="Service shop/web"]');
  await player(page).locator(".badge").first().waitFor();
  await service.press("Enter");
  await player(page).locator(".moves button").first().press("Enter");
  await player(page).locator('.undo:not([aria-disabled="true"])').first().waitFor();
  await eventuallyEqual(() => player(page).locator("[data-moving]").count(), 0);
  assert.equal(await player(page).locator(":focus").getAttribute("data-control"), "Service shop/web");
});

test("another variant is shown at the same moment of the step", async (t) => {
  const page = await openApp(browser, t, { ...PHONE, hash: "#/learn/cascade" });
  for (let press = 0; press < 5; press++) await player(page).press("ArrowRight");
  await page.getByRole("slider").press("Home");
  const time = await player(page).locator(".clock").textContent();
  await player(page).getByRole("button", { name: "Orphan" }).tap();
  await player(page).locator('.tabs [aria-pressed="true"]', { hasText: "Orphan" }).waitFor();
  assert.equal(await player(page).locator(".clock").textContent(), time);
  assert.equal(await player(page).locator(".stop-name").textContent(), "Before this step");
});

test("the tabs of a lesson fold into the menu", async (t) => {
  const page = await openApp(browser, t, { ...PHONE, hash: "#/learn/finalizers" });
  await atPage(page, 0);
  assert.ok(await page.locator(".subject-bar").isHidden());
  await chooseMore(page, "Embed");
  await page.locator(".subject-bar [aria-current]", { hasText: "Embed" }).waitFor();
});

test("a repeated press passes a caption, but does not use up a question or a hint", async (t) => {
  const page = await openApp(browser, t, { ...PHONE, hash: "#/learn/finalizers?step=2" });
  const state = () => player(page).evaluate(({ dataset }) => [dataset.page, "checked" in dataset]);
  const centre = async (control) => {
    const { x, y, width, height } = await control.boundingBox();
    return [x + width / 2, y + height / 2];
  };
  // Safari does not count taps, so its clicks all have a `detail` of 1.
  const tapTwice = (control) =>
    control.evaluate((element) => {
      for (let taps = 0; taps < 2; taps++) {
        element.dispatchEvent(new PointerEvent("pointerdown", { pointerType: "touch" }));
        element.dispatchEvent(new MouseEvent("click", { detail: 1 }));
      }
    });
  const hold = async (control, key) => {
    await control.focus();
    for (let repeats = 0; repeats < 3; repeats++) await page.keyboard.down(key);
    await page.keyboard.up(key);
  };
  const next = player(page).locator("button.next");
  await atPage(page, 1);
  for (const [name, press] of Object.entries({
    taps: () => tapTwice(next),
    clicks: async () => page.mouse.dblclick(...(await centre(next))),
    arrow: () => hold(next, "ArrowRight"),
    enter: () => hold(next, "Enter"),
  })) {
    await player(page).press("Home");
    await press();
    assert.deepEqual(await state(), ["1", false], name);
  }
  await page.touchscreen.tap(...(await centre(next)));
  assert.deepEqual(await state(), ["1", true], "a single tap reveals the answer");

  await player(page).press("End");
  await player(page).locator("button.hint").dblclick();
  await page.locator(".feedback").waitFor();
  assert.equal(await page.locator(".solution").count(), 0);

  const isCaption = (step) => step !== undefined && !step.ask && !step.options && !step.slider;
  const twoCaptions = ({ steps }) => steps.findIndex((step, index) => isCaption(step) && isCaption(steps[index + 1]));
  const lesson = LESSONS.find((one) => twoCaptions(one) >= 0);
  const first = twoCaptions(lesson);
  await go(page, `#/learn/${lesson.id}?step=${first + 1}`);
  await atPage(page, first);
  await next.dblclick();
  await atPage(page, first + 2);
});

test("revealing an answer is not correct, even if no option applies", async (t) => {
  const page = await openApp(browser, t, { ...PHONE, hash: "#/learn/finalizers?step=2" });
  await answer(page);
  assert.match(await feedback(page, "neutral"), /^Explanation/);
  const stored = () => page.evaluate(() => JSON.parse(localStorage.getItem("kubeloupe.lesson.finalizers")).answers);
  await eventuallyEqual(async () => (await stored())?.map(({ correct, missed }) => [correct, missed]), [[false, true]]);
});

test("a reader can answer that no option applies", async (t) => {
  const page = await openApp(browser, t, { ...PHONE, hash: "#/learn/finalizers?step=2" });
  await page.locator(".options button").first().tap();
  await answer(page, "None of them");
  assert.match(await feedback(page, "right"), /^Correct\s+Answer None of them/);
});
