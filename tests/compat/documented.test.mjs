// The npm package has each name in `documented.json`.
import assert from "node:assert/strict";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { fixture, kubeloupe } from "../../web/npm/test/helpers/cli.mjs";
import { node, packageFolder } from "../../web/npm/test/helpers/project.mjs";
import {
  answerQuestion,
  checkProgram,
  chooseOption,
  lessonShown,
  partNames,
  runInChallenge,
  showHint,
} from "./helpers/app-state.mjs";
import { mount, mountStoredFix } from "./helpers/element-page.mjs";
import { frozen, frozenPath } from "./helpers/fixtures.mjs";
import { removed, shape } from "./helpers/shape.mjs";

const documented = frozen("documented.json", ".");
const manifest = JSON.parse(readFileSync(join(packageFolder, "package.json"), "utf8"));
const entry = (name) => import(join(packageFolder, manifest.exports[name].default));
const input = (name) => readFileSync(frozenPath(name, "inputs"), "utf8");

const assertHas = (actual, expected) => assert.deepEqual(removed(expected, actual), []);
const assertHasKeys = (values, keys) =>
  assertHas(
    values.flatMap(shape).map((path) => path.slice(1)),
    keys,
  );

for (const [name, exports] of Object.entries(documented.entryPoints)) {
  test(`the entry point ${name} has its exports`, async () => assertHas(Object.keys(await entry(name)), exports));
}

test("the package has its files and programs", () => {
  const paths = [
    ...documented.exportedFiles.map((name) => manifest.exports[`./${name}`]),
    ...documented.distFiles.map((name) => `dist/${name}`),
    ...documented.programs.map((name) => manifest.bin[name]),
  ];
  for (const path of paths) {
    assert.ok(existsSync(join(packageFolder, path.default ?? path)), path);
  }
});

test("a Dump and a Simulation have their members", async () => {
  const dump = await (await entry(".")).load(input("volume.json"));
  const instances = { Dump: dump, Simulation: await dump.simulate() };
  for (const [type, members] of Object.entries(documented.members)) {
    assertHas(
      members.filter((member) => member in instances[type]),
      members,
    );
  }
});

test("each function knows its options", async (t) => {
  const api = { ...(await entry(".")), ...(await entry("./figure")) };
  const dump = await api.load(input("volume.json"));
  const receivers = { Dump: dump, Simulation: await dump.simulate() };
  const warn = t.mock.method(console, "warn", () => {});
  for (const [name, options] of Object.entries(documented.options)) {
    warn.mock.resetCalls();
    const [type, method] = name.split(".");
    const values = Object.fromEntries([...options, "undocumented"].map((option) => [option, null]));
    const call = async () => (method ? receivers[type][method](values) : api[name]("{}", values));
    // A call warns about each unknown option before it reads its input.
    await Promise.allSettled([call()]);
    const warnings = warn.mock.calls.map((one) => one.arguments[0]);
    assert.equal(warnings.length, 1, `${name}: ${warnings}`);
    assert.match(warnings[0], /undocumented/);
  }
});

test("an error has its code, and an input error has its place", async () => {
  const { forecast, KubeloupeError } = await entry(".");
  for (const [code, dump, question] of [
    ["input", "kind: [", { delete: "pvc/data" }],
    ["target", input("volume.json"), { delete: "pvc/absent" }],
    ["option", input("volume.json"), { delete: "pvc/data", cascade: "sideways" }],
  ]) {
    const error = await forecast(dump, question).catch((error) => error);
    assert.deepEqual([error instanceof KubeloupeError, error.code], [true, code]);
    assert.ok(code !== "input" || error.place.line > 0);
  }
});

/** The flags are parsed before `--help` takes effect, so this rejects if one of them is unknown. */
const parse = (program, command, flags) =>
  node([join(packageFolder, manifest.bin[program]), command, ...flags.flatMap((flag) => flag.split(" ")), "--help"]);

for (const [command, flags] of Object.entries(documented.flags)) {
  test(`kubeloupe ${command} has its flags`, () => parse("kubeloupe", command, flags));
}

for (const command of ["forecast", "diagnose"]) {
  // A live cluster has its own clock.
  const flags = documented.flags[command].filter((flag) => !flag.startsWith("--now"));
  test(`kubectl loupe ${command} has its flags`, () =>
    parse("kubectl-loupe", command, [...flags, ...documented.pluginFlags]));
}

