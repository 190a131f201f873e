// Turns validated display lists into SVG. Element and attribute names come from this file, never from the data.
import type { Group, Ink, Shape, Sheet } from "../figure-types.js";
import { setAttributes } from "./dom.js";

const MOTION = { duration: 350, easing: "ease-in-out" };

function svg(tag: "svg" | "g" | "rect" | "path" | "text", attributes: Record<string, string | number>): SVGElement {
  const element = document.createElementNS("http://www.w3.org/2000/svg", tag);
  setAttributes(element, attributes);
  return element;
}

const colour = (ink: Ink | undefined) => (ink ? `var(--${ink})` : "none");
const translation = ({ x, y }: Group) => `translate(${x}px, ${y}px)`;

function outline(shape: Shape): SVGElement {
  if (shape.type === "path") return svg("path", { d: shape.d });
  const { x, y } = shape;
  if (shape.type === "rect") return svg("rect", { x, y, width: shape.width, height: shape.height, rx: shape.radius });
  const text = svg("text", { x, y, "font-size": shape.size, "text-anchor": shape.anchor ?? "start" });
  text.classList.add(...(["bold", "mono", "struck"] as const).filter((style) => shape[style]));
  text.textContent = shape.text;
  return text;
}

function painted(shape: Shape): SVGElement {
  const element = outline(shape);
  element.style.fill = colour(shape.fill);
  element.style.opacity = String(shape.opacity ?? "");
  if (shape.type !== "text" && shape.stroke) {
    element.style.stroke = colour(shape.stroke.ink);
    setAttributes(element, { "stroke-width": shape.stroke.width, "stroke-dasharray": shape.stroke.dash ?? "none" });
  }
  return element;
}

/** Shows one frame at a time. A group moves from where the group with its key was in the previous frame. */
export class Picture {
  readonly element = svg("svg", { class: "picture", part: "picture" });
  #sheet: Sheet | undefined;
  #previous = new Map<string, Group>();

  show(sheet: Sheet, frame: number): void {
    const { width, height } = sheet;
    const groups = (sheet.frames[frame] ?? []).flatMap((index) => sheet.groups[index] ?? []);
    const animates = sheet === this.#sheet && !matchMedia("(prefers-reduced-motion: reduce)").matches;
    setAttributes(this.element, { width, height, viewBox: `0 0 ${width} ${height}` });
    this.element.replaceChildren();
    for (const group of groups) {
      const element = svg("g", group.label ? { role: "img", "aria-label": group.label } : {});
      element.style.transform = translation(group);
      element.append(...group.shapes.map(painted));
      this.element.append(element);
      const before = this.#previous.get(group.key);
      if (animates && before === undefined) {
        element.animate({ opacity: [0, 1] }, MOTION);
      } else if (animates && before && translation(before) !== translation(group)) {
        element.animate({ transform: [translation(before), translation(group)] }, MOTION);
      }
    }
    this.#sheet = sheet;
    this.#previous = new Map(groups.map((group) => [group.key, group]));
  }
}
