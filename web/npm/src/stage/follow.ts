// Decides what a stage that scrolls shows of a step. Nothing here touches the DOM.
import type { Drawing, Group } from "../figure-types.js";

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

/** The top and bottom of each rectangle and text. */
function verticalEdges({ y, shapes }: Group): number[] {
  return shapes.flatMap((shape) => {
    if (shape.type === "rect") return [y + shape.y, y + shape.y + shape.height];
    return shape.type === "text" ? [y + shape.y - shape.size, y + shape.y] : [];
  });
}
