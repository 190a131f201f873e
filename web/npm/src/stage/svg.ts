// Turns display lists into SVG. Element and attribute names come from this file, never from the data.
import type { Dial, Group, Ink, Shape } from "../figure-types.js";

type Attributes = Record<string, string | number | undefined>;

export interface Markup {
  tag: "rect" | "path" | "text" | "circle";
  attributes: Attributes;
  fill?: Ink;
  stroke?: Ink;
  /** Whether the inks are those of a dark panel. */
  dark?: boolean | undefined;
  text?: string;
}

export function createSvg(tag: "svg" | "g" | Markup["tag"], attributes: Attributes = {}): SVGElement {
  const element = document.createElementNS("http://www.w3.org/2000/svg", tag);
  update(element, attributes);
  return element;
}

/** Writes the attributes that have changed, and removes those that are `undefined`. `known` are its present ones. */
export function update(element: Element, attributes: Attributes, known?: Attributes): void {
  for (const name in attributes) {
    const value = attributes[name];
    if (known && known[name] === value) continue;
    if (value === undefined) element.removeAttribute(name);
    else if (element.getAttribute(name) !== String(value)) element.setAttribute(name, String(value));
  }
}

function shapeMarkup(shape: Shape): Markup {
  const { type: tag, fill, opacity } = shape;
  if (shape.type === "text") {
    const styles = (["bold", "mono", "struck"] as const).filter((style) => shape[style]);
    const font = { "font-size": shape.size, "text-anchor": shape.anchor, class: styles.join(" ") || undefined };
    return { tag, fill, text: shape.text, attributes: { x: shape.x, y: shape.y, opacity, ...font } };
  }
  const outline =
    shape.type === "path"
      ? { d: shape.d }
      : { x: shape.x, y: shape.y, width: shape.width, height: shape.height, rx: shape.radius };
  const { ink, width, dash } = shape.stroke ?? {};
  const cap = tag === "path" && ink && !dash ? "round" : undefined;
  const line = { "stroke-width": width, "stroke-dasharray": dash, "stroke-linecap": cap };
  return { tag, fill, stroke: ink, attributes: { ...outline, opacity, ...line } };
}

function dialMarkup({ x, y, radius, fraction, stroke }: Dial): Markup {
  const arc = { "stroke-width": stroke.width, "stroke-dasharray": `${2 * Math.PI * radius * fraction} 9999` };
  const attributes = { cx: x, cy: y, r: radius, transform: `rotate(-90 ${x} ${y})`, ...arc };
  return { tag: "circle", stroke: stroke.ink, attributes };
}

export function groupMarkup({ shapes, dials = [], dark }: Group): Markup[] {
  const markup = [...shapes.map(shapeMarkup), ...dials.map(dialMarkup)];
  return dark ? markup.map((one) => ({ ...one, dark })) : markup;
}

/** With forced colours, a dark panel has no palette of its own. */
const colour = (ink: Ink | undefined, dark = false) =>
  ink ? (dark ? `var(--actor-${ink}, var(--${ink}))` : `var(--${ink})`) : "none";

/** What each element shows. Comparing with this saves reading its attributes in every frame. */
const drawn = new WeakMap<Element, Markup>();

/** Makes the children of `parent` show the shapes and dials of `group`. Existing elements are reused. */
export function drawGroup(parent: SVGElement, group: Group): void {
  const children = groupMarkup(group);
  children.forEach((markup, index) => {
    const { tag, attributes, fill, stroke, dark, text } = markup;
    let element = parent.children[index] as SVGElement | undefined;
    if (element?.tagName !== tag) {
      const created = createSvg(tag);
      if (element) element.replaceWith(created);
      // Without a space, the words of two lines run together in the group's text content.
      else parent.append(created, " ");
      element = created;
    }
    const old = drawn.get(element);
    drawn.set(element, markup);
    update(element, attributes, old?.attributes);
    if (!old || old.fill !== fill || old.stroke !== stroke || old.dark !== dark) {
      element.style.fill = colour(fill, dark);
      element.style.stroke = colour(stroke, dark);
    }
    if (text !== undefined && text !== old?.text) element.textContent = text;
  });
  while (parent.children.length > children.length) parent.lastChild?.remove();
}
