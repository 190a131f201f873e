// TypeScript code written against each release still compiles.
import assert from "node:assert/strict";
import { existsSync, readFileSync } from "node:fs";
import { cp, mkdir, mkdtemp, rm, symlink, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { node, packageFolder, tool } from "../../web/npm/test/helpers/project.mjs";
import { frozenPath, isAtLeast, RELEASES } from "./helpers/fixtures.mjs";

/** The entry points, by the name of their declaration file. */
const ENTRY_POINTS = ["index", "inline", "worker", "define", "define-slim", "figure", "remark", "markdown-it"];

/** The program in `inputs` that uses what a release added. The types of other releases are not frozen. */
const CONSUMERS = {
  "v0.1.0": "consumer.ts",
  ff55295: "consumer-ff55295.ts",
  b0935944: "consumer-b0935944.ts",
  "7947a94d": "consumer-7947a94d.ts",
  "5a8a844f": "consumer-5a8a844f.ts",
  "83ed94b2": "consumer-83ed94b2.ts",
  "712eebc4": "consumer-712eebc4.ts",
};

const declarations = (release, module) => readFileSync(frozenPath(`types/${module}.d.ts`, release), "utf8");

/** The types and classes that a module exports. Each is mapped to whether it is an interface or a type alias. */
function exportedTypes(release, module) {
  const text = declarations(release, module);
  const types = new Map();
  for (const [, from] of text.matchAll(/^export (?:type )?\* from "\.\/(.+)\.js"/gm)) {
    for (const entry of exportedTypes(release, from)) {
      types.set(...entry);
    }
  }
  for (const [, list, from] of text.matchAll(/^export (?:type )?\{(.+)\}(?: from "\.\/(.+)\.js")?/gm)) {
    for (const name of list.match(/\b[A-Z]\w+/g) ?? []) {
      types.set(name, from !== undefined && exportedTypes(release, from).get(name));
    }
  }
  for (const [, keyword, name] of text.matchAll(/^export (interface|type|declare class) (\w+)/gm)) {
    types.set(name, keyword !== "declare class");
  }
  return types;
}

/** A module that compiles if the entry point still exports the release's names and its data types have only grown. */
function comparison(release, module) {
  const entry = module === "index" ? "kubeloupe" : `kubeloupe/${module}`;
  const types = [...exportedTypes(release, module)];
  const hasDefault = /^export default /m.test(declarations(release, module));
  assert.ok(types.length > 0 || hasDefault, `no declarations were found for ${entry}`);
  return [
    `import type * as New from "${entry}";`,
    `import type * as Old from "./release/${module}.js";`,
    'import type { AssertNever, Lost } from "./retains.js";',
    hasDefault ? "export const plugin: typeof Old.default = null as unknown as typeof New.default;" : "",
    ...types.map(([name, isData]) =>
      isData
        ? `export type ${name} = AssertNever<Lost<Old.${name}, New.${name}>>;`
        : `export type { ${name} } from "${entry}";`,
    ),
  ].join("\n");
}

/** Writes a release's declarations, the consumers that apply to it, and a comparison for each of its entry points. */
async function writeRelease(folder, release) {
  await cp(frozenPath("types", release), join(folder, "release"), { recursive: true });
  const consumers = RELEASES.filter((first) => isAtLeast(release, first)).map((first) => CONSUMERS[first]);
  for (const name of ["retains.ts", ...consumers]) {
    await cp(new URL(`inputs/${name}`, import.meta.url), join(folder, name));
  }
  for (const module of ENTRY_POINTS.filter((name) => existsSync(frozenPath(`types/${name}.d.ts`, release)))) {
    await writeFile(join(folder, `${module}.ts`), comparison(release, module));
  }
  // Only the current package may declare the element's tag name.
  const define = declarations(release, "define").replace(/^declare global \{.*?^\}/ms, "");
  await writeFile(join(folder, "release/define.d.ts"), define);
}

test("a consumer of each release type-checks, and no exported type, key or variant was removed", async (t) => {
  const project = await mkdtemp(join(tmpdir(), "kubeloupe-compat-"));
  t.after(() => rm(project, { recursive: true }));
  await mkdir(join(project, "node_modules"));
  await symlink(packageFolder, join(project, "node_modules/kubeloupe"), "junction");
  await symlink(tool("@types"), join(project, "node_modules/@types"), "junction");
  for (const release of Object.keys(CONSUMERS)) {
    await writeRelease(join(project, release), release);
  }
  const compilerOptions = {
    target: "es2022",
    lib: ["es2022", "esnext.disposable", "dom"],
    module: "nodenext",
    types: [],
    strict: true,
    noEmit: true,
  };
  await writeFile(join(project, "package.json"), JSON.stringify({ type: "module" }));
  await writeFile(join(project, "tsconfig.json"), JSON.stringify({ compilerOptions, include: ["*/*.ts"] }));
  assert.equal(await node([tool("typescript/bin/tsc"), "--pretty"], { cwd: project }), "");
});
