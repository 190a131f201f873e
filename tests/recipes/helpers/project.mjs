// Temporary projects, with the package installed as a user would install it.
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { mkdir, mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

/** A path in the repository. */
export const inCheckout = (path) => fileURLToPath(new URL(`../../../${path}`, import.meta.url));

/** A path or URL that `cargo xtask recipes` provides. */
export const setting = (name) =>
  process.env[`KUBELOUPE_${name}`] ?? assert.fail(`KUBELOUPE_${name} is not set; run \`cargo xtask recipes\``);

/** Runs a program and returns its standard output. An error includes both output streams. */
export function run(cwd, [program, ...args], env = {}) {
  const options = { cwd, env: { ...process.env, NO_UPDATE_NOTIFIER: "1", ...env }, maxBuffer: 2 ** 26 };
  return new Promise((resolve, reject) => {
    const done = (error, stdout) => (error ? reject(new Error(`${error.message}\n${stdout}`)) : resolve(stdout));
    execFile(program, args, options, done).stdin.end();
  });
}

/** An empty folder that is removed when the test ends. */
export async function temporaryFolder(t, parent = tmpdir()) {
  const folder = await mkdtemp(join(parent, "kubeloupe-recipe-"));
  t.after(() => rm(folder, { recursive: true, maxRetries: 3 }));
  return folder;
}

/** Installs `spec` into a new project, which is alone in its parent folder. Returns the project's path. */
export async function install(t, { spec = setting("TARBALL_PATH"), env = {}, parent } = {}) {
  const project = join(await temporaryFolder(t, parent), "project");
  await mkdir(project);
  await writeFile(join(project, "package.json"), '{ "private": true }');
  await run(project, ["npm", "install", "--no-audit", "--no-fund", "--prefer-offline", spec], env);
  return project;
}

/** Runs the CLI that is installed in a project. */
export const kubeloupe = (project, ...args) => run(project, [join(project, "node_modules/.bin/kubeloupe"), ...args]);