test("an unknown flag is rejected even with --help", async () => {
  for (const program of documented.programs) {
    await assert.rejects(parse(program, "forecast", ["--undocumented"]), /no option --undocumented/);
  }
});

const run = (line) => kubeloupe(line.split(" "), { cwd: fixture("") });

for (const [line, expected] of Object.entries(documented.exitCodes)) {
  test(`kubeloupe ${line} exits with code ${expected}`, async () => {
    const { code, stderr } = await run(line);
    assert.equal(code, expected, stderr);
  });
}

for (const [line, keys] of Object.entries(documented.jsonKeys)) {
  test(`kubeloupe ${line} --json has its keys`, async () => {
    const { code, stdout, stderr } = await run(`${line} --json`);
    assert.notEqual(code, 2, stderr);
    assertHasKeys([JSON.parse(stdout)], keys);
  });
}

test("kubeloupe explain knows each rule", async () => {
  const rules = JSON.parse((await run("explain --json")).stdout);
  assertHas(
    rules.map(({ id }) => id),
    documented.rules,
  );
});

const OPTIONS_LESSON = "/compat/b0935944/figures/options.json";

test("the element has its attributes and methods", async () => {
  const { attributes, methods } = documented.element;
  const { element } = await mount({ lesson: OPTIONS_LESSON });
  assertHas(await element.evaluate((element) => element.constructor.observedAttributes), attributes);
  const present = (element, names) => names.filter((name) => typeof element[name] === "function");
  assertHas(await element.evaluate(present, methods), methods);
});

test("the element has its parts, and its events have their details", async () => {
  const [details, parts] = [{}, []];
  async function observe({ element, event }, ...types) {
    for (const type of types) {
      details[type] = [...(details[type] ?? []), await event(type)];
    }
    parts.push(...(await partNames(element)));
  }

  await observe(await mount({ controls: "figure", scenario: "foreground" }), "step");
  await observe(await mount({ controls: "figure", scenario: "unknown" }), "error");

  const question = await mount({ lesson: OPTIONS_LESSON });
  await chooseOption(question.element, "Orphan the Secret");
  await answerQuestion(question.element, "1");
  await observe(question, "answer");

  const challenge = await mount({ lesson: "/compat/b0935944/figures/challenge.json" });
  await challenge.call("seek", 3);
  await showHint(challenge.element);
  await runInChallenge(challenge.element, "kubectl delete cm b");
  await observe(challenge, "help", "complete");

  const course = await mountStoredFix();
  await checkProgram(course.element);
  await observe(course, "complete");

  await observe(await mount({ scenario: "shop" }), "verdict");

  for (const [type, keys] of Object.entries(documented.element.events)) {
    assertHasKeys(details[type], keys);
  }
  // A crash would stop the page that these tests share. The package's `element.test.mjs` finds that part.
  assertHas([...parts, "crash"], documented.element.parts);
});

test("the element's styles use its custom properties", () => {
  const styles = ["style.css", "define.js"].map((name) => readFileSync(join(packageFolder, "dist", name), "utf8"));
  assertHas(styles.join().match(/(?<=var\()--[\w-]+/g), documented.element.properties);
});

test("the element knows the keys of its strings", async () => {
  const { page } = await mount({ lesson: OPTIONS_LESSON });
  const warnings = new Set();
  page.on("console", (message) => message.type() === "warning" && warnings.add(message.text()));
  const keys = [...documented.element.strings, "undocumented"];
  const strings = JSON.stringify(Object.fromEntries(keys.map((key) => [key, key])));
  await lessonShown((await mount({ lesson: OPTIONS_LESSON, strings })).element);
  assert.equal(warnings.size, 1, [...warnings].join("\n"));
  assert.match([...warnings][0], /undocumented/);
});

test("the element shows each built-in scenario", async () => {
  for (const scenario of documented.element.scenarios) {
    const { event } = await mount({ controls: "figure", scenario });
    assert.ok((await event("step")).steps > 0, scenario);
  }
});

test("the comparison of keys accepts an added key and finds a removed one", () => {
  assertHasKeys([{ items: [{ id: 1, added: true }] }], ["items[].id"]);
  assert.throws(() => assertHasKeys([{ items: [{ id: 1 }] }], ["items[].at"]));
});
