// Installs the package from its tarball and from git.
import assert from "node:assert/strict";
import { readdir, readFile, symlink, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { pathToFileURL } from "node:url";
import { openPlayer, serveArticle, step, visit } from "./helpers/figure.mjs";
import { inCheckout, install, kubeloupe, run, temporaryFolder } from "./helpers/project.mjs";

/** An environment whose PATH has only what npm needs. */
async function withoutRust(t) {
  const folder = await temporaryFolder(t);
  await symlink(process.execPath, join(folder, "node"));
  // git-submodule, which runs during a clone, is a shell script.
  for (const name of ["npm", "git", "sh", "basename", "sed", "uname"]) {
    await symlink((await run(folder, ["sh", "-c", `command -v ${name}`])).trim(), join(folder, name));
  }
  return { PATH: folder };
}

/** Commits the working tree to a new repository, so that uncommitted changes are tested too. Returns its URL. */
async function repository(t) {
  const folder = await temporaryFolder(t);
  await run(folder, ["git", "init", "--quiet", "--bare"]);
  const git = (...args) => run(inCheckout(""), ["git", `--git-dir=${folder}`, "--work-tree=.", ...args]);
  await git("add", "--all");
  await git("-c", "user.name=test", "-c", "user.email=", "commit", "--no-gpg-sign", "--no-verify", "--message=Test");
  return `git+${pathToFileURL(folder)}`;
}

/** Installs the working tree into a new project, with the README's command. Returns the project's path. */
async function installFromGit(t, env) {
  const readme = await readFile(inCheckout("web/npm/README.md"), "utf8");
  const [, command] = /^(npm install .*)git\+file:\S+$/m.exec(readme) ?? assert.fail("the README has no such command");
  const project = await temporaryFolder(t);
  await writeFile(join(project, "package.json"), '{ "private": true }');
  const words = [...command.trim().split(" "), await repository(t)];
  await run(project, [...words, "--no-audit", "--no-fund", "--prefer-offline"], env);
  return project;
}

async function checkInstallation(t, project) {
  const dump = inCheckout("tests/dumps/shop-cluster/everything.json");
  const report = await kubeloupe(project, "forecast", dump, "deploy/shop/web", "--cascade=background", "--json");
  assert.equal(JSON.parse(report).forecasts[0].summary.deleted, 6);
  await visit(await serveArticle(t, project), async (page) => {
    await step(page.locator("kube-loupe"));
    await openPlayer(page.locator("kube-loupe"));
  });
}

test("tarball: installs without Rust, and the CLI and the element work", async (t) => {
  await checkInstallation(t, await install(t, { env: await withoutRust(t) }));
});

test("git: builds the same files as the tarball has, and the CLI and the element work", async (t) => {
  const project = await installFromGit(t);
  const files = async (folder) => (await readdir(join(folder, "node_modules/kubeloupe"), { recursive: true })).sort();
  assert.deepEqual(await files(project), await files(await install(t)));
  await checkInstallation(t, project);
});

test("git: reports that Rust is missing", async (t) => {
  await assert.rejects(installFromGit(t, await withoutRust(t)), /needs Rust.*rustup.*tarball/s);
});
