import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { after, test } from "node:test";
import { assertAccessible } from "./helpers/axe.mjs";
import { startBrowser } from "./helpers/browser.mjs";
import { eventuallyEqual } from "./helpers/eventually.mjs";
import { captionSays, nameIs, openHash, selectWorkload } from "./helpers/hash.mjs";
import { shows } from "./helpers/panel.mjs";
import { once } from "./helpers/sample.mjs";
import { chooseSource, openFiles, sourceShown } from "./helpers/shell.mjs";

const browser = await startBrowser(after);
const TOOL_TABS = ["Steps", "Settings", "Settings", "Settings", "Settings", "Outcome"];

const button = (page, name) => page.locator(".hash-lens").getByRole("button", { name, exact: true });

/** Shows a tool that shares its tab with others. */
async function openTab(page, name) {
  const toggle = page.locator('.hash-lens .panel-toggle[aria-expanded="false"]');
  if (await toggle.count()) await toggle.click();
  await page.locator(".hash-lens .panel-tabs").getByRole("radio", { name }).click();
}

async function openTool(page, name) {
  await openTab(page, "More");
  await page.locator(".hash-lens .panel-body").getByRole("radio", { name }).click();
}

const paste = (page, text) =>
  page.evaluate((text) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData("text", text);
    document.body.dispatchEvent(new ClipboardEvent("paste", { clipboardData, bubbles: true }));
  }, text);

/** Adds nested YAML aliases, which expand to 9^8 values. */
function withNestedAliases(manifest) {
  const anchors = Array.from({ length: 8 }, (_, level) => {
    return `a${level}: &a${level} [${Array(9).fill(level === 0 ? "x" : `*a${level - 1}`)}]`;
  });
  return `${anchors.join("\n")}\n${manifest.replace("resources: {}", "args: *a7")}`;
}

test("an edit is compared with the original, and an invalid one changes nothing", async (t) => {
  const page = await openHash(browser, t);
  const editor = page.locator("#hash-text");
  const original = await editor.inputValue();
  await editor.fill(original.replace("image: nginx", "image: nginx:1.27"));
  await shows(page, '[data-key="text"]', "Image:(string)nginx:1.27");
  await shows(page, '[data-key="name"]', "compared with 69b9cdbbdd");
  await openTool(page, "Compare");
  // The API server defaults another pull policy for this tag.
  await shows(page, ".hash-differences tbody", /\.image.*\.imagePullPolicy/);
  await captionSays(page, "differ in 2 fields");

  await openTab(page, "Template");
  const withResources = (text) => original.replace("resources: {}", text);
  for (const [text, error] of [
    ["kind: [", /line 1/],
    [withResources('resources: {limits: {cpu: "1e2147483648"}}'), /limits\[cpu\]: the quantity .*such as 500m/],
    [withResources("resources: {limits: {cpu: .inf}}"), /line 14.*limits\.cpu: .*Put the value in quotes/],
    [withResources("ports: [{containerPort: http}]"), /ports\[0\]\.containerPort: .*Use a number without quotes/],
    [withResources("resorces: {}"), "spec.containers[0].resorces"],
    [withNestedAliases(original), /values expanded from aliases is exceeded\. Replace the YAML aliases/],
  ]) {
    await editor.fill(text);
    await shows(page, "#hash-editor-status", error);
    await shows(page, '[data-key="text"]', "Image:(string)nginx:1.27");
  }
  await button(page, "Discard edits").click();
  await eventuallyEqual(() => editor.inputValue(), original);
  await nameIs(page, "nginx-69b9cdbbdd");
});

