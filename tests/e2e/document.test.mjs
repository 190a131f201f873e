// Every lens changes the one open document: menus and kubectl agree, and Undo, a reload and a link restore the same state.
import assert from "node:assert/strict";
import { after, test } from "node:test";
import { copied, openApp } from "./helpers/app.mjs";
import { assertAccessible } from "./helpers/axe.mjs";
import { startBrowser } from "./helpers/browser.mjs";
import { box, choose, DESKTOP, expectBox, finish, menuItem } from "./helpers/deletion-stage.mjs";
import { eventuallyEqual } from "./helpers/eventually.mjs";
import { openTab } from "./helpers/panel.mjs";
import { VARIATION } from "./helpers/sample.mjs";
import { chooseSource, dock, idle, next, objectCount, openLastSaved, openPasted } from "./helpers/shell.mjs";

const browser = await startBrowser(after);
const CONTEXT = {
  ...DESKTOP,
  permissions: ["clipboard-read", "clipboard-write"],
  before: (page) => page.addInitScript(countPausedJobs),
};

/** Between two slices of its work, a job of the app waits for a message on a new channel; see `www/src/ui/job.rs`. */
function countPausedJobs() {
  globalThis.pausedJobs = 0;
  globalThis.MessageChannel = class extends MessageChannel {
    constructor() {
      super();
      globalThis.pausedJobs++;
      this.port1.addEventListener("message", () => globalThis.pausedJobs--);
    }
  };
}

const lens = (page) => page.locator("[data-main]:not([hidden])");
const tool = (page, name) => lens(page).locator(".toolbar").getByRole("button", { name });
const items = (page) => lens(page).locator('[role^="menuitem"]');

/** The position, and everything that the picture says. */
const state = (page) =>
  lens(page).evaluate((root) => ({
    ...root.querySelector(".dock").dataset,
    picture: [...root.querySelectorAll(".picture [data-control], .picture [data-arrow]")]
      .map((part) => `${part.ariaLabel} ${part.ariaDescription}`)
      .sort(),
  }));

/** The state once the simulation and the picture have come to rest. */
async function settled(page) {
  await idle(page);
  const isAtRest = async (root) => {
    // A change of size reaches the picture in the next frame.
    await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
    const { complete, steps } = root.querySelector(".dock")?.dataset ?? {};
    const isBusy = globalThis.pausedJobs > 0 || document.querySelector('[data-busy="true"], [data-moving]') !== null;
    return !isBusy && (complete === "true" || steps === "0");
  };
  await eventuallyEqual(() => lens(page).evaluate(isAtRest), true);
  return state(page);
}

async function end(page) {
  if ((await settled(page)).steps !== "0")
    await dock(page).getByRole("button", { name: "Back", exact: true }).press("End");
  return settled(page);
}

async function kubectl(page, command) {
  const input = lens(page).getByRole("textbox", { name: "Simulated kubectl command" });
  await input.fill(command);
  await input.press("Enter");
  await input.press("Escape");
  await input.blur();
}

async function add(page, kind) {
  const before = await objectCount(page);
  await tool(page, /^Add/).click();
  await menuItem(page, kind).click();
  await eventuallyEqual(() => objectCount(page), before + 1);
  await settled(page);
  await page.keyboard.press("Escape");
}

/** A drawing in which Deployment web owns a Pod on node-1. */
async function draw(t) {
  const page = await openApp(browser, t, CONTEXT);
  await idle(page);
  await chooseSource(page, "New cluster");
  await eventuallyEqual(() => objectCount(page), 1);
  for (const kind of ["Node", "ReplicaSet"]) await add(page, kind);
  await choose(page, "ReplicaSet default/replicaset-1", "Add a dependent");
  await settled(page);
  await page.keyboard.press("Escape");
  return page;
}

const POD = "Pod default/replicaset-1-a";

async function openLens(t, hash) {
  const page = await openApp(browser, t, { ...CONTEXT, hash });
  await dock(page, '[data-complete="true"]').waitFor();
  await next(page);
  return page;
}

