// The probes of `<kube-loupe>` in a browser.
import { readFileSync } from "node:fs";
import {
  answerQuestion,
  checkProgram,
  chooseOption,
  figureState,
  lessonShown,
  moveSlider,
  partNames,
  promptShown,
  puzzleShown,
  runInChallenge,
  showHint,
  tryFigure,
} from "./app-state.mjs";
import { mount } from "./element-page.mjs";
import { frozen, frozenPath } from "./fixtures.mjs";
import { shape } from "./shape.mjs";

/** The built-in scenarios of ff55295. */
const BUILT_IN = `foreground finalizer recreated namespace rollout outage one-node half-zone half-large-zone one-zone
  all-zones stale-breaker stale-no-breaker behind lost-add expiry quota scale-down lost-deletion same-name two-sets
  label-away restart burst template-hash collision`.split(/\s+/);

/** The views that have a frame file. */
export const FIGURE_VIEWS = ["deletion", "nodes", "expectations", "hash"];

/** The values of a `step` event, without keys that were added later. */
const position = ({ step, steps, seconds }) => ({ step, steps, seconds });

export const elementProbes = {
  async "element: built-in figures"() {
    const names = [];
    for (const scenario of BUILT_IN) {
      const { element, event } = await mount({ controls: "figure", scenario });
      names.push(scenario, ...shape(await event("step")), ...(await partNames(element)));
    }
    return { names: [...new Set(names)] };
  },
  async "element: player methods and events"() {
    const { element, call, event } = await mount({ scenario: "shop", controls: "steps", lang: "zh", theme: "dark" });
    const verdict = await event("verdict");
    await call("play");
    await event("step", { complete: true });
    await call("pause");
    await call("seek", 20);
    await event("step", { step: 20 });
    await call("step", -2);
    const step = await event("step", { step: 18 });
    const parts = await partNames(element);
    await call("open", "kind: [", "damaged.yaml");
    return { names: [...shape({ verdict, step, error: await event("error") }), ...parts] };
  },
  async "element: unknown scenario"() {
    const { element, event } = await mount({ controls: "figure", scenario: "unknown" });
    return { names: [...shape(await event("error")), ...(await partNames(element))] };
  },
  async "element: scenario in src"() {
    const { event } = await mount({ src: "/compat/ff55295/scenarios/drawn.json", controls: "none", step: "5" });
    return { exact: position(await event("step", { step: 5, complete: true })), names: shape(await event("verdict")) };
  },
  async "element: link in step"() {
    const { hash, state } = frozen("app.json", "ff55295").links["expectations-changed"];
    const { event } = await mount({ step: hash });
    return { exact: position(await event("step", { step: Number(state.position.step), complete: true })) };
  },
  async "element: lessons"() {
    for (const lesson of ["owners", "/compat/ff55295/lessons/02-cascade.yaml"]) {
      await lessonShown((await mount({ lesson })).element);
    }
    return { names: [] };
  },
};

for (const view of FIGURE_VIEWS) {
  elementProbes[`element: the ${view} frame file opens in the player`] = async () => {
    const frames = readFileSync(frozenPath(`figures/${view}.json`, "ff55295"), "utf8");
    const { element, event, forgetEvents } = await mount({ controls: "figure", frames, step: "4" });
    const { seconds } = await event("step", { step: 4 });
    await forgetEvents();
    await tryFigure(element);
    return { exact: position(await event("step", { complete: true, seconds })) };
  };
}

/** The keys of `strings` in b0935944. */
const STRING_KEYS = `back next play pause try return returnLesson workbench restart step picture variants clock seconds
  minutes hours choose tried chooseAgain predict selectOne selectAll check reveal rightAnswer wrongAnswer correct
  incorrect explanation never goalMet goalUnmet goalFailed challenge selectObject wait undo reset hint solution
  hideSolution solved loading retry delete deleteForeground deleteOrphan deleteForce removeFinalizer removeOwner addOwner
  allGoalsMet goalLost goalsMetForNow unchanged prompt promptAbout output completions run lesson nextLesson puzzle
  nextPuzzle completed progress export import imported importInvalid`.split(/\s+/);

const OPTIONS_FRAMES = "/compat/b0935944/figures/options.json";

const stringKeys = (keys) => async () => {
  const { page } = await mount({ lesson: OPTIONS_FRAMES });
  const warnings = new Set();
  const listener = (message) => message.type() === "warning" && warnings.add(message.text());
  page.on("console", listener);
  // Each unknown key causes one warning.
  const strings = JSON.stringify(Object.fromEntries([...keys, "unknown"].map((key) => [key, key])));
  await lessonShown((await mount({ lesson: OPTIONS_FRAMES, strings })).element);
  page.off("console", listener);
  return { exact: { unknownKeys: warnings.size } };
};

