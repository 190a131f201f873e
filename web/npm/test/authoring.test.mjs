// `kubeloupe/figure`, `kubeloupe figure` and the Markdown plugins.
import assert from "node:assert/strict";
import { existsSync } from "node:fs";
import { mkdir, mkdtemp, readdir, readFile, rm, symlink, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";
import { evaluate } from "@mdx-js/mdx";
import { FigureError, figure } from "kubeloupe/figure";
import markdownItPlugin from "kubeloupe/markdown-it";
import remarkPlugin from "kubeloupe/remark";
import MarkdownIt from "markdown-it";
import { parseFragment } from "parse5";
import * as runtime from "react/jsx-runtime";
import { renderToStaticMarkup } from "react-dom/server";
import rehypeStringify from "rehype-stringify";
import { remark } from "remark";
import remarkRehype from "remark-rehype";
import { kubeloupe } from "./helpers/cli.mjs";
import { attributes, elements } from "./helpers/html.mjs";

const OWNER = await readFile(new URL("../examples/owner.yaml", import.meta.url), "utf8");
const FAILING = OWNER.replace("fate: deleted", "fate: stuck");
const TYPO = `${OWNER}lesson: { steps: [{ at: deleted Secret *, say: It is gone. }] }\n`;
const FALSE_CLAIM = `${OWNER}lesson: { steps: [{ at: end, say: It stays., assert: [{ keeps: [Secret shop/dependent] }] }] }\n`;
const SLIDER = await readFile(new URL("../../../tests/compat/inputs/slider.yaml", import.meta.url), "utf8");
const OBJECT = "{ apiVersion: v1, kind: ConfigMap, metadata: { name: extra, namespace: shop, uid: c } }";

const folder = await mkdtemp(join(tmpdir(), "kubeloupe-figure-"));
after(() => rm(folder, { recursive: true }));
await writeFile(join(folder, "owner.yaml"), OWNER);
await writeFile(join(folder, "extra.yaml"), `# One more object\n${OBJECT}`);

const cli = (args, input) => kubeloupe(["figure", ...args.split(" ")], { cwd: folder, input });
const read = (name) => readFile(join(folder, name), "utf8");

test("options select the view, the language and the still", async () => {
  const first = figure(OWNER);
  const later = figure(OWNER, { step: 1 });
  assert.equal(later.frames, first.frames);
  assert.notEqual(later.svg, first.svg);
  assert.equal(later.alt, `A dependent is deleted with its owner: ${first.captions[1]}`);
  assert.match(first.svg, /prefers-color-scheme/);
  assert.doesNotMatch(figure(OWNER, { theme: "dark" }).svg, /prefers-color-scheme/);
  assert.match(figure(OWNER, { lang: "zh" }).captions[1], /删除/);
  const outage = await readFile(new URL("../../../engine/samples/nodes/one-node.json", import.meta.url), "utf8");
  assert.equal(JSON.parse(figure(outage, { lens: "nodes" }).frames).lens, "nodes");
});

test("invalid options are rejected", () => {
  for (const options of [
    { step: 99 },
    { step: -1 },
    { step: 0.5 },
    { lens: "zones" },
    { lang: "French" },
    { width: "tall" },
    { theme: "red" },
    { strict: "yes" },
    { animate: true, step: 0 },
  ]) {
    assert.throws(() => figure(OWNER, options), { code: "option", message: new RegExp(Object.keys(options)[0]) });
  }
  assert.throws(() => figure({ kubeloupe: "v1" }), FigureError);
});

test("a scenario reads files only from its folder", async () => {
  const withFile = (name, folder) => () => figure(`${OWNER}files: [${name}]\n`, { folder });
  assert.deepEqual(Object.keys(JSON.parse(withFile("extra.yaml", folder)().frames).source.files), ["extra.yaml"]);
  const inner = join(folder, "inner");
  await mkdir(inner);
  await symlink(join(folder, "extra.yaml"), join(inner, "link.yaml"));
  await writeFile(join(inner, "broken.yaml"), "kind: Pod\nmetadata: [");
  assert.throws(withFile("../extra.yaml", inner), /scenario.yaml:16: .*outside/);
  assert.throws(withFile("link.yaml", inner), /outside/);
  assert.throws(withFile("missing.yaml", inner), /scenario.yaml:16: .*missing.yaml/);
  assert.throws(withFile("broken.yaml", inner), /scenario.yaml: broken.yaml.*line 2/);
  assert.throws(withFile("extra.yaml"), /`folder` option/);
  assert.throws(withFile("inner", folder), /scenario.yaml:16: .*link.yaml, which is a link/);
});

test("a listed file is UTF-8 or UTF-16 text", async () => {
  const text = "{apiVersion: v1, kind: ConfigMap, metadata: {name: saved, namespace: default}} # é";
  const build = () => figure(`${OWNER}files: [saved.yaml]\n`, { folder });
  const utf16 = () => Buffer.from(`\ufeff${text}`, "utf16le");
  for (const bytes of [utf16(), utf16().swap16()]) {
    await writeFile(join(folder, "saved.yaml"), bytes);
    const published = JSON.parse(JSON.parse(build().frames).source.files["saved.yaml"]);
    assert.deepEqual(published.metadata, { name: "saved", namespace: "default" });
  }
  await writeFile(join(folder, "saved.yaml"), text, "latin1");
  assert.throws(build, /scenario.yaml:16: .*save it as UTF-8/);
});

test("the CLI writes frames and a still, and prints their snippet", async () => {
  const expected = figure(OWNER, { name: "owner.yaml", step: 1 });
  const { code, stdout, stderr } = await cli("./owner.yaml -o out/a.json -o out/a.svg --step 1");
  assert.deepEqual([code, stderr], [0, ""]);
  assert.deepEqual([await read("out/a.json"), await read("out/a.svg")], [expected.frames, expected.svg]);
  const [element, image, , ...items] = elements(parseFragment(stdout));
  assert.deepEqual([element, image].map(attributes), [
    { src: "a.json", ...expected.attributes },
    { src: "a.svg", alt: expected.alt, loading: "lazy" },
  ]);
  assert.deepEqual(
    items.map((item) => item.childNodes[0].value),
    expected.captions,
  );
  const again = await cli("- -o out/a.json", `${OWNER}files: [extra.yaml]\n`);
  assert.equal(again.code, 0);
  const published = JSON.parse(await read("out/a.json")).source.files["extra.yaml"];
  assert.equal(JSON.parse(published).metadata.name, "extra");
  assert.doesNotMatch(published, /One more object/);
});

test("the CLI writes an animation, or stills that have one size and sort in order", async () => {
  assert.equal((await cli("owner.yaml -o moving.svg --animate")).code, 0);
  assert.equal(await read("moving.svg"), figure(OWNER, { animate: true }).svg);
  const steps = Array.from({ length: 10 }, (_, step) => ({ say: "A word. ".repeat(1 + 3 * step) }));
  const scenario = `${OWNER}lesson: ${JSON.stringify({ steps })}`;
  const { stdout } = await cli("- -o slides/a.svg --step all", scenario);
  const names = "01 02 03 04 05 06 07 08 09 10".split(" ").map((number) => `a-${number}.svg`);
  assert.deepEqual(
    elements(parseFragment(stdout)).map((image) => attributes(image).src),
    names,
  );
  const stills = await Promise.all(names.map((name) => read(`slides/${name}`)));
  assert.deepEqual(stills, figure(scenario, { step: "all" }).stills);
  assert.equal(new Set(stills).size, 10);
  assert.equal(new Set(stills.map((still) => /viewBox="[^"]*"/.exec(still)[0])).size, 1);
});

test("a lesson that is invalid, unused or wrong is rejected unless strict is false, but a likely misspelling is not", () => {
  // Only a lesson in an applied cluster can list files.
  const unused = `${OWNER.replace(/^title:.*/m, "start: listed")}files: [extra.yaml]\nlesson: { steps: [{ say: Hello. }] }\n`;
  for (const [scenario, code] of [
    [TYPO, "input"],
    [unused, "input"],
    [FALSE_CLAIM, "expectation"],
  ]) {
    assert.equal(figure(scenario, { folder, strict: false }).warnings[0].line, 16);
    for (const options of [{}, { strict: undefined }, { strict: null }, { strict: true }]) {
      assert.throws(() => figure(scenario, { folder, ...options }), { code, message: /^scenario.yaml:16: / });
    }
  }
  assert.equal(figure(`${OWNER}lesson: { hide: [Secrte] }\n`).warnings.length, 1);
});

test("the CLI keeps the line breaks of a warning", async () => {
  const { code, stderr } = await cli("- -o warned.json --no-strict", TYPO.replace("deleted Secret", "removed Pod"));
  assert.equal(code, 0);
  assert.match(stderr, /warning: .*\n./);
  assert.doesNotMatch(stderr, /\ufffd/);
});

const HIDDEN_REFUSAL = `tree: Order/a
steps:
  - actions: [{ create: { apiVersion: example.com/v1, kind: Order, metadata: { name: a, namespace: default } } }]
    say: A new Order appears.
  - kubectl: kubectl delete order a
`;

test("the CLI writes nothing after an error", async () => {
  for (const name of ["dump.json", "taken.values.json"]) await writeFile(join(folder, name), "{}");
  for (const [args, input, code, message] of [
    ["- -o b.svg", FAILING, 1, /standard input:15: .*Secret shop\/dependent.*stuck.*deleted/],
    ["- -o b.svg", `${OWNER}titel: x\n`, 2, /standard input:16: .*titel/],
    ["owner.yaml -o b.svg -o dump.json", "", 2, /not overwritten/],
    ["owner.yaml -o b.svg -o b.png", "", 2, /needs -o NAME.json/],
    ["owner.yaml -o b.json --step 1", "", 2, /need -o NAME.svg/],
    ["owner.yaml -o b.json --animate", "", 2, /need -o NAME.svg/],
    ["owner.yaml -o b.svg --animate --step all", "", 2, /cannot be combined/],
    ["- -o b.svg -o b.json", TYPO, 2, /standard input:16: .*deleted/],
    ["- -o b.svg -o b.json", FALSE_CLAIM, 1, /standard input:16: .*assert/],
    ["- -o b.svg -o b.json", HIDDEN_REFUSAL, 1, /standard input:3: .*409/],
    ["- -o b.svg --no-strict --strict", FALSE_CLAIM, 1, /standard input:16: .*assert/],
    ["- -o b.svg --no-strict", FAILING, 1, /standard input:15: /],
    ["- -o b.svg -o taken.json", SLIDER, 2, /taken.values.json exists/],
  ]) {
    const result = await cli(args, input);
    assert.match(result.stderr, message);
    assert.deepEqual([result.code, result.stdout], [code, ""]);
  }
  for (const name of ["b.svg", "b.json", "taken.json"]) assert.equal(existsSync(join(folder, name)), false, name);
  assert.equal(await read("dump.json"), "{}");
});

test("the CLI builds a false figure on request, with a warning", async () => {
  for (const flags of ["--no-strict", "--strict --no-strict", "--strict=false"]) {
    const { code, stderr } = await cli(`- -o false.svg ${flags}`, FALSE_CLAIM);
    assert.equal(code, 0, flags);
    assert.match(stderr, /warning: standard input:16: .*assert/);
  }
});

test("the HTML of a figure has nothing that a template engine would read", async () => {
  const text = `{{ x }} {% y %} {# z #} {{{ 'a' "b" }}}`;
  const scenario = `${OWNER.replace(/title: .*/, `title: ${JSON.stringify(text)}`)}lesson: ${JSON.stringify({ steps: [{ say: text }] })}\n`;
  const pages = [await RENDERERS["markdown-it"](fenced(scenario))];
  for (const args of ["- -o t.svg", "- -o t.svg --step all", "- -o t.svg -o t.json"]) {
    pages.push((await cli(args, scenario)).stdout);
  }
  for (const html of pages) {
    assert.doesNotMatch(html, /\{[{%#]/);
    const image = elements(parseFragment(html)).find(({ tagName }) => tagName === "img");
    assert.ok(attributes(image).alt.includes(text));
  }
});

const path = join(folder, "page.md");
const RENDERERS = {
  "markdown-it": async (value, options) => new MarkdownIt().use(markdownItPlugin, options).render(value, { path }),
  remark: async (value, options) =>
    String(await remark().use(remarkPlugin, options).use(remarkRehype).use(rehypeStringify).process({ path, value })),
  async MDX(value, options) {
    const page = await evaluate(
      { path, value },
      { ...runtime, format: "mdx", remarkPlugins: [[remarkPlugin, options]] },
    );
    return renderToStaticMarkup(page.default());
  },
};

const fenced = (text, meta = "") => `# Title\n\n\`\`\`kubeloupe ${meta}\n${text}\`\`\`\n`;

for (const [name, render] of Object.entries(RENDERERS)) {
  test(`${name}: a figure is compiled again only after a change, and repeats its warnings`, async (t) => {
    const page = fenced(
      `files: [${name}.yaml]\nsteps: [{ kubectl: kubectl delete cm a }]\nlesson: { hide: [Secrt] }\n`,
    );
    const save = (finalizers) =>
      writeFile(
        join(folder, `${name}.yaml`),
        JSON.stringify({ apiVersion: "v1", kind: "ConfigMap", metadata: { name: "a", finalizers } }),
      );
    await save([]);
    const warn = t.mock.method(console, "warn", () => {});
    const first = await render(page);
    // Every text that the WebAssembly module returns is decoded.
    const decode = t.mock.method(TextDecoder.prototype, "decode");
    const hasCompiled = () => decode.mock.calls.some(({ result }) => result.includes('"frames"'));
    assert.equal(await render(`\n${page}`), first);
    assert.ok(!hasCompiled());
    assert.deepEqual(
      warn.mock.calls.map((call) => /page\.md:(\d+)/.exec(call.arguments[0])[1]),
      ["6", "7"],
    );
    await save(["example.com/hold"]);
    assert.match(await render(page), /example\.com\/hold/);
    assert.ok(hasCompiled());
  });

  test(`${name}: a block becomes a figure with a still, and its text stays text`, async () => {
    const title = `{6 * 7} '"><b>bold</b> &amp; *stars*`;
    const scenario = `${OWNER.replace(/title: .*/, `title: ${JSON.stringify(title)}`)}files: [extra.yaml]\n`;
    const quoted = fenced(scenario, 'step="1"').replace(/^/gm, "> ");
    const found = elements(parseFragment(await render(`${quoted}\n\n~~~yaml\na: b\n~~~`, { lang: "zh", step: 2 })));
    assert.match(found.map(({ tagName }) => tagName).join(" "), /^blockquote h1 kube-loupe img ol( li)+ pre code$/);
    const expected = figure(scenario, { folder, lang: "zh", step: 1 });
    assert.deepEqual(attributes(found[2]), { ...expected.attributes, frames: expected.frames });
    const { alt, src } = attributes(found[3]);
    assert.ok(alt.startsWith(title));
    assert.equal(await (await fetch(src)).text(), expected.svg.replace(/<metadata.*<\/metadata>/s, ""));
  });

  test(`${name}: errors name the Markdown file and line`, async () => {
    await assert.rejects(render(fenced(FAILING)), /page.md:18: .*Secret shop\/dependent/);
    await assert.rejects(render(fenced(OWNER.replace("title:", "titel:"))), /page.md:5: .*titel/);
    await assert.rejects(
      render(fenced(OWNER.replace("delete: { kind: ConfigMap", "delete: { kind: Map"))),
      /page.md:16: /,
    );
    await assert.rejects(render(fenced(OWNER, "view=nodes")), /page.md:3: .*view=nodes.*lens/);
    await assert.rejects(render(fenced("")), /page.md:\d+: /);
  });

  test(`${name}: strict is an option of the plugin and of a block`, async (t) => {
    const warn = t.mock.method(console, "warn", () => {});
    await assert.rejects(render(fenced(TYPO)), /page.md:19: .*deleted/);
    await assert.rejects(render(fenced(FALSE_CLAIM)), /page.md:19: .*assert/);
    await assert.rejects(render(fenced(FALSE_CLAIM, "strict"), { strict: false }), /page.md:19: .*assert/);
    await assert.rejects(render(fenced(OWNER, "strict=no")), /page.md:3: .*true, false/);
    await render(fenced(TYPO, "strict=false"), { strict: true });
    await render(fenced(TYPO), { strict: false });
    assert.equal(warn.mock.callCount(), 2);
  });

  test(`${name}: a preview shows a mistake in place of its figure, and a build fails`, async (t) => {
    const printed = t.mock.method(console, "error", () => {});
    const { argv, env } = process;
    t.after(() => Object.assign(process, { argv, env }));
    const renderIn = (command, NODE_ENV) => {
      Object.assign(process, { argv: ["node", "generator", command], env: { ...env, NODE_ENV } });
      return render(fenced(FALSE_CLAIM) + fenced(OWNER));
    };
    const [, box, , next] = elements(parseFragment(await renderIn("dev", "development")));
    assert.deepEqual([attributes(box).class, next.tagName], ["kubeloupe-error", "kube-loupe"]);
    assert.match(box.childNodes[0].value, /page.md:19: .*assert/);
    assert.equal(printed.mock.calls[0].arguments[0], box.childNodes[0].value);
    await assert.rejects(renderIn("build", "development"), /assert/);
    await assert.rejects(renderIn("start", "production"), /assert/);
  });
}

for (const generator of ["hugo", "mdbook", "mkdocs"]) {
  test(`site ${generator}: a false figure fails the build, and not even the figure before it is written`, async () => {
    const root = join(folder, generator);
    const text = `<kube-loupe lesson="finalizers"></kube-loupe>\n\n${fenced(OWNER)}${fenced(FALSE_CLAIM)}`;
    await mkdir(join(root, "content"), { recursive: true });
    await writeFile(join(root, "content/page.md"), text);
    const book = { items: [{ Chapter: { content: text, path: "page.md", sub_items: [] } }] };
    const requests = { mdbook: [{ root, config: { book: {} } }, book], mkdocs: { path: "page.md", text, root: "" } };
    const build = (...flags) =>
      kubeloupe(["site", generator, root, ...flags], { input: JSON.stringify(requests[generator]) });
    const files = async () => (await readdir(root, { recursive: true })).sort();
    const sources = await files();

    const failed = await build();
    assert.deepEqual([failed.code, failed.stdout, await files()], [1, "", sources]);
    assert.match(failed.stderr, /page\.md:\d+: .*assert/);

    const preview = await build("--preview");
    const shown = generator === "hugo" ? await read("hugo/assets/kubeloupe.json") : preview.stdout;
    assert.equal(preview.code, 0);
    assert.match(shown, /<kube-loupe src=.*kubeloupe-error.*assert/);

    assert.match((await build("--no-strict")).stderr, /warning: .*assert/);
    assert.equal((await files()).filter((name) => /figures.\w{16}\.json$/.test(name)).length, 2);
  });
}

test("remark writes a figure back as its block", async () => {
  assert.equal(String(await remark().use(remarkPlugin).process(fenced(OWNER, "step=1"))), fenced(OWNER, "step=1"));
});

test("the steps of a figure that has only `files` are checked, whatever their keys", () => {
  const text = "files: [extra.yaml]\nsteps: [{ delete: ConfigMap/extra }]\n";
  assert.throws(() => figure(text, { folder }), /:2: steps\[0\]\.delete: unknown field/);
});
