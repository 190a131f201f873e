// Decides what a stage that scrolls shows of a step. Nothing here touches the DOM.
import type { Drawing, Group } from "../figure-types.js";
import type { Sprite } from "./blend.js";

/** The space that stays visible above and below a group. */
const MARGIN = 10;

/**
 * The keys of the groups that `patterns` name, in their order. A pattern is a key, or a prefix and `*` for the groups
 * that have appeared or changed since `before`.
 */
export function matchingKeys(patterns: string[], before: Drawing | undefined, after: Drawing): string[] {
  const earlier = new Map((before ?? after).groups.map((group) => [group.key, group]));
  const hasChanged = ({ key, shapes }: Group) => JSON.stringify(shapes) !== JSON.stringify(earlier.get(key)?.shapes);
  return patterns.flatMap((pattern) => {
    if (!pattern.endsWith("*")) return pattern;
    const groups = after.groups.filter((group) => group.key.startsWith(pattern.slice(0, -1)) && hasChanged(group));
    return groups.map(({ key }) => key);
  });
}

/** Moves a view of this `height` from `top`, so that it shows the groups. Earlier ones take precedence. */
export function topShowing(keys: string[], drawing: Drawing, top: number, height: number): number {
  const groups = new Map(drawing.groups.map((group) => [group.key, group]));
  return keys.reduceRight((current, key) => {
    const group = groups.get(key);
    const edges = group ? verticalEdges(group) : [];
    if (edges.length === 0) return current;
    const lowest = Math.max(...edges) + MARGIN - height;
    return Math.max(0, Math.min(Math.max(current, lowest), Math.min(...edges) - MARGIN));
  }, top);
}

/** The garbage collector's panel, which stays in view while the objects scroll. */
export interface StickyPanel {
  x: number;
  y: number;
  height: number;
  /** The part of the view's height that it covers. It is 0 for a panel beside the objects. */
  covered: number;
}

/** Returns nothing for an idle collector, or for one that would leave too little of a view of this `height`. */
export function stickyPanel({ groups, width }: Drawing, height: number): StickyPanel | undefined {
  const group = groups.find(({ key, control }) => key === "collector" && !control);
  const rect = group?.shapes.find(({ type }) => type === "rect");
  if (!group || rect?.type !== "rect") return undefined;
  const covered = rect.width > 0.6 * width ? rect.height + MARGIN : 0;
  return covered > 0.6 * height
    ? undefined
    : { x: group.x + rect.x, y: group.y + rect.y, height: rect.height, covered };
}

/** Moves the panel and all that lies on it into the view, in front of the objects. */
export function withPanelInView(sprites: Sprite[], panel: StickyPanel, top: number, height: number): Sprite[] {
  const untilBottom = top + height - MARGIN / 2 - panel.y - panel.height;
  const offset = Math.round(panel.covered > 0 ? Math.min(0, untilBottom) : Math.max(0, Math.min(top, untilBottom)));
  const isOnPanel = ({ x, y }: Sprite) => x >= panel.x - 1 && y >= panel.y - 1 && y <= panel.y + panel.height;
  const moved = sprites.filter(isOnPanel).map((sprite) => ({ ...sprite, y: sprite.y + offset }));
  return offset === 0 ? sprites : [...sprites.filter((sprite) => !isOnPanel(sprite)), ...moved];
}

/** The top and bottom of each rectangle and text. */
function verticalEdges({ y, shapes }: Group): number[] {
  return shapes.flatMap((shape) => {
    if (shape.type === "rect") return [y + shape.y, y + shape.y + shape.height];
    return shape.type === "text" ? [y + shape.y - shape.size, y + shape.y] : [];
  });
}
