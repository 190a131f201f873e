// Dropped, chosen, streamed and pasted input, and what happens when it is incomplete or invalid.
import assert from "node:assert/strict";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";
import { assertAccessible } from "./helpers/axe.mjs";
import { startBrowser } from "./helpers/browser.mjs";
import { dropFiles, importNotes, isOpen, openDeletion, openObjects, shows } from "./helpers/panel.mjs";
import { chooseSource, objectCount, openPasted } from "./helpers/shell.mjs";

const browser = await startBrowser(after);
const DEFAULT_SAMPLE = "web-app";

const DEPLOYMENT = {
  apiVersion: "apps/v1",
  kind: "Deployment",
  metadata: { name: "api", namespace: "a", uid: "d" },
  spec: { template: { spec: { containers: [{ name: "api", image: "api:1" }] } } },
};
const list = (metadata) => JSON.stringify({ apiVersion: "v1", items: [DEPLOYMENT], kind: "List", metadata });
const configMap = (name) => JSON.stringify({ apiVersion: "v1", kind: "ConfigMap", metadata: { name, namespace: "n" } });

async function hashOpenCluster(page) {
  await page.locator('.top a[href="#/hash"]').click();
  await page.locator(".hash-lens:visible").waitFor();
  await shows(page, ".hash-answer", "Deployment a/api");
}

test("a streamed file is read by both lenses, and a first page is marked as incomplete in both", async (t) => {
  const page = await openDeletion(browser, t);
  assert.equal(await page.locator(".input-notes").count(), 0);
  await dropFiles(page, { "page.json": list({ continue: "next", remainingItemCount: 900 }).replace("[", "[PADDING") });
  await isOpen(page, "page.json");
  const assertWarns = async () => {
    await page.locator(".input-notes.incomplete summary:visible", { hasText: "Incomplete input" }).click();
    await shows(page, ".input-notes ul:visible", "900");
  };
  await assertWarns();
  await assertAccessible(page);
  await hashOpenCluster(page);
  await assertWarns();
});

test("pasted text is read like a file", async (t) => {
  const page = await openDeletion(browser, t);
  await openPasted(page, `$ kubectl get deploy -o json\n${list()}`);
  await isOpen(page, "pasted");
  // The skipped prompt does not make the input incomplete. The UID makes it a dump.
  await shows(page, ".input-notes:not(.incomplete) summary", "read as a dump");
  await hashOpenCluster(page);
});

test("several files, folders and large scenarios are opened, and skipped files are reported", async (t) => {
  const page = await openDeletion(browser, t);
  await dropFiles(page, { "one.json": configMap("a\u202Efdp.exe"), "two.json": "{", "three.txt": "just words\n" });
  await isOpen(page, "one.json +2");
  assert.match(await importNotes(page), /^(?=.*two\.json)(?=.*three\.txt)/s);
  // A character that changes the writing direction is escaped.
  await shows(await openObjects(page), ".object-row", "a⟨U+202E⟩fdp.exe");
  assert.doesNotMatch(await page.locator("body").innerText(), /\u202E/);

  const folder = mkdtempSync(join(tmpdir(), "kubeloupe-"));
  t.after(() => rmSync(folder, { recursive: true }));
  mkdirSync(join(folder, "dump/inner"), { recursive: true });
  writeFileSync(join(folder, "dump/inner/a.json"), configMap("a"));
  writeFileSync(join(folder, "dump/pod.log"), "log\n");
  await chooseSource(page, "Open files");
  assert.match(await page.getByLabel("Choose files").getAttribute("accept"), /\.zip/);
  await page.getByLabel("Choose a folder").setInputFiles(join(folder, "dump"));
  await isOpen(page, "dump");
  assert.match(await importNotes(page), /dump\/pod\.log/);

  // A driver cannot drop a folder, so these objects stand in for the browser's entries.
  await page.evaluate(
    ([a, b]) => {
      const file = (name, text) => ({ name, isFile: true, file: (done) => done(new File([text], name)) });
      const directory = (name, ...children) => ({
        name,
        isDirectory: true,
        createReader: () => ({ readEntries: (done) => done(children.splice(0, 1)) }),
      });
      const entry = directory("nested", directory("deep", file("a.json", a)), file("b.yaml", b));
      const event = new DragEvent("drop", { cancelable: true });
      const items = { length: 1, 0: { kind: "file", webkitGetAsEntry: () => entry } };
      window.dispatchEvent(Object.defineProperty(event, "dataTransfer", { value: { items } }));
    },
    [configMap("a"), configMap("b")],
  );
  await isOpen(page, "nested");
  assert.equal(await objectCount(page), 2);

  const example = readFileSync(new URL("../../engine/samples/lessons/foreground.yaml", import.meta.url), "utf8");
  await dropFiles(page, { "large.yaml": `PADDING${example.replace(/^title:.*/m, "title: Large")}` });
  await isOpen(page, "Large");
  const scenario = "kubeloupe: v1\ntitle: With a dump\nfiles: [dump.json]\n";
  await dropFiles(page, { "dump.json": `${list()}PADDING`, "s.yaml": scenario });
  await isOpen(page, "With a dump");
  assert.equal(await objectCount(page), 1);
});

test("the open cluster stays if reading is cancelled, or a file is invalid or unreadable", async (t) => {
  const page = await openDeletion(browser, t);
  // The page cancels, because a fast machine finishes before the driver could click.
  await page.evaluate(() => {
    new MutationObserver((_, observer) => {
      if (document.querySelector(".busy progress") !== null) {
        observer.disconnect();
        document.querySelector(".busy button").click();
        window.cancelled = true;
      }
    }).observe(document.body, { childList: true, subtree: true, attributes: true });
  });
  const annotations = { filler: "x".repeat(1500) };
  const items = Array.from({ length: 12_000 }, (_, index) => ({
    apiVersion: "v1",
    kind: "Pod",
    metadata: { name: `p-${index}`, namespace: "n", uid: `u${index}`, annotations },
  }));
  await dropFiles(page, { "large.json": JSON.stringify({ apiVersion: "v1", kind: "List", items }) });
  await page.waitForFunction(() => window.cancelled);
  await isOpen(page, DEFAULT_SAMPLE);

  await dropFiles(page, { "broken.json": '{"apiVersion": "v1", "kind": "ConfigMap",\n "metadata": {"name": 7}}' });
  await shows(page, ".problem", /broken\.json.*line 2.*metadata\.name/s);
  await page.getByRole("button", { name: "Dismiss" }).click();
  await page.locator(".problem").waitFor({ state: "detached" });

  await page.evaluate(() => {
    const { slice } = Blob.prototype;
    Blob.prototype.slice = function (start, end) {
      const fails = { arrayBuffer: () => Promise.reject(new DOMException("changed", "NotReadableError")) };
      return start >= 2 ** 21 ? fails : slice.call(this, start, end);
    };
  });
  await dropFiles(page, { "changed.json": list().replace("[", "[PADDING") });
  await shows(page, ".problem", "changed.json could not be read");
  await isOpen(page, DEFAULT_SAMPLE);
});
