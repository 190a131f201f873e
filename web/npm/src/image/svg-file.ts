// Writes SVG files as text. Element and attribute names never come from the data, and all values are escaped.
import tokens from "../../../../figures/style/tokens.css";
import type { Group, Ink } from "../figure-types.js";
import { fileId } from "../lesson/progress.js";
import type { Width } from "../lesson/types.js";
import { groupMarkup, type Markup } from "../stage/svg.js";
import { sourceMarkup } from "./source.js";

export interface ImageOptions {
  /** The default, `auto`, follows the reader's colour scheme. */
  readonly theme?: "auto" | "light" | "dark" | undefined;
  /** The default is `wide`. A lesson that was drawn for only one width uses that one. */
  readonly width?: Width | undefined;
}

type Attributes = Markup["attributes"];

const MARGIN = 12;
const FONT = "Inter, Segoe UI, system-ui, sans-serif";
const FONT_SIZE = "12";
/** The values that an element has without the attribute. */
const DEFAULTS: Attributes = { x: "0", y: "0", rx: "0", "stroke-width": "1", "font-size": FONT_SIZE };
const STYLES =
  ".bold{font-weight:600}.italic{font-style:italic}.struck{text-decoration:line-through}" +
  ".mono{font-family:ui-monospace,Menlo,Consolas,monospace}";
/** Keeps the classes apart from those of a page in which the file is inlined. */
const CLASS_PREFIX = "kl-";

