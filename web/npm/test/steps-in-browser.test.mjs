// Performing steps loads further files, which a page must find with and without a bundler.
import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { after, test } from "node:test";
import { startBrowser } from "../../../tests/e2e/helpers/browser.mjs";
import { open, serve, shows } from "./helpers/page.mjs";
import { node, published, tool } from "./helpers/project.mjs";

const [{ project }, browser] = await Promise.all([published(after), startBrowser(after)]);

const PROGRAM = `
import * as api from "./node_modules/kubeloupe/dist/index.js";
import * as worker from "./node_modules/kubeloupe/dist/worker.js";

const scenario = { tree: "Deployment/web replicas=2", steps: [{ kubectl: "kubectl delete deployment web" }] };
const invalid = { ...scenario, steps: [{ ...scenario.steps[0], at: "removed Pod default/other" }] };
const print = (text) => document.querySelector("output").append(text + ";");
document.querySelector("button").onclick = async () => {
  for (const { run } of [api, worker]) {
    print((await run(scenario)).objects.length);
    await run(invalid, { lang: "zh" }).catch(({ message }) => print(message.includes("事件")));
  }
};
const cluster = { tree: scenario.tree };
const calls = [api, worker].flatMap(({ run, simulate, filesNeeded }) => [simulate(cluster), filesNeeded(cluster), run(cluster)]);
Promise.all([api.run(scenario, { performSteps: false }), ...calls]).then(([{ objects }]) => print(objects.length));
`;
await writeFile(join(project, "main.js"), PROGRAM);
await writeFile(
  join(project, "index.html"),
  '<!doctype html><title>Steps</title><button>Run</button><output></output><script type="module" src="./main.js"></script>',
);

async function assertPerformsSteps(t, folder) {
  const { page, asked } = await open(browser, t, await serve(after, folder));
  await shows(page, "output", "0;");
  assert.ok(!asked.some((address) => address.includes("player")), "only performing steps loads the player");
  await page.getByRole("button").click();
  await shows(page, "output", "0;4;true;4;true;");
}

test("a page performs steps without a bundler", (t) => assertPerformsSteps(t, project));

test("a page that Vite bundles performs steps", async (t) => {
  await node([tool("vite/bin/vite.js"), "build", "--logLevel", "warn"], { cwd: project });
  await assertPerformsSteps(t, join(project, "dist"));
});
