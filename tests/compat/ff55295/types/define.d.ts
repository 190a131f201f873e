import type { ModuleSource } from "./loader.js";
import type { ForecastSummary } from "./types.js";
export type { ModuleSource };
/** The `detail` of the `step` event. */
export interface StepDetail {
    /** The current position, in steps from the start. In a figure, a step is a frame. */
    step: number;
    /** The number of steps simulated so far. */
    steps: number;
    /** Whether the simulation has been computed to its end. */
    complete: boolean;
    /** The virtual time since the delete request, in seconds. */
    seconds: number;
}
/** The `detail` of the `error` event. */
export interface ErrorDetail {
    /** A description for users. */
    message: string;
}
/** The outcome for one object. */
export interface ObjectVerdict {
    /** `Kind namespace/name`. */
    ref: string;
    uid: string;
    fate: "deleted" | "orphaned" | "kept" | "stuck" | "uncollectable" | "deleting" | "created" | "changed" | "untouched";
    /** The time from the delete request to the outcome, or `null` if the object does not change. */
    at: string | null;
    why: {
        of?: string;
        rule: string;
        because: string;
        refs: string[];
    }[];
    waitsFor: string[];
    assumes: string[];
    /** The same happens without the deletion. */
    anyway: boolean;
}
/** The forecast for the selected deletion: the `detail` of the `verdict` event. */
export interface VerdictDetail {
    cascade: "background" | "foreground" | "orphan" | "default";
    quiescent: boolean;
    /** The number of objects per outcome. */
    counts: Record<string, number>;
    objects: ObjectVerdict[];
    /** The headline. This field and the following ones are always sent; release 0.1.0 did not have them. */
    summary?: ForecastSummary;
    /** The objects whose fate is different once operators remove their finalizers. */
    ifFinalized?: ObjectVerdict[];
    warnings?: string[];
    assumptions?: string[];
}
/** The events of the element, by their names. */
export interface KubeLoupeEventMap {
    step: CustomEvent<StepDetail>;
    verdict: CustomEvent<VerdictDetail>;
    error: CustomEvent<ErrorDetail>;
}
/**
 * Sets the locations of the player's and the YAML parser's WebAssembly modules, if they are not served next to this
 * script. Call it before the first element scrolls into view.
 */
export declare function configure(options: {
    module?: ModuleSource;
    yaml?: ModuleSource;
}): void;
declare const Base: typeof HTMLElement;
/**
 * The `<kube-loupe>` element, which embeds a figure, a lesson or the player. It opens the first of these that is present:
 *
 * 1. A shared link in `step`.
 * 2. The built-in lesson or lesson file named by `lesson`.
 * 3. The text of a frame file in `frames`.
 * 4. The file at `src`.
 * 5. The built-in cluster or scenario named by `scenario`, such as `shop`, `stuck` or `foreground`.
 * 6. A child `<script>` of type `application/yaml` or `application/json`.
 *
 * Other children are fallback content, shown without JavaScript, while loading and after an error.
 */
export declare class KubeLoupe extends Base {
    #private;
    static readonly observedAttributes: readonly string[];
    connectedCallback(): void;
    disconnectedCallback(): void;
    attributeChangedCallback(name: string, before: string | null, now: string | null): void;
    /** Loads the content without waiting for the element to scroll into view. Resolves when it is mounted. */
    begin(): Promise<void>;
    /** Starts or resumes playback. */
    play(): void;
    /** Pauses playback. */
    pause(): void;
    /** Shows the state after this many steps. */
    seek(step: number): void;
    /** Moves forwards by `steps`, or backwards if negative. Stops at the first or last step. */
    step(steps?: number): void;
    /** Opens the output of `kubectl get`, or plays a scenario file. A figure also accepts a frame file. */
    open(text: string, name?: string): Promise<void>;
    addEventListener<K extends keyof KubeLoupeEventMap>(type: K, listener: (this: KubeLoupe, event: KubeLoupeEventMap[K]) => unknown, options?: boolean | AddEventListenerOptions): void;
    addEventListener(type: string, listener: EventListenerOrEventListenerObject, options?: boolean | AddEventListenerOptions): void;
}
declare global {
    interface HTMLElementTagNameMap {
        "kube-loupe": KubeLoupe;
    }
}
