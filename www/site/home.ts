import { create } from "../../web/npm/src/dom.js";
import { LessonPlayer } from "../../web/npm/src/lesson/player.js";
import { siteParts } from "./bar-search.js";
import { HOME_FIGURES } from "./compile.js";
import { homeMarkup } from "./home-markup.js";
import { loadBuiltIn } from "./library.js";
import { withProgress } from "./notices.js";
import { playerHost } from "./player-host.js";
import { language } from "./preferences.js";
import type { Screen } from "./screen.js";
import type { Workbench } from "./workbench.js";

export const HOME_NARROW = matchMedia("(width < 720px)");

const taskAt = (target: EventTarget | null) => (target as Element).closest<HTMLElement>("[data-task]")?.dataset.task;

/** Makes the home page's figures and buttons work. */
export class Home implements Screen {
  readonly name = "home";
  readonly element = create("main", { class: "home" });
  #players: LessonPlayer[] = [];
  #visibility: IntersectionObserver | undefined;
  /** The language and layout of the latest update. */
  #version = "";

  constructor(workbench: Workbench) {
    this.element.addEventListener("click", ({ target }) => {
      const task = taskAt(target);
      if (task === "files") workbench.chooseManifests();
      else if (task) workbench.request((player) => (task === "draw" ? player.resumeDrawing() : player.showOpenSheet()));
    });
    // The shell opens whatever is dropped on the page, so the card only has to choose its lens.
    this.element.addEventListener("drop", ({ target, dataTransfer }) => {
      if (taskAt(target) !== "files" || !dataTransfer?.types.includes("Files")) return;
      workbench.request((player) => player.setLens("nodes"));
    });
  }

  async update(): Promise<void> {
    const [lang, layout] = [language(), HOME_NARROW.matches ? "narrow" : "wide"] as const;
    const version = `${lang} ${layout}`;
    if (version === this.#version) return;
    this.#version = version;
    this.#visibility?.disconnect();
    for (const player of this.#players.splice(0)) player.close();
    this.element.innerHTML = homeMarkup(lang, siteParts).markup;
    const show = async (id: string, box: Element) => {
      const file = await withProgress(box, (onProgress) => loadBuiltIn(id, lang, layout, onProgress));
      if (!this.element.contains(box)) return;
      // The headline gives the outcomes up to the default away.
      const slider = file.lesson?.scenes[0]?.slider;
      const tried = slider?.values.slice(0, slider.default).map(({ name }) => name) ?? [];
      const [{ host, content }, player] = [
        playerHost(`site-${box.className}`),
        new LessonPlayer({ file, layout: "embedded", lang, tried, emit: () => {} }),
      ];
      this.#players.push(player);
      box.replaceChildren(host);
      player.mount(content);
    };
    const [slider, example] = this.element.querySelectorAll(".home-demo, .home-figure");
    if (slider === undefined || example === undefined) return;
    this.#visibility = new IntersectionObserver(
      (entries, observer) => {
        if (!entries.some(({ isIntersecting }) => isIntersecting)) return;
        observer.disconnect();
        void show(HOME_FIGURES.example, example);
      },
      { root: this.element, rootMargin: "300px" },
    );
    this.#visibility.observe(example);
    await show(HOME_FIGURES.slider, slider);
  }
}
