import { create } from "../../../web/npm/src/dom.js";
import { blendTo, sheetOf, tellingStep } from "../../../web/npm/src/lesson/script.js";
import { Picture } from "../../../web/npm/src/stage/picture.js";
import type { Module } from "../module.js";
import { GALLERY } from "../routes.js";

const STAGES = JSON.stringify({ wide: { width: 380 } });

/** A card for each figure of the gallery. Each picture takes a simulation, so only those in view are drawn. */
export class GalleryIndex {
  readonly element = create("ul", { class: "gallery-index" });
  readonly #visibility: IntersectionObserver;
  #timer: number | undefined;

  constructor(module: Module, figures: { name: string; title: string; text: string }[], lang: string) {
    const [sources, waiting] = [new Map<Element, string>(), new Set<Element>()];
    const drawNext = () => {
      const [place] = waiting;
      if (!place) return;
      waiting.delete(place);
      this.#visibility.unobserve(place);
      drawThumbnail(place, module, sources.get(place) ?? "", lang);
      this.#timer = window.setTimeout(drawNext, 20);
    };
    this.#visibility = new IntersectionObserver((entries) => {
      for (const { target, isIntersecting } of entries) waiting[isIntersecting ? "add" : "delete"](target);
      clearTimeout(this.#timer);
      this.#timer = window.setTimeout(drawNext);
    });
    for (const { name, title, text } of figures) {
      const place = create("span", { "aria-hidden": "true" });
      sources.set(place, text);
      this.#visibility.observe(place);
      this.element.append(create("li", {}, create("a", { href: `${GALLERY}/${name}` }, place, title)));
    }
  }

  close(): void {
    this.#visibility.disconnect();
    clearTimeout(this.#timer);
  }
}

/** Leaves out the legend, the clock and the margins, so that the objects fill the card. */
function drawThumbnail(place: Element, module: Module, text: string, lang: string): void {
  const figure = new module.FigureHandle("figure.yaml", text, "", lang, () => "");
  try {
    const file = JSON.parse(figure.frames(STAGES));
    const [sheet, picture] = [sheetOf(file, "wide"), new Picture()];
    picture.play({ groups: sheet?.groups ?? [], keyframes: blendTo(sheet?.scenes[tellingStep(file)]?.[0] ?? [], 0) });
    for (const part of picture.element.querySelectorAll('[data-key^="legend"], [data-key="clock"]')) part.remove();
    place.append(picture.element);
    const { x, y, width, height } = (picture.element as SVGSVGElement).getBBox();
    picture.element.setAttribute("viewBox", `${x - 8} ${y - 8} ${width + 16} ${height + 16}`);
  } finally {
    figure.free();
  }
}
