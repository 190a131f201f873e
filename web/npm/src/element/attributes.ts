/** What an element's attributes mean, with their defaults. */
export class Attributes {
  readonly #host: HTMLElement;

  constructor(host: HTMLElement) {
    this.#host = host;
  }

  get(name: string): string {
    return this.#host.getAttribute(name) ?? "";
  }

  get namesLesson(): boolean {
    return this.#host.matches("[lesson], [puzzle], [course]");
  }

  get isFigure(): boolean {
    return this.get("controls") === "figure" && !this.namesLesson;
  }

  /** Figures, lessons and puzzles take their defaults from the page. The player takes them from the browser. */
  get followsSite(): boolean {
    return this.isFigure || this.namesLesson || this.#host.hasAttribute("data-lesson");
  }

  /** A figure's player opens with the same picture and a prompt. A lesson's opens the whole view. */
  get controls(): string {
    if (this.isFigure) return "prompt";
    return this.followsSite ? "full" : this.get("controls");
  }

  get lang(): string {
    const marked = this.followsSite ? this.#host.closest("[lang]") : this.#host;
    const tag = marked?.getAttribute("lang") || navigator.language;
    return /^zh/i.test(tag) ? "zh-Hans" : tag;
  }

  /** `site` stands for the theme of the surrounding page. */
  get theme(): string {
    return this.get("theme") || (this.followsSite ? "site" : "");
  }

  get step(): number | undefined {
    return /^\d+$/.test(this.get("step")) ? Number(this.get("step")) : undefined;
  }
}
