// Follows the pages of the manual's guide that use the app, with their own labels and commands.
// web/npm/test/guide.test.mjs follows those for the command line.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, test } from "node:test";
import { fileURLToPath } from "node:url";
import { copied, openApp } from "./helpers/app.mjs";
import { startBrowser } from "./helpers/browser.mjs";
import { DESKTOP } from "./helpers/deletion-stage.mjs";
import { codeBlocks } from "./helpers/markdown.mjs";
import { idle, openFiles } from "./helpers/shell.mjs";

const browser = await startBrowser(after);
const inDocs = (file) => fileURLToPath(new URL(`../../docs/${file}`, import.meta.url));
const CONTROLS = ["button", "link", "menuitem", "radio", "checkbox"];

/** Opens the home page for a page of the guide. Each label that the test chooses must be bold on that page. */
async function follow(t, file) {
  const permissions = ["clipboard-read", "clipboard-write"];
  const page = await openApp(browser, t, { ...DESKTOP, permissions, hash: "" });
  const markdown = readFileSync(inDocs(file), "utf8");
  const prompt = page.getByRole("textbox", { name: "Simulated kubectl command" });
  const entries = page.getByRole("log").locator(".prompt-entry");

  /** Clicks the first control whose name starts with each label in turn. */
  async function choose(...labels) {
    for (const label of labels) {
      assert.ok(markdown.includes(`**${label}**`), `${file} does not name ${label}`);
      const name = new RegExp(`^${label.replaceAll(".", "\\.")}(?!\\w| line)`);
      const controls = CONTROLS.map((role) => page.getByRole(role, { name })).reduce((all, one) => all.or(one));
      await controls.first().click();
      if (label === "Workbench" || (await page.locator(".top[data-objects]:visible").count())) await idle(page);
    }
  }

  /** Types the commands of a `console` block, and compares their output. */
  async function type({ text }) {
    for (const [, command, output] of text.matchAll(/^(\$ .*)\n([^$]*)/gm)) {
      await prompt.fill(command.slice(2));
      await prompt.press("Enter");
      const entry = entries.filter({ hasText: command }).last();
      assert.equal(await entry.locator("pre").last().textContent(), output.trimEnd());
      await idle(page);
      await prompt.press("Escape");
    }
  }

  async function paste({ text }) {
    await page.evaluate((block) => navigator.clipboard.writeText(block), text);
    await prompt.press("ControlOrMeta+v");
    await idle(page);
  }

  const sees = (text) => page.getByText(text).filter({ visible: true }).first().waitFor();
  const caption = (hasText) => page.locator(".dock-caption:visible", { hasText }).waitFor();
  return { page, blocks: codeBlocks(`docs/${file}`), entries, choose, type, paste, sees, caption };
}

test("a cluster is drawn, and the example's manifests open with their table", async (t) => {
  const { page, choose, sees } = await follow(t, "open.md");
  await choose("Workbench", "web-app", "New cluster", "Deployment", "Add a dependent", "Add a dependent");
  await page.keyboard.press("Escape");
  await page.getByRole("button", { name: "Scale web to 2" }).click();
  await sees(/^pod\/web-1-\w+ is created/);
  await choose("kubeloupe");
  const [chooser] = await Promise.all([page.waitForEvent("filechooser"), choose("Open your manifests")]);
  await chooser.setFiles(inDocs("examples/shop.yaml"));
  await sees("2 of 3 workloads can go down");
  await choose("Deletion");
  await page
    .getByRole("button", { name: /^ReplicaSet cart-/ })
    .first()
    .waitFor();
});

