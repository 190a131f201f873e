// The cases of the Deletion view.
import { openFile } from "../helpers/app-state.mjs";
import { chooseVersion, click, LABELS, press, stableState } from "./controls.mjs";
import { path, since } from "./release.mjs";

/** Shows all steps and the choice of schedule, as v0.1.0 always does. */
async function showAllControls(page) {
  if (since("ff55295")) {
    await stableState(page);
    await click(page, "Advanced");
    await press(page, "k");
  }
}

async function forward(page, steps) {
  const from = Number((await stableState(page)).position.step);
  for (let step = from + 1; step <= from + steps; step += 1) {
    await page.locator(".stage").press("ArrowRight");
    await page.locator(`[data-steps][data-step="${step}"]`).waitFor();
  }
}

async function watch(page, steps) {
  await showAllControls(page);
  await press(page, "w");
  await click(page, "Pause");
  await page.keyboard.press("Home");
  await forward(page, steps);
}

/** Takes the last action on offer. Its index depends on the number and order of all the others. */
async function branch(page) {
  await page.getByRole("radio", { name: LABELS.manual }).click();
  await stableState(page);
  await page.locator(".choices button").last().click();
  await stableState(page);
  await page.getByRole("radio", { name: "Fair" }).click();
  await forward(page, 2);
}

export async function draw(page) {
  await page.locator("button.source").click();
  await page.locator(".draw-blank").click();
  for (const [kind, name] of [
    ["Deployment", "web"],
    ["ConfigMap", "settings"],
  ]) {
    await page.getByRole("button", { name: "Add object" }).click();
    await page.getByRole("combobox", { name: /Search kinds/ }).fill(kind);
    await page.keyboard.press("Enter");
    await page.locator(".add-sheet").getByLabel("Name", { exact: true }).fill(name);
    await page.locator(".add-sheet button[type=submit]").click();
    await stableState(page);
  }
  await page.locator("#add-owner").fill("web");
  await page.keyboard.press("Enter");
  await stableState(page);
  await page.locator(".inspector").getByLabel("Finalizers").fill("example.com/hold");
  await page.locator(".inspector").getByLabel("Finalizers").blur();
}

async function deleteWeb(page) {
  await stableState(page);
  await page.locator('.nodes .node:has(title:text-is("web"))').click();
  await page.getByRole("button", { name: LABELS.preview }).click();
  await page.locator('[role="radio"]:has([data-policy="foreground"])').click();
}

const branchedScenario = (file) => async (page) => {
  await openFile(page, path(file));
  await page.locator("section.script").waitFor();
  await showAllControls(page);
  await forward(page, 8);
  await branch(page);
};

async function kubectl(page, ...commands) {
  for (const command of commands) {
    await stableState(page);
    await page.getByRole("textbox", { name: "Simulated kubectl command" }).fill(command);
    await page.keyboard.press("Enter");
    await page.keyboard.press("Escape");
    await press(page, "End");
  }
}

export const DELETION_CASES = {
  forecast: { prepare: (page) => page.locator('[role="radio"]:has([data-policy="orphan"])').click() },
  plain: { exported: !since("ff55295"), prepare: (page) => watch(page, 12) },
  random: {
    async prepare(page) {
      await watch(page, 0);
      await page.getByRole("radio", { name: "Random" }).click();
      await forward(page, 12);
    },
  },
  branched: {
    stored: since("ff55295"),
    async prepare(page) {
      await watch(page, 5);
      await branch(page);
    },
  },
  fix: {
    async prepare(page) {
      await page.locator("button.source").click();
      await page.getByRole("button", { name: /stuck-cluster/ }).click();
      const hasText = since("ff55295") ? "example.com/backup" : /ConfigMap\s*team-x\/\s*held/;
      await page.locator(".finding", { hasText }).first().click();
      await click(page, LABELS.applyFix);
      await page.locator('[data-steps][data-complete="true"]').waitFor();
      await page.getByRole("button", { name: "To the end" }).click();
    },
  },
  drawn: {
    exported: true,
    stored: since("ff55295"),
    async prepare(page) {
      await draw(page);
      await deleteWeb(page);
      await watch(page, 6);
    },
  },
  request: {
    async prepare(page) {
      await draw(page);
      await stableState(page);
      await page.locator(".deed-panel").getByRole("button", { name: "Delete" }).click();
      await page.locator(".deed-panel").getByRole("button", { name: LABELS.removeFinalizer }).click();
      await page.getByRole("button", { name: "To the end" }).click();
    },
  },
  "no-namespaces-1.34": {
    exported: !since("ff55295"),
    async prepare(page) {
      await chooseVersion(page, "1.34");
      await openFile(page, path("tests/compat/inputs/no-namespaces.json"));
      await deleteWeb(page);
      await watch(page, 4);
      await branch(page);
    },
  },
  "scenario-sets": { exported: !since("ff55295"), prepare: branchedScenario("tests/compat/inputs/sets.yaml") },
  ...(since("ff55295")
    ? {
        "built-in scenario": {
          async prepare(page) {
            await page.locator("button.source").click();
            await page.locator('[data-lesson="finalizer"]').click();
            await press(page, "ArrowRight", "ArrowRight");
          },
        },
        dump: {
          async prepare(page) {
            await openFile(page, path("tests/dumps/full-cluster/readme-command.json.gz"));
            await kubectl(page, "kubectl delete sts redis -n db");
          },
        },
      }
    : {
        "scenario-default": { exported: true, prepare: branchedScenario("www/samples/lessons/foreground.yaml") },
        "scenario-rollout": { exported: true, prepare: branchedScenario("www/samples/lessons/rollout.yaml") },
        "scenario-outage": { exported: true, prepare: branchedScenario("www/samples/lessons/outage.yaml") },
      }),
};
