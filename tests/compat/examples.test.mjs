// The JavaScript in the package's README, the manual and the example projects passes the type checker, and the manual's
// programs run. In `web/npm/test`, `readme.test.mjs` runs the README's programs, and `examples.test.mjs` and
// `recipes.test.mjs` run the projects. `tests/recipes` builds the sites whose configuration the manual shows.
import assert from "node:assert/strict";
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join, relative } from "node:path";
import { after, test } from "node:test";
import { node, packageFolder, tool } from "../../web/npm/test/helpers/project.mjs";
import { frozen, frozenPath } from "./helpers/fixtures.mjs";

const root = join(packageFolder, "../..");
const read = (path) => readFileSync(join(root, path), "utf8");
const list = (folder, pattern) =>
  readdirSync(join(root, folder), { recursive: true })
    .filter((name) => pattern.test(name) && !name.includes("node_modules"))
    .map((name) => `${folder}/${name}`);

const blocks = ["README.md", "web/npm/README.md", ...list("docs", /\.md$/)].flatMap((page) =>
  [...read(page).matchAll(/^ *```(js|ts)\n(.*?)^ *```$/gms)].map(([, language, text], index) => ({
    path: `${page}.${index + 1}.m${language}`,
    text,
  })),
);
const projects = list("web/npm/examples", /\.m?js$/)
  .map((path) => ({
    path,
    // A page without a bundler imports the package's files by their paths.
    text: read(path).replace(/"\.\/node_modules\//g, `"${relative(dirname(path), "node_modules")}/`),
  }))
  .filter(({ text }) => /^import .*kubeloupe/m.test(text));

/** The variables that the manual's programs leave to the reader. */
const VARIABLES = {
  manifests: readFileSync(frozenPath("application.yaml", "inputs"), "utf8"),
  scenarioText: readFileSync(frozenPath("actions.yaml", "inputs"), "utf8"),
};

/** The modules that only a site generator or a bundler provides. */
const FOREIGN_MODULES = ["@astrojs/*", "astro:*", "vitepress/*", "*.css", "*?url"];

const project = mkdtempSync(join(tmpdir(), "kubeloupe-examples-"));
after(() => rmSync(project, { recursive: true }));
function write(path, text) {
  mkdirSync(join(project, path, ".."), { recursive: true });
  writeFileSync(join(project, path), text);
}
mkdirSync(join(project, "node_modules"));
symlinkSync(packageFolder, join(project, "node_modules/kubeloupe"), "junction");
symlinkSync(tool("@types"), join(project, "node_modules/@types"), "junction");
write("package.json", JSON.stringify({ type: "module" }));
for (const { path, text } of [...blocks, ...projects]) {
  write(path, text);
}

test("the documented programs and type names pass the type checker", async () => {
  const declarations = [
    ...Object.keys(VARIABLES).map((name) => `declare const ${name}: string;`),
    ...FOREIGN_MODULES.map((name) => `declare module "${name}";`),
  ];
  write("context.d.ts", declarations.join("\n"));
  write("types.ts", `export type { ${frozen("documented.json", ".").types} } from "kubeloupe";`);
  const compilerOptions = {
    target: "es2022",
    lib: ["es2023", "esnext.disposable", "dom"],
    module: "nodenext",
    types: ["node"],
    allowJs: true,
    checkJs: true,
    // The examples are plain JavaScript, without annotations or checks for `undefined`.
    strict: false,
    noEmit: true,
  };
  const files = ["context.d.ts", "types.ts", ...[...blocks, ...projects].map(({ path }) => path)];
  write("tsconfig.json", JSON.stringify({ compilerOptions, files }));
  assert.equal(await node([tool("typescript/bin/tsc")], { cwd: project }), "");
});

test("the manual's programs run", async () => {
  const programs = blocks.filter(
    ({ path, text }) => path.startsWith("docs/") && /from "kubeloupe(\/figure)?"/.test(text),
  );
  assert.ok(programs.length > 0);
  write("variables.mjs", `Object.assign(globalThis, ${JSON.stringify(VARIABLES)});`);
  for (const { path } of programs) {
    await node(["--import", "./variables.mjs", path], { cwd: project });
  }
});
