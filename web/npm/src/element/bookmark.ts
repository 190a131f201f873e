// Keeps a figure on its step when a development server applies an edit to the page.
import type { FrameFile } from "../lesson/frame-file.js";
import type { Position } from "../lesson/player.js";

interface Mark {
  /** The page's path, the element's index in the page and `step`, and the figure's title. */
  key: string;
  frames: string | null;
  position: Position;
}

/** The marks of the elements that the current task has removed. */
let removed: Mark[] = [];

/**
 * The step of an element with a `frames` attribute. An edit either changes that attribute, or replaces the element
 * within one task.
 */
export class Bookmark {
  readonly #host: HTMLElement;
  #key = "";
  #mark: Mark | undefined;
  #replaced: Mark[] = [];

  constructor(host: HTMLElement) {
    this.#host = host;
  }

  save(position: Position): void {
    this.#mark = { key: this.#key, frames: this.#host.getAttribute("frames"), position };
  }

  connect(): void {
    this.#replaced = removed;
    endTaskLater();
  }

  disconnect(): void {
    if (this.#mark) removed.push(this.#mark);
    endTaskLater();
  }

  /** The step that was shown before the edit, if `file` is the result of one. */
  find(file: FrameFile): Position | undefined {
    const frames = this.#host.getAttribute("frames");
    const index = [...document.querySelectorAll<Element>("kube-loupe")].indexOf(this.#host);
    const key = [location.pathname, index, this.#host.getAttribute("step"), file.title].join();
    // Outside Vite's development server, a page replaces a figure with an equal one in order to restart it.
    const isDevelopment = !!(import.meta as { hot?: unknown }).hot;
    const marks = this.#mark ? [this.#mark] : this.#replaced;
    const mark = marks.find((one) => one.key === key && (one.frames !== frames || isDevelopment));
    [this.#key, this.#replaced] = [key, []];
    return frames === null ? undefined : mark?.position;
  }
}

function endTaskLater(): void {
  setTimeout(() => {
    removed = [];
  });
}
