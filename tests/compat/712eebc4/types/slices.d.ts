/** The progress of a long-running call. */
export interface Progress {
    /** The current phase. */
    readonly phase: "reading" | "preparing" | "running";
    /** The completed part of the phase, from 0 to 1, if known. */
    readonly fraction?: number;
    /** Bytes of input read so far. */
    readonly bytes?: number;
    /** Objects read so far. */
    readonly objects?: number;
    /** Steps of the simulation so far. */
    readonly steps?: number;
    /** Virtual time. */
    readonly time?: string;
}
/** Progress reporting and cancellation for a long-running call. */
export interface LongCall {
    /** Cancels the call. The promise is rejected with the signal's reason, by default an `AbortError`. */
    readonly signal?: AbortSignal | undefined;
    /** Called after each time slice of about 12 ms. */
    readonly onProgress?: ((progress: Progress) => void) | undefined;
}
