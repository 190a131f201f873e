// Reads the figures of a Markdown page as the plugins do. The CLI loads this module only for such a page.
import { dirname } from "node:path";
import { fromMarkdown } from "mdast-util-from-markdown";
import { type Fence, parseMeta } from "./fence.js";
import { FigureError, type FigureProblem, figure } from "./figure.js";

/** YAML or TOML at the top of a page, which generators remove before they parse it. */
const FRONT_MATTER = /^(---|\+\+\+)[ \t]*\n(?:.*\n)*?\1[ \t]*$/my;
/** In MDX, indentation and tags do not hide a fence. */
const MDX = { disable: { null: ["codeIndented", "htmlFlow", "htmlText"] } };

/** A fenced `kubeloupe` block. */
export interface Block {
  /** The number of the opening line, from 1. */
  readonly line: number;
  /** The scenario, after enough empty lines that each line has its number in the page. */
  readonly text: string;
  /** The value of the block's `lens` option. */
  readonly lens: string | undefined;
  readonly hasUnknownOption: boolean;
  /** Draws the figure, and returns what would stop a site's build. */
  draw(): Pick<FigureError, "code" | "problems"> | undefined;
}

/** The blocks of a page, in order. Messages are in `lang`. */
export function findBlocks(path: string, page: string, lang: string): Block[] {
  const text = page.replace(/\r\n?/g, "\n");
  FRONT_MATTER.lastIndex = 0;
  const body = text.replace(FRONT_MATTER, (matter) => matter.replace(/.+/g, ""));
  const tree = fromMarkdown(body, { extensions: /\.mdx$/i.test(path) ? [MDX] : [] });
  const [blocks, pending] = [[] as Block[], tree.children.reverse()];
  for (let node = pending.pop(); node !== undefined; node = pending.pop()) {
    if ("children" in node) {
      for (const child of node.children.reverse()) pending.push(child);
    } else if (node.type === "code" && node.lang === "kubeloupe") {
      const line = node.position?.start.line ?? 1;
      blocks.push(toBlock({ text: `${"\n".repeat(line)}${node.value}\n`, meta: node.meta ?? "", path, line }, lang));
    }
  }
  return blocks;
}

function toBlock({ text, meta, path = ".", line }: Fence, lang: string): Block {
  const options = orFailure(() => parseMeta(meta, lang));
  return {
    line,
    text,
    lens: options instanceof FigureError ? undefined : options.lens,
    hasUnknownOption: options instanceof FigureError,
    draw() {
      const draw = () => figure(text, { folder: dirname(path), lang, ...options });
      const result = options instanceof FigureError ? options : orFailure(draw);
      if (!(result instanceof FigureError)) return undefined;
      const inPage = (problem: FigureProblem) => ({ ...problem, line: Math.max(problem.line ?? 0, line) });
      return { code: result.code, problems: result.problems.map(inPage) };
    },
  };
}

function orFailure<T>(work: () => T): T | FigureError {
  try {
    return work();
  } catch (error) {
    if (error instanceof FigureError) return error;
    throw error;
  }
}
