// Breaks styled text into lines without a font. The estimates are those of `figures/src/picture/measure.rs`.
import type { Span } from "../lesson/types.js";

export interface Line {
  readonly spans: Span[];
  width: number;
}

const WIDE = /[\u1100-\u115f\u2e80-\ua4cf\uac00-\ud7a3\uf900-\ufaff\ufe30-\ufe6f\uff00-\uff60\u{20000}-\u{3ffff}]/u;
/** The width of characters in ems. The first match counts. */
const EMS: readonly [RegExp, number][] = [
  [/[ijlI.,:;' /·]/, 0.31],
  [/[frt()-]/, 0.39],
  [/[csz]/, 0.54],
  [/[wM+−×=]/, 0.84],
  [/[mW…%@—\u0416\u0428\u0429\u042e]/, 0.98],
  [/\p{Lu}/u, 0.72],
];
const NO_LINE_START = /[ \p{Pe}\p{Pf}，。、；：！？,.;:!?]/u;
const NO_LINE_END = /[\p{Ps}\p{Pi}]/u;
/** A character with its combining marks, or a joined emoji. */
const CHARACTER = /.(?:\p{M}|\p{Emoji_Modifier}|\u200d.)*/gu;

function ems({ text, code, strong }: Span): number {
  if (/\p{Emoji_Presentation}/u.test(text)) return 1.3;
  if (WIDE.test(text)) return 1;
  return code ? 0.61 : (EMS.find(([pattern]) => pattern.test(text))?.[1] ?? 0.62) * (strong ? 1.14 : 1);
}

function canBreak(before: string, after: string): boolean {
  if (NO_LINE_START.test(after) || NO_LINE_END.test(before)) return before === " " && after !== " ";
  return before === " " || WIDE.test(before + after);
}

/** Breaks at spaces and around Chinese characters. A word that is longer than a line is broken anywhere. */
export function wrap(spans: readonly Span[], size: number, maxWidth: number): Line[] {
  const words: Span[][] = [];
  for (const span of spans) {
    for (const text of span.text.replace(/[\t\n\r\u2028\u2029]/g, " ").match(CHARACTER) ?? []) {
      const last = words.at(-1)?.at(-1);
      if (!last || canBreak(last.text, text)) words.push([]);
      words.at(-1)?.push({ ...span, text });
    }
  }
  const widthOf = (word: Span[]) => word.reduce((sum, one) => sum + (one.text === " " ? 0 : ems(one) * size), 0);
  const lines: Line[] = [];
  for (const word of words.flatMap((word) => (widthOf(word) > maxWidth ? word.map((one) => [one]) : [word]))) {
    let line = lines.at(-1);
    if (!line || line.width + widthOf(word) > maxWidth) {
      line = { spans: [], width: 0 };
      lines.push(line);
    }
    for (const character of word) append(line, character, size);
  }
  return lines;
}

function append(line: Line, character: Span, size: number): void {
  const last = line.spans.at(-1);
  const continues =
    last && (["code", "strong", "emphasis"] as const).every((style) => last[style] === character[style]);
  if (continues) line.spans.splice(-1, 1, { ...last, text: last.text + character.text });
  else line.spans.push(character);
  line.width += ems(character) * size;
}
