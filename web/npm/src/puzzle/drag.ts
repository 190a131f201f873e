import { type Draft, isNested, placements } from "./edits.js";
import type { Listing } from "./listing.js";

/** A pointer that moves less than this is a click. */
const SLOP_PX = 5;
/** At the end of a block, a line changes its indentation if it is dragged this far to the side. */
const INDENT_PX = 24;

interface DragOptions {
  listing: Listing;
  /** The program before the drag, with the dragged line selected. */
  draft: Draft;
  signal: AbortSignal;
  onPreview(draft: Draft): void;
  /** Receives the original draft if the drag was cancelled. It is not called after a click. */
  onDrop(draft: Draft): void;
}

/** Follows a pointer that was pressed on a line. */
export function drag(start: PointerEvent, { listing, draft, signal, onPreview, onDrop }: DragOptions): void {
  const list = listing.element;
  const listY = (clientY: number) => clientY - list.getBoundingClientRect().top + list.scrollTop;
  const [places, tops, startY] = [placements(draft), listing.rows.map((row) => row.offsetTop), listY(start.clientY)];
  const nested = ({ program, selected }: Draft) => isNested(program[selected]);
  const ended = new AbortController();
  const options = { signal: AbortSignal.any([signal, ended.signal]) };
  let current: Draft | undefined;

  const follow = ({ pointerId, clientX, clientY }: PointerEvent) => {
    const [dx, dy] = [clientX - start.clientX, listY(clientY) - startY];
    if (pointerId !== start.pointerId || (!current && Math.hypot(dx, dy) < SLOP_PX)) return;
    // A preview replaces the rows, so the list has to hold the pointer.
    list.setPointerCapture(pointerId);
    list.classList.add("dragging");
    const top = (tops[draft.selected] ?? 0) + dy;
    const wantsNested = Math.abs(dx) < INDENT_PX ? nested(draft) : dx > 0;
    const cost = (place: Draft) => Math.abs((tops[place.selected] ?? 0) - top) + Number(nested(place) !== wantsNested);
    const nearest = places.reduce((best, place) => (cost(place) < cost(best) ? place : best));
    if (nearest !== (current ?? draft)) onPreview(nearest);
    current = nearest;
  };
  const end = ({ pointerId, type }: PointerEvent) => {
    if (pointerId !== start.pointerId) return;
    ended.abort();
    list.classList.remove("dragging");
    if (current) onDrop(type === "pointerup" ? current : draft);
  };
  addEventListener("pointermove", follow, options);
  addEventListener("pointerup", end, options);
  addEventListener("pointercancel", end, options);
}
