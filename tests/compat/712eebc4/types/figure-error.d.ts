/** One reason why a figure cannot be built, or one warning. */
export interface FigureProblem {
    readonly message: string;
    /** The line in the file, from 1, if it is known. */
    readonly line?: number;
}
/** Formats a problem as `file:line: message`. */
export declare function describeProblem(file: string, { line, message }: FigureProblem): string;
/** A figure cannot be built. The message lists each problem as `file:line: message`. */
export declare class FigureError extends Error {
    /** An invalid scenario, an invalid option, or a failed entry of `expect`. */
    readonly code: "input" | "option" | "expectation";
    readonly file: string;
    readonly problems: readonly FigureProblem[];
    readonly name = "FigureError";
    constructor(
    /** An invalid scenario, an invalid option, or a failed entry of `expect`. */
    code: "input" | "option" | "expectation", file: string, problems: readonly FigureProblem[]);
}
