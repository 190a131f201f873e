// `kubeloupe run` on Markdown pages, and on files whose sections must not be ignored.
import assert from "node:assert/strict";
import { mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";
import { gzipSync } from "node:zlib";
import { figure } from "kubeloupe/figure";
import { kubeloupe } from "./helpers/cli.mjs";

const SCENARIO = `kubeloupe: v1
objects: [{ apiVersion: v1, kind: Secret, metadata: { name: a, namespace: b } }]
actions: [{ delete: { kind: Secret, namespace: b, name: a } }]
`;
const NODES = `kubeloupe: v1
controllers: ["*"]
generate: { zones: 1, nodesPerZone: 3 }
actions: [{ fault: { nodeOutage: { node: zone-a-01 } } }]
until: 2m
lesson: { steps: [{ at: heartbeatMissed, say: a }] }
`;

const folder = await mkdtemp(join(tmpdir(), "kubeloupe-pages-"));
after(() => rm(folder, { recursive: true }));

const fence = (text, options = "", marker = "```") => `${marker}kubeloupe ${options}\n${text}${marker}\n\n`;
const indent = (text, prefix) => text.replace(/^(?=.)/gm, prefix);
const results = ({ stdout }) => stdout.trim().split("\n").map(JSON.parse);

async function run(name, content, ...options) {
  await writeFile(join(folder, name), content);
  return kubeloupe(["run", name, ...options], { cwd: folder });
}

test("blocks are found wherever Markdown allows them, and nowhere else", async () => {
  const page = [
    `---\nexample: |\n${indent(fence("wrong\n"), "  ")}---\n`,
    fence(SCENARIO, "", "~~~~"),
    `1. Item\n\n${indent(fence(SCENARIO), "   ")}`,
    indent(fence(SCENARIO), "> "),
    `\`\`\`\`md\n${fence("wrong\n")}\`\`\`\`\n\n<!--\n${fence("wrong\n")}-->\n\n${indent(fence("wrong\n"), "    ")}`,
  ].join("");
  for (const lineEnd of ["\n", "\r\n", "\r"]) {
    const output = await run("a.md", `\ufeff${page.replaceAll("\n", lineEnd)}`);
    assert.deepEqual([output.code, output.stderr], [0, ""]);
    assert.deepEqual(
      results(output).map(({ scenario }) => scenario),
      ["a.md:8", "a.md:16", "a.md:22"],
    );
  }
  const tabs = await run("a.mdx", `<Tabs>\n  <Tab>\n${indent(fence(SCENARIO), "    ")}  </Tab>\n</Tabs>\n`);
  assert.deepEqual([tabs.code, results(tabs)[0].scenario], [0, "a.mdx:3"]);
});

test("a block can name its language and options in braces, as in MkDocs", async () => {
  const block = (info, text) => `\`\`\`${info}\n${text}\`\`\`\n\n`;
  const page = [
    block("{.kubeloupe}", SCENARIO),
    block(' { .kubeloupe lens="nodes" }', NODES),
    block("{ .yaml .kubeloupe }", "wrong\n"),
    block("{ .kubeloupe-example }", "wrong\n"),
  ];
  const output = await run("a.md", page.join(""));
  assert.deepEqual([output.code, output.stderr], [0, ""]);
  assert.deepEqual(
    results(output).map(({ scenario }) => scenario),
    ["a.md:1", "a.md:7"],
  );
});

test("each mistake has the page's line, and later blocks still run", async () => {
  const page = [
    fence(`${SCENARIO}lesson: { steps: [{ at: created Secret *, say: a }] }\n`),
    fence(`${SCENARIO}untl: 1s\n`),
    fence(SCENARIO, "lense=nodes"),
    fence(SCENARIO, "lens=nodes"),
    fence(SCENARIO, "step=99"),
    fence("title: a\n"),
    fence(`${SCENARIO}lesson: { hide: [Secrt] }\n`),
  ];
  const output = await run("b.md", page.join(""));
  assert.equal(output.code, 2);
  assert.deepEqual(
    output.stderr.match(/(?<=^kubeloupe: (warning: )?b\.md:)\d+/gim).map(Number),
    [5, 12, 15, 21, 27, 33, 41],
  );
  assert.deepEqual(
    results(output).map(({ error }) => error !== undefined),
    [true, true, true, true, true, true, false],
  );
});

test("failed checks have the page's line and exit code 1", async () => {
  const page =
    fence(`${SCENARIO}expect: { objects: [{ ref: Secret b/a, fate: stuck }] }\n`) +
    fence(`${SCENARIO}lesson: { steps: [{ at: end, say: a, assert: [{ never: removed }] }] }\n`);
  const output = await run("c.markdown", page, "--markdown");
  assert.equal(output.code, 1);
  assert.match(output.stderr, /c\.markdown:5: /);
  assert.match(output.stdout, /^# c\.markdown:8$[\s\S]*\| ✗ \| 12 \|/m);
});

test("a block's lens applies to its checks and events", async () => {
  assert.equal((await run("d.md", fence(NODES))).code, 2);
  assert.equal((await run("d.md", fence(NODES, "lens=nodes"))).code, 0);
  assert.match(
    (await run("d.md", fence(NODES, 'lens="nodes"'), "--events")).stdout,
    /^d\.md:1:\n[\s\S]*heartbeatMissed/,
  );
  assert.match((await run("d.md", fence(NODES, "lense=nodes"))).stderr, /d\.md:1: .*lense=nodes/);
  assert.match((await run("d.md", fence(NODES, "lens=node"))).stderr, /d\.md:1: .*deletion, nodes/);
});

test("a page needs a block, or a pasted scenario", async () => {
  const output = await run("e.md", "# Title\n\n```yaml\na: 1\n```\n");
  assert.equal(output.code, 2);
  assert.match(output.stderr, /e\.md has no fenced `kubeloupe` block/);
  assert.equal((await run("e.md", `\`\`\`yaml\n${SCENARIO}\`\`\`\n`)).code, 0);
});

test("a lesson section that cannot be read is not ignored", async () => {
  const [lesson, nested] = [`${SCENARIO}lesson: {}\n`, "[".repeat(200) + "]".repeat(200)];
  const objects = '[{"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "a", "namespace": "b"}}]';
  const deep = `{"kubeloupe": "v1", "objects": ${objects}, "lesson": {"steps": ${nested}}}`;
  for (const [content, message] of [
    [deep, /nest|depth|levels/i],
    [gzipSync(lesson), /cannot be compressed/],
    [Buffer.from(`\ufeff${SCENARIO}lesson: { stpes: [] }\n`, "utf16le"), /Did you mean `steps`/],
  ]) {
    const output = await run("f.yaml", content);
    assert.equal(output.code, 2);
    assert.match(output.stderr, message);
  }
  assert.equal((await run("f.yaml", gzipSync(SCENARIO))).code, 0);
  // A source that cannot be read completely cannot be filtered, so it is not published either.
  assert.throws(() => figure(deep, { strict: false }), /levels of nesting/);
});

test("a puzzle can have CR line ends and a quoted key", async () => {
  const puzzle = await readFile(new URL("../../../tests/compat/inputs/puzzle.yaml", import.meta.url), "utf8");
  const text = `# Comment\n${puzzle}`;
  const [expected] = results(await run("g.yaml", text));
  assert.ok(expected.puzzle.checks.length > 0);
  for (const variant of [text.replaceAll("\n", "\r"), text.replace(/^puzzle:/m, "'puzzle':")]) {
    assert.deepEqual(results(await run("g.yaml", variant)), [expected]);
  }
});

test("the language of a figure is case-insensitive", () => {
  assert.equal(figure(SCENARIO, { lang: "ZH" }).frames, figure(SCENARIO, { lang: "zh" }).frames);
});

for (const [form, block] of Object.entries({
  short: "files: [secret.yaml]\nsteps: [{ kubectl: kubectl delete secret a -n b }]\nlesson: { hide: [Secrt] }\n",
  long: `${SCENARIO.replace(/objects: .*/, "files: [secret.yaml]")}lesson: {}\n`,
})) {
  test(`a preview compiles a ${form}-form figure only after a change, and repeats its warnings`, async () => {
    const [path, file, probe] = ["preview.md", "secret.yaml", "probe.cjs"].map((name) => join(folder, name));
    const secret = (more) => `{ apiVersion: v1, kind: Secret, metadata: { name: a, namespace: b${more} } }`;
    await writeFile(probe, 'WebAssembly.Instance = function () { throw new Error("compiled again"); };');
    const convert = async (text, flags, env) => {
      // MkDocs removes the front matter before it calls the extension.
      await writeFile(path, `---\ntitle: A\n---\n${text}`);
      const input = JSON.stringify({ path, text, root: "" });
      // The long form's `lesson` section is unused, because its cluster is not authored.
      return kubeloupe(["site", "mkdocs", join(folder, "site"), "--no-strict", ...flags], { input, env });
    };
    const withoutCompiler = (text, flags = ["--preview"]) =>
      convert(text, flags, { NODE_OPTIONS: `--require ${JSON.stringify(probe)}` });
    await writeFile(file, secret(""));
    assert.match((await convert(fence(block), ["--preview"])).stderr, /warning: .*preview\.md:\d/i);

    const moved = `A new paragraph.\n\n${fence(block)}`;
    assert.deepEqual(await withoutCompiler(moved), await convert(moved, []));
    for (const change of [[fence(block, "theme=dark")], [moved, ["--preview", "--strict"]], [moved, []]]) {
      assert.match((await withoutCompiler(...change)).stderr, /compiled again/);
    }
    await writeFile(file, secret(", labels: { a: b }"));
    assert.match((await withoutCompiler(moved)).stderr, /compiled again/);
  });
}