/** The dark theme's rules select by the light value, so `on-accent` must not be spelled like `panel`. */
const COLOURS = new Map(
  [...tokens.matchAll(/--([\w-]+): ?light-dark\((#\w+), ?(#\w+)\)/g)].map(([, ink, light, dark]) => [
    ink,
    { light: ink === "on-accent" ? "white" : light, dark },
  ]),
);
/** The colours of a dark panel, in both themes. */
const DARK_COLOURS = new Map([...tokens.matchAll(/--actor-([\w-]+): ?(#\w+)/g)].map(([, ink, hex]) => [ink, hex]));

export function escapeXml(text: string): string {
  const representable = text.replace(/[^\t\n\r -\ud7ff\ue000-\ufffd\u{10000}-\u{10ffff}]/gu, "\ufffd");
  return representable.replace(/[&<>"]/g, (character) => `&#${character.charCodeAt(0)};`);
}

/** `content` is markup. Numbers are rounded to two decimals. */
export function element(tag: string, attributes: Attributes, content = ""): string {
  const written = Object.entries(attributes).map(([name, value]) => {
    if (value === undefined || (tag !== "svg" && String(value) === DEFAULTS[name])) return "";
    return ` ${name}="${typeof value === "number" ? Number(value.toFixed(2)) : escapeXml(value)}"`;
  });
  return `<${tag}${written.join("")}${content ? `>${content}</${tag}>` : "/>"}`;
}

export function translated(x: number, y: number, content: string, attributes: Attributes = {}): string {
  const transform = x || y ? `translate(${Number(x.toFixed(1))} ${Number(y.toFixed(1))})` : undefined;
  return element("g", { transform, ...attributes }, content);
}

/** Replaces each later copy of a shape with a `<use>` of the first. Captions, which follow the definitions, stay text. */
function shareShapes(markup: string): string {
  const definitionsEnd = markup.indexOf("</defs>");
  const shapes = /<(?:rect|path) [^>]*\/>|<text [^>]*>[^<]*<\/text>/g;
  const [seen, ids] = [new Set<string>(), new Map<string, string>()];
  const shared = markup.replace(shapes, (shape, offset) => {
    const isFirst = !seen.has(shape);
    if (offset < definitionsEnd || !shape.startsWith("<text")) seen.add(shape);
    if (isFirst) return shape;
    ids.set(shape, ids.get(shape) ?? `S${ids.size.toString(36)}`);
    return element("use", { href: `#${ids.get(shape)}` });
  });
  return shared.replace(shapes, (shape) => (ids.has(shape) ? shape.replace(" ", ` id="${ids.get(shape)}" `) : shape));
}

/** Four letters that depend on `content`. An animation repeats them about a thousand times. */
function idPrefix(content: string): string {
  const letters = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ";
  const hash = Number.parseInt(fileId(content).slice(-8), 16);
  return [0, 1, 2, 3].map((place) => letters[Math.floor(hash / letters.length ** place) % letters.length]).join("");
}

/** Gives ids and classes their prefixes, so that several files can be inlined in one page. Text has no bare quotes. */
function withOwnNames(markup: string, id: string): string {
  return markup
    .replace(/ (id="|href="#|(?:begin|end)="(?:-[\d.]+;)?(?=\.[a-z]))/g, ` $1${id}`)
    .replace(/(?<= class=")[^"]*/g, (names) => names.replace(/\S+/g, `${CLASS_PREFIX}$&`));
}

/** Colours are attributes, so that programs without CSS support show the light theme. */
export class SvgFile {
  readonly #theme: ImageOptions["theme"];
  readonly #usedInks = new Set<Ink>();
  readonly #definitions = new Map<string, string>();

  constructor(theme: ImageOptions["theme"] = "auto") {
    this.#theme = theme;
  }

  /** `children` is markup that follows the shape's own text. */
  shape({ tag, attributes, fill, stroke, dark, text = "" }: Markup, children = ""): string {
    // A shape without paint only gives its group a size.
    if (!fill && !stroke) return "";
    const colour = (ink: Ink | undefined) => (dark ? DARK_COLOURS.get(ink) : this.colour(ink));
    const paint = { fill: colour(fill), stroke: colour(stroke) };
    return element(
      tag,
      { ...attributes, ...paint, "stroke-linecap": attributes["stroke-dasharray"] ? "butt" : undefined },
      escapeXml(text) + children,
    );
  }

  group(group: Group): string {
    const shapes = groupMarkup(group).map((markup) => this.shape(markup));
    return shapes.length > 0 ? translated(group.x, group.y, shapes.join("")) : "";
  }

  /** Stores each distinct markup once, and returns the reference for `<use>`. */
  define(markup: string): string {
    const id = this.#definitions.get(markup) ?? this.#definitions.size.toString(36);
    this.#definitions.set(markup, id);
    return `#${id}`;
  }

  finish(
    content: string,
    page: { width: number; height: number; title: string; lang: string; source: string; style?: string },
  ): string {
    const [width, height] = [page.width + 2 * MARGIN, Math.ceil(page.height) + 2 * MARGIN];
    const box = { x: -MARGIN, y: -MARGIN, width, height };
    const background = this.shape({ tag: "rect", attributes: { ...box, rx: 8 }, fill: "panel" });
    const definitions = [...this.#definitions].map(([markup, id]) => element("g", { id }, markup)).join("");
    const body = definitions
      ? shareShapes(element("defs", {}, definitions) + background + content)
      : background + content;
    const id = idPrefix(this.#theme + body);
    const classRules = (STYLES + (page.style ?? "")).replace(/\.(?=[a-z])/g, `.${CLASS_PREFIX}`);
    const head = [
      element("title", {}, escapeXml(page.title)),
      sourceMarkup(escapeXml(page.source)),
      element("style", {}, classRules + (this.#theme === "auto" ? this.#darkTheme(`${id}R`, body) : "")),
    ];
    const root = { xmlns: "http://www.w3.org/2000/svg", viewBox: Object.values(box).join(" "), width, height };
    const inherited = {
      "xml:lang": page.lang,
      "xml:space": "preserve",
      "font-family": FONT,
      "font-size": FONT_SIZE,
      fill: "none",
      "stroke-linejoin": "round",
      "stroke-linecap": "round",
    };
    return element("svg", { ...root, id: `${id}R`, role: "img", ...inherited }, head.join("") + withOwnNames(body, id));
  }

  /** The rules that select by colour change nothing outside the element that defines the properties. */
  #darkTheme(id: string, body: string): string {
    const colours = [...this.#usedInks].map((ink) => ({ name: `--${CLASS_PREFIX}${ink}`, ...COLOURS.get(ink) }));
    const rules = colours.flatMap(({ name, light }) =>
      ["fill", "stroke"]
        .filter((paint) => body.includes(` ${paint}="${light}"`))
        .map((paint) => `[${paint}='${light}']{${paint}:var(${name},${light})}`),
    );
    const properties = colours.map(({ name, dark }) => `${name}:${dark}`).join(";");
    return `@media (prefers-color-scheme:dark){#${id}{${properties}}${rules.join("")}}`;
  }

  colour(ink: Ink | undefined): string | undefined {
    if (ink) this.#usedInks.add(ink);
    return COLOURS.get(ink)?.[this.#theme === "dark" ? "dark" : "light"];
  }
}
