import * as messages from "../../dist/locales/messages.js";
import { create } from "../dom.js";
import { button, logo, menuItem, moreMenu } from "./controls.js";
import { type Language, language, THEMES, type Theme, theme } from "./preferences.js";
import { HOME, LEARN } from "./routes.js";

export interface TopBarOptions {
  screen: "home" | "lessons" | "lesson";
  /** The route of the lens that the workbench last showed. */
  workbench: string;
  presenting: boolean;
  onPresent(presenting: boolean): void;
  onHelp(): void;
  onLanguage(language: Language): void;
  onTheme(theme: Theme): void;
}

const THEME_LABELS = {
  system: messages.site_theme_system,
  light: messages.site_theme_light,
  dark: messages.site_theme_dark,
};

/** The top bar of the home page and the lessons. The workbench's is in `www/src/app/top_bar.rs`. */
export function topBar(options: TopBarOptions): HTMLElement {
  const lang = language();
  const start = create(
    "div",
    { class: "top-start" },
    create("p", { class: "brand" }, create("a", { href: HOME }, logo(), "kubeloupe")),
    ...(options.screen === "home" ? [] : [create("a", { href: LEARN }, messages.site_learn(lang))]),
    create("a", { href: options.workbench }, messages.site_workbench(lang)),
  );
  const items = () => [
    ...(options.screen === "lesson"
      ? [menuItem(messages.site_present(lang), () => options.onPresent(true), { key: "P" })]
      : []),
    menuItem(messages.site_help(lang), options.onHelp),
    menuItem(messages.site_other_language(lang), () => options.onLanguage(lang === "en" ? "zh-Hans" : "en")),
    create("hr", {}),
    create("p", { class: "menu-heading" }, messages.site_theme(lang)),
    ...THEMES.map((one) => menuItem(THEME_LABELS[one](lang), () => options.onTheme(one), { checked: one === theme() })),
  ];
  const end = options.presenting
    ? button({ class: "ghost" }, () => options.onPresent(false), messages.site_present_stop(lang))
    : moreMenu(messages.site_more_options(lang), items);
  return create("header", { class: "top" }, start, create("div", { class: "top-end" }, end));
}
