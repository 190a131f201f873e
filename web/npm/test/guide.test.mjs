// Runs the README's examples and the guide's commands. tests/e2e/guide.test.mjs follows the guide in the app.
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
const program = join(root, "web/npm/dist/cli.js");
/** The package is not installed in the checkout. pack.test.mjs tests its tarball. */
const PACKAGE = `kubeloupe() { node ${JSON.stringify(program)} "$@"; }
npx() { shift; kubeloupe "$@"; }
npm() { :; }
`;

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
  const { status, stdout, stderr } = spawnSync("sh", ["-euc", PACKAGE + CARGO + commands.join("")], {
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

test("the guide's task for operators finds the data loss, and a deletion without it", (t) => {
  assert.match(follow(t, "docs/operate.md").stdout, /Verdict: Harmful.*exit code 1\n.*Verdict: No harm found/s);
});

test("the guide's check of a chart fails until it has a second replica, the spread and the budget", () => {
  const blocks = codeBlocks("docs/chart.md");
  const texts = (language) => blocks.filter((block) => block.language === language).map(({ text }) => text);
  const [, command] = texts("sh")[1].trim().split("| kubeloupe ");
  // Helm is not needed: this is what matters of its starter chart's Deployment.
  const spread = texts("yaml")[0].replace(/{{.*}}/, "app: shop");
  const deployment = (replicas, fields) => `apiVersion: apps/v1
kind: Deployment
metadata: { name: release-name-shop }
spec:
  replicas: ${replicas}
  selector: { matchLabels: { app: shop } }
  template:
    metadata: { labels: { app: shop } }
    spec:
${fields}
      containers: [{ name: shop, image: nginx }]
`;
  const budget = texts("yaml")[1]
    .replace(/{{ .*}}/, "shop")
    .replace(/{{.*}}/, "app: shop");
  const codes = [deployment(1, ""), deployment(2, ""), `${deployment(2, spread)}---\n${budget}`].map((input, index) => {
    const { status, stdout } = spawnSync(process.execPath, [program, ...command.split(" ")], {
      input,
      encoding: "utf8",
    });
    for (const line of texts("text")[index].trim().split("\n")) assert.ok(stdout.includes(`  ${line}\n`), stdout);
    return status;
  });
  assert.deepEqual(codes, [1, 1, 0]);
});

test("the guide's task for teachers makes a lesson that passes its checks", (t) => {
  assert.match(follow(t, "docs/teach.md").stdout, /removed Pod default\/report-a/);
});

test("the guide's task for authors makes a page whose figure steps", async (t) => {
  const folder = join(follow(t, "docs/first-embed.md").cwd, "my-site/");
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
