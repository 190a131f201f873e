// The language and the theme are attributes of the root element, which the workbench sets too.

export const THEMES = ["system", "light", "dark"] as const;
export type Theme = (typeof THEMES)[number];
export type Language = "en" | "zh-Hans";

// `www/src/store/shell.rs` uses the same keys.
const LANGUAGE_KEY = "kubeloupe.language";
const THEME_KEY = "kubeloupe.theme";

const root = document.documentElement;

export const language = (): Language => toLanguage(root.lang);
export const theme = (): Theme => toTheme(root.dataset.theme);

export function restorePreferences(): void {
  root.lang = toLanguage(stored(LANGUAGE_KEY) ?? navigator.language);
  applyTheme(toTheme(stored(THEME_KEY)));
}

export function setLanguage(language: Language): void {
  root.lang = language;
  store(LANGUAGE_KEY, language);
}

export function setTheme(theme: Theme): void {
  applyTheme(theme);
  store(THEME_KEY, theme);
}

/** Returns `null` if the storage is blocked. */
export function stored(key: string, storage: "localStorage" | "sessionStorage" = "localStorage"): string | null {
  try {
    return window[storage].getItem(key);
  } catch {
    return null;
  }
}

function store(key: string, value: string): void {
  try {
    localStorage.setItem(key, value);
  } catch {
    // The setting then applies only to this visit.
  }
}

function applyTheme(theme: Theme): void {
  if (theme === "system") {
    delete root.dataset.theme;
  } else {
    root.dataset.theme = theme;
  }
}

const toLanguage = (tag: string): Language => (/^zh\b/i.test(tag) ? "zh-Hans" : "en");
const toTheme = (name: string | null | undefined): Theme => THEMES.find((theme) => theme === name) ?? "system";
