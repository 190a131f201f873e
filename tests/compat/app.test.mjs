// The app opens the links, files, browser storage and routes of each release in the same state as that release.
// Unless KUBELOUPE_EXHAUSTIVE is set, it opens a sample of each kind, from the latest release that has one.
// Native tests replay all links and stored states of the lenses.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, test } from "node:test";
import { APP_URL, openApp, WORKBENCH } from "../e2e/helpers/app.mjs";
import { startBrowser } from "../e2e/helpers/browser.mjs";
import { eventuallyEqual } from "../e2e/helpers/eventually.mjs";
import { once } from "../e2e/helpers/sample.mjs";
import { sourceShown } from "../e2e/helpers/shell.mjs";
import {
  exportProgress,
  galleryRoutes,
  importProgress,
  listedRoutes,
  openFile,
  openLessonFile,
  openSavedCluster,
  openSourceDialog,
  savedDrawings,
  screenName,
  screenState,
  settingsState,
  VIEWPORT,
} from "./helpers/app-state.mjs";
import { COURSE_FILES, comparable, frozen, frozenPath, RELEASES } from "./helpers/fixtures.mjs";
import { removed, shape } from "./helpers/shape.mjs";
import { navigate, visit } from "./helpers/visit.mjs";

// All tests share one tab. An error on its console fails this file.
const page = await openApp(await startBrowser(after), { after }, { viewport: VIEWPORT, hash: "#/learn" });

/** These cases come first in a sample. Only the last one, which has a chosen step, is fully checked by native tests. */
const PREFERRED_CASES = [
  "moved box",
  "private-values",
  "saved cluster of assumptions",
  "unsaved drawing",
  "saved drawing with actions",
  "branched",
];

/** The value of an exported scenario is its state. A state of the Deletion lens has no `screen`. */
const screenOf = ([, value]) => (value.state ?? value).screen;

/** The options of the test for one entry. A preferred case is a flow of its own. */
const oncePerScreen = (kind, name, value) =>
  once(`${kind} ${PREFERRED_CASES.includes(name) ? name : screenOf([name, value])}`);

/** The entries of `cases` to open: all of them in an exhaustive run, and otherwise one for each screen. */
function sample(cases) {
  const entries = Object.entries(cases);
  if ("KUBELOUPE_EXHAUSTIVE" in process.env) {
    return entries;
  }
  const preferred = PREFERRED_CASES.flatMap((wanted) => entries.filter(([name]) => name === wanted));
  return [...preferred, ...entries].filter(
    (entry, index, all) => all.findIndex((other) => screenOf(other) === screenOf(entry)) === index,
  );
}

async function assertScreen(route, screen) {
  await navigate(page, route);
  await eventuallyEqual(() => screenName(page), screen);
}

/** The records of a progress file that have any progress, without titles and keys that were added later. */
const started = ({ lessons }) =>
  lessons
    .filter(({ page, completed, puzzle }) => page > 0 || completed || puzzle)
    .map(
      ({
        id,
        file,
        page,
        completed,
        help,
        answers,
        moves: challengeMoves,
        puzzle: { phase, program, moves, order } = {},
      }) => ({
        id,
        file,
        page,
        completed,
        help,
        challengeMoves,
        answers: answers?.map(({ step, key, choices, correct, missed }) => ({ step, key, choices, correct, missed })),
        puzzle: { phase, program, moves, order },
      }),
    )
    .sort((one, other) => one.id.localeCompare(other.id));

const CHANGED = JSON.parse(readFileSync(new URL("changed.json", import.meta.url), "utf8"));

/** The `app.json` of a release, with the states that today's rules give. */
function expectedOf(release) {
  const recorded = frozen("app.json", release);
  for (const [name, { state, onScreen }] of Object.entries(CHANGED)) {
    const [ownRelease, section, key] = name.split(": ");
    if (ownRelease === release) Object.assign(recorded[section][key].state ?? recorded[section][key], state, onScreen);
  }
  return recorded;
}

/** A link to a state that no exported scenario has. The default sample would already match its own export. */
const UNEXPORTED = expectedOf("ff55295").links.request;