/** The probes of lessons with options, puzzles and courses, and of the other additions of b0935944. */
export const learningProbes = {
  async "element: options, answers and completion"() {
    const { element, call, event } = await mount({ lesson: OPTIONS_FRAMES });
    await chooseOption(element, "Orphan the Secret");
    await answerQuestion(element, "1");
    const answer = await event("answer");
    await call("step");
    const complete = await event("complete");
    return {
      exact: { step: answer.step, answers: answer.answers, correct: answer.correct, lesson: complete.lesson },
      names: [...shape({ answer, complete }), ...(await partNames(element))],
    };
  },
  async "element: challenge of a frame file"() {
    const { element, call, event } = await mount({ lesson: "/compat/b0935944/figures/challenge.json" });
    await call("seek", 3);
    await runInChallenge(element, "kubectl delete cm b");
    return { exact: (await event("complete")).title };
  },
  async "element: puzzles"() {
    const names = [];
    for (const puzzle of ["late-finalizer", "/compat/inputs/puzzle.yaml"]) {
      const { element } = await mount({ puzzle });
      await puzzleShown(element);
      names.push(...(await partNames(element)));
    }
    return { names: [...new Set(names)] };
  },
  async "element: a course resumes a stored fix"() {
    const { storage } = frozen("app.json", "b0935944").progress["built-in"];
    const course = "cascade puzzles/late-finalizer";
    const id = "kubeloupe.lesson.puzzles/late-finalizer";
    // A course opens at its first unfinished entry.
    const unfinished = JSON.stringify({ ...JSON.parse(storage.local[id]), completed: false });
    const { element, event } = await mount({ course }, { storage: { ...storage.local, [id]: unfinished } });
    await checkProgram(element);
    const complete = await event("complete");
    return {
      exact: [complete.lesson, complete.program, complete.course.completed, complete.course.total],
      names: [...shape(complete), ...(await partNames(element))],
    };
  },
  async "element: a course list resumes the lesson at a URL"() {
    const storage = {
      "kubeloupe.lesson.owners": '{"page":0,"completed":true}',
      "kubeloupe.lesson./compat/inputs/options.yaml": '{"page":1,"completed":false}',
    };
    const { event } = await mount({ course: "/compat/inputs/course.json" }, { storage });
    return { exact: position(await event("step")) };
  },
  "element: keys of strings": stringKeys(STRING_KEYS),
  async "element: three-zones and the prompt"() {
    const { element, event } = await mount({ controls: "prompt", scenario: "three-zones" });
    await promptShown(element);
    return { names: shape(await event("step", { complete: true })) };
  },
};

/** The probes of sliders, and of the other additions of 7947a94d. */
export const sliderProbes = {
  async "element: a slider shows the pictures of its values file"() {
    const { page, element, call } = await mount({ lesson: "/compat/7947a94d/figures/slider.json" });
    // The simulator draws the values if their file is rejected, so this marks the file's pictures.
    const json = frozen("figures/slider.values.json", "7947a94d");
    for (const shape of json.wide.values.groups.flatMap(({ shapes }) => shapes).filter(({ text }) => text)) {
      shape.text = "marked";
    }
    await page.route("**/slider.values.json", (route) => route.fulfill({ json }), { times: 1 });
    await call("seek", 2);
    await moveSlider(element, 2);
    await element.getByText("The Secret loses its owner.").waitFor();
    return { exact: [...new Set((await figureState(element)).texts)] };
  },
  async "element: help"() {
    const { element, call, event } = await mount({ lesson: "/compat/b0935944/figures/challenge.json" });
    await call("seek", 3);
    await showHint(element);
    const help = await event("help");
    await runInChallenge(element, "kubectl delete cm b");
    return { exact: [help.level, (await event("complete")).help], names: shape(help) };
  },
  async "element: figures of drains and memory"() {
    for (const scenario of ["drain", "blocked-drain", "memory-pressure"]) {
      await (await mount({ controls: "figure", scenario })).event("step");
    }
    return { names: [] };
  },
  "element: keys of strings of 7947a94d": stringKeys(
    `replay explore untried nextMove hintUndo hintSolvable hintFromStart name inProgress waited deadEnd start continue
    allLessons review reviewTitle nextQuestion copyLink copied linkAbout`.split(/\s+/),
  ),
};

/** The probes of the additions of 5a8a844f. */
export const shortFormProbes = {
  async "element: built-in figures of 5a8a844f"() {
    const names = `two-outages workers absent-cache new-kind merge-patch virtual-identity ignored revision-collision
      adoption two-owners`.split(/\s+/);
    for (const scenario of names) {
      await (await mount({ controls: "figure", scenario })).event("step");
    }
    return { names };
  },
  async "element: short form in src"() {
    const { event } = await mount({ controls: "figure", src: "/compat/inputs/short-form.yaml", step: "2" });
    return { exact: position(await event("step", { step: 2 })) };
  },
  "element: keys of strings of 5a8a844f": stringKeys(
    "skip scrubber before running after findValue found inspectObject manifest save cancel".split(" "),
  ),
};
