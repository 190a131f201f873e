// The element in a plain page and in React. The site generators are tested in tests/recipes.
import assert from "node:assert/strict";
import { readFile, symlink } from "node:fs/promises";
import { join } from "node:path";
import { after, test } from "node:test";
import { startBrowser } from "../../../tests/e2e/helpers/browser.mjs";
import { open, shows } from "./helpers/page.mjs";
import { node, packageFolder, published, tool } from "./helpers/project.mjs";
import { serveSite } from "./helpers/site.mjs";

const [shipped, browser] = await Promise.all([published(after), startBrowser(after)]);
for (const one of ["react", "react-dom", "scheduler"]) {
  await symlink(tool(one), join(shipped.project, "node_modules", one), "junction");
}

const example = (path) => readFile(join(packageFolder, "examples", path), "utf8");

/** Opens a page and waits until its element shows a cluster. */
async function works(t, url) {
  const { page } = await open(browser, t, url);
  await page.locator("kube-loupe").scrollIntoViewIfNeeded();
  await page.locator("kube-loupe .top[data-objects]").waitFor({ state: "attached" });
  return page;
}

test("a page of its own, from an address with a version in it", async (t) => {
  const manifest = JSON.parse(await readFile(join(packageFolder, "package.json"), "utf8"));
  const version = manifest.version.replace(/\.\d+$/, "");
  const page = await example("cdn/index.html");
  assert.ok(page.includes(`/npm/kubeloupe@${version}/dist/`), `the page does not name version ${version}`);
  const folders = { [`/npm/kubeloupe@${version}/dist/`]: join(packageFolder, "dist/") };
  const site = await serveSite(t, { "/": page }, { folders });
  await works(t, `${site.url}/`);
});

test("React, built by Vite", async (t) => {
  const folder = await shipped.example("react");
  await node([tool("vite/bin/vite.js"), "build", "--logLevel", "warn"], { cwd: folder });
  const site = await serveSite(t, {}, { folders: { "/": join(folder, "dist/") } });
  await shows(await works(t, `${site.url}/index.html`), "#counts", "7 objects go.");
});
