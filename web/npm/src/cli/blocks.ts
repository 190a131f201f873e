// Turns a Markdown page into the scenarios that `kubeloupe run` checks.
import { describeProblem } from "../figure-error.js";
import { decodeText } from "../lesson/text-file.js";
import type { Block } from "../page.js";
import { describe, Failure } from "./failure.js";
import { lang, tr } from "./language.js";
import { type Source, textOf } from "./sources.js";

/** A scenario file, or a block of the page `name`. */
export interface Scenario extends Source {
  readonly block?: Block;
}

/** The blocks of a Markdown page. Any other file is one scenario. */
export async function scenariosIn(file: Source): Promise<Scenario[]> {
  const { name } = file;
  if (!/\.(md|mdx|markdown)$/i.test(name)) {
    // The engine unpacks a compressed file, and refuses any other that is not text.
    const text = decodeText(file.bytes);
    return [text === undefined ? file : { ...file, bytes: Buffer.from(text) }];
  }
  const { findBlocks } = await import("../page.js");
  const text = textOf(file);
  const blocks = findBlocks(name, text, lang);
  if (blocks.length > 0) return blocks.map((block) => ({ ...file, bytes: Buffer.from(block.text), block }));
  // The scenario reader also finds a pasted scenario in a block of another language.
  if (/^["']?kubeloupe["']?:\s*["']?v\d|"kubeloupe"\s*:\s*"v\d"/m.test(text)) return [file];
  throw new Failure(tr("cli_page_without_blocks", { name }), tr("cli_page_add_block"));
}

/** A file's name, with the opening line of a block. */
export function placeOf({ name, block }: Scenario): string {
  return block === undefined ? name : `${name}:${block.line}`;
}

/** Adds the opening line of a block to an error that names no line. */
export function withLine(error: unknown, scenario: Scenario): unknown {
  const [message = "", ...details] = describe(error);
  const rest = message.startsWith(scenario.name) ? message.slice(scenario.name.length) : `: ${message}`;
  return scenario.block === undefined || /^:\d/.test(rest) ? error : new Failure(placeOf(scenario) + rest, details);
}

/** Fails if the plugins could not draw a block. Otherwise returns its failed expectations, with their lines. */
export function checkFigure({ name, block }: Scenario): string[] {
  const failure = block?.draw();
  const lines = (failure?.problems ?? []).flatMap((problem) => describeProblem(name, problem).split("\n"));
  if (failure === undefined || failure.code === "expectation") return lines;
  throw new Failure(lines[0] ?? name, lines.slice(1));
}