test("two deletions pass through attemptToDelete and attemptToOrphan", async (t) => {
  const { blocks, choose, type, caption } = await follow(t, "learn.md");
  assert.equal(blocks.length, 4);
  await choose("Workbench");
  await type(blocks[0]);
  await choose("The collector is notified", "Code", "Next");
  await caption("adds ReplicaSet web-1 and 1 other object to attemptToDelete");
  await choose("Next", "Next");
  await caption("The ConfigMap stays");
  await choose("Previous line");
  await caption("checks “if an owner is solid”, and the answer is yes");
  await choose("Steps", "The run ends");
  await type(blocks[1]);
  await choose("Start over");
  await type(blocks[2]);
  await choose("deploy/web is queued");
  await caption("adds Deployment web to attemptToOrphan");
  await choose("Next", "Next", "Next");
  await caption("loses its orphan finalizer and is gone");
  await choose("The run ends");
  await type(blocks[3]);
});

test("the gate throttles a failed zone, and closes for three of its nodes", async (t) => {
  const { page, choose, sees, caption } = await follow(t, "fail-a-zone.md");
  await choose("Workbench", "Nodes", "Fail zone", "zone-a-01 is tainted", "Next");
  await caption("zone-a-02 is tainted. The gate for NoExecute taints admits 1 node every 10 s.");
  await choose("web-1-a is evicted", "The run ends");
  await sees("short of Pods for 5 min 52 s");
  await choose("Start over");
  await page.getByRole("button", { name: "Faults in zone-a" }).click();
  await choose("Fail some nodes…");
  await page.getByRole("spinbutton").fill("3");
  await choose("Apply", "zone-a-01 is tainted");
  await caption("It wins a race");
  await choose("zone-a stops tainting", "The run ends");
  await sees("short of Pods for 5 min 52 s");
});

test("expectations prevent six Pods too many", async (t) => {
  const { choose, sees, caption } = await follow(t, "expectations.md");
  await choose("Workbench", "Expectations", "Settings", "Stale cache check", "Steps", "Next", "Creations are expected");
  await caption("It expects 3 creations");
  await choose("The sync waits");
  await sees("3 too many");
  await choose("Expectations are fulfilled");
  await sees("3 Pods created with expectations, 9 without");
});

test("only the change of the template makes a ReplicaSet, and Compare names its field", async (t) => {
  const { page, blocks, choose, type, sees } = await follow(t, "template-hash.md");
  await choose("Workbench");
  for (const block of blocks) {
    if (block.text.startsWith("$ kubectl get")) await choose("The run ends");
    await type(block);
  }
  await choose("Template hash");
  await page.getByRole("radio", { name: "More" }).click();
  await choose("Compare");
  await sees("spec.containers[0].env");
});

test("the tutorial's blocks print what the page shows", async (t) => {
  const { blocks, entries, choose, paste } = await follow(t, "tutorial.md");
  await choose("Workbench", "web-app", "New cluster");
  for (const block of blocks) {
    if (block.language === "sh") await paste(block);
    else await entries.filter({ hasText: block.text.trim() }).waitFor();
  }
});

test("the first figure is written in the editor, and exported", async (t) => {
  const { page, blocks, choose, sees } = await follow(t, "first-figure.md");
  await page.getByRole("button", { name: "More options" }).click();
  await choose("Your figures", "New figure");
  const source = page.getByRole("textbox", { name: "Source" });
  await source.fill(blocks[0].text);
  await sees("The garbage collector deletes Secret login");
  await source.fill(blocks[1].text);
  await sees("After a last backup");
  await choose("Export", "Copy block");
  await copied(page, /release: Database\/orders/);
});

test("the first lesson asks its question", async (t) => {
  const { page, blocks, choose, sees } = await follow(t, "teach.md");
  await page.getByRole("link", { name: "Workbench" }).first().click();
  await idle(page);
  const lesson = blocks[0].text.split("\n").slice(1, -2).join("\n");
  await openFiles(page, { name: "lesson.yaml", mimeType: "text/plain", buffer: Buffer.from(lesson) });
  await sees("The Job's Pod holds the logs.");
  await page.keyboard.press("ArrowRight");
  await sees("What else is deleted?");
  await choose("Copy link");
  await copied(page, /#\//);
});
