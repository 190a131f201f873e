import { FigureError, type FigureProblem } from "./figure-error.js";
import type { Layouts } from "./lesson-types.js";
export { FigureError, type FigureProblem };
/** The options of `figure`. */
export interface FigureOptions {
    /** The scenario's file name. It appears in errors and in the frame file. */
    readonly name?: string | undefined;
    /** The view. The default is `deletion`. */
    readonly lens?: "deletion" | "nodes" | "expectations" | "hash" | undefined;
    /** A language tag, which selects among a lesson's texts. Generated text is English or Chinese. The default is `en`. */
    readonly lang?: string | undefined;
    /** The frame that the still shows, from 0 (the default), `auto` for a telling one, or `all` for one of each. */
    readonly step?: number | "auto" | "all" | undefined;
    /** Makes `svg` an animation of all frames, which plays without scripts. It cannot be combined with `step`. */
    readonly animate?: boolean | undefined;
    /** The colours of the images. The default, `auto`, follows the reader's colour scheme. */
    readonly theme?: "auto" | "light" | "dark" | undefined;
    /** The width of the images: `wide` (640 px, the default) or `narrow` (288 px). */
    readonly width?: "wide" | "narrow" | undefined;
    /** Throws, instead of warning, if the `lesson` section is invalid or unused, or if one of its checks fails. */
    readonly strict?: boolean | undefined;
    /** The stages that a lesson is drawn for. The default is 288 and 640 px wide. */
    readonly layouts?: Layouts | undefined;
    /** The folder that contains the scenario's `files`. Without it, no file is read. */
    readonly folder?: string | undefined;
}
/** A simulated and drawn scenario. */
export interface Figure {
    /** The frame file, as JSON. It contains the complete text of the scenario and its files. */
    readonly frames: string;
    /** The attributes for `<kube-loupe>`, other than `src` or `frames`. They reserve the figure's space. */
    readonly attributes: Readonly<Record<string, string>>;
    /** An SVG document: the first of `stills`, or the animation. */
    readonly svg: string;
    /** Each frame that `step` selects, with its caption, as SVG documents of equal size. */
    readonly stills: readonly string[];
    /** Alternative text for `svg`. */
    readonly alt: string;
    /** The caption of each frame. */
    readonly captions: readonly string[];
    /** Likely mistakes in the scenario, such as a misspelled name. */
    readonly warnings: readonly FigureProblem[];
    /** Remarks about a figure that may well be right. Do not fail a build because of them. */
    readonly notes?: readonly FigureProblem[];
}
/**
 * Runs a scenario, given as YAML or JSON text or by its built-in name, and draws its key frames or its steps.
 * It is synchronous and needs Node.
 *
 * @throws {FigureError} if the scenario or an option is invalid, or an expectation fails.
 */
export declare function figure(scenario: string, options?: FigureOptions): Figure;
