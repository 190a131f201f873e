// Shows either the workbench, or the home page, the lesson list or a lesson, as the address says.
import * as messages from "../../dist/locales/messages.js";
import { create } from "../dom.js";
import { logo } from "./controls.js";
import { isInTextField } from "./drops.js";
import { prepare } from "./module.js";
import { dismissProblem, report, withProgress } from "./notices.js";
import { language, setLanguage, setTheme } from "./preferences.js";
import { placeholder, Router } from "./router.js";
import { currentRoute, HOME, isSiteRoute, LEARN } from "./routes.js";
import type { Screen } from "./screen.js";
import { topBar } from "./top-bar.js";
import { type OpenedFile, Workbench } from "./workbench.js";

/** Presentation remotes send the page keys. */
const REMOTE_KEYS: Record<string, string> = { PageDown: "ArrowRight", PageUp: "ArrowLeft" };

export class Site {
  readonly workbench = new Workbench({
    onLessons: (files) => this.#openLessons(files).catch(report),
    onShown: () => this.#showWorkbench(),
  });
  readonly #router = new Router(this.workbench);
  readonly #frame = create("div", { class: "app" });
  /** Covers the page while the workbench loads. */
  #splash: HTMLElement | undefined;
  /** `undefined` while the address belongs to the workbench. */
  #screen: Screen | undefined;
  #lens = "#/deletion";
  #isPresenting = false;

  constructor() {
    document.body.append(this.workbench.element);
  }

  /** Shows the screen of the current address. */
  async navigate(): Promise<void> {
    dismissProblem();
    const route = currentRoute();
    if (!isSiteRoute(route)) return this.#showWorkbench();
    let screen = this.#router.screenAtHand(route);
    if (screen === undefined) {
      const waiting = placeholder();
      this.#show(waiting);
      try {
        screen = await this.#router.findLesson(route, waiting.element);
      } catch (error) {
        if (this.#screen !== waiting) return;
        report(error);
        screen = this.#router.screenAtHand(LEARN);
      }
      if (this.#screen !== waiting || screen === undefined) return;
    }
    this.#show(screen);
    await screen.update();
    if (document.activeElement === document.body) screen.focus?.();
    // The download starts once the screen is painted. A failure is shown only where the user waits for the module.
    requestAnimationFrame(() => setTimeout(() => prepare(language()).catch(() => {})));
  }

  /** Shows the screen again, after the language or the window's width has changed. */
  update(): void {
    void this.#screen?.update();
  }

  handleKey(event: KeyboardEvent): void {
    if (event.defaultPrevented || event.ctrlKey || event.metaKey || event.altKey) return;
    if (event.key === "Escape" && dismissProblem()) {
      event.preventDefault();
      return;
    }
    const [screen, arrow] = [this.#screen, this.#isPresenting ? REMOTE_KEYS[event.key] : undefined];
    if (screen === undefined || (arrow === undefined && event.key !== "Escape" && isInTextField(event))) return;
    const key = event.key.toLowerCase();
    if (arrow !== undefined) {
      dispatchEvent(new KeyboardEvent("keydown", { key: arrow }));
    } else if (key === "o") {
      this.workbench.request((page) => page.showOpenSheet());
    } else if (this.#isPresenting ? key === "p" || key === "escape" : key === "p" && screen.name === "lesson") {
      this.#present(!this.#isPresenting);
    } else if (!screen.handleKey?.(event)) {
      return;
    }
    event.preventDefault();
  }

  #show(screen: Screen): void {
    if (this.#screen === undefined && this.workbench.handle) {
      this.#lens = this.workbench.shownLens ?? this.#lens;
      this.#isPresenting = this.workbench.isPresenting;
    }
    this.#splash?.remove();
    this.#splash = undefined;
    this.#screen = screen;
    this.#frame.dataset.screen = screen.name;
    this.#frame.replaceChildren(this.#topBar(screen), screen.element);
    if (!this.#frame.isConnected) this.workbench.element.before(this.#frame);
  }

  async #showWorkbench(): Promise<void> {
    const wasCovered = this.#screen !== undefined;
    this.#screen = undefined;
    this.#frame.remove();
    if (this.#splash !== undefined) return;
    let page = this.workbench.handle;
    if (page === undefined) {
      const splash = create("main", { class: "waiting-room" }, create("h1", {}, logo(), "kubeloupe"));
      this.#splash = splash;
      this.workbench.element.before(splash);
      const home = create("a", { href: HOME }, messages.site_go_home(language()));
      page = await withProgress(splash, (onProgress) => this.workbench.start(onProgress), home);
      splash.remove();
      if (this.#splash !== splash) return;
      this.#splash = undefined;
    }
    if (wasCovered) page.setPresenting(this.#isPresenting);
  }

  async #openLessons(files: OpenedFile[]): Promise<void> {
    const route = await this.#router.open(files);
    if (route === currentRoute()) return this.navigate();
    location.hash = route;
  }

  #present(isPresenting: boolean): void {
    this.#isPresenting = isPresenting;
    this.#replaceTopBar();
  }

  /** Keeps the focus in the bar, whose last button is the one that was used. */
  #replaceTopBar(): void {
    const old = this.#frame.firstElementChild;
    if (old === null || this.#screen === undefined) return;
    const [bar, hadFocus] = [this.#topBar(this.#screen), old.contains(document.activeElement)];
    old.replaceWith(bar);
    if (hadFocus) bar.querySelector("button")?.focus();
  }

  #topBar(screen: Screen): HTMLElement {
    this.#frame.toggleAttribute("data-presenting", this.#isPresenting);
    screen.present?.(this.#isPresenting);
    return topBar({
      screen: screen.name,
      workbench: this.#lens,
      presenting: this.#isPresenting,
      onPresent: (isPresenting) => this.#present(isPresenting),
      onHelp: () => this.workbench.request((page) => page.showHelpSheet()),
      onLanguage: (lang) => {
        setLanguage(lang);
        this.workbench.whenRunning((page) => prepare(lang).then(() => page.setLanguage(lang), report));
        this.#replaceTopBar();
        this.update();
      },
      onTheme: (chosen) => {
        setTheme(chosen);
        this.workbench.whenRunning((page) => page.setTheme(chosen));
      },
    });
  }
}