const shownLike = async (state) => comparable(await screenState(page, Object.keys(state)), state);

/** Waits until the app shows a recorded state. `compared` selects a part of both states. */
const assertState = (state, compared = (whole) => whole) =>
  eventuallyEqual(async () => compared(await shownLike(state)), compared(comparable(state)));

for (const release of RELEASES.toReversed()) {
  const recorded = expectedOf(release);
  // The releases drew no zone in the example with a drain, so they recorded none. Its nodes have no zone label.
  for (const value of [recorded.links, recorded.scenarios, recorded.storage].flatMap((all) => Object.values(all))) {
    const state = value.state ?? value;
    if (state.zones?.length === 0) state.zones = ["(no zone) Normal"];
  }
  const {
    links,
    scenarios,
    storage,
    settings,
    drawings,
    lessons = {},
    puzzles,
    progress = {},
    savedCluster,
    images = {},
  } = recorded;

  for (const [name, link] of sample(links)) {
    test(`${release}: a link opens in the same state: ${name}`, oncePerScreen("link", name, link), async () => {
      await visit(page, link);
      await assertState(link.state);
    });
  }

  for (const [file, state] of sample(scenarios)) {
    test(
      `${release}: an exported scenario opens in the same state: ${file}`,
      oncePerScreen("scenario", file, state),
      async () => {
        await visit(page, UNEXPORTED);
        await assertState(UNEXPORTED.state);
        await assertScreen(`#/${state.screen ?? "deletion"}`, state.screen ?? "deletion");
        await openFile(page, frozenPath(file, release));
        // v0.1.0 created no pods for StatefulSets and DaemonSets, and ignored a patch of `replicas`. These scenarios
        // now have more objects.
        const compared = /^v0\.1\.0\/scenarios\/scenario-(sets|rollout)\.yaml$/.test(`${release}/${file}`)
          ? ({ objects: _, ...rest }) => rest
          : (whole) => whole;
        await assertState(state, compared);
      },
    );
  }

  for (const [name, stored] of sample(storage)) {
    test(`${release}: browser storage is restored: ${name}`, oncePerScreen("storage", name, stored), async () => {
      await visit(page, stored);
      // A built-in lesson can gain or lose pages, so their number is not recorded.
      const withoutPages = ({ pages: _, ...state }) => state;
      await assertState(stored.state, withoutPages);
    });
  }

  if (settings !== undefined) {
    test(`${release}: settings are restored`, async () => {
      await visit(page, { hash: WORKBENCH, storage: settings.storage });
      await openSourceDialog(page);
      await eventuallyEqual(() => settingsState(page), settings.state);
    });
  }

  if (Object.keys(lessons).length > 0) {
    test(`${release}: lessons keep their routes, and their files open`, once("lessons"), async (t) => {
      await visit(page, { hash: "#/learn" });
      for (const [file, { route, state }] of sample(lessons)) {
        await t.test(file, async () => {
          await assertScreen("#/learn", "lessons");
          await assertScreen(route, "lesson");
          await assertScreen("#/learn", "lessons");
          await openLessonFile(page, frozenPath(file, release));
          await eventuallyEqual(() => screenState(page), state);
        });
      }
    });
  }

  if (drawings !== undefined) {
    test(`${release}: each saved drawing opens with its objects, owners and finalizers`, once("drawings"), async () => {
      await visit(page, drawings);
      assert.deepEqual(await savedDrawings(page), drawings.state);
    });
  }

  if (savedCluster !== undefined) {
    test(`${release}: a saved cluster opens in the same state`, once("cluster"), async () => {
      await visit(page, savedCluster);
      await openSavedCluster(page, savedCluster.title);
      await assertState(savedCluster.state);
    });
  }

  if (puzzles !== undefined) {
    test(`${release}: puzzles resume their stored moves, and their files open`, once("puzzles"), async (t) => {
      await visit(page, { hash: "#/learn", storage: recorded.puzzleStorage });
      for (const [file, { route, state, resumed }] of sample(puzzles)) {
        await t.test(file, async () => {
          await navigate(page, route);
          await eventuallyEqual(() => screenState(page), resumed);
          await assertScreen("#/learn", "lessons");
          await openLessonFile(page, frozenPath(file, release));
          await eventuallyEqual(() => screenState(page), state);
        });
      }
    });
  }

  for (const [name, { file, storage, course, state }] of Object.entries(progress)) {
    for (const source of ["browser storage", "a file"]) {
      test(
        `${release}: progress from ${source} is listed and exported: ${name}`,
        once(`${source} ${name}`),
        async () => {
          await visit(page, { hash: "#/learn", storage: source === "a file" ? {} : storage });
          if (course !== undefined) {
            await openLessonFile(page, COURSE_FILES);
            await eventuallyEqual(() => listedRoutes(page), course);
          }
          if (source === "a file") {
            await importProgress(page, frozenPath(file, release));
          }
          await eventuallyEqual(() => screenState(page), state);
          const [before, now] = [frozen(file, release), await exportProgress(page)];
          assert.deepEqual(started(now), started(before));
          // An import does not set the reader's name.
          const { name: reader, ...records } = before;
          assert.equal(now.name, source === "a file" ? undefined : reader);
          assert.deepEqual(removed(shape(records), shape(now)), []);
        },
      );
    }
  }

  for (const [file, state] of Object.entries(images)) {
    test(`${release}: an SVG file opens in the editor: ${file}`, async () => {
      await visit(page, { hash: "#/figures" });
      await openLessonFile(page, frozenPath(file, release));
      await eventuallyEqual(() => screenState(page), state);
    });
  }
}

