// The app's shell in an element. Only `player.ts` imports this, so that it loads with the engine and not with figures.
import { loadMessages, type Player } from "../../dist/wasm/player.js";
import { AppShell } from "../shell/app-shell.js";
import { applyTheme } from "../shell/appearance.js";
import { Problem } from "../shell/problem.js";

export interface ShellUser {
  call(action: (player: Player) => unknown): void;
  onError(message: string): void;
}

/** One shell serves the elements that use its frame, one after another. */
export class EmbeddedShell extends AppShell {
  readonly problem: Problem;
  readonly #frame: HTMLElement;
  #user: ShellUser | undefined;

  constructor(frame: HTMLElement) {
    const problem = new Problem(frame);
    const request: ShellUser["call"] = (action) => this.#user?.call(action);
    const onLanguage = (lang: string) => request((player) => player.setLanguage(lang));
    super({ root: frame, target: frame, problem, request, loadMessages, onLanguage });
    problem.onShow = (message) => this.#user?.onError(message);
    this.problem = problem;
    this.#frame = frame;
    this.element.dataset.screen = "workbench";
    frame.append(this.element);
  }

  /** An unknown value of `controls` shows all of them. */
  attach(user: ShellUser, { lang, theme, controls }: Record<"lang" | "theme" | "controls", string>): void {
    this.#user = user;
    this.element.dataset.controls = ["prompt", "steps", "none"].includes(controls) ? controls : "full";
    this.element.toggleAttribute("data-read-only", controls === "steps" || controls === "none");
    this.setTheme(theme);
    this.showLanguage(lang);
    // The attribute can have changed while another language's messages were loading.
    void this.setLanguage(lang);
  }

  detach(): void {
    this.#user = undefined;
    this.problem.dismiss();
    this.handleEvent("source", null);
  }

  setTheme(theme: string): void {
    applyTheme(this.#frame, theme);
  }
}
