/** The home page's figures, and each built-in lesson and incident, by its id. They are JSON, which needs no YAML module. */
declare module "kubeloupe-lessons" {
  const sources: Record<string, string>;
  export default sources;
}

declare module "kubeloupe-gallery" {
  /** The text of each figure in `content/gallery`, by its name. */
  export const figures: Record<string, string>;
  /** The names of the figures about each built-in lesson's subject, by the lesson's id. */
  export const subjects: Record<string, string[]>;
}

/** What the home page quotes from `content`. */
declare module "kubeloupe-home" {
  interface Card {
    id: string;
    question: Record<"en" | "zh", string>;
    /** An incident's command, and lines of its output. */
    seen: string[];
  }
  export const incidents: Card[];
  export const lessons: Card[];
  export const figureSource: string;
}
