/** How far a long call has come. */
export interface Progress {
    /** What it is doing. */
    readonly phase: "reading" | "preparing" | "running";
    /** How much of it is done, from 0 to 1, where that is known. */
    readonly fraction?: number;
    /** Objects read so far. */
    readonly objects?: number;
    /** Steps of the simulation so far. */
    readonly steps?: number;
    /** Virtual time. */
    readonly time?: string;
}
/** How a call that may take long is followed and stopped. */
export interface LongCall {
    /** Stops it between two slices; the promise is rejected with the signal's reason, an `AbortError` unless told otherwise. */
    readonly signal?: AbortSignal | undefined;
    /** Is called between two slices. */
    readonly onProgress?: ((progress: Progress) => void) | undefined;
}
