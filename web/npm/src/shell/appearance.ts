// The language and the theme are attributes of the app's root: the document's root element, or an element's frame.

export const THEMES = ["system", "light", "dark"] as const;
export type Theme = (typeof THEMES)[number];
export type Language = "en" | "zh-Hans";

export const toLanguage = (tag: string): Language => (/^zh\b/i.test(tag) ? "zh-Hans" : "en");

/** Any name other than `light` and `dark` selects the system's theme. */
export function applyTheme(root: HTMLElement, name: string | null): void {
  if (name === "light" || name === "dark") {
    root.dataset.theme = name;
  } else {
    delete root.dataset.theme;
  }
}
