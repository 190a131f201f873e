/** The category of an error. */
export type ErrorCode = "input" | "target" | "option" | "rejected" | "module" | "stopped";
/** The location of an error in the input. Unknown parts are absent. */
export interface Place {
    /** The name of the input. */
    readonly source?: string;
    /** The document number, from 1. */
    readonly document?: number;
    /** The line, from 1. */
    readonly line?: number;
    /** The column in bytes, from 1. */
    readonly column?: number;
    /** The field path, such as `items[3].metadata.finalizers`. */
    readonly field?: string;
}
/** The base class of this package's errors. Use `code` in programs, because messages can change. */
export declare class KubeloupeError extends Error {
    /** The category of an error. */
    readonly code: ErrorCode;
    /** The location, if the error is in an input. */
    readonly place: Place | undefined;
    constructor(message: string, code: ErrorCode, place?: Place, options?: ErrorOptions);
}
/** The input is not valid JSON or YAML, has an unknown or invalid field, or exceeds a limit. */
export declare class InputError extends KubeloupeError {
}
/** A target matches no object, or more than one. */
export declare class TargetError extends KubeloupeError {
}
/** An option has an invalid value. */
export declare class OptionError extends KubeloupeError {
}
/** An action is not possible in the current state. */
export declare class RejectedError extends KubeloupeError {
    /** A `Rejection`, `notEnabled`, `noSuchStep`, `tooManySteps`, or in a worker `freed`. */
    readonly reason: string;
    constructor(message: string, reason: string, options?: ErrorOptions);
}
/** The engine's module could not be loaded. */
export declare class ModuleError extends KubeloupeError {
}
/** The engine ran out of memory or had an internal error, and cannot be used again. */
export declare class StoppedError extends KubeloupeError {
}
/** The error code for YAML input when the parser is not loaded yet. */
export declare const NEEDS_YAML = "yaml";
/** An error from the WebAssembly module. */
interface Thrown extends Error {
    readonly code: string;
    readonly place?: Place;
    readonly reason?: string;
}
export declare function isThrown(error: unknown): error is Thrown;
/** Converts an engine error to a `KubeloupeError`. Other values are returned unchanged. */
export declare function told(error: unknown): unknown;
/** Builds an error from its fields, for example after they were sent by a worker. */
export declare function made(message: string, code: string, place?: Place, reason?: string, cause?: unknown): Error;
export {};