/** The entries that all releases have recorded in one list of `app.json`. */
const released = (list) => RELEASES.flatMap((release) => frozen("app.json", release)[list] ?? []);

test("each lesson and incident keeps its page in both languages", async () => {
  for (const id of released("pages")) {
    const path = `${id.includes("/") ? "" : "learn/"}${id}/`;
    for (const url of [`${APP_URL}/${path}`, `${APP_URL}/zh/${path}`]) {
      const response = await fetch(url);
      // The page names its own path in the link to its translation.
      assert.ok(response.ok && (await response.text()).includes(path), url);
    }
  }
});

test("each figure of the gallery keeps its route", async () => {
  const gallery = released("gallery");
  await visit(page, { hash: gallery[0] });
  await eventuallyEqual(async () => removed(gallery, await galleryRoutes(page)), []);
});

test("each route opens its screen", async () => {
  await visit(page, { hash: "" });
  await eventuallyEqual(() => screenName(page), "home");
  for (const view of ["nodes", "expectations", "hash", "deletion"]) {
    await assertScreen(`#/${view}`, view);
  }
  await assertScreen("#/learn", "lessons");
  await assertScreen("#/figures", "figures");
  await assertScreen("#/gallery", "gallery");
  await assertScreen("#/", "home");
  await assertScreen("#/learn/cascade/embed", "gallery");
  await assertScreen("#/learn/cascade/workbench", "deletion");
});

test("5a8a844f: the node cluster that was open keeps its title", async () => {
  const { route, ...storage } = frozen("stored-node-cluster.json", "inputs");
  await visit(page, { hash: route, storage });
  await sourceShown(page, "Outage drill");
});

for (const release of ["83ed94b2", "5a8a844f"]) {
  const cases = Object.entries(frozen("pod-actions.json", release)).map(([name, one]) => [
    name,
    { ...one, screen: one.lens },
  ]);
  for (const [name, { hash, lens, position }] of sample(Object.fromEntries(cases))) {
    test(`${release}: a link finds the Pods of its actions: ${name}`, once(`Pods ${lens}`), async () => {
      const { time } = CHANGED[`${release}/pod-actions.json: ${name}`]?.state.position ?? position;
      await visit(page, { hash });
      await page.locator(`.${lens}-lens .dock[data-complete="true"][data-time="${time}"]`).waitFor();
      assert.equal(await page.locator(".skipped-action").count(), 0);
    });
  }
}