test("a field is marked in both the list and the hashed text", async (t) => {
  const page = await openHash(browser, t);
  await page.keyboard.press("1");
  await page.getByRole("option", { name: /spec\.containers\[0\]\.image nginx/ }).hover();
  await shows(page, ".hash-dump .hovered", /^Image:\(string\)nginx$/);
  await page.locator(".hash-dump .default", { hasText: /^RestartPolicy:/ }).hover();
  await shows(page, ".hash-fields .hovered", "spec.restartPolicy");
  await page.getByRole("listbox").press("Home");
  await shows(page, ".hash-dump .selected", "app:");
  await shows(page, ".hash-legend", /metadata\.labels\[app\].*bytes \d+ to \d+/);

  await selectWorkload(page, "Deployment shop/web");
  await openTool(page, "Compare");
  await page.getByLabel("Compare with").selectOption({ label: "Deployment shop/web-1e9" });
  await captionSays(page, /format 2 fields differently.*triggers no rollout/);
  await page.getByRole("button", { name: /limits\[memory\]/ }).click();
  await shows(page, ".hash-dump .changed.selected", "memory");
});

test("the tools identify versions, convert hashes and find a collision", async (t) => {
  const page = await openHash(browser, t);
  await openTool(page, "Identify version");
  await shows(page, ".hash-matches tr", /6799fc88d8.*1\.19 – 1\.22 · collisionCount: unset/);
  await shows(page, ".hash-matches tr", /5dbdb99998.*1\.32 – 1\.33 · collisionCount: 1/);
  await shows(page, ".hash-matches tr", /nginx-7c4b556f5d.*No Kubernetes version/);
  await captionSays(page, "of 5 ReplicaSets");
  await page.getByLabel("Check a pod-template-hash").fill("86c57db685");
  await shows(page, "#hash-label-result", "1.16 – 1.17");

  await openTool(page, "Encoding");
  const [sum, hash] = [page.getByLabel("Checksum"), page.getByLabel("Encoded hash")];
  await sum.fill("2355974484");
  await eventuallyEqual(() => hash.inputValue(), "6799fc88d8");
  await hash.fill("7c4b556f5d");
  await eventuallyEqual(() => sum.inputValue(), "3706112918");
  await hash.fill("hello");
  await shows(page, "#hash-encoding-error", "This is not a valid hash");
  assert.equal(await sum.inputValue(), "3706112918");
  await page.keyboard.press("Escape");
  await page.locator(".hash-lens .panel-toggle:focus").waitFor();

  await openTool(page, "Collision");
  await button(page, "Find a collision").click();
  await shows(page, ".hash-syncs li", /AlreadyExists.*collisionCount 1/);
  const [first, taken, retry, rollback] = await page.locator(".hash-syncs b").allTextContents();
  assert.deepEqual([first, taken, rollback], Array(3).fill("nginx-69b9cdbbdd"));
  assert.notEqual(retry, first);
  await assertAccessible(page);
  await button(page, "Compare both").click();
  await captionSays(page, "resolves this collision with collisionCount");
});

test("templates are pasted, dropped or read from the open cluster, and invalid input is refused", async (t) => {
  const page = await openHash(browser, t);
  const aliases = withNestedAliases(await page.locator("#hash-text").inputValue());
  const daemonSet = (container) => ({
    apiVersion: "apps/v1",
    kind: "DaemonSet",
    metadata: { name: "agent", namespace: "kube-system" },
    spec: { template: { spec: { containers: [{ name: "agent", image: "agent:1", ...container }] } } },
  });
  await paste(page, JSON.stringify(daemonSet()));
  await captionSays(page, "ControllerRevision of DaemonSet kube-system/agent");

  const env = Array.from({ length: 9000 }, (_, index) => ({ name: `VARIABLE_${index}`, value: "value" }));
  const dropPod = () =>
    page.evaluate(() => {
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(new File(["kind: Pod\n"], "pod.yaml"));
      document.body.dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true, cancelable: true }));
    });
  for (const [open, error] of [
    [() => paste(page, aliases), "values expanded from aliases is exceeded"],
    [() => paste(page, JSON.stringify(daemonSet({ env }))), "limit of 20,000 values per object"],
    [dropPod, "pod.yaml"],
  ]) {
    await open();
    await shows(page, ".problem", error);
    await shows(page, '.hash-answer[aria-busy="false"]', "kube-system/agent");
    await page.keyboard.press("Escape");
    await page.locator(".problem").waitFor({ state: "detached" });
  }

  await openFiles(page, new URL("../../engine/samples/hash/collision.yaml", import.meta.url).pathname);
  await nameIs(page, "web-5669f7dd7f");
  await chooseSource(page, "Samples");
  await nameIs(page, "nginx-69b9cdbbdd");
});

