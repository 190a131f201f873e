// The editor's source pane, its changes to objects, and the gallery.
import assert from "node:assert/strict";
import { readdirSync } from "node:fs";
import { after, test } from "node:test";
import { parse } from "yaml";
import { copied, openApp } from "./helpers/app.mjs";
import { assertAccessible } from "./helpers/axe.mjs";
import { startBrowser } from "./helpers/browser.mjs";
import { button, cards, item, object, openInEditor } from "./helpers/editor.mjs";
import { eventuallyEqual } from "./helpers/eventually.mjs";

const browser = await startBrowser(after);
const CONTEXT = {
  viewport: { width: 1280, height: 720 },
  locale: "en-US",
  reducedMotion: "reduce",
  permissions: ["clipboard-read", "clipboard-write"],
};
const CACHE = `tree: |
  Cache/sessions
    Service/sessions
    Secret/token
steps:
  - say: A Cache owns \`token\`.
  - kubectl: kubectl delete cache sessions
    say: You delete it.
  - at: removed Secret default/token
    say: The Secret follows.
`;

const source = (page) => page.getByLabel("Source", { exact: true });

test("objects can be changed in the picture or in the source, and the steps stay", async (t) => {
  const page = await openApp(browser, t, { ...CONTEXT, hash: "" });
  await openInEditor(page, "cache.yaml", CACHE);
  const change = async (subject, action, text) => {
    await object(page, subject).click();
    await item(page, action).click();
    await page.keyboard.type(`${text}\n`);
  };
  await change("Secret default/token", "Rename", "key");
  await eventuallyEqual(() => source(page).inputValue(), CACHE.replaceAll("token", "key"));
  await change("Service default/sessions", "Add a dependent", "ConfigMap/ports");
  await object(page, "ConfigMap default/ports").click();
  await item(page, "Add an owner").click();
  await item(page, "key").click();
  const tree = "Cache/sessions\n  Service/sessions\n    ConfigMap/ports owner=Secret/key\n  Secret/key\n";
  await eventuallyEqual(async () => parse(await source(page).inputValue()).tree, tree);
  assert.equal(await page.locator(".flagged").count(), 0);

  await source(page).fill(CACHE.replace("    Secret/token", "  Secret/token"));
  await cards(page).nth(2).locator(".flagged").waitFor();
  assert.equal(await cards(page).locator(".flagged").count(), 1);
  assert.match(await cards(page).nth(2).innerText(), /The Secret follows/);
  await assertAccessible(page);
  await button(page, "Export").click();
  await page.getByText("marked “Check” no longer fit").waitFor();

  await source(page).fill(CACHE.replace("Service/", "Servise/"));
  await page.getByText(/^Line 3: .*Did you mean Service/).waitFor();
  await page.reload();
  await eventuallyEqual(() => source(page).inputValue(), CACHE.replace("Service/", "Servise/"));
  await source(page).fill(CACHE);
  await object(page, "Secret default/token").waitFor();
  assert.equal(await page.locator(".flagged").count(), 0);
});

test("the gallery shows each figure with its source, which can be copied and edited", async (t) => {
  const page = await openApp(browser, t, { ...CONTEXT, hash: "" });
  await page.evaluate(() => location.assign("#/gallery"));
  await page.getByRole("link", { name: "Orphan deletion", exact: true }).locator("svg:has(text)").click();
  const section = page.locator('[data-name="orphan-deletion"]');
  await section.getByRole("button", { name: "Next" }).click();
  const files = readdirSync(new URL("../../content/gallery", import.meta.url));
  assert.equal(await page.locator(".gallery section").count(), files.length);
  await assertAccessible(page);
  const text = await section.locator(":scope > div > pre").textContent();
  await button(section, "Copy block").click();
  assert.equal(await copied(page, /^```kubeloupe/), `\`\`\`kubeloupe\n${text}\`\`\`\n`);
  await button(section, "Open in the editor").click();
  await eventuallyEqual(() => source(page).inputValue(), text);
});
