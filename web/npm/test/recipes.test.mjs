// The element in a plain page and in React. The site generators are tested in tests/recipes.
import assert from "node:assert/strict";
import { cp, mkdir, readdir, readFile, rm, symlink, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { after, test } from "node:test";
import { startBrowser } from "../../../tests/e2e/helpers/browser.mjs";
import { VARIATION } from "../../../tests/e2e/helpers/sample.mjs";
import { figure } from "../dist/figure.js";
import { open, shows } from "./helpers/page.mjs";
import { node, packageFolder, published, tool } from "./helpers/project.mjs";
import { serveSite } from "./helpers/site.mjs";

const [shipped, browser] = await Promise.all([published(after), startBrowser(after)]);
for (const one of ["react", "react-dom", "scheduler"]) {
  await symlink(tool(one), join(shipped.project, "node_modules", one), "junction");
}

await mkdir(join(shipped.project, "node_modules/@types"));

const react = shipped.example("react");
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
  const folder = await react;
  await node([tool("vite/bin/vite.js"), "build", "--logLevel", "warn"], { cwd: folder });
  const site = await serveSite(t, {}, { folders: { "/": join(folder, "dist/") } });
  await shows(await works(t, `${site.url}/index.html`), "#counts", "7 objects go.");
});

test(
  "with kubeloupe/define-slim, Vite emits no built-in frames, and their names give an error",
  VARIATION,
  async (t) => {
    const folder = join(shipped.project, "slim");
    await mkdir(join(folder, "public"), { recursive: true });
    await writeFile(join(folder, "public/own.json"), figure("foreground").frames);
    await writeFile(join(folder, "main.js"), 'import "kubeloupe/define-slim";');
    await writeFile(
      join(folder, "index.html"),
      `<!doctype html><html lang="en"><script type="module" src="main.js"></script>
    <kube-loupe controls="figure" src="own.json"></kube-loupe></html>`,
    );
    await node([tool("vite/bin/vite.js"), "build", "--logLevel", "warn"], { cwd: folder });
    const names = (await readdir(join(folder, "dist/assets"))).map((name) => name.replace(/-[\w-]{8}\.\w+$/, ""));
    const simulator = [
      "player",
      "player_bg",
      "rules.json",
      "shop.json",
      "stuck.json",
      "yaml",
      "yaml_bg",
      "zh-Hans.ftl",
    ];
    assert.deepEqual(names.sort(), ["index", ...simulator]);

    const site = await serveSite(t, {}, { folders: { "/": join(folder, "dist/") } });
    const page = await browser.newPage();
    t.after(() => page.close());
    await page.goto(`${site.url}/index.html`);
    await page.getByRole("button", { name: "Next" }).click();
    await page.locator('[data-frame="1"]').waitFor();
    const show = (attributes) =>
      page.evaluate((html) => document.body.setHTMLUnsafe(html), `<kube-loupe ${attributes}></kube-loupe>`);
    for (const [attributes, name] of [
      ['controls="figure" scenario="foreground"', "foreground"],
      ['scenario="two-owners"', "two-owners"],
      ['lesson="finalizers"', "finalizers"],
      ['course="owners cascade"', "owners"],
    ]) {
      await show(attributes);
      await page.getByRole("alert").getByText(`to show "${name}", import kubeloupe/define instead`).waitFor();
    }
    // The simulator has its own puzzles and samples.
    await show('puzzle="late-finalizer"');
    await page.locator("[part=puzzle]").waitFor();
    await show('scenario="foreground"');
    await page.locator(".loupe-frame .dock[data-step]").waitFor();
  },
);

const ATTRIBUTES = `
export const all = (
  <kube-loupe controls="figure" scenario="a" src="a" frames="a" lesson="a" puzzle="a" course="a" strings="a"
    lens="nodes" step={3} lang="zh" theme="site" class="a" style={{ "--picture-height": "200px", margin: 0 }}>
    <p>Fallback</p>
  </kube-loupe>
);
// @ts-expect-error: no such mode
export const mode = <kube-loupe controls="figures" />;
// @ts-expect-error: no such attribute
export const name = <kube-loupe senario="foreground" />;
`;

test("the React example and every attribute type-check with React 18 and 19", async () => {
  const folder = await react;
  const types = join(shipped.project, "node_modules/@types");
  await writeFile(join(folder, "attributes.tsx"), ATTRIBUTES);
  await cp(tool("@types/react-dom"), join(types, "react-dom"), { recursive: true });
  for (const version of ["@types/react", "types-react-18"]) {
    await symlink(tool(version), join(types, "react"), "junction");
    await node([tool("typescript/bin/tsc")], { cwd: folder });
    await rm(join(types, "react"));
    // Only this file needs react-dom, whose installed types are for React 19.
    for (const path of [join(folder, "main.tsx"), join(types, "react-dom")])
      await rm(path, { recursive: true, force: true });
  }
});
