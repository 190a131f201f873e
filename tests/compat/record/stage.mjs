// The cases of all four views since b0935944, in which the user acts on the picture.
import { idle, openFile } from "../helpers/app-state.mjs";
import { chooseSource, chooseVersion, click, LABELS, press, stableState } from "./controls.mjs";
import { path } from "./release.mjs";

const view = (page) => page.locator("[data-main]:not([hidden])");

/** Chooses items of the open menu, and of the menus that follow it. */
async function choose(page, ...labels) {
  for (const label of labels) {
    const has = page.locator(".menu-label").getByText(label, { exact: true });
    await page.locator('[role^="menuitem"]').filter({ has }).first().click();
    await stableState(page);
  }
}

/** Selects an object or a control in the picture, and chooses items of its menu. */
export async function act(page, name, ...labels) {
  await view(page).locator(`[data-control="${name}"], [data-control][data-subject="${name}"]`).first().click();
  await stableState(page);
  await choose(page, ...labels);
}

export async function kubectl(page, ...commands) {
  for (const command of commands) {
    await view(page).getByLabel("Simulated kubectl command").fill(command);
    await page.keyboard.press("Enter");
    await stableState(page);
    await page.keyboard.press("Escape");
  }
}

/** Pauses at a position of the timeline. */
export async function seek(page, position) {
  await stableState(page);
  await view(page).locator(".dock").getByRole("slider").fill(String(position));
  await stableState(page);
}

const openDrawer = (page, name) =>
  view(page)
    .locator(".toolbar button", { hasText: new RegExp(`^${name}`) })
    .click();

export async function addObject(page, kind) {
  await idle(page);
  await view(page).locator(".toolbar").getByRole("button", { name: /^Add/ }).click();
  await choose(page, kind);
}

/** Draws a Deployment, its ReplicaSet, a Pod with a finalizer, and a ConfigMap. */
export async function drawOnStage(page) {
  await chooseSource(page, "New drawing");
  await page.locator(".invitation").getByRole("button", { name: "Deployment" }).click();
  await choose(page, "Add a dependent", "Add a dependent", "Add a finalizer");
  await page.keyboard.press("Escape");
  await addObject(page, "ConfigMap");
  await page.keyboard.press("Escape");
}

