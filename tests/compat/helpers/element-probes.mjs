// The probes of `<kube-loupe>` in a browser.
import { readFileSync } from "node:fs";
import { lessonShown, partNames, tryFigure } from "./app-state.mjs";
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
