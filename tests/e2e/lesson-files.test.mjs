// Every precomputed lesson of the site, read without a browser. learn.test.mjs and phone.test.mjs play a sample.
import assert from "node:assert/strict";
import { test } from "node:test";
import { importSources } from "../../web/npm/test/helpers/sources.mjs";
import { LESSONS, plain } from "./helpers/lesson.mjs";
import { readAsset } from "./helpers/site-files.mjs";

const { Route, parseFrameFile, pacedRun } = await importSources(
  "web/npm/src/lesson/stops.ts",
  "web/npm/src/lesson/route.ts",
  "web/npm/src/lesson/frame-file.ts",
);

/** The tag of each language in file names, and its key in a lesson's texts. */
const LANGUAGES = { en: "en", "zh-Hans": "zh" };
/** The width that the player gives a picture on a phone of 390 px. */
const PHONE_PICTURE_WIDTH = 374;

const readFrames = (name, lang) => parseFrameFile(name, readAsset(`lessons/${name}`), lang);
const shown = (text) => plain(text?.spans.map((span) => span.text).join("") ?? "");

/** Takes a reader's way through a lesson, and compares each scene with its step in the lesson's source. */
class Reader {
  visited = new Set();

  /** `values` has the pictures of the sliders' values, and `language` is a key of the source's texts. */
  constructor(script, values, language) {
    Object.assign(this, { route: new Route(script), values, language });
  }

  written(text) {
    return plain(text?.[this.language] ?? text ?? "");
  }

  /** Answers each question, tries each slider, and takes each side branch. Ends on the last of `steps`. */
  play(steps) {
    for (const [index, step] of steps.entries()) {
      this.visited.add(this.route.index);
      assert.equal(shown(this.route.scene.text), this.written(step.say ?? step.ask));
      assert.equal(this.route.isAsking, step.ask !== undefined);
      if (step.ask) this.#answer();
      if (step.slider) this.#tryValues(step);
      if (step.options) this.#takeBranches(step.options);
      if (index < steps.length - 1) this.next();
    }
  }

  next() {
    assert.notEqual(this.route.following, undefined, `Next leads nowhere from scene ${this.route.index}`);
    this.route.go(this.route.following);
  }

  #answer() {
    const { route } = this;
    const { answers, why } = route.scene.question;
    for (const [index, { correct }] of answers.entries()) if (correct) route.toggle(index);
    // Without an argument, it selects "None of them".
    if (!route.hasAnswered) route.toggle();
    assert.ok(route.isCorrect && answers.length > 0 && shown(why), `the question of scene ${route.index}`);
    route.response.checked = true;
  }

  #tryValues({ slider, goals = [] }) {
    const { scene, index } = this.route;
    const { values } = scene.slider;
    assert.deepEqual(
      values.map(({ text }) => shown(text)),
      slider.values.map(({ say }) => this.written(say)),
    );
    assert.equal(this.values.scenes[index].length, values.length, "each value has a picture");
    assert.deepEqual(new Set(values.flatMap(({ metGoals }) => metGoals)), new Set(goals.keys()));
  }

  #takeBranches(options) {
    const { route } = this;
    const choice = route.index;
    const branches = options.filter(({ steps }) => steps);
    for (const branch of branches) {
      route.go(route.scene.options.find(({ label }) => shown(label) === this.written(branch.label)).scene);
      this.play(branch.steps);
      // Without a main option, the lesson goes on from the end of a branch.
      if (branches.length === options.length && branch === branches.at(-1)) return;
      while (route.index > choice) route.back();
      assert.equal(route.index, choice);
    }
  }
}

/** The groups of a motion's last picture. */
const groupsAtRest = (sheet, keyframes) => keyframes.at(-1).groups.map((index) => sheet.groups[index]);

for (const { id, steps, challenge } of LESSONS) {
  test(`${id}: the route leads through every scene to the challenge`, () => {
    for (const [lang, language] of Object.entries(LANGUAGES)) {
      for (const layout of ["narrow", "wide"]) {
        const name = `${id}.${lang}.${layout}`;
        const { lesson, valuesFile, [layout]: sheet } = readFrames(`${name}.json`, lang);
        const values = valuesFile && readFrames(`${name}.values.json`, lang)[layout].values;
        const reader = new Reader(lesson, values, language);
        const { route, visited } = reader;
        reader.play(steps);
        reader.next();
        assert.deepEqual([route.isChallenge, route.isAtEnd, route.page], [true, true, steps.length], name);
        assert.equal(shown(route.scene.text), reader.written(challenge.task));
        assert.equal(visited.add(route.index).size, lesson.scenes.length, name);

        // The engine's tests play the solutions. A reader also needs the control with which one starts.
        const [, command, argument] = /^(\S+) ?(.*)$/s.exec(challenge.right[0][0]);
        const { on } = challenge.moves?.find((move) => move.name === command) ?? {};
        const subjects = groupsAtRest(sheet, sheet.scenes[route.index][0]).map(({ subject }) => subject);
        // `web@1` stands for a Pod with a generated name.
        const [target, ordinal] = (argument || on || "").split("@");
        const isTarget = (subject) => (ordinal ? subject?.startsWith(`${target}-`) : subject === target);
        if (on) assert.ok(subjects.some(isTarget), `${name}: ${argument || on} is not drawn`);
        if (command === "kubectl") assert.ok(lesson.challenge.kubectl, `${name} has no prompt`);
      }
    }
  });

  test(`${id}: on a phone, the text of every picture has 12 px`, () => {
    for (const lang of Object.keys(LANGUAGES)) {
      const { narrow } = readFrames(`${id}.${lang}.narrow.json`, lang);
      for (const [scene, variants] of narrow.scenes.entries()) {
        // The player scrolls a tall picture instead of shrinking its text, so only the width limits the scale.
        const scale = PHONE_PICTURE_WIDTH / narrow.columns / Math.max(...variants.map((one) => one.at(-1).width));
        const shapes = variants.flatMap((keyframes) => groupsAtRest(narrow, keyframes)).flatMap(({ shapes }) => shapes);
        const texts = shapes.filter(({ type }) => type === "text");
        assert.ok(texts.length > 0, `${lang}, scene ${scene} has no text`);
        for (const { text, size } of texts) {
          assert.ok(size * scale >= 11.95, `${lang}, scene ${scene}: "${text}" has ${size * scale} px`);
        }
      }
    }
  });
}

test("a slider's run is sped up, except for its turning point", () => {
  const run = pacedRun([{ millis: 0 }, { millis: 8000 }, { millis: 1000, keepsPace: true }, { millis: 8000 }]);
  const [before, turn, later] = run.slice(-3).map(({ millis }) => millis);
  assert.equal(turn, 1000);
  assert.ok(before + later <= 4000);
  assert.match(readAsset("lessons/home.en.wide.json"), /"keepsPace":true/);
});
