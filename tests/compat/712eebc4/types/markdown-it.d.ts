import type { FigureOptions } from "./figure.js";
/** The fields of markdown-it's parser state that the plugin uses. */
interface State {
    tokens: {
        type: string;
        info: string;
        content: string;
        map: [number, number] | null;
    }[];
    env: unknown;
}
/**
 * A markdown-it plugin that turns each fenced `kubeloupe` block into a figure. Blocks can override `defaults`.
 * Pass the Markdown file's path as VitePress does: `md.render(text, { path })`.
 */
export default function markdownItKubeloupe(md: {
    core: {
        ruler: {
            push(name: string, rule: (state: State) => void): void;
        };
    };
}, defaults?: FigureOptions): void;
export {};
