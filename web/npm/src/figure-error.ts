/** One reason why a figure cannot be built, or one warning. */
export interface FigureProblem {
  readonly message: string;
  /** The line in the file, from 1, if it is known. */
  readonly line?: number;
}

/** Formats a problem as `file:line: message`. */
export function describeProblem(file: string, { line, message }: FigureProblem): string {
  return `${file}${line === undefined ? "" : `:${line}`}: ${message}`;
}

/** A figure cannot be built. The message lists each problem as `file:line: message`. */
export class FigureError extends Error {
  override readonly name = "FigureError";

  constructor(
    /** An invalid scenario, an invalid option, or a failed check, such as an entry of `expect` or `assert`. */
    readonly code: "input" | "option" | "expectation",
    readonly file: string,
    readonly problems: readonly FigureProblem[],
  ) {
    super(problems.map((problem) => describeProblem(file, problem)).join("\n"));
  }
}
