/** Creates an element. Strings become text nodes, never markup. */
export function create<Tag extends keyof HTMLElementTagNameMap>(
  tag: Tag,
  attributes: Record<string, string>,
  ...children: (Node | string)[]
): HTMLElementTagNameMap[Tag] {
  const element = document.createElement(tag);
  setAttributes(element, attributes);
  element.append(...children);
  return element;
}

export function setAttributes(element: Element, attributes: Record<string, string | number | boolean>): void {
  for (const [name, value] of Object.entries(attributes)) {
    element.setAttribute(name, String(value));
  }
}

export function button(className: string, label: Node | string, onClick: () => void): HTMLButtonElement {
  const element = create("button", { type: "button", class: `loupe-button ${className}` }, label);
  element.addEventListener("click", onClick);
  return element;
}

/** Offers a file as a download. */
export function saveFile(name: string, content: BlobPart, type: string): void {
  const href = URL.createObjectURL(new Blob([content], { type }));
  create("a", { href, download: name }).click();
  setTimeout(() => URL.revokeObjectURL(href), 60_000);
}

/** The position at which a box of `size` is closest to `wanted`, within `space`. */
const fit = (wanted: number, size: number, space: number, margin = 6): number =>
  Math.max(margin, Math.min(wanted, space - size - margin));

/**
 * Shows a popover below its anchor, or above it if there is no room. With `prefersSide`, it first tries the right and
 * the left, within the width of `area`. It is in the top layer, so nothing clips it.
 */
export function showBeside(popover: HTMLElement, anchor: Element, prefersSide = false, area?: Element): void {
  popover.showPopover();
  const [box, { width, height }] = [anchor.getBoundingClientRect(), popover.getBoundingClientRect()];
  const space = document.documentElement.clientWidth;
  const right = Math.min(space, area?.getBoundingClientRect().right ?? space);
  const side = [box.right + 12, box.left - width - 12].find((x) => prefersSide && x === fit(x, width, right));
  const stacked = box.bottom + height + 16 < innerHeight ? box.bottom + 8 : box.top - height - 8;
  const [left, top] = side ? [side, box.top] : [fit(box.left, width, right > width ? right : space), stacked];
  popover.style.inset = `${fit(top, height, innerHeight) + scrollY}px auto auto ${left + scrollX}px`;
}
