// The puzzle player. The tests share one page, because loading the module is most of their cost.
import assert from "node:assert/strict";
import { after, test } from "node:test";
import { openApp } from "./helpers/app.mjs";
import { assertAccessible } from "./helpers/axe.mjs";
import { startBrowser } from "./helpers/browser.mjs";
import { eventuallyEqual } from "./helpers/eventually.mjs";
import { flick } from "./helpers/flick.mjs";
import { activate, feedback, plain, player } from "./helpers/lesson.mjs";
import { fixing, PUZZLES, storeWork } from "./helpers/puzzle-files.mjs";
import { sample } from "./helpers/sample.mjs";

const CONTEXT = { viewport: { width: 1280, height: 720 }, locale: "en-US", reducedMotion: "reduce", hasTouch: true };
const LEVELS = PUZZLES.filter(({ goal }) => goal);
const [FIRST] = LEVELS;

const browser = await startBrowser(after);

/** For each level, the edits of a fix, as `[line number, edit, argument]`. */
const FIXES = [
  [[8, "press", "Shift+ArrowUp"]],
  [[4, "press", "Shift+ArrowDown"]],
  [
    [3, "add", "child = cache.Find(Secret)"],
    [4, "change", "cache", "api"],
    [5, "change", "byName", "byUID"],
  ],
  [[2, "add", "if app is Terminating: return"]],
  [[6, "change", "generateName", "fixedName"]],
  [[9, "change", "Create", "Ensure"]],
  [
    [2, "add", "if app is Terminating:"],
    [3, "add", "child = cache.Find(ClusterRole)"],
    [4, "change", "cache", "api"],
    [4, "add", "api.Delete(ClusterRole, byName)"],
    [5, "change", "byName", "byUID"],
    [5, "add", "api.Update(app, remove finalizer)"],
    [6, "add", "return"],
    [7, "add", "api.Update(app, add finalizer)"],
    [9, "change", "owned", "unowned"],
  ],
  [
    [5, "change", "Patch", "Update"],
    [7, "change", "Patch", "Update"],
  ],
];

