// Lays out the text below a picture: paragraphs, and rows of boxes for answers, options and goals.
import type { Ink } from "../figure-types.js";
import type { Span } from "../lesson/types.js";
import { element, escapeXml, type SvgFile } from "./svg-file.js";
import { type Line, wrap } from "./wrap.js";

export interface Paragraph {
  readonly spans: readonly Span[];
  /** Secondary text is smaller and fainter. */
  readonly isNote?: boolean;
}

export interface Box {
  readonly spans: readonly Span[];
  /** A correct answer or a met goal. It is green and has a check mark. */
  readonly isChecked?: boolean;
}

export type Block = Paragraph | { readonly boxes: readonly Box[] };

/** Markup whose top is at 0. */
export interface Laid {
  readonly markup: string;
  readonly height: number;
}

const INSET = 4;
const GAP = 6;
const PADDING = { x: 10, y: 4 };
const CHECK_WIDTH = 16;
const BODY = { size: 14, lineHeight: 20 };
const SMALL = { size: 13, lineHeight: 18 };

export function blockText(block: Block): string {
  return ("boxes" in block ? block.boxes : [block])
    .map(({ spans }) => spans.map(({ text }) => text).join(""))
    .join(" ");
}

export function layOut(svg: SvgFile, blocks: readonly Block[], fullWidth: number): Laid {
  const width = fullWidth - 2 * INSET;
  let [markup, y] = ["", 0];
  const write = (lines: Line[], x: number, top: number, { size, lineHeight }: typeof BODY, fill: Ink) => {
    const codeFill = fill === "ink" ? svg.colour("accent") : undefined;
    lines.forEach(({ spans }, index) => {
      const attributes = { x: INSET + x, y: top + index * lineHeight + size + 1, "font-size": size };
      markup += svg.shape({ tag: "text", attributes, fill }, spans.map((span) => spanMarkup(span, codeFill)).join(""));
    });
  };
  for (const block of blocks) {
    if ("spans" in block) {
      const font = block.isNote ? SMALL : BODY;
      const lines = wrap(block.spans, font.size, width);
      write(lines, 0, y, font, block.isNote ? "ink-soft" : "ink");
      y += lines.length * font.lineHeight + GAP;
      continue;
    }
    let [x, rowHeight] = [0, 0];
    for (const { spans, isChecked } of block.boxes) {
      const indent = PADDING.x + (isChecked ? CHECK_WIDTH : 0);
      const lines = wrap(spans, SMALL.size, width - indent - PADDING.x);
      const boxWidth = Math.min(width, Math.max(0, ...lines.map((line) => line.width)) + indent + PADDING.x);
      if (x + boxWidth > width) [x, y, rowHeight] = [0, y + rowHeight + GAP, 0];
      const height = Math.max(1, lines.length) * SMALL.lineHeight + 2 * PADDING.y;
      const attributes = { x: INSET + x, y, width: boxWidth, height, rx: 7 };
      const [fill, stroke] = isChecked ? (["kept-bg", "kept"] as const) : (["sunk", "line-strong"] as const);
      markup += svg.shape({ tag: "rect", attributes, fill, stroke });
      if (isChecked) {
        const d = `M${Math.round(INSET + x + PADDING.x)} ${y + 13}l3.5 4 6.5-8`;
        markup += svg.shape({ tag: "path", attributes: { d, "stroke-width": 2 }, stroke });
      }
      write(lines, x + indent, y + PADDING.y - 0.5, SMALL, "ink");
      [x, rowHeight] = [x + boxWidth + GAP, Math.max(rowHeight, height)];
    }
    y += rowHeight + GAP;
  }
  return { markup, height: Math.max(0, y - GAP) };
}

function spanMarkup({ text, code, strong, emphasis }: Span, codeFill: string | undefined): string {
  const styles = [code && "mono", strong && "bold", emphasis && "italic"].filter(Boolean).join(" ");
  return styles
    ? element("tspan", { class: styles, fill: code ? codeFill : undefined }, escapeXml(text))
    : escapeXml(text);
}
