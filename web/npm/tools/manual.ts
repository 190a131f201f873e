// Prepares `docs` for mdBook in the folder that the argument names: makes the figures live, and adapts the links.
import { appendFileSync, cpSync, existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { posix } from "node:path";
import { pathToFileURL } from "node:url";
import { buildSync } from "esbuild";
import type { Code, Nodes } from "mdast";
import { remark } from "remark";
import type { FigureOptions } from "../src/figure.js";
import { snippet } from "../src/snippet.js";
import { definitionTable } from "./manual-fields.js";

const { dirname, join, relative } = posix;
const PACKAGE = "web/npm/dist";
const { figure }: typeof import("../src/figure.js") = await import(pathToFileURL(`${PACKAGE}/figure.js`).href);

/** The files of the package that the element loads for a figure and for its "Try it yourself". */
const ELEMENT_FILES = "define.js player.js yaml.js style.css texts wasm/player_bg.wasm wasm/yaml_bg.wasm".split(" ");
/** The only drawing that is not the still of a figure. */
const SYMBOLS = "docs/figures/symbols.svg";
const SCREENSHOTS = "docs/screenshots";

const book = process.argv[2] ?? "";
const read = (file: string) => readFileSync(file, "utf8");

function write(file: string, text: string): void {
  mkdirSync(dirname(join(book, file)), { recursive: true });
  writeFileSync(join(book, file), text);
}

/** The path of each page in the book, by its path in the repository. */
const pages = new Map([
  ["CHANGELOG.md", "changelog.md"],
  ["CONTRIBUTING.md", "contributing.md"],
  ["web/npm/README.md", "cli.md"],
]);
for (const file of readdirSync("docs", { recursive: true, encoding: "utf8" })) {
  if (file.endsWith(".md")) pages.set(`docs/${file}`, file.replace("README.md", "index.md"));
}

/** The attributes of each figure's element, by the path of its image in the repository. */
const figures = new Map<string, Readonly<Record<string, string>>>();
const sources: Record<string, FigureOptions & { source: string }> = JSON.parse(read("docs/figures/figures.json"));
for (const [name, { source, ...options }] of Object.entries(sources)) {
  const { frames, svg, attributes } = figure(read(source), { name, ...options });
  write(`src/figures/${name}.json`, frames);
  write(`src/figures/${name}.svg`, svg);
  // A figure with its own captions is a story that starts at its beginning. A sample opens at the frame of its still.
  figures.set(
    `docs/figures/${name}.svg`,
    source.startsWith("docs/") ? attributes : { ...attributes, step: String(options.step) },
  );
}

const htmlAttributes = (attributes: Record<string, string>) =>
  Object.entries(attributes)
    .map(([name, value]) => `${name}="${value.replace(/[&"]/g, (character) => `&#${character.charCodeAt(0)};`)}"`)
    .join(" ");

/** Shows the variant of a screenshot that suits the window. The style sheet hides the one of the other theme. */
function screenshot(path: string, alt: string): string {
  const picture = (theme: string, suffix: string) => {
    const variant = (width: string) => path.replace(".webp", `${width}${suffix}.webp`);
    const narrow = htmlAttributes({ media: "(max-width: 600px)", srcset: variant("-narrow") });
    const wide = htmlAttributes({ src: variant(""), alt, loading: "lazy" });
    return `<picture class="for-${theme}"><source ${narrow}><img ${wide}></picture>`;
  };
  // Without the caption, readers would take the picture's buttons for those of a live figure.
  const caption = "<figcaption>A screenshot of the app</figcaption>";
  return `<figure class="screenshot">${picture("light", "")}${picture("dark", "-dark")}${caption}</figure>`;
}

/** The figure of a `kubeloupe` block, a tutorial's file, or an example of the guide to lessons. */
function exampleOf({ lang, value }: Code, source: string): string | undefined {
  if (lang === "kubeloupe") return value;
  if (source === "docs/teach.md") return /<<'EOF'\n(.*)\nEOF/s.exec(value)?.[1];
  if (source !== "docs/lessons.md") return undefined;
  if (value.includes("\nkubeloupe: v2\n")) return value;
  // These fields replace the actions and the lesson of the guide's first example.
  const objects = /kubeloupe: v2\n.*?(?=actions:)/s.exec(read(source))?.[0];
  return /^ {2}(steps|variants):/.test(value) ? `${objects}lesson:\n${value}` : undefined;
}

/** Puts the live result after a block, or beside it if its lines are short. */
function withResult(block: string, example: string, name: string, indent: string): string {
  const { frames, svg, alt } = figure(example, { name, step: "auto" });
  write(`src/figures/${name}.json`, frames);
  write(`src/figures/${name}.svg`, svg);
  const element = snippet(JSON.parse(frames), { src: `figures/${name}.json` }, { src: `figures/${name}.svg`, alt });
  const isNarrow = block.split("\n").every((line) => line.length < 44);
  const parts = [
    `<div class="example${isNarrow ? " beside" : ""}">`,
    block.replace(/^```kubeloupe/, "```yaml"),
    `<div>${element.join("")}</div></div>`,
  ];
  return parts.join(`\n\n${indent}`);
}

/** Replaces only the text of links, images and examples, because remark would escape the syntax of tables if it wrote the page. */
function convert(source: string, page: string): string {
  const text = read(source);
  const span = (node: Nodes | undefined) =>
    [node?.position?.start.offset ?? 0, node?.position?.end.offset ?? 0] as const;
  const replacement = (node: Nodes): string | undefined => {
    const example = node.type === "code" ? exampleOf(node, source) : undefined;
    if (example !== undefined) {
      const { line, column = 1 } = node.position?.start ?? {};
      return withResult(
        text.slice(...span(node)),
        example,
        `${page.replace(".md", "")}-${line}`,
        " ".repeat(column - 1),
      );
    }
    if ((node.type !== "link" && node.type !== "image") || /^(\w+:|#)/.test(node.url)) return undefined;
    const [path = "", fragment] = node.url.split("#");
    const target = join(dirname(source), path);
    const fail = (cause: string) => new Error(`${source}:${node.position?.start.line}: ${target} ${cause}`);
    if (target === SYMBOLS) return undefined;
    // A link to a schema's definition is a paragraph of its own, and becomes the table of its fields.
    if (fragment?.startsWith("/definitions/")) return definitionTable(target, fragment);
    if (node.type === "image" && dirname(target) === SCREENSHOTS) return screenshot(path, node.alt ?? "");
    if (node.type === "image") {
      const attributes = figures.get(target);
      if (attributes === undefined) throw fail("is not a figure; add it to docs/figures/figures.json");
      const still = htmlAttributes({ src: path, alt: node.alt ?? "" });
      const element = htmlAttributes({ ...attributes, src: path.replace(/svg$/, "json") });
      return `<div><kube-loupe ${element}><img ${still}></kube-loupe></div>`;
    }
    if (!existsSync(target)) throw fail("does not exist; correct the link");
    const label = text.slice(span(node.children[0])[0], span(node.children.at(-1))[1]);
    const [, lesson] = /^content\/lessons\/\d+-(.*)\.yaml$/.exec(target) ?? [];
    if (lesson) return `[${label}](${relative(dirname(`/manual/${page}`), `/learn/${lesson}`)}/)`;
    const targetPage = pages.get(target);
    // The repository has no public address, so a link to its other files becomes their path.
    if (targetPage === undefined) return label.includes(target) ? label : `${label} (\`${target}\`)`;
    return `[${label}](${relative(dirname(page), targetPage)}${fragment ? `#${fragment}` : ""})`;
  };
  let [converted, end] = ["", 0];
  const visit = (node: Nodes): void => {
    const newText = replacement(node);
    if (newText !== undefined) {
      converted += text.slice(end, span(node)[0]) + newText;
      end = span(node)[1];
    } else if ("children" in node) {
      node.children.forEach(visit);
    }
  };
  visit(remark().parse(text));
  return converted + text.slice(end);
}

for (const [source, page] of pages) write(`src/${page}`, convert(source, page));
for (const file of ELEMENT_FILES) cpSync(join(PACKAGE, file), join(book, "src/kubeloupe", file), { recursive: true });
for (const file of ["book.toml", "theme"]) cpSync(join("docs", file), join(book, file), { recursive: true });
// The addresses that earlier releases published. A page's redirect keeps a fragment that has none of its own.
const redirects = Object.entries(JSON.parse(read("docs/redirects.json"))).map(([from, to]) => `"/${from}" = "${to}"\n`);
appendFileSync(join(book, "book.toml"), `\n[output.html.redirect]\n${redirects.join("")}`);
cpSync(SYMBOLS, join(book, "src/figures/symbols.svg"));
cpSync(SCREENSHOTS, join(book, "src/screenshots"), { recursive: true });
cpSync("www/icon.svg", join(book, "theme/favicon.svg"));
cpSync("figures/style/tokens.css", join(book, "theme/tokens.css"));
write("theme/fonts/fonts.css", "/* This file replaces mdBook's web fonts. The manual uses those of the system. */\n");
buildSync({
  entryPoints: ["web/npm/tools/manual-page.ts"],
  format: "iife",
  outfile: join(book, "theme/manual.js"),
  bundle: true,
});
