// Finds the place for a card on a picture. Nothing here touches the DOM.

export interface Box {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

export type Side = "right" | "left" | "below" | "above" | "inside";

const GAP = 14;
const BADGE = { width: 15, height: 15 };

const overlap = (a: Box, b: Box) =>
  Math.max(0, Math.min(a.x + a.width, b.x + b.width) - Math.max(a.x, b.x)) *
  Math.max(0, Math.min(a.y + a.height, b.y + b.height) - Math.max(a.y, b.y));

/**
 * The place next to `anchor`, or inside a large one, at which a card covers the least of `obstacles`. Returns
 * `undefined` if every place within `space` would hide a part of the picture.
 */
export function place(
  { width, height }: Pick<Box, "width" | "height">,
  anchor: Box,
  obstacles: readonly Box[],
  space: Box,
): (Box & { side: Side }) | undefined {
  const [right, bottom] = [anchor.x + anchor.width, anchor.y + anchor.height];
  const columns = [anchor.x + (anchor.width - width) / 2, anchor.x, right - width];
  const rows = [anchor.y + (anchor.height - height) / 2, anchor.y, bottom - height];
  const at = (side: Side, x: number, y: number) => {
    const isBeside = side === "left" || side === "right";
    const clamped = Math.max(space.x, Math.min(x, space.x + space.width - width));
    const level = Math.max(space.y, Math.min(y, space.y + space.height - height));
    return { side, x: isBeside ? x : clamped, y: isBeside ? level : y, width, height };
  };
  // A large anchor, such as a zone, can have room on its upper edge or in a corner.
  const inside = [
    ...[0.5, 0.38].map((share) => at("inside", anchor.x + (anchor.width - width) * share, anchor.y - height / 3)),
    at("inside", right - width - GAP / 2, bottom - height - GAP / 2),
  ];
  // So can a lane of a timeline, between its labels.
  const isLane = anchor.width > 4 * width && anchor.height >= height && anchor.width > 6 * anchor.height;
  const along = Array.from({ length: isLane ? 20 : 0 }, (_, step) =>
    at("inside", right - width - (step * (anchor.width - width)) / 20, rows[0] ?? 0),
  );
  const candidates = [
    ...along,
    ...(anchor.width > 1.5 * width && anchor.height > 3 * height ? inside : []),
    ...rows.flatMap((y) => [at("right", right + GAP, y), at("left", anchor.x - GAP - width, y)]),
    ...columns.flatMap((x) => [at("above", x, anchor.y - GAP - height), at("below", x, bottom + GAP)]),
  ];
  const cost = (box: Box) => obstacles.reduce((sum, obstacle) => sum + overlap(box, obstacle), 0);
  return candidates
    .filter((box) => overlap(box, space) > width * height - 1 && cost(box) < 0.02 * width * height)
    .sort((a, b) => cost(a) - cost(b))[0];
}

/** The position for a badge on `anchor` at which it covers the least of `obstacles`. */
export function badgeCorner(anchor: Box, obstacles: readonly Box[]): Box {
  const [right, bottom] = [anchor.x + anchor.width - BADGE.width, anchor.y + anchor.height - BADGE.height];
  const at = (x: number, y: number) => ({ x, y, ...BADGE });
  // A badge must not seem to belong to a neighbour. It hangs from the middle of a small symbol, and lies inside a box.
  const isSymbol = anchor.width < 3.5 * BADGE.width;
  const corners = isSymbol
    ? [bottom + 12, anchor.y - 12].map((y) => at((anchor.x + right) / 2, y))
    : [
        at(right - 3, bottom - 3),
        at(right - 3, (anchor.y + bottom) / 2),
        at(right - 3, anchor.y + 3),
        at(right - 3, anchor.y - 9),
        at(right - 3, bottom + 9),
      ];
  // The box of a text is taller than its letters, so a slight overlap does not count.
  const cost = (box: Box) => Math.floor(obstacles.reduce((sum, one) => sum + overlap(box, one), 0) / 20);
  return corners.reduce((best, corner) => (cost(corner) < cost(best) ? corner : best));
}
