// Records links, exported scenarios, browser storage and lessons by operating a released app. See README.md.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { basename, extname } from "node:path";
import { after, test } from "node:test";
import { isDeepStrictEqual } from "node:util";
import { deflateRawSync, inflateRawSync } from "node:zlib";
import { copied, WORKBENCH } from "../e2e/helpers/app.mjs";
import { openFile, openLessonFile, openSourceDialog, savedDrawings, settingsState } from "./helpers/app-state.mjs";
import { freezesOnlyData, frozenPath } from "./helpers/fixtures.mjs";
import { navigate, visit } from "./helpers/visit.mjs";
import { chooseMore, chooseSource, chooseVersion, click, LABELS, press, stableState } from "./record/controls.mjs";
import { DELETION_CASES, draw } from "./record/deletion.mjs";
import { KEPT_WORK_CASES, recordKeptWork } from "./record/kept-work.mjs";
import { recordCoursesAndFigures, recordImages, recordLearning, recordMovesAndPages } from "./record/learn.mjs";
import { ONE_CLUSTER_CASES, recordAddedRoutes } from "./record/one-cluster.mjs";
import { MANIFEST_CASES } from "./record/opened-manifests.mjs";
import { open, recorded, savedFile, storedOver, withState } from "./record/recording.mjs";
import { builtIn, contentPath, path, RELEASE, since, writeFixture, writeJson } from "./record/release.mjs";
import { ACTION_CASES, addObject, drawOnStage, STAGE_CASES } from "./record/stage.mjs";
import { VIEW_CASES } from "./record/views.mjs";
import { recordSavedWork, WORKBENCH_CASES } from "./record/workbench.mjs";

/**
 * `prepare` operates the app, starting at `route`. Each case is recorded as a link; also as a scenario file if it is
 * `exported`, and as browser storage if it is `stored`. `details` names further parts of the state to record, and
 * `copyLink` another button for the link.
 */
const CASES = {
  "v0.1.0": DELETION_CASES,
  ff55295: { ...DELETION_CASES, ...VIEW_CASES },
  b0935944: STAGE_CASES,
  "7947a94d": ACTION_CASES,
  "5a8a844f": WORKBENCH_CASES,
  "83ed94b2": ONE_CLUSTER_CASES,
  "712eebc4": MANIFEST_CASES,
  "3c0f903c": KEPT_WORK_CASES,
}[RELEASE];

after(() => writeJson("app.json", recorded));

async function recordExport(t, page, name, route) {
  const saved = await savedFile(page, LABELS.export);
  const file = `scenarios/${name}${extname(saved.name)}`;
  writeFixture(file, saved.bytes);
  const fresh = await open(t, route);
  await openFile(fresh, frozenPath(file, RELEASE));
  recorded.scenarios[file] = await stableState(fresh, freezesOnlyData(RELEASE) ? ["listed"] : []);
}

