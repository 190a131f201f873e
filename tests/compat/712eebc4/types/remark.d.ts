import type { FigureOptions } from "./figure.js";
/** The fields of an mdast node that the plugin uses. */
interface MarkdownNode {
    type: string;
    lang?: string | null | undefined;
    meta?: string | null | undefined;
    value?: string;
    position?: {
        start: {
            line: number;
        };
    } | undefined;
    children?: MarkdownNode[];
    data?: unknown;
    /** The fenced block that a figure replaces. */
    block?: MarkdownNode;
}
/** A remark and MDX plugin that turns each fenced `kubeloupe` block into a figure. Blocks can override `defaults`. */
export default function remarkKubeloupe(this: unknown, defaults?: FigureOptions): ({ children }: MarkdownNode, file: {
    readonly path?: string | undefined;
}) => void;
export {};
