import type { ModuleSource } from "./loader.js";
export type { ModuleSource };
/** What is shown: the detail of the event `step`. */
export interface StepDetail {
    /** How many steps were taken to what is shown. */
    step: number;
    /** How many are known. */
    steps: number;
    /** The known steps lead to the end. */
    complete: boolean;
    /** Virtual time since the question, in seconds. */
    seconds: number;
}
/** What went wrong: the detail of the event `error`. */
export interface ErrorDetail {
    /** In the element's language. */
    message: string;
}
/** What becomes of an object: see `VerdictDetail`. */
export interface ObjectVerdict {
    /** `Kind namespace/name`. */
    ref: string;
    uid: string;
    fate: "deleted" | "orphaned" | "kept" | "stuck" | "uncollectable" | "deleting" | "created" | "changed" | "untouched";
    /** When that is settled, counted from the question; `null` for what never moves. */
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
/** The answer to the question that is asked: the detail of the event `verdict`. */
export interface VerdictDetail {
    cascade: "background" | "foreground" | "orphan" | "default";
    quiescent: boolean;
    /** How many objects have which fate. */
    counts: Record<string, number>;
    objects: ObjectVerdict[];
}
/** The events of the element, by their names. */
export interface KubeLoupeEventMap {
    step: CustomEvent<StepDetail>;
    verdict: CustomEvent<VerdictDetail>;
    error: CustomEvent<ErrorDetail>;
}
/**
 * Says where the visualizer's module is, and its parser of YAML, for pages that do not serve them beside the script. Call it
 * before the first element comes into view.
 */
export declare function configure(options: {
    module?: ModuleSource;
    yaml?: ModuleSource;
}): void;
declare const Base: typeof HTMLElement;
/**
 * A simulation in a page.
 *
 * What it shows is, in this order: `step` where it holds a link (`#v1/…`), the file at `src`, what `scenario` names (a cluster,
 * `shop` or `stuck`, or a scenario such as `foreground`), or the text of a `<script type="application/yaml">` (or `application/json`) in it. Everything else in
 * it is shown until the simulation begins, on paper, and wherever it cannot begin.
 */
export declare class KubeLoupe extends Base {
    #private;
    static readonly observedAttributes: readonly string[];
    connectedCallback(): void;
    disconnectedCallback(): void;
    attributeChangedCallback(name: string, before: string | null, now: string | null): void;
    /** Begins, without waiting for the element to come into view. Ends when the visualizer stands. */
    begin(): Promise<void>;
    /** Watches what is asked, or goes on with it. */
    play(): void;
    /** Stops where it is. */
    pause(): void;
    /** Shows the state after this many steps. */
    seek(step: number): void;
    /** Goes on by some steps; by none before the first and none behind the last. */
    step(steps?: number): void;
    /** Opens a text: what `kubectl get -o yaml` prints, or a scenario file, which is played. */
    open(text: string, name?: string): Promise<void>;
    addEventListener<K extends keyof KubeLoupeEventMap>(type: K, listener: (this: KubeLoupe, event: KubeLoupeEventMap[K]) => unknown, options?: boolean | AddEventListenerOptions): void;
    addEventListener(type: string, listener: EventListenerOrEventListenerObject, options?: boolean | AddEventListenerOptions): void;
}
declare global {
    interface HTMLElementTagNameMap {
        "kube-loupe": KubeLoupe;
    }
}