test("the puzzle player", async (t) => {
  const page = await openApp(browser, t, { ...CONTEXT, hash: "#/learn/puzzles" });
  const find = (selector) => player(page).locator(selector);
  const button = (name) => player(page).getByRole("button", { name, exact: true });
  const row = (number) => find(".listing li").nth(number - 1);
  const caption = () => find(".caption").textContent();
  const focused = () => find(":focus").textContent();
  const program = () =>
    find(".listing li").evaluateAll((rows) =>
      rows.map((row) => {
        const text = row.lastChild.cloneNode(true);
        for (const select of text.querySelectorAll("select")) select.remove();
        return (row.classList.contains("nested") ? "  " : "") + text.textContent;
      }),
    );

  async function visit({ id, title }) {
    await page.evaluate((id) => location.assign(`#/learn/puzzles/${id}`), id);
    await find("h1").getByText(plain(title)).waitFor();
  }

  /** Opens the first level anew, with stored work. The app keeps a puzzle open until another replaces it. */
  async function openFirst(work) {
    await visit(LEVELS[1]);
    await storeWork(page, `puzzles/${FIRST.id}`, work);
    await visit(FIRST);
  }

  /** Follows the hints to the goal, and returns the number of moves. */
  async function followHints() {
    // Only Show as Go and the earlier moves lie between Hint and the focused move.
    const tabsToHint = (move) =>
      move.closest("[data-outcome=open]") &&
      [...move.parentNode.querySelectorAll("button:not([hidden])")].indexOf(move) + 2;
    await activate(page, button("Hint"));
    for (let moves = 1; ; moves++) {
      await find(".hinted:focus").waitFor();
      await page.keyboard.press("Enter");
      const tabs = await find(":focus").evaluate(tabsToHint);
      if (tabs === null) return moves;
      for (let left = tabs; left > 0; left--) await page.keyboard.press("Shift+Tab");
      await page.keyboard.press("Enter");
    }
  }

  async function edit([number, kind, ...values]) {
    await activate(page, find(".selected button"));
    const selected = Number(await focused());
    const key = number > selected ? "ArrowDown" : "ArrowUp";
    for (let left = Math.abs(number - selected); left > 0; left--) await page.keyboard.press(key);
    if (kind === "press") {
      await page.keyboard.press(values[0]);
    } else if (kind === "add") {
      await activate(page, button("Add a line"));
      await activate(page, find(".palette button").filter({ has: page.getByText(values[0], { exact: true }) }));
    } else {
      const shown = await row(number).locator(".argument > span").allTextContents();
      for (let tabs = shown.indexOf(values[0]); tabs >= 0; tabs--) await page.keyboard.press("Tab");
      const options = await find("select:focus option").allTextContents();
      const distance = options.indexOf(values[1]) - options.indexOf(values[0]);
      for (let left = Math.abs(distance); left > 0; left--) {
        await page.keyboard.press(distance > 0 ? "ArrowDown" : "ArrowUp");
      }
    }
  }

  async function assertAccessibleInBothThemes() {
    for (const colorScheme of ["dark", "light"]) {
      await page.emulateMedia({ colorScheme });
      await assertAccessible(page);
    }
  }

  assert.equal(LEVELS.length, FIXES.length);
  // Together, the fixes of these levels have every kind of edit.
  for (const level of sample(LEVELS, ["late-finalizer", "second-cleanup"])) {
    const index = LEVELS.indexOf(level);
    await t.test(`${level.id} is broken and fixed by keyboard`, async () => {
      await visit(level);
      const moves = await followHints();
      assert.match(await caption(), /^You broke it\./);
      await eventuallyEqual(
        () => find(".bar > span").allTextContents(),
        [`Moves so far: ${moves}`, `Shortest: ${moves}`],
      );
      await activate(page, button("Now fix it"));
      for (const step of FIXES[index]) await edit(step);
      assert.deepEqual(await program(), fixing(level.fixes[0]).program);
      await activate(page, button("Check"));
      assert.match(await feedback(page, "right"), /^Your fix holds\..*\d/s);
      assert.equal(plain(await find(".rule > :last-child").textContent()), plain(level.rule));
      assert.match(await caption(), /the order with which you broke the program/);
      const stored = await page.evaluate((id) => localStorage.getItem(`kubeloupe.lesson.puzzles/${id}`), level.id);
      assert.equal(JSON.parse(stored).completed, true);
      assert.equal(await find(".dock a").getAttribute("href"), `#/learn/puzzles/${PUZZLES[index + 1].id}`);
    });
  }

  await t.test("Hint says when the goal is out of reach, and Undo takes a move back", async () => {
    await openFirst();
    const [start, place] = [await caption(), await button("Undo").boundingBox()];
    await activate(page, find(".slots .act"));
    assert.match(await focused(), /^Start a reconcile/);
    assert.deepEqual(await button("Undo").boundingBox(), place);
    await find(".slots .deliver").click();
    await button("Hint").click();
    await find(".undo.hinted").waitFor();
    assert.match(await caption(), /cannot be reached from here/);
    await assertAccessibleInBothThemes();
    await button("Undo").click();
    await page.keyboard.press("Control+z");
    assert.equal(await caption(), start);
    assert.equal(await button("Undo").getAttribute("aria-disabled"), "true");
  });

  await t.test("a wrong fix is replayed, and an edit removes the verdict", async () => {
    await openFirst(fixing(FIRST.wrongFixes[0].program));
    await button("Check").click();
    assert.match(await feedback(page, "wrong"), /bucket/);
    assert.equal(await button("Play").count(), 1);
    await page.keyboard.press("ArrowRight");
    await page.keyboard.press("ArrowRight");
    assert.match(await caption(), /^Move 2 of \d+\./);
    assert.match(await find(".highlighted").innerText(), /api/);
    await assertAccessibleInBothThemes();
    const toggleTwice = (toggle) =>
      [1, 2].map(() => {
        toggle.click();
        return toggle.textContent;
      });
    assert.deepEqual(await button("Play").evaluate(toggleTwice), ["Pause", "Play"]);
    await button("Play").click();
    await find(".caption")
      .filter({ hasText: /^Move [4-9] / })
      .waitFor();
    await button("Remove the line").click();
    assert.equal(await find(".feedback, .highlighted").count(), 0);
    await button("Undo").click();
    assert.deepEqual(await program(), fixing(FIRST.wrongFixes[0].program).program);
    await button("Reset the program").click();
    assert.deepEqual(await program(), fixing(FIRST.program).program);
    assert.equal(await focused(), "Check");
  });

  await t.test("a fix with another bug is replayed with the moves that only Check makes", async () => {
    const level = LEVELS[3];
    await storeWork(page, `puzzles/${level.id}`, fixing("return"));
    await visit(level);
    await button("Check").click();
    assert.match(await feedback(page, "wrong"), /no longer happens in Break it, but.*never gets its Pod.*a new App/s);
    await page.keyboard.press("ArrowRight");
    assert.match(await caption(), /starts with a new App/);
  });

  await t.test("a fix that holds replays the learner's order to its end", async () => {
    await openFirst({ ...fixing(FIRST.fixes[0]), order: ["take", "call", "crash", "take", "call", "call", "act"] });
    await button("Check").click();
    await feedback(page, "right");
    const captions = [];
    while ((await button("Next").getAttribute("aria-disabled")) !== "true") {
      await button("Next").click();
      captions.push(await caption());
    }
    assert.match(captions[2], /The operator restarts/);
    assert.match(captions.join(" "), /A user deletes.*deletes the bucket.*Nothing failed\.$/s);
  });

  await t.test("a line is dragged into a block by mouse, and moved by touch", async () => {
    const centre = async (number) => {
      const { x, y, width, height } = await row(number).locator("button").boundingBox();
      return { x: x + width / 2, y: y + height / 2 };
    };
    const { program: lines } = fixing(FIRST.program);
    await openFirst(fixing(FIRST.program));
    const [from, to] = [await centre(8), await centre(4)];
    await page.mouse.move(from.x, from.y);
    await page.mouse.down();
    await page.mouse.move(to.x, to.y, { steps: 4 });
    await page.mouse.up();
    assert.deepEqual(await program(), [...lines.slice(0, 3), `  ${lines[7]}`, ...lines.slice(3, 7)]);
    await button("Undo").click();
    assert.deepEqual(await program(), lines);

    await flick(page, from, await centre(7));
    await eventuallyEqual(program, fixing(FIRST.fixes[0]).program);
    await button("Move the line down").tap({ force: true });
    await eventuallyEqual(program, lines);
  });

  await t.test("a full program refuses another line", async () => {
    await openFirst(fixing("return\n".repeat(16)));
    await button("Add a line").click();
    assert.match(await caption(), /at most 16 lines/);
    assert.equal(await find("dialog").count(), 0);
  });

  await t.test("Show as Go shows the edited program, and returns the focus", async () => {
    await openFirst(fixing(FIRST.program.replace("cloud.Ensure", "cloud.Create")));
    await activate(page, button("Show as Go"));
    assert.match(await find("dialog").innerText(), /does not test your own code.*Cloud\.CreateBucket.*AddFinalizer/s);
    await assertAccessible(page);
    await page.keyboard.press("Escape");
    assert.equal(await focused(), "Show as Go");
  });

  await t.test("a check can be cancelled and started again", async () => {
    await openFirst(fixing(FIRST.fixes[0]));
    // With this clock, each slice is over before it starts, so the search cannot finish.
    await page.evaluate(() => {
      let now = performance.now();
      performance.now = () => (now += 1000);
    });
    await activate(page, button("Check"));
    assert.match(await caption(), /States so far: \d/);
    await activate(page, button("Cancel"));
    await page.evaluate(() => delete performance.now);
    assert.equal(await caption(), "The check was cancelled.");
    assert.equal(await find(".feedback").count(), 0);
    await page.keyboard.press("Enter");
    await feedback(page, "right");
    await assertAccessibleInBothThemes();
  });
});