/** Takes each menu action of the controls that shows a command, undoes it, and then types the command. */
async function compareMenusWithKubectl(page, controls) {
  const start = await settled(page);
  const takeBack = async () => {
    await tool(page, /^Undo/).click();
    const { step, time } = await settled(page);
    assert.deepEqual([step, time], [start.step, start.time]);
  };
  const commands = [];
  for (const control of controls) {
    await control.click();
    await items(page).first().waitFor();
    const offered = await items(page).locator(".menu-command").allTextContents();
    await page.keyboard.press("Escape");
    for (const [index, command] of offered.map((text) => text.trim()).entries()) {
      // Before playback, these menu items draw.
      if (start.steps === "0" && command.startsWith("kubectl patch")) continue;
      await control.click();
      await items(page)
        .filter({ has: page.locator(".menu-command") })
        .nth(index)
        .click();
      const clicked = await end(page);
      await takeBack();
      await kubectl(page, command);
      const typed = await end(page);
      assert.deepEqual(typed, clicked, command);
      await takeBack();
      commands.push(command.split(" ")[1]);
    }
  }
  return commands;
}

/** Makes each change, and checks that Undo and Redo pass through the same states, also after a reload and in a link. */
async function assertRestored(t, page, changes) {
  const states = [await settled(page)];
  for (const change of changes) {
    await change();
    states.push(await settled(page));
    assert.notDeepEqual(states.at(-1), states.at(-2));
  }
  const walk = async (one, key, expected) => {
    for (const step of expected) {
      await one.keyboard.press(key);
      await eventuallyEqual(() => state(one), step);
    }
  };
  await walk(page, "Control+z", states.slice(0, -1).reverse());
  await walk(page, "Control+y", states.slice(1));
  await assertAccessible(page);
  await page.getByRole("button", { name: "Share", exact: true }).click();
  await page.getByRole("button", { name: "Copy link", exact: true }).click();
  const { hash } = new URL(await copied(page, /#v5\//));
  await page.reload();
  for (const one of [page, await openApp(browser, t, { ...CONTEXT, hash })]) {
    await dock(one).waitFor();
    await eventuallyEqual(() => state(one), states.at(-1));
    await walk(one, "Control+z", [states.at(-2)]);
  }
}

test("Deletion: each menu action and its command agree, before and during playback", async (t) => {
  const page = await draw(t);
  const controls = ["ReplicaSet default/replicaset-1", POD, "Node node-1"].map((subject) => box(page, subject));
  const before = await compareMenusWithKubectl(page, controls.slice(1));
  assert.deepEqual(new Set(before), new Set(["delete", "taint"]));
  await choose(page, POD, "Add a finalizer");
  await settled(page);
  await choose(page, "ReplicaSet default/replicaset-1", "Foreground");
  await end(page);
  assert.ok((await compareMenusWithKubectl(page, controls.slice(1, 2))).length >= 5);
});

test("Nodes: each menu action and its command agree", VARIATION, async (t) => {
  const page = await openLens(t, "#/nodes");
  const node = lens(page).locator('[data-control="node:0"]');
  assert.deepEqual(await compareMenusWithKubectl(page, [node]), ["drain", "cordon"]);
});

test("Expectations: each menu action and its command agree", VARIATION, async (t) => {
  const page = await openLens(t, "#/expectations");
  await end(page);
  const controls = ["0:api-server", "0:controller", "0:set:0", "0:pod:0"];
  const commands = await compareMenusWithKubectl(
    page,
    controls.map((id) => lens(page).locator(`[data-control="${id}"]`)),
  );
  assert.deepEqual(commands, ["create", "create", "create", "annotate", "scale", "scale", "scale", "delete", "label"]);
});

test("Deletion: Undo, a reload and a link restore the same state", async (t) => {
  const page = await openApp(browser, t, CONTEXT);
  await idle(page);
  await next(page);
  await assertRestored(t, page, [
    () => kubectl(page, "kubectl label deployment api team=shop"),
    () => kubectl(page, "kubectl delete deployment api"),
  ]);
});

test("Nodes: Undo, a reload and a link restore the same state", VARIATION, async (t) => {
  const page = await openLens(t, "#/nodes");
  await assertRestored(t, page, [
    () => lens(page).locator('[data-control="fail:0"]').click(),
    () => kubectl(page, "kubectl cordon zone-a-01"),
  ]);
});

test("Expectations: Undo, a reload and a link restore the same state", VARIATION, async (t) => {
  const page = await openLens(t, "#/expectations");
  await assertRestored(t, page, [
    () => lens(page).locator('[data-control="0:more:0"]').click(),
    () => kubectl(page, "kubectl scale rs web --replicas=1"),
  ]);
});

test("a drawing has a timed finalizer, a claim in use and a taint that evicts, also when it is opened again", async (t) => {
  const page = await draw(t);
  await choose(page, POD, "Use PersistentVolumeClaim data");
  await box(page, "PersistentVolumeClaim default/data").waitFor();
  await choose(page, POD, "Add an operator’s finalizer…");
  await page.getByLabel("Seconds until its operator removes it").fill("45");
  await assertAccessible(page);
  await page.keyboard.press("Enter");
  await settled(page);
  await choose(page, "PersistentVolumeClaim default/data", "Background");
  await finish(page);
  await expectBox(page, "PersistentVolumeClaim default/data", /pvc-protection/);
  await choose(page, "Node node-1", "Taint it to evict its Pods");
  const evicted = await end(page);
  for (const subject of [POD, "PersistentVolumeClaim default/data"]) await expectBox(page, subject, /deleted/i);
  // The taint comes in the first second, and the operator takes 45 s.
  assert.match(await lens(page).locator(".side-panel").innerText(), /pod\/replicaset-1-a is removed\s+45/);

  const other = await page.context().newPage();
  await other.goto(page.url());
  await idle(other);
  await openLastSaved(other);
  await dock(other, `[data-steps="${evicted.steps}"]`).waitFor();
  assert.deepEqual(await end(other), evicted);
});

test("pasted manifests are one cluster in every lens, with one undo history", async (t) => {
  const page = await openApp(browser, t, CONTEXT);
  const show = async (name) => {
    await page.locator(`.lenses a[href="#/${name}"]`).click();
    await page.locator(`.${name}-lens:visible`).waitFor();
  };
  await idle(page);
  await show("nodes");

  const pod = { containers: [{ name: "hello", image: "nginx:1.27" }] };
  const template = { metadata: { labels: { app: "hello" } }, spec: pod };
  const spec = { replicas: 3, selector: { matchLabels: { app: "hello" } }, template };
  const items = [
    { apiVersion: "apps/v1", kind: "Deployment", metadata: { name: "hello" }, spec },
    ...["a", "b"].map((name) => ({ apiVersion: "v1", kind: "Node", metadata: { name } })),
  ];
  await openPasted(page, JSON.stringify({ apiVersion: "v1", kind: "List", items }));
  await eventuallyEqual(() => objectCount(page), 7);
  await settled(page);
  await kubectl(page, "kubectl scale deploy hello --replicas=4");
  await lens(page).locator('[data-control="node:0"]').press("Enter");
  await menuItem(page, "Cordon").click();
  await settled(page);
  await dock(page).getByRole("slider").fill("100");
  assert.equal((await settled(page)).time, "10000000000");

  await show("expectations");
  // The lens's first frame is empty.
  await dock(page).waitFor();
  await eventuallyEqual(async () => (await state(page)).picture.some((label) => /\b4\b.*\b4\b/.test(label)), true);
  await show("nodes");
  assert.equal((await settled(page)).time, "10000000000");

  await show("deletion");
  await eventuallyEqual(() => lens(page).locator('[data-subject^="Pod default/hello-"]').count(), 4);
  const set = await lens(page).locator('[data-subject^="ReplicaSet"]').getAttribute("data-subject");

  await show("hash");
  await lens(page)
    .locator(`[data-key="hash"][aria-label$="${set.split("-").at(-1)}"]`)
    .waitFor();

  await show("deletion");
  const prompt = lens(page).getByRole("textbox", { name: "Simulated kubectl command" });
  await prompt.fill("kubectl get deployments");
  await prompt.press("Enter");
  await lens(page)
    .getByText(/hello\s+4\/4/)
    .waitFor();
  await prompt.press("Escape");
  for (let count = 0; count < 2; count++) await tool(page, /^Undo/).click();
  await eventuallyEqual(() => lens(page).locator('[data-subject^="Pod default/hello-"]').count(), 3);

  await t.test("opening an example keeps them", async () => {
    await chooseSource(page, "shop-cluster");
    await eventuallyEqual(() => objectCount(page), 139);
    await openLastSaved(page);
    await eventuallyEqual(() => objectCount(page), 7);
    await tool(page, /^Redo/).waitFor();
  });

  await t.test("the hash lens follows another cluster", async () => {
    pod.containers[0].image = "nginx:1.28";
    await openPasted(page, JSON.stringify(items[0]));
    await eventuallyEqual(() => objectCount(page), 5);
    await settled(page);
    const other = await lens(page).locator('[data-subject^="ReplicaSet"]').getAttribute("data-subject");
    assert.notEqual(other, set);
    await show("hash");
    await lens(page)
      .locator(`[data-key="hash"][aria-label$="${other.split("-").at(-1)}"]`)
      .waitFor();
  });
});

test("a drawn workload takes a patch of one field, and its Pods still run after a reload", async (t) => {
  const page = await draw(t);
  await kubectl(page, `kubectl patch rs replicaset-1 -p '{"spec":{"minReadySeconds":3}}'`);
  await settled(page);
  await page.reload();
  await settled(page);
  const input = lens(page).getByRole("textbox", { name: "Simulated kubectl command" });
  const output = async (command, expected) => {
    await input.fill(command);
    await input.press("Enter");
    await lens(page).locator(".prompt").getByText(expected).first().waitFor();
    await settled(page);
  };
  await output("kubectl get rs replicaset-1 -o yaml", /minReadySeconds: 3/);
  await output("kubectl get pods", /Running/);
  await output("kubectl taint node node-1 x=y:NoExecute", /node-1 tainted/);
  assert.doesNotMatch(await lens(page).locator(".prompt").textContent(), /no controller/);
  await end(page);
  await expectBox(page, POD, /deleted/i);
  await input.press("Control+z");
  await tool(page, /^Redo/).waitFor();
});

test("the prompt of Expectations reads the shown step", async (t) => {
  const page = await openApp(browser, t, { ...CONTEXT, hash: "#/expectations" });
  await dock(page, '[data-complete="true"]').waitFor();
  const input = lens(page).getByRole("textbox", { name: "Simulated kubectl command" });
  await input.fill("kubectl get pods");
  await input.press("Enter");
  await lens(page).locator(".prompt").getByText("No resources found").first().waitFor();
});

test("a pasted Job plays without an action, and a gated Pod stays Pending", async (t) => {
  const page = await openApp(browser, t, CONTEXT);
  const spec = { restartPolicy: "Never", containers: [{ name: "a", image: "a", command: ["sleep", "5"] }] };
  const items = [
    { apiVersion: "batch/v1", kind: "Job", metadata: { name: "a" }, spec: { template: { spec } } },
    { apiVersion: "v1", kind: "Pod", metadata: { name: "b" }, spec: { ...spec, schedulingGates: [{ name: "c" }] } },
  ];
  await idle(page);
  await openPasted(page, JSON.stringify({ apiVersion: "v1", kind: "List", items }));
  // Only the symbol of a ready Pod has this colour.
  assert.match(await lens(page).locator('[data-control][data-subject^="Pod default/a-"]').innerHTML(), /--kept/);
  assert.doesNotMatch(await box(page, "Pod default/b").innerHTML(), /--kept/);
  await dock(page).getByRole("button", { name: "Next", exact: true }).click();
  await finish(page);
  await expectBox(page, "Job default/a", /Complete/);
});

test("a deletion survives an added Node, and is marked while its target is missing", async (t) => {
  const page = await draw(t);
  await kubectl(page, "kubectl delete pod replicaset-1-a");
  const pods = async () => (await end(page)).picture.filter((label) => label.includes("Pod default/"));
  const toStart = () => dock(page).getByRole("button", { name: "Back", exact: true }).press("Home");
  const before = await pods();
  await toStart();
  await add(page, "Node");
  assert.deepEqual(await pods(), before);

  await toStart();
  await choose(page, POD, "Remove from the start");
  await lens(page)
    .locator(".skipped-action", { hasText: `${POD} does not exist` })
    .waitFor();
  await openTab(page, "Steps");
  await lens(page).locator(".step-list .skipped", { hasText: "Your deletion is skipped" }).waitFor();
  await lens(page).locator(".skipped-action button").click();
  await lens(page).locator(".skipped-action").waitFor({ state: "detached" });
});
