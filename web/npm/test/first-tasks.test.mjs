// Runs the README's examples and the manual's opening tasks. tests/e2e/first-task.test.mjs follows the one for the app.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { after, test } from "node:test";
import { fileURLToPath } from "node:url";
import { startBrowser } from "../../../tests/e2e/helpers/browser.mjs";
import { codeBlocks } from "../../../tests/e2e/helpers/markdown.mjs";
import { IS_EXHAUSTIVE } from "../../../tests/e2e/helpers/sample.mjs";
import { serveSite } from "./helpers/site.mjs";

const root = fileURLToPath(new URL("../../../", import.meta.url));
/** The package is not installed in the checkout. */
const NPX = `npx() { shift; node ${JSON.stringify(join(root, "web/npm/dist/cli.js"))} "$@"; }\n`;

/** `cargo xtask cli` would build the product a second time, so only a release tries it. */
const CARGO = IS_EXHAUSTIVE ? "" : 'cargo() { test "$1 $2" = "xtask cli"; shift; npx "$@"; }\n';

/** Runs a page's commands in one shell, checks the output that the page shows, and returns the working folder. */
function follow(t, page) {
  // Cargo finds the `xtask` alias only below the checkout.
  mkdirSync(join(root, "target"), { recursive: true });
  const cwd = mkdtempSync(join(root, "target/task-"));
  t.after(() => rmSync(cwd, { recursive: true }));
  for (const folder of ["content", "docs", "engine", "tests", "web", "www"])
    symlinkSync(join(root, folder), join(cwd, folder));
  const blocks = codeBlocks(page).filter(({ text }) => !text.startsWith("cargo xtask serve"));
  const commands = blocks.filter(({ language }) => language === "sh").map(({ text }) => text);
  assert.ok(commands.length > 1, page);
  const { status, stdout, stderr } = spawnSync("sh", ["-euc", NPX + CARGO + commands.join("")], {
    cwd,
    encoding: "utf8",
  });
  assert.equal(status, 0, stderr);
  for (const { text } of blocks.filter(({ language }) => language === "text")) {
    assert.ok(stdout.includes(text.trim()), `${text}\nis not in\n${stdout}`);
  }
  return { cwd, stdout };
}

test("the README's examples work", (t) => {
  assert.match(follow(t, "README.md").stdout, /<kube-loupe src="figure.json"/);
});

test("the manual's task for operators finds the data loss and the stuck namespace", (t) => {
  assert.match(follow(t, "docs/operate.md").stdout, /exit code 1\n$/);
});

test("the manual's task for teachers makes a lesson that passes its checks", (t) => {
  assert.match(follow(t, "docs/teach.md").stdout, /removed Pod default\/report-a/);
});

test("the manual's task for authors makes a page whose figure steps", async (t) => {
  const folder = join(follow(t, "docs/embed.md").cwd, "my-site/");
  const site = await serveSite(t, {}, { folders: { "/site/": folder }, policy: false });
  const page = await (await startBrowser(after)).newPage();
  await page.goto(`${site.url}/site/`);
  await page.getByRole("button", { name: "Next" }).click();
  await page
    .getByRole("paragraph")
    .getByText(JSON.parse(readFileSync(join(folder, "figure.json"))).frames[1].caption)
    .waitFor();
  await page.close();
});
