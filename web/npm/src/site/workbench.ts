// Starts the workbench when it is first needed, and keeps what the user asks of it until then.
import * as messages from "../../dist/locales/messages.js";
import { create } from "../dom.js";
import { button } from "./controls.js";
import { type Module, type OnProgress, prepare } from "./module.js";
import { withProgress } from "./notices.js";
import { language } from "./preferences.js";

type Handle = InstanceType<Module["Page"]>;
type Request = (page: Handle) => void;

/** One of the files that the user opened together with a lesson or a course list. */
export interface OpenedFile {
  name: string;
  text: string;
  isLesson: boolean;
}

export interface WorkbenchListener {
  onLessons(files: OpenedFile[]): void;
  /** The workbench takes over the page, for example to show a dropped file. */
  onShown(): void;
}

export class Workbench {
  /** While another screen is shown, it has only the workbench's sheets and errors. */
  readonly element = create("div", { class: "workbench" });
  readonly #listener: WorkbenchListener;
  #starting: Promise<Handle> | undefined;
  #handle: Handle | undefined;
  readonly #requests: Request[] = [];
  /** Requests that neither start the workbench nor can be cancelled. */
  readonly #deferred: Request[] = [];
  #notice: HTMLElement | undefined;

  constructor(listener: WorkbenchListener) {
    this.#listener = listener;
  }

  /** `undefined` until the workbench runs. */
  get handle(): Handle | undefined {
    return this.#handle;
  }

  /** The route of the lens that is shown. */
  get shownLens(): string | undefined {
    return this.element.querySelector<HTMLAnchorElement>(".lenses [aria-current]")?.hash;
  }

  get isPresenting(): boolean {
    return this.element.querySelector("[data-presenting]") !== null;
  }

  async start(onProgress?: OnProgress): Promise<Handle> {
    const module = await prepare(language(), onProgress);
    this.#starting ??= new Promise((resolve) => {
      // The module cannot be called while it renders.
      const onEvent = (type: string, detail: unknown) =>
        queueMicrotask(() => {
          if (type === "lessons") return this.#listener.onLessons(detail as OpenedFile[]);
          if (type === "shown") return this.#listener.onShown();
          this.#handle = page;
          resolve(page);
          for (const request of this.#deferred.splice(0)) request(page);
          this.#runRequests();
        });
      const page = new module.Page(this.element, onEvent);
    });
    return this.#starting;
  }

  /** Runs a request, after the earlier ones. Until the workbench runs, a notice shows progress and offers Cancel. */
  request(request: Request): void {
    this.#requests.push(request);
    if (this.#handle !== undefined) {
      this.#runRequests();
    } else if (this.#notice === undefined) {
      const cancel = button({ class: "ghost" }, () => this.#takeRequests(), messages.site_cancel(language()));
      this.#notice = create("div", { class: "waiting-place" });
      document.body.append(this.#notice);
      void withProgress(this.#notice, (onProgress) => this.start(onProgress), cancel);
    }
  }

  /** Runs a request now, or whenever the workbench starts. */
  whenRunning(request: Request): void {
    if (this.#handle === undefined) this.#deferred.push(request);
    else request(this.#handle);
  }

  #runRequests(): void {
    for (const request of this.#takeRequests()) request(this.#handle as Handle);
  }

  #takeRequests(): Request[] {
    this.#notice?.remove();
    this.#notice = undefined;
    return this.#requests.splice(0);
  }
}
