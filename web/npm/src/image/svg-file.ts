// Writes SVG files as text. Element and attribute names never come from the data, and all values are escaped.
import tokens from "../../../../engine/style/tokens.css";
import type { Group, Ink } from "../figure-types.js";
import type { Width } from "../lesson/types.js";
import { groupMarkup, type Markup } from "../stage/svg.js";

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
  "path:not([stroke-dasharray]){stroke-linecap:round}" +
  ".bold{font-weight:600}.italic{font-style:italic}.struck{text-decoration:line-through}" +
  ".mono{font-family:ui-monospace,Menlo,Consolas,monospace}";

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

/** Replaces each later copy of a shape with a `<use>` of the first. */
function shareShapes(markup: string): string {
  const shapes = /<(?:rect|path) [^>]*\/>|<text [^>]*>[^<]*<\/text>/g;
  const [seen, ids] = [new Set<string>(), new Map<string, string>()];
  const shared = markup.replace(shapes, (shape) => {
    const isFirst = !seen.has(shape);
    seen.add(shape);
    if (isFirst) return shape;
    ids.set(shape, ids.get(shape) ?? `s${ids.size.toString(36)}`);
    return element("use", { href: `#${ids.get(shape)}` });
  });
  return shared.replace(shapes, (shape) => (ids.has(shape) ? shape.replace(" ", ` id="${ids.get(shape)}" `) : shape));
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
    return element(tag, { ...attributes, ...paint, "stroke-linecap": undefined }, escapeXml(text) + children);
  }

  group(group: Group): string {
    const shapes = groupMarkup(group).map((markup) => this.shape(markup));
    return shapes.length > 0 ? translated(group.x, group.y, shapes.join("")) : "";
  }

  /** Stores each distinct markup once, and returns the reference for `<use>`. */
  define(markup: string): string {
    const id = this.#definitions.get(markup) ?? `g${this.#definitions.size.toString(36)}`;
    this.#definitions.set(markup, id);
    return `#${id}`;
  }

  finish(
    content: string,
    page: { width: number; height: number; title: string; lang: string; style?: string },
  ): string {
    const [width, height] = [page.width + 2 * MARGIN, Math.ceil(page.height) + 2 * MARGIN];
    const box = { x: -MARGIN, y: -MARGIN, width, height };
    const background = this.shape({ tag: "rect", attributes: { ...box, rx: 8 }, fill: "panel" });
    const darkRules = [...this.#usedInks].map((ink) => {
      const { light, dark } = COLOURS.get(ink) ?? {};
      return `[fill='${light}']{fill:${dark}}[stroke='${light}']{stroke:${dark}}`;
    });
    const darkTheme = this.#theme === "auto" ? `@media (prefers-color-scheme:dark){${darkRules.join("")}}` : "";
    const definitions = shareShapes(
      [...this.#definitions].map(([markup, id]) => element("g", { id }, markup)).join(""),
    );
    const head = [
      element("title", {}, escapeXml(page.title)),
      element("style", {}, STYLES + darkTheme + (page.style ?? "")),
      definitions && element("defs", {}, definitions),
    ];
    const root = { xmlns: "http://www.w3.org/2000/svg", viewBox: Object.values(box).join(" "), width, height };
    const inherited = {
      "xml:lang": page.lang,
      "xml:space": "preserve",
      "font-family": FONT,
      "font-size": FONT_SIZE,
      fill: "none",
      "stroke-linejoin": "round",
    };
    return element("svg", { ...root, role: "img", ...inherited }, head.join("") + background + content);
  }

  colour(ink: Ink | undefined): string | undefined {
    if (ink) this.#usedInks.add(ink);
    return COLOURS.get(ink)?.[this.#theme === "dark" ? "dark" : "light"];
  }
}
