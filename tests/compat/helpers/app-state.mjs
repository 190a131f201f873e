// Reads the state of the app and the element without depending on their wording. The tests have no other selectors, so
// only this file changes with the markup.
import { chooseSource, openFiles } from "../../e2e/helpers/shell.mjs";

export const VIEWPORT = { width: 1440, height: 900 };

/** The Deletion view: the simulation state, and the number of objects per fate under each propagation policy. */
export const appState = (page) =>
  page.evaluate(() => {
    const { step, steps, time, digest } = document.querySelector("[data-steps]")?.dataset ?? {};
    const { policy = null, counts: listed = "" } = document.querySelector("[data-counts]")?.dataset ?? {};
    const counts = {};
    for (const [, name, count] of listed.matchAll(/([^,]+)=(\d+)/g)) {
      counts[name] = Number(count);
    }
    return {
      busy: document.querySelector(".busy")?.dataset.busy !== "false",
      error: document.querySelector(".problem")?.textContent ?? null,
      kubernetes: document.querySelector(".top")?.dataset.kubernetes,
      objects: Number(document.querySelector(".top")?.dataset.objects),
      policy,
      position: digest === undefined ? null : { step, steps, time, digest },
      counts,
    };
  });

const nodesState = (page) =>
  page.evaluate(() => {
    const all = (selector) => [...document.querySelectorAll(`.nodes-lens ${selector}`)];
    const { until, faults } = document.querySelector(".nodes-lens")?.dataset ?? {};
    return {
      position: { time: all(".dock")[0]?.dataset.time, until },
      faults: Number(faults),
      runs: all(".outcome [data-side]").map(({ dataset, hidden }) => ({
        complete: dataset.complete === "true",
        shown: !hidden,
        notReady: Number(dataset.notReady),
        tainted: Number(dataset.tainted),
        evicted: Number(dataset.evicted),
      })),
      // A zone's key is `zone:INDEX:STATE`.
      zones: all('[data-key^="zone:"]').map(({ dataset }) => `${dataset.subject} ${dataset.key.split(":")[2]}`),
    };
  });

const expectationsState = (page) =>
  page.evaluate(() => {
    const all = (selector) => [...document.querySelectorAll(`.expectations-lens ${selector}`)];
    const { step, steps, time, complete } = all("[data-steps]")[0]?.dataset ?? {};
    return {
      position: { step, steps, time },
      runs: all('[data-key$=":set:0"]').map(({ ariaLabel }, run) => {
        const [storedPods, cachedPods] = ariaLabel.match(/\d+/g).slice(-2).map(Number);
        const replicaSets = all(`[data-key^="${run}:set:"]`).length;
        return { complete: complete === "true", replicaSets, storedPods, cachedPods };
      }),
    };
  });

const hashState = (page) =>
  page.evaluate(() => {
    const lens = document.querySelector(".hash-lens");
    const label = (key) => lens?.querySelector(`[data-key="${key}"]`)?.getAttribute("aria-label");
    const { collisionCount = "", comparedWith = "", panel } = lens?.dataset ?? {};
    return {
      template: lens?.querySelector(".hash-workload select").selectedIndex,
      hashedFor: label("version")?.match(/1\.\d+/)[0],
      collisionCount,
      comparedWith,
      tab: panel,
      hash: label("hash")?.match(/\w+$/)[0],
    };
  });

const lessonState = (page) =>
  page.evaluate(() => {
    const { page, pages } =
      document.querySelector(".lesson-screen .player-host")?.shadowRoot.querySelector(".loupe-player").dataset ?? {};
    return { page: Number(page), pages: Number(pages) };
  });

const lessonListState = (page) =>
  page.evaluate(() => ({
    completed: [...document.querySelectorAll(".lesson-list .completed a")].map(({ hash }) => hash).sort(),
  }));

/** The screen that is shown: `home`, `lessons`, `lesson`, or the name of a view. */
export const screenName = (page) =>
  page.evaluate(() => {
    const screens = { home: ".home", lessons: ".lesson-list", lesson: ".lesson-screen" };
    const [name] = Object.entries(screens).find(([, selector]) => document.querySelector(selector) !== null) ?? [];
    return name ?? document.querySelector('.lenses [aria-current="page"]')?.hash.slice("#/".length);
  });

/** The state of whichever screen is shown. */
export async function screenState(page) {
  const screen = await screenName(page);
  const state = await appState(page);
  const { error, kubernetes } = state;
  const view = { nodes: nodesState, expectations: expectationsState, hash: hashState }[screen];
  const learn = { lesson: lessonState, lessons: lessonListState }[screen];
  if (view !== undefined) {
    return { screen, error, kubernetes, ...(await view(page)) };
  }
  return screen === "deletion" ? state : { screen, error, ...(await learn?.(page)) };
}

/** The settings that persist between visits. The dialog for reading a live cluster must be open. */
export const settingsState = (page) =>
  page.evaluate(() => ({
    language: document.documentElement.lang,
    theme: document.documentElement.dataset.theme,
    kubernetes: document.querySelector(".top")?.dataset.kubernetes,
    clusterBase: document.querySelector("#cluster-base")?.value,
    clusterNamespace: document.querySelector("#cluster-namespace")?.value,
  }));

/** Waits until a source is open and no computation is running. */
export const idle = (page) =>
  page.waitForFunction(
    () =>
      document.querySelector(".top[data-objects]") !== null && document.querySelector(".busy").dataset.busy === "false",
  );

/** Opens the dialog for reading a live cluster. */
export async function openSourceDialog(page) {
  await idle(page);
  await chooseSource(page, /live cluster|运行中的集群/);
}

export async function openFile(page, path) {
  await idle(page);
  await openFiles(page, path);
}

/** Opens a lesson file from the lesson list. */
export const openLessonFile = (page, path) => page.locator('.lesson-own input[type="file"]').setInputFiles(path);

/** The caption of the figure in a `<kube-loupe>`, and the number of shapes and the texts in its picture. */
export async function figureState(element) {
  await element.locator("[data-moving]").waitFor({ state: "detached" });
  return element.evaluate(({ shadowRoot }) => ({
    caption: shadowRoot.querySelector('[part="caption"]')?.textContent,
    shapes: shadowRoot.querySelectorAll('[part="picture"] :is(rect, path, text)').length,
    texts: [...shadowRoot.querySelectorAll('[part="picture"] text')].map(({ textContent }) => textContent),
  }));
}

/** The parts of a `<kube-loupe>`, such as `::part(caption)`. */
export const partNames = (element) =>
  element.evaluate(({ shadowRoot }) =>
    [...shadowRoot.querySelectorAll("[part]")].flatMap(({ part }) => [...part].map((name) => `::part(${name})`)),
  );

/** Opens a figure's scenario in the player. */
export const tryFigure = (element) => element.locator("button.try").click();

/** Waits until a `<kube-loupe>` shows a lesson. */
export const lessonShown = (element) => element.locator(".lesson").waitFor();
