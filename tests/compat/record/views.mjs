// The cases of the Nodes, Expectations and Hash views, which have links since ff55295.
import { openFile } from "../helpers/app-state.mjs";
import { chooseVersion, click, press, stableState } from "./controls.mjs";
import { path } from "./release.mjs";

async function clickEach(page, ...names) {
  for (const name of names) {
    await stableState(page);
    await click(page, name);
  }
}

export const VIEW_CASES = {
  "nodes preset": {
    route: "#/nodes",
    async prepare(page) {
      await page.locator('[data-preset="one-zone"]').click();
      await press(page, "Home", "ArrowRight", "ArrowRight");
    },
  },
  "nodes-changed": {
    route: "#/nodes",
    exported: true,
    stored: true,
    async prepare(page) {
      await chooseVersion(page, "1.33");
      await page.locator('[data-preset="one-node"]').click();
      for (const [name, value] of Object.entries({ Zones: "2", "Nodes per zone": "4", "Pods per node": "2" })) {
        await page.getByRole("spinbutton", { name }).fill(value);
      }
      await click(page, "Generate cluster");
      await page.getByRole("checkbox", { name: /^Replace evicted pods/ }).check();
      await page.getByRole("combobox", { name: "Simulated duration" }).selectOption({ label: "10 min" });
      await press(page, "Home");
      await page.locator(".to-whom select").selectOption({ label: "zone-a" });
      await page.locator('[data-fault="down"]').click();
      await click(page, "Compare settings");
      await page.locator('[data-flag="node-eviction-rate"] input').press("Home");
      await press(page, "Home", "ArrowRight", "ArrowRight", "ArrowRight");
    },
  },
  "nodes file": {
    route: "#/nodes",
    async prepare(page) {
      await openFile(page, path("www/samples/lessons/outage.yaml"));
      await press(page, "Home", "ArrowRight", "ArrowRight");
    },
  },
  "expectations-changed": {
    route: "#/expectations",
    exported: true,
    stored: true,
    async prepare(page) {
      await page.locator("#ex-source").selectOption("scale-down");
      await press(page, "End");
      await clickEach(page, "Drop the next add event", /^Scale web to 4/, "Delete Pod", "Add a second ReplicaSet");
      await press(page, "ArrowRight");
    },
  },
  "expectations cluster": {
    route: "#/expectations",
    async prepare(page) {
      const value = await page.locator('option[value^="cluster:shop/api-"]').first().getAttribute("value");
      await page.locator("#ex-source").selectOption(value);
      await press(page, "End");
      await page.getByLabel("Compare without expectations").uncheck();
      await clickEach(page, "Delete all Pods");
      await press(page, "ArrowRight");
    },
  },
  "hash samples": {
    route: "#/hash",
    stored: true,
    async prepare(page) {
      await page.locator(".hash-subject select").selectOption({ label: "Deployment shop/web" });
      await page.locator(".hash-question select").nth(1).selectOption("minor 30");
      await page.locator(".hash-count input").fill("2");
      await page.getByLabel("Compare with").selectOption({ label: "Deployment shop/web-1e9" });
      await page.getByRole("radio", { name: "Compare" }).click();
    },
  },
  "hash-file": {
    route: "#/hash",
    exported: true,
    async prepare(page) {
      await openFile(page, path("www/samples/hash/template-hash.yaml"));
      await stableState(page);
      await page.locator(".hash-subject select").selectOption({ index: 1 });
      await page.getByLabel("Compare with").selectOption("entry 2");
      await page.getByRole("radio", { name: "Encoding" }).click();
    },
  },
};