export const STAGE_CASES = {
  "default example": {
    async prepare(page) {
      await press(page, "2", "ArrowRight", "ArrowRight", "ArrowRight");
    },
  },
  "drawn-actions": {
    exported: true,
    stored: true,
    async prepare(page) {
      await drawOnStage(page);
      await act(page, "Deployment default/web", "Foreground");
      await seek(page, 6);
      await act(page, "ConfigMap default/config", "Add a finalizer");
      await press(page, "End");
      await act(page, "ConfigMap default/config", "Add an owner…");
      await act(page, "ReplicaSet default/web-1");
      await press(page, "End");
      await act(page, "Pod default/web-1-a", "Remove finalizer example.com/hold");
      await press(page, "End", "ArrowLeft");
    },
  },
  kubectl: {
    stored: true,
    async prepare(page) {
      await chooseSource(page, "shop-cluster");
      await stableState(page);
      await kubectl(
        page,
        "kubectl scale deployment web --replicas=1 -n shop",
        "kubectl label deployment api tier=back -n shop",
        `kubectl patch deployment api -n shop --type merge -p '{"metadata":{"finalizers":["example.com/hold"]}}'`,
        "kubectl delete deployment -l tier=back -n shop --cascade=orphan",
      );
      await press(page, "End");
    },
  },
  fixes: {
    async prepare(page) {
      await chooseSource(page, "stuck");
      for (const hasText of ["example.com/backup", "broken.example.com"]) {
        await stableState(page);
        if (!(await page.locator(".cause").first().isVisible())) {
          await openDrawer(page, "Findings");
        }
        await page.locator(".cause", { hasText }).click();
        await click(page, LABELS.applyFix);
      }
      await press(page, "End");
    },
  },
  "manual and random steps": {
    async prepare(page) {
      await press(page, "ArrowRight", "ArrowRight");
      await openDrawer(page, "Advanced");
      await page.getByRole("radio", { name: LABELS.manual }).click();
      await click(page, /The controllers crash/);
      await page.getByRole("radio", { name: "Random" }).click();
      await press(page, "ArrowRight", "ArrowRight");
    },
  },
  "dump without a controller": {
    stored: true,
    async prepare(page) {
      await openFile(page, path("tests/compat/inputs/volume.json"));
      await stableState(page);
      await chooseSource(page, "Kubernetes version");
      await page.locator(".controller-picker summary").click();
      await page.getByRole("checkbox", { name: "pvc-protection" }).uncheck();
      await page.locator(".sheet").getByRole("button", { name: "Close" }).click();
      await act(page, "PersistentVolumeClaim db/data", "Background");
      await press(page, "End");
    },
  },
  "nodes example": {
    route: "#/nodes",
    prepare: (page) => press(page, "ArrowRight", "ArrowRight", "ArrowRight"),
  },
  "nodes-actions": {
    route: "#/nodes",
    exported: true,
    stored: true,
    async prepare(page) {
      await press(page, "ArrowRight", "ArrowRight");
      await click(page, "Recover: zone-b");
      await stableState(page);
      await act(page, "node:0");
      await page.keyboard.press("Enter");
      await stableState(page);
      // Without these failed nodes, the zone is no longer partially disrupted, so its Pods are evicted.
      await kubectl(page, "kubectl delete node zone-c-01 zone-c-02");
      await press(page, "ArrowRight", "ArrowRight");
    },
  },
  "expectations-actions": {
    route: "#/expectations",
    exported: true,
    stored: true,
    async prepare(page) {
      await press(page, "End");
      await act(page, "0:more:0");
      await press(page, "End");
      await act(page, "0:watch", "Drop the next ADDED event");
      await kubectl(page, "kubectl scale rs web --replicas=6");
      await press(page, "ArrowRight");
      await act(page, "0:api-server", "At most 2 Pods");
      await act(page, "0:pod:1");
      await page.getByRole("menuitem").first().click();
      await press(page, "ArrowRight");
    },
  },
  "hash versions": {
    route: "#/hash",
    stored: true,
    async prepare(page) {
      await chooseVersion(page, "1.33");
      await page.getByLabel("Workload").selectOption({ label: "StatefulSet data/orders" });
      await press(page, "ArrowLeft", "6");
    },
  },
  "hash edit": {
    route: "#/hash",
    async prepare(page) {
      const editor = page.locator("#hash-text");
      await editor.fill((await editor.inputValue()).replace("image: nginx", "image: nginx:1.27"));
      await press(page, "2");
    },
  },
};

/** The cases of 7947a94d: those above in which the user changes the cluster, and the additions of that release. */
export const ACTION_CASES = {
  ...Object.fromEntries(Object.entries(STAGE_CASES).filter(([name]) => /actions|kubectl/.test(name))),
  "moved box": {
    stored: true,
    details: ["cornerBox"],
    async prepare(page) {
      const { x, y, height } = await view(page).locator(".stage-picture").boundingBox();
      await view(page).locator('[data-control][data-subject="Deployment shop/api"]').hover();
      await page.mouse.down();
      await page.mouse.move(x + 20, y + height - 60, { steps: 3 });
      await page.mouse.up();
      // A stored drawing does not keep the example's preview of a deletion.
      await stableState(page);
      await page.reload();
    },
  },
  "nodes-settings": {
    route: "#/nodes",
    exported: true,
    stored: true,
    async prepare(page) {
      await openDrawer(page, "Settings");
      for (const [name, value] of Object.entries({ Zones: "2", "Nodes per zone": "4", "Pods per node": "2" })) {
        await page.getByRole("spinbutton", { name }).fill(value);
      }
      await click(page, "Generate cluster");
      await page.getByText("Add a fault at any time").click();
      await page.getByRole("spinbutton", { name: "Nodes", exact: true }).fill("3");
      await page.getByLabel("Start time").fill("20");
      await click(page, "Add fault");
      await page.getByLabel("Taint one node before evictions stop").click();
      await page.getByLabel("Compare two sets of settings").check();
      await page.getByRole("slider", { name: "--unhealthy-zone-threshold" }).press("End");
      await press(page, "End");
    },
  },
  "nodes-drain": {
    route: "#/nodes",
    exported: true,
    stored: true,
    details: ["cordoned"],
    async prepare(page) {
      await click(page, "Examples");
      await page.getByRole("menuitemradio", { name: "A blocked drain" }).click();
      await press(page, "End");
      await click(page, "Stop node-1");
      await kubectl(page, "kubectl uncordon node-1", "kubectl delete pod web-c", "kubectl cordon node-3");
      await act(page, "node:1", "Drain");
      await press(page, "End");
    },
  },
};
