import tokens from "../../../../figures/style/tokens.css";
import { RESERVE_CSS } from "../../dist/generated/element.js";
import { create } from "../dom.js";
import type { Wording } from "../lesson/strings.js";
import lessonCss from "../lesson/styles.js";
import css from "./element.css";
import { Site } from "./site.js";

let sharedSheet: CSSStyleSheet | undefined;

/** An element's shadow tree: its content or else its fallback, and a progress indicator or an error message. */
export class Shell {
  readonly site = new Site();
  readonly content = create("div", {});
  readonly #status = create("div", { part: "status" });
  readonly #root: ShadowRoot;

  constructor(host: HTMLElement) {
    this.#root = host.shadowRoot ?? host.attachShadow({ mode: "open" });
    this.#root.replaceChildren(this.site.probe, this.content, create("slot", {}));
    // Some sites, such as mdBook, turn the page on arrow keys and cannot see that an input in here has the focus.
    this.content.addEventListener("keydown", (event) => {
      if (event.defaultPrevented || (event.target as Element).matches("input, textarea, select")) {
        event.stopPropagation();
      }
    });
    this.clear();
  }

  /** Shows only the fallback. */
  clear(): void {
    this.adopt();
    this.content.className = "loupe-content";
    this.content.replaceChildren();
    this.#status.remove();
  }

  /** Sets further style sheets. Constructed sheets need no exception in a Content Security Policy. */
  adopt(...sheets: CSSStyleSheet[]): void {
    if (sharedSheet === undefined) {
      sharedSheet = new CSSStyleSheet();
      sharedSheet.replaceSync(tokens + RESERVE_CSS + lessonCss + css);
    }
    this.#root.adoptedStyleSheets = [...sheets, sharedSheet];
  }

  setTheme(theme: string): void {
    this.content.dataset.theme = theme;
    this.#status.dataset.theme = theme || this.site.theme;
  }

  /** Shows the content instead of the fallback. */
  reveal(): void {
    this.content.classList.add("ready");
    this.#status.remove();
  }

  /** Shows a progress indicator, and returns a function that sets it to a fraction. */
  showProgress(wording: Wording): (fraction: number) => void {
    const progress = create("progress", wording.label("loading"));
    this.#showStatus("loading", create("p", { role: "status" }, wording.span("loading")), progress);
    return (fraction) => {
      progress.value = fraction;
    };
  }

  showError(message: string, retry?: Node): void {
    this.#showStatus("failed", create("p", { role: "alert" }, message), ...(retry ? [retry] : []));
  }

  focus(selector: string): void {
    this.content.querySelector<HTMLElement>(selector)?.focus({ preventScroll: true });
  }

  #showStatus(state: string, ...children: Node[]): void {
    this.#status.className = `loupe-status ${state}`;
    this.#status.replaceChildren(...children);
    this.#root.append(this.#status);
  }
}
