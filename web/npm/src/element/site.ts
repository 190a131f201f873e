import { create } from "../dom.js";

/**
 * Observes the theme and language of the surrounding page.
 *
 * Each site generator marks its dark theme differently, but all of them make the text light. The probe inherits the
 * text colour, and its CSS transition reports every change.
 */
export class Site {
  readonly probe = create("span", { class: "loupe-probe" });

  get theme(): "light" | "dark" {
    // The style sheet sets this property to the text colour as `color(srgb R G B)`.
    const channels = getComputedStyle(this.probe).outlineColor.match(/-?[\d.]+(e-\d+)?/g) ?? [];
    const [red = 0, green = 0, blue = 0] = channels.map(Number);
    return 0.2126 * red + 0.7152 * green + 0.0722 * blue > 0.5 ? "dark" : "light";
  }

  /** Calls `onChange` whenever the theme or language may have changed, until the signal is aborted. */
  observe(onChange: () => void, signal: AbortSignal): void {
    this.probe.addEventListener("transitionend", onChange, { signal });
    matchMedia("(prefers-color-scheme: dark)").addEventListener("change", onChange, { signal });
    // Transitions do not run in hidden content, such as a closed tab.
    const revealed = new ResizeObserver(onChange);
    revealed.observe(this.probe);
    const translated = new MutationObserver(onChange);
    translated.observe(document.documentElement, { attributeFilter: ["lang"], subtree: true });
    signal.addEventListener("abort", () => {
      revealed.disconnect();
      translated.disconnect();
    });
  }
}
