import type { CSSProperties, DetailedHTMLProps, HTMLAttributes } from "react";
import type { KubeLoupe } from "./define.js";
/** The attributes of `<kube-loupe>`. Listen for its events through a `ref`. */
export interface KubeLoupeAttributes extends DetailedHTMLProps<HTMLAttributes<KubeLoupe>, KubeLoupe> {
    /** `figure`, or a mode of the player. */
    controls?: "figure" | "none" | "steps" | "prompt" | "full" | undefined;
    /** The name of a built-in scenario or cluster. */
    scenario?: string | undefined;
    /** The URL of a frame file, scenario, puzzle or dump. */
    src?: string | undefined;
    /** The text of a frame file. */
    frames?: string | undefined;
    /** The name or URL of a lesson. */
    lesson?: string | undefined;
    /** The name or URL of a puzzle. */
    puzzle?: string | undefined;
    /** Lessons and puzzles separated by spaces, or the URL of a course file. */
    course?: string | undefined;
    /** Replacement strings as JSON, or its URL. */
    strings?: string | undefined;
    /** The view. */
    lens?: "deletion" | "nodes" | "expectations" | "hash" | undefined;
    /** A step number, or a shared link. */
    step?: number | string | undefined;
    theme?: "light" | "dark" | "site" | undefined;
    /** React 18 does not translate `className` for a custom element. */
    class?: string | undefined;
    /** Also accepts custom properties, such as `--picture-height`. */
    style?: (CSSProperties & Record<`--${string}`, string | number>) | CSSProperties | undefined;
}
declare module "react" {
    namespace JSX {
        interface IntrinsicElements {
            "kube-loupe": KubeLoupeAttributes;
        }
    }
}
