// Reads the built-in lessons, and plays one with the keyboard alone.
import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { parse } from "yaml";
import { eventuallyEqual } from "./eventually.mjs";

const FOLDER = new URL("../../../content/lessons/", import.meta.url);
const MAX_KEYS = 60;

export const LESSONS = readdirSync(FOLDER)
  .filter((name) => name.endsWith(".yaml"))
  .sort()
  .map((name) => ({
    id: name.replace(/^\d+-|\.yaml$/g, ""),
    ...parse(readFileSync(new URL(name, FOLDER), "utf8")).lesson,
  }));

export const player = (page, attributes = "") => page.locator(`.loupe-player${attributes}`);
export const atPage = (page, index) => player(page, `[data-page="${index}"]`).waitFor();
export const feedback = (page, result) => player(page).locator(`.feedback[data-result="${result}"]`).innerText();

/** The English text as it is shown, without Markdown. */
export const plain = (text) => normalise((text.en ?? text).replace(/[`*]/g, ""));
const normalise = (text) =>
  text
    .replace(/[\u2060*]/g, "")
    .replace(/\s+/g, " ")
    .trim();

/** Moves the focus to an element with Tab or Shift+Tab. */
async function tabTo(page, locator) {
  const nextKey = (target) => {
    const focused = target.getRootNode().activeElement;
    if (focused === target) return undefined;
    return focused?.compareDocumentPosition(target) & Node.DOCUMENT_POSITION_PRECEDING ? "Shift+Tab" : "Tab";
  };
  await pressUntilDone(page, locator, nextKey);
}

/** Moves the focus to a subject of the picture: with Tab into the picture, then with the arrow keys. */
async function arrowTo(page, subject) {
  await tabTo(page, player(page).locator('[data-control][tabindex="0"]'));
  const nextKey = (target, { presses }) => {
    const focused = target.getRootNode().activeElement;
    if (focused === target) return undefined;
    const [from, to] = [focused, target].map((element) => element.getBoundingClientRect());
    const [dx, dy] = [to.left + to.right - from.left - from.right, to.top + to.bottom - from.top - from.bottom];
    // Trying the other axis now and then gets past controls that lie in between.
    const isHorizontal = Math.abs(dx) > Math.abs(dy) !== (presses % 5 === 4);
    return isHorizontal ? (dx > 0 ? "ArrowRight" : "ArrowLeft") : dy > 0 ? "ArrowDown" : "ArrowUp";
  };
  // `web@1` is the first Pod of `web`, whose name is generated.
  const [name, position] = subject.split("@");
  const selector = position ? `:nth-match([data-control^="${name}-"], ${position})` : `[data-control="${name}"]`;
  await pressUntilDone(page, player(page).locator(selector), nextKey);
}

/** `nextKey` runs in the page, with the element and `values`. It returns a key, or `undefined` when it is done. */
async function pressUntilDone(page, locator, nextKey, values = {}) {
  for (let presses = 0; presses < MAX_KEYS; presses++) {
    const key = await locator.evaluate(nextKey, { ...values, presses });
    if (key === undefined) return;
    await page.keyboard.press(key);
  }
  assert.fail(`the keyboard does not reach ${locator}`);
}

export async function activate(page, locator) {
  await tabTo(page, locator);
  await page.keyboard.press("Enter");
}

const labelled = (page, selector, label) =>
  player(page)
    .locator(selector)
    .filter({ hasText: new RegExp(`^${plain(label).replace(/[^\w ]/g, "\\$&")}$`) });

/** Checks each caption, answers each question, and takes each side branch. Ends on the last of `steps`. */
export async function playSteps(page, steps) {
  for (const [index, step] of steps.entries()) {
    const caption = async () => normalise(await player(page).locator(".caption").textContent());
    await eventuallyEqual(caption, plain(step.say ?? step.ask));
    if (step.ask) {
      await activate(page, player(page).locator(".options button").first());
      await page.keyboard.press("ArrowRight");
      assert.match(await player(page).locator(".feedback").innerText(), /^(Correct|Not quite)\s+\S/);
    }
    if (step.slider) await tryValues(page, step);
    const branches = step.options?.filter((option) => option.steps) ?? [];
    const main = step.options?.find((option) => !option.steps);
    for (const branch of branches) {
      const choice = await player(page).getAttribute("data-scene");
      await activate(page, labelled(page, ".choices button", branch.label));
      await playSteps(page, branch.steps);
      // Without a main option, the lesson goes on from the end of a branch.
      if (main || branch !== branches.at(-1)) await goBackTo(page, choice);
    }
    if (index < steps.length - 1) await leave(page, step);
  }
}

/** Tries every value of a step's slider, which must meet all its goals. */
async function tryValues(page, { slider: { values }, goals = [] }) {
  const range = player(page).locator('.slider [type="range"]');
  const isRange = (await range.count()) > 0;
  if (isRange) await tabTo(page, range);
  for (const [index, { say }] of values.entries()) {
    if (isRange) await page.keyboard.press(index === 0 ? "Home" : "ArrowRight");
    else await activate(page, player(page).locator(".slider button").nth(index));
    const note = async () => normalise(await player(page).locator('.words > [role="status"]').textContent());
    await eventuallyEqual(note, say ? plain(say) : "");
  }
  assert.equal(await player(page).locator('.goals [data-met="true"]').count(), goals.length);
}

/** Goes on from a step that `playSteps` has played. */
export async function leave(page, { options, ask, slider }) {
  const main = !ask && options?.find((option) => !option.steps);
  // A slider keeps the arrow keys for itself.
  if (slider) return activate(page, player(page).locator(".next"));
  await (main
    ? activate(page, labelled(page, ".choices button, .next", main.label))
    : page.keyboard.press("ArrowRight"));
}

const goBackTo = (page, scene) =>
  pressUntilDone(page, player(page), ({ dataset }, { scene }) => (dataset.scene === scene ? undefined : "ArrowLeft"), {
    scene,
  });

/** Plays one of a challenge's solutions: commands, waits, and the author's moves. */
export async function solve(page, { moves = [], settings, manifest, wait }, solution) {
  await player(page).locator(".challenge .loading").waitFor({ state: "detached" });
  for (const line of solution) {
    const [, name, argument] = /^(\S+) ?(.*)$/s.exec(line);
    const move = moves.find((move) => move.name === name);
    if (name === "kubectl") {
      await tabTo(page, player(page).locator(".prompt input"));
      await page.keyboard.insertText(line);
      await page.keyboard.press("Enter");
    } else if (name === "wait") {
      for (let waited = 0; waited < seconds(argument || wait); waited += seconds(wait)) {
        // The button gives way to Next lesson once the challenge is solved.
        const button = player(page).locator("button.wait");
        if ((await button.count()) > 0) await activate(page, button);
      }
    } else if (move?.on) {
      await arrowTo(page, argument || move.on);
      await page.keyboard.press("Enter");
      await pressUntilDone(page, labelled(page, ".moves button", move.label), (item) =>
        item.matches(":focus") ? undefined : "ArrowDown",
      );
      await page.keyboard.press("Enter");
    } else if (manifest) {
      const { label, options } = settings.find(({ options }) => options.some((option) => option.name === name));
      const menu = player(page).getByRole("combobox", { name: plain(label) });
      await tabTo(page, menu);
      await menu.selectOption({ index: options.findIndex((option) => option.name === name) });
    } else {
      const setting = settings?.flatMap(({ options }) => options).find((option) => option.name === name);
      await activate(page, labelled(page, ".choices button", (move ?? setting).label));
    }
  }
}

function seconds(duration) {
  const units = { ms: 0.001, s: 1, m: 60, h: 3600 };
  const parts = [...duration.matchAll(/([\d.]+)(ms|s|m|h)/g)];
  return parts.reduce((sum, [, count, unit]) => sum + count * units[unit], 0);
}