for (const [name, { route, prepare, exported, stored, details, copyLink }] of Object.entries(CASES)) {
  test(name, async (t) => {
    const page = await open(t, route);
    const initial = await stableState(page, details);
    await prepare(page);
    const sender = await stableState(page, details);
    assert.notDeepEqual(sender, initial, "An app that ignores this link would pass the test.");
    await click(page, "Share");
    for (const consent of await page.getByLabel("Include all open pod templates").all()) {
      await consent.check();
    }
    await click(page, copyLink ?? LABELS.copyLink);
    await page.getByRole("button", { name: "Copied" }).waitFor();
    const link = await withState(t, { hash: new URL(await copied(page, /#v\d\//)).hash }, details);
    assert.equal(link.state.position?.step, sender.position?.step);
    if (!isDeepStrictEqual(link.state, sender)) {
      t.diagnostic(`The sender saw ${JSON.stringify(sender)}, the recipient ${JSON.stringify(link.state)}.`);
    }
    recorded.links[name] = link;
    if (exported) {
      await recordExport(t, page, name, route);
    }
    if (stored) {
      // An export marks a drawing as saved, so this needs a second page.
      const second = await open(t, route);
      await prepare(second);
      const state = await stableState(second, details);
      recorded.storage[name] = await withState(t, await storedOver(second), details);
      assert.deepEqual(recorded.storage[name].state, state);
    }
  });
}

/** Skips the cases that the fixtures of 7947a94d and the stored states of later releases cover. */
const UNCHANGED = { skip: since("5a8a844f") };

if (since("b0935944")) {
  test("saved drawings", UNCHANGED, async (t) => {
    const page = await open(t);
    await addObject(page, "Pod");
    await drawOnStage(page);
    await chooseSource(page, "New drawing");
    await addObject(page, "Deployment");
    // An edited upload is kept in `sessionStorage`.
    await openFile(page, path("tests/compat/inputs/volume.json"));
    await stableState(page);
    await addObject(page, "ConfigMap");
    page.on("dialog", (dialog) => dialog.accept());
    const stored = await storedOver(page);
    await visit(page, stored);
    recorded.drawings = { ...stored, state: await savedDrawings(page) };
    assert.equal(recorded.drawings.state.length, 4);
  });
} else {
  test("unsaved drawing", async (t) => {
    const page = await open(t);
    await draw(page);
    await stableState(page);
    // Only the drawing is stored until the page is hidden.
    const storage = await page.evaluate(() => ({ local: { ...localStorage }, session: { ...sessionStorage } }));
    recorded.storage["unsaved drawing"] = await withState(t, { storage });
  });
}

test("crash recovery", UNCHANGED, async (t) => {
  const page = await open(t, (recorded.links.drawn ?? recorded.links["drawn-actions"]).hash);
  await page.evaluate(() => {
    dispatchEvent(new ErrorEvent("error", { error: new WebAssembly.RuntimeError("unreachable") }));
  });
  const { storage } = await storedOver(page, () => page.locator("#crash .primary").click());
  recorded.storage["crash recovery"] = await withState(t, { storage });
});

test("settings", UNCHANGED, async (t) => {
  const page = await open(t, WORKBENCH, /404/);
  await chooseVersion(page, "1.32");
  if (since("b0935944")) {
    await chooseMore(page, "Light");
  } else {
    await click(page, /^Theme/);
    await click(page, /^Theme/);
  }
  await openSourceDialog(page);
  await page.locator("#cluster-base").fill("/cluster/");
  await page.locator("#cluster-namespace").fill("shop");
  await click(page, "Read this cluster");
  if (since("b0935944")) {
    await page.keyboard.press("Escape");
    await chooseMore(page, "中文");
  } else {
    await page.locator("button.language").click();
  }
  const storage = { local: (await storedOver(page)).storage.local, session: {} };
  await visit(page, { hash: WORKBENCH, storage });
  await openSourceDialog(page);
  recorded.settings = { storage, state: await settingsState(page) };
});

if (RELEASE === "ff55295") {
  // No release wrote `#v2/`. Its content is that of `#v3/` for a dump, without `minor` and with every field of `place`.
  test("v2", async (t) => {
    const packed = Buffer.from(recorded.links["no-namespaces-1.34"].hash.slice("#v3/".length), "base64url");
    const { scenario, epoch, place } = JSON.parse(inflateRawSync(packed));
    const content = { scenario, epoch, place: { schedule: "fair", deletes: true, chosen: [], ...place } };
    const hash = `#v2/${deflateRawSync(JSON.stringify(content)).toString("base64url")}`;
    recorded.links.v2 = await withState(t, { hash });
  });

  test("lesson link", async (t) => {
    const page = await open(t, "#/learn");
    await openLessonFile(page, path("tests/compat/inputs/lesson.yaml"));
    await click(page, LABELS.copyLink);
    recorded.links.lesson = await withState(t, { hash: new URL(await copied(page, /#\/learn\/file\/./)).hash });
  });

  test("lesson progress", async (t) => {
    const page = await open(t, "#/learn/owners");
    await press(page, "End");
    const owner = { apiVersion: "apps/v1", kind: "Deployment", name: "web", uid: "f58b" };
    const patch = JSON.stringify({ metadata: { ownerReferences: [owner] } });
    await page.locator(".lesson .prompt input").fill(`kubectl patch configmap settings -p '${patch}'`);
    await page.keyboard.press("Enter");
    await page.locator('.lesson-feedback[data-result="right"]').waitFor();
    await navigate(page, "#/learn/cascade");
    await press(page, "ArrowRight");
    const storage = { local: (await storedOver(page)).storage.local, session: {} };
    recorded.storage["completed lesson"] = await withState(t, { hash: "#/learn", storage });
    recorded.storage["started lesson"] = await withState(t, { hash: "#/learn/cascade", storage });
    // A built-in lesson can gain or lose pages.
    delete recorded.storage["started lesson"].state.pages;
  });
}

if (RELEASE === "b0935944") {
  recordLearning();
} else if (RELEASE === "7947a94d") {
  recordCoursesAndFigures();
} else if (RELEASE === "5a8a844f") {
  recordMovesAndPages();
  recordImages({ still: ["short-form.yaml"], animated: ["short-form.yaml", "--animate"] });
  recordSavedWork();
} else if (RELEASE === "83ed94b2") {
  recordAddedRoutes();
  recordSavedWork();
} else if (RELEASE === "712eebc4") {
  recordAddedRoutes();
} else if (RELEASE === "3c0f903c") {
  recordAddedRoutes();
  recordKeptWork();
  recordImages({ "with-files": ["with-files.yaml"] });
}

/** With the other fixtures, these use every field that the release's built-in lessons and incidents use. */
const SAMPLE = {
  "7947a94d": /^lessons.(204|205|206|208|209|305|307|401|403)|^incidents.(203|303)/,
  "5a8a844f": /^lessons.101/,
  "83ed94b2": /^lessons.211/,
  "712eebc4": /^lessons.308/,
  "3c0f903c": /^lessons.(204|308)/,
}[RELEASE];

if (since("ff55295")) {
  test("lessons", async (t) => {
    const page = await open(t, "#/learn");
    const sources = since("7947a94d")
      ? builtIn("lessons", "incidents").filter(({ source }) => SAMPLE.test(source))
      : builtIn("lessons");
    recorded.lessons = {};
    for (const { source, id } of sources) {
      const file = `lessons/${basename(source)}`;
      writeFixture(file, readFileSync(contentPath(source)));
      await navigate(page, "#/learn");
      await openLessonFile(page, frozenPath(file, RELEASE));
      await page.locator(".lesson-screen").waitFor();
      recorded.lessons[file] = { route: `#/learn/${id}`, state: await stableState(page) };
    }
  });
}