test("the lens follows the document, and another cluster replaces a trial edit", async (t) => {
  const page = await openHash(browser, t);
  const show = (name) => page.getByRole("link", { name }).click();
  await show("Deletion");
  await show("Template hash");
  await captionSays(page, "named web-1");
  await button(page, "Next").click();
  await captionSays(page, "replaces web-1");
  const name = await page.locator(".hash-answer b").textContent();
  const editor = page.locator("#hash-text");
  await editor.fill((await editor.inputValue()).replace("web:next", "web:trial"));
  await captionSays(page, "only a trial");

  await show("Deletion");
  await page.locator(".deletion-lens .dock .primary").click();
  await page.locator(`.deletion-lens [data-subject="ReplicaSet shop/${name}"]`).first().waitFor();
  await chooseSource(page, "New cluster");
  await show("Template hash");
  await shows(page, ".hash-lens .empty-lens", "No object in the open cluster has a pod template");
  await assertAccessible(page);
});

test("Compare defaults to the previous revision", async (t) => {
  const page = await openHash(browser, t);
  const dump = await readFile(new URL("../cases/84-why-a-new-replicaset-from-a-dump.yaml", import.meta.url), "utf8");
  const reordered = /\(revision 2\) differs from .* only in the order of spec\.containers\[0\]\.env/;
  await paste(page, dump);
  await captionSays(page, "mesh/control");
  await openTool(page, "Compare");
  await captionSays(page, reordered);
  await shows(page, ".hash-differences tbody tr", /reordered.*\["TAGS",.*\["LEGACY",/);
  // The first revision has no predecessor, so two Kubernetes versions are compared.
  await selectWorkload(page, "ReplicaSet mesh/control-75457544f");
  await captionSays(page, "1.37");
  await selectWorkload(page, "ReplicaSet mesh/control-574f874d5f");
  await captionSays(page, reordered);
  await page.getByLabel("Compare with").selectOption({ label: "Deployment mesh/control" });
  await captionSays(page, "have the same hash");
  await paste(page, dump.replace("control:4.2", "control:4.3"));
  await captionSays(page, "(no matching ReplicaSet) differs from control-574f874d5f (revision 2) in 1 field.");

  await page.getByRole("link", { name: "Deletion" }).click();
  await page.locator(".deletion-lens:visible").waitFor();
  await chooseSource(page, "shop-cluster");
  await sourceShown(page, "shop-cluster");
  await page.getByRole("link", { name: "Template hash" }).click();
  await chooseSource(page, "The open cluster");
  await selectWorkload(page, "Deployment shop/web");
  await captionSays(page, /\(revision 2\) differs from web-/);
});

for (const [name, options] of [
  ["light", {}],
  ["dark, on a phone, in Chinese", { viewport: { width: 360, height: 740 }, colorScheme: "dark", locale: "zh-CN" }],
]) {
  test(`the picture and every tool are accessible and fit: ${name}`, once("fit"), async (t) => {
    const page = await openHash(browser, t, options);
    for (let key = 0; key <= TOOL_TABS.length; key += 1) {
      await page.keyboard.press(String(key));
      if (key > 0) await page.locator(`.side-panel[data-tab="${TOOL_TABS[key - 1]}"]`).waitFor();
      await assertAccessible(page);
      assert.ok(await page.locator(".hash-lens").evaluate((lens) => lens.scrollWidth <= lens.clientWidth));
    }
  });
}
