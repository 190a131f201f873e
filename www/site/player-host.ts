import { create } from "../../web/npm/src/dom.js";
import playerStyles from "../../web/npm/src/lesson/styles.js";
import siteStyles from "./player.css";

/** The Content Security Policy refuses a `style` element, but not a constructed sheet. */
export const PLAYER_SHEET = new CSSStyleSheet();
PLAYER_SHEET.replaceSync(playerStyles + siteStyles);

/** A place for the player, in a shadow tree, because the workbench's style sheets use some of its class names. */
export function playerHost(className: string, styles = ""): { host: HTMLElement; content: HTMLElement } {
  const [host, content] = [create("div", { class: "player-host" }), create("div", { class: className })];
  const shadow = host.attachShadow({ mode: "open" });
  const sheet = new CSSStyleSheet();
  sheet.replaceSync(styles);
  shadow.adoptedStyleSheets = [PLAYER_SHEET, sheet];
  shadow.append(content);
  return { host, content };
}
