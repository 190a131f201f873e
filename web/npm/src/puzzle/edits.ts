// The edits of a program. Nothing here touches the DOM.

/** Lines of text. A line that ends with a colon opens a block, whose lines are indented. Blocks do not nest. */
export type Program = readonly string[];

/** A program, and the index of its selected line. */
export interface Draft {
  readonly program: Program;
  readonly selected: number;
}

const INDENT = "  ";

export const isNested = (line = ""): boolean => line.startsWith(INDENT);

export const isSame = (one: Program, other: Program): boolean => one.join("\n") === other.join("\n");

/**
 * Moves the selected line one place up (-1) or down (1). Entering or leaving a block counts as a place. A line that
 * opens a block moves with it, and passes other blocks whole. Returns `undefined` at either end.
 */
export function move(draft: Draft, direction: -1 | 1): Draft | undefined {
  const { program, selected } = draft;
  const [line = "", neighbour] = [program[selected], program[selected + direction]];
  if (opensBlock(line)) return moveBlock(draft, direction);
  const put = (index: number, nested: boolean) => insert(splice(program, selected, 1), index, [indented(line, nested)]);
  if (direction > 0 && isNested(line) && !isNested(neighbour)) return put(selected, false);
  if (neighbour === undefined) return undefined;
  if (direction < 0 && !isNested(line) && continuesBlock(neighbour)) return put(selected, true);
  return put(selected + direction, direction < 0 ? isNested(neighbour) : continuesBlock(neighbour));
}

/** Every result of moving the selected line, from top to bottom, including the draft itself. */
export function placements(draft: Draft): Draft[] {
  const all = [draft];
  for (let above = move(draft, -1); above; above = move(above, -1)) all.unshift(above);
  for (let below = move(draft, 1); below; below = move(below, 1)) all.push(below);
  return all;
}

/**
 * Adds a line after the selected one. A new block starts after the block that holds the selection, and so does a line
 * that could never run because it would follow `return` or `requeue`.
 */
export function add({ program, selected }: Draft, text: string): Draft {
  if (opensBlock(text) || /^ +(return|requeue)$/.test(program[selected] ?? ""))
    return insert(program, blockEnd(program, selected), [text]);
  return insert(program, Math.min(selected + 1, program.length), [indented(text, continuesBlock(program[selected]))]);
}

/** Removes the selected line. If it opens a block, the lines of that block stay. */
export function remove({ program, selected }: Draft): Draft {
  const end = opensBlock(program[selected]) ? blockEnd(program, selected) : selected + 1;
  const kept = program.slice(selected + 1, end).map((line) => indented(line, false));
  const rest = splice(program, selected, end - selected, kept);
  return { program: rest, selected: Math.max(0, Math.min(selected, rest.length - 1)) };
}

/** Replaces the text of the selected line, and keeps its indentation. */
export function rewrite({ program, selected }: Draft, text: string): Draft {
  return { program: splice(program, selected, 1, [indented(text, isNested(program[selected]))]), selected };
}

function moveBlock({ program, selected }: Draft, direction: -1 | 1): Draft | undefined {
  const block = program.slice(selected, blockEnd(program, selected));
  const rest = splice(program, selected, block.length);
  if (selected === (direction < 0 ? 0 : rest.length)) return undefined;
  let index = selected + direction;
  while (isNested(rest[index])) index += direction;
  return insert(rest, index, block);
}

/** The index of the first line after `index` that is not in a block. */
function blockEnd(program: Program, index: number): number {
  const end = program.findIndex((line, other) => other > index && !isNested(line));
  return end < 0 ? program.length : end;
}

const opensBlock = (line = "") => line.endsWith(":");

/** Whether the line after this one can be in a block. */
const continuesBlock = (line = "") => opensBlock(line) || isNested(line);

const indented = (line: string, nested: boolean) => (nested ? INDENT : "") + line.trimStart();

const insert = (program: Program, index: number, lines: Program): Draft => ({
  program: splice(program, index, 0, lines),
  selected: index,
});

const splice = (program: Program, start: number, count: number, lines: Program = []): Program => [
  ...program.slice(0, start),
  ...lines,
  ...program.slice(start + count),
];
