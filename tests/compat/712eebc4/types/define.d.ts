import type { KubeLoupeEventMap } from "./element-events.js";
import type { ModuleSource } from "./loader.js";
export type * from "./element-events.js";
export type { ModuleSource };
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
 * The `<kube-loupe>` element, which embeds a figure, a lesson, a puzzle or the player. It opens the first of these that
 * is present:
 *
 * 1. A shared link in `step`.
 * 2. The lessons and puzzles, or the list of them, named by `course`.
 * 3. The built-in lesson or lesson file named by `lesson`.
 * 4. The built-in puzzle or puzzle file named by `puzzle`.
 * 5. The text of a frame file in `frames`.
 * 6. The file at `src`.
 * 7. The built-in cluster or scenario named by `scenario`, such as `shop`, `stuck` or `foreground`.
 * 8. A child `<script>` of type `application/yaml` or `application/json`.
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
    /** Opens the output of `kubectl get`, or plays a scenario, lesson or puzzle file. A figure also accepts a frame file. */
    open(text: string, name?: string): Promise<void>;
    addEventListener<K extends keyof KubeLoupeEventMap>(type: K, listener: (this: KubeLoupe, event: KubeLoupeEventMap[K]) => unknown, options?: boolean | AddEventListenerOptions): void;
    addEventListener(type: string, listener: EventListenerOrEventListenerObject, options?: boolean | AddEventListenerOptions): void;
}
declare global {
    interface HTMLElementTagNameMap {
        "kube-loupe": KubeLoupe;
    }
}
