// TypeScript code written against release 0.1.0 still compiles.
import assert from "node:assert/strict";
import { cp, mkdir, mkdtemp, readFile, rm, symlink, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { node, packageFolder, tool } from "../../web/npm/test/helpers/project.mjs";
import { frozenPath } from "./helpers/fixtures.mjs";

const declarations = (name) => readFile(frozenPath(`types/${name}.d.ts`), "utf8");
const declaredTypes = (text) => [...text.matchAll(/^export (?:interface|type) (\w+)/gm)].map(([, name]) => name);
const reexports = (text) =>
  [...text.matchAll(/^export (?:type )?\{(.+)\}/gm)].flatMap(([, list]) => list.match(/\b[A-Z]\w+/g));

/** A module that compiles if `entry` still exports the release's names and its data types have only grown. */
function comparison(entry, release, dataTypes, otherNames) {
  assert.ok(dataTypes.length > 0 && otherNames.length > 0, `no declarations were found for ${entry}`);
  return [
    `import type * as New from "${entry}";`,
    `import type * as Old from "./release/${release}.js";`,
    'import type { AssertNever, Lost } from "./retains.js";',
    `export type { ${otherNames.join(", ")} } from "${entry}";`,
    ...dataTypes.map((name) => `export type ${name} = AssertNever<Lost<Old.${name}, New.${name}>>;`),
  ].join("\n");
}

test("a consumer of 0.1.0 type-checks, and no exported type, key or variant was removed", async (t) => {
  const project = await mkdtemp(join(tmpdir(), "kubeloupe-compat-"));
  t.after(() => rm(project, { recursive: true }));
  await mkdir(join(project, "node_modules"));
  await symlink(packageFolder, join(project, "node_modules/kubeloupe"), "junction");
  await cp(frozenPath("types"), join(project, "release"), { recursive: true });
  await cp(new URL("inputs", import.meta.url), project, { recursive: true });

  const [types, shared, worker, define] = await Promise.all(["types", "public", "worker", "define"].map(declarations));
  const compilerOptions = {
    target: "es2022",
    lib: ["es2022", "esnext.disposable", "dom"],
    module: "nodenext",
    types: [],
    strict: true,
    noEmit: true,
  };
  const files = {
    "package.json": JSON.stringify({ type: "module" }),
    "tsconfig.json": JSON.stringify({ compilerOptions, include: ["*.ts"] }),
    "index.ts": comparison("kubeloupe", "index", declaredTypes(types), reexports(shared)),
    "inline.ts": comparison("kubeloupe/inline", "inline", declaredTypes(types), reexports(shared)),
    "worker.ts": comparison("kubeloupe/worker", "worker", declaredTypes(types), reexports(worker)),
    "define.ts": comparison("kubeloupe/define", "define", declaredTypes(define), reexports(define)),
    // Only the current package may declare the element's tag name.
    "release/define.d.ts": define.replace(/^declare global \{.*?^\}/ms, ""),
  };
  await Promise.all(Object.entries(files).map(([name, text]) => writeFile(join(project, name), text)));
  assert.equal(await node([tool("typescript/bin/tsc"), "--pretty"], { cwd: project }), "");
});
