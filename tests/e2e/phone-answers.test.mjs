// After a prediction on a phone, the subject of the answer must be on screen together with the feedback.
import assert from "node:assert/strict";
import { after, test } from "node:test";
import { openApp } from "./helpers/app.mjs";
import { assertAccessible } from "./helpers/axe.mjs";
import { startBrowser } from "./helpers/browser.mjs";
import { answer, go, optionLabels } from "./helpers/course.mjs";
import { eventuallyEqual } from "./helpers/eventually.mjs";
import { LESSONS, plain, player } from "./helpers/lesson.mjs";
import { once, sample } from "./helpers/sample.mjs";

const browser = await startBrowser(after);
const PHONE = { locale: "en-US", reducedMotion: "reduce", hasTouch: true, hash: "#/learn" };

/**
 * For each prediction of a lesson, what shows its answer: the start of a subject or of a group's key. These are chosen
 * by reading the question, so that they check the engine's own choice.
 */
const SUBJECTS = {
  controller: ["0:work-queue", "0:decision, Pod shop/web-", "0:decision"],
  owners: ["ReplicaSet, Pod", "Secret, Deployment"],
  adoption: ["Pod", "Pod", "Pod shop/copy-"],
  cascade: ["Deployment", "Pod"],
  finalizers: ["Database, Secret", "Database"],
  references: ["Secret, ConfigMap", "ConfigMap"],
  collector: ["attemptToDelete", "attemptToOrphan, ReplicaSet"],
  cycles: ["ConfigMap", "ConfigMap", "ConfigMap"],
  "invalid-references": ["Secret", "ClusterRole", "ConfigMap shop/settings"],
  namespaces: ["Pod", "PersistentVolume"],
  discovery: ["ConfigMap", "Namespace scratch"],
  jobs: ["Job, Pod shop/report", "Job"],
  cleanup: ["Job shop/import", "Job shop/migrate", "Job shop/tue", "ReplicaSet shop/web-v1", "Pod shop/api-a"],
  "pod-termination": ["Pod shop/web", "Pod shop/db"],
  claims: ["PersistentVolumeClaim", "PersistentVolumeClaim"],
  heartbeats: ["Node node-1", "Pod shop/api", "Pod shop/api"],
  zones: ["limiter:0", "limiter:0, Node zone-a-10"],
  recovery: ["Node zone-b", "Node zone-b"],
  "circuit-breaker": ["Pod shop/api", "Node node-1"],
  "dead-node": ["Pod shop/db-0", "Pod shop/db-0"],
  drain: ["Pod shop/mail-a", "Pod shop/web-a"],
  evictions: ["Pod shop/web-a", "Pod shop/web-b", "Pod shop/web-c"],
  "zone-failure": [
    "Deployment default/cart, Deployment default/web",
    "Deployment default/web, Deployment default/api",
    "Node zone-a",
  ],
  expectations: ["Pod", "0:totals"],
  "deletion-expectations": ["Pod shop/web-c", "Pod shop/web-b", "0:expectations"],
  "template-hash": ["ReplicaSet", "ReplicaSet"],
  "hash-collisions": ["collision", "ReplicaSet"],
  rollout: ["Pod shop/web-67c97c59b", "Deployment shop/web", "Pod shop/web-76dfd547"],
};

/** Runs in the page. Returns what the reader cannot see without scrolling. */
function findHidden(element, subjects) {
  const isInside = (part, selector) => {
    const [inner, outer] = [part, element.querySelector(selector)].map((one) => one.getBoundingClientRect());
    const top = Math.max(outer.top, element.querySelector(`${selector} .tabs`)?.getBoundingClientRect().bottom ?? 0);
    return inner.top >= top - 2 && inner.bottom <= Math.min(outer.bottom, innerHeight) + 2;
  };
  const groups = [...element.querySelectorAll(".picture [data-key]")];
  const hidden = subjects.filter((name) => {
    const named = groups.filter(({ dataset: { key, subject } }) => key.startsWith(name) || subject?.startsWith(name));
    // An object can be drawn twice, as a box and as a lane.
    const keys = new Set(named.map(({ dataset }) => dataset.subject ?? dataset.key));
    for (const group of named) if (isInside(group, ".scene")) keys.delete(group.dataset.subject ?? group.dataset.key);
    return named.length === 0 || keys.size > 0;
  });
  return isInside(element.querySelector(".feedback"), ".captions") ? hidden : [...hidden, "the feedback"];
}

const questionsOf = ({ steps }) => [...steps.entries()].filter(([, { ask }]) => ask);

test("every prediction has a subject", () => {
  for (const lesson of LESSONS) assert.equal(SUBJECTS[lesson.id]?.length, questionsOf(lesson).length, lesson.id);
});

for (const [width, height] of [
  [390, 844],
  [375, 667],
]) {
  test(`the subject of an answer is on screen with its feedback at ${width}x${height}`, once("subject"), async (t) => {
    const page = await openApp(browser, t, { ...PHONE, viewport: { width, height } });
    const faults = [];
    for (const lesson of sample(LESSONS, ["controller", "collector", "zones"])) {
      for (const [number, [index, { ask, all }]] of questionsOf(lesson).entries()) {
        const respond = async (...labels) => {
          await go(page, `#/learn/${lesson.id}?step=${index + 1}`);
          await eventuallyEqual(async () => plain(await page.locator(".caption").textContent()), plain(ask));
          await answer(page, ...labels);
          await page.evaluate(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))));
          const hidden = await player(page).evaluate(findHidden, SUBJECTS[lesson.id][number].split(", "));
          if (hidden.length > 0) faults.push(`${lesson.id} ${index + 1} [${labels}] hides ${hidden.join(", ")}`);
          assert.ok(await page.locator(".options").isHidden());
          const others = await optionLabels(page, ":not(.none, [data-result])");
          if (number === 0 && lesson === LESSONS[0]) await assertAccessible(page);
          await page.locator(".restart").click();
          return others;
        };
        // Wrong answers have the longest feedback.
        const wrong = await respond();
        if (all) await respond(...(wrong.length > 0 ? wrong : ["None of them"]));
        else for (const label of wrong) await respond(label);
      }
    }
    assert.ok(faults.length === 0, faults.join("\n"));
  });
}
