import { createSvg, update } from "./svg.js";

/** A shorter drag is a click. */
const THRESHOLD = 8;

/**
 * Lets the user drag a line from one control with a handle to another. A finger can start only at a selected control,
 * so that the picture still scrolls.
 */
export function listenForConnections(picture: SVGElement, connect: (from: string, to: string) => void): void {
  const line = createSvg("path", { class: "connection" });
  let drag: { source: Element; start: PointerEvent; target?: Element } | undefined;

  const handleAt = ({ clientX, clientY }: PointerEvent) =>
    (picture.getRootNode() as Document).elementFromPoint(clientX, clientY)?.closest("[data-handle]") ?? undefined;
  const coordinates = ({ clientX, clientY }: PointerEvent) => {
    const { x, y } = new DOMPoint(clientX, clientY).matrixTransform(
      (picture as SVGSVGElement).getScreenCTM()?.inverse(),
    );
    return `${x} ${y}`;
  };
  const end = () => {
    drag?.target?.classList.remove("drop-target");
    line.remove();
    drag = undefined;
  };

  picture.addEventListener("pointerdown", (start) => {
    const source = handleAt(start);
    const canStart = start.button === 0 && (start.pointerType !== "touch" || source?.hasAttribute("aria-pressed"));
    drag = source && canStart ? { source, start } : undefined;
  });
  picture.addEventListener("touchmove", (event) => drag && event.preventDefault(), { passive: false });
  picture.addEventListener("pointermove", (event) => {
    if (!drag || event.buttons === 0) return end();
    if (Math.hypot(event.clientX - drag.start.clientX, event.clientY - drag.start.clientY) < THRESHOLD) return;
    // With the capture, the drag does not end in a click on a control.
    picture.setPointerCapture(event.pointerId);
    update(line, { d: `M${coordinates(drag.start)}L${coordinates(event)}` });
    picture.append(line);
    drag.target?.classList.remove("drop-target");
    drag.target = handleAt(event);
    if (drag.target === drag.source) drag.target = undefined;
    drag.target?.classList.add("drop-target");
  });
  picture.addEventListener("pointerup", () => {
    const [from, to] = [drag?.source, drag?.target].map((element) => element?.getAttribute("data-control"));
    end();
    if (from && to) connect(from, to);
  });
  picture.addEventListener("pointercancel", end);
}
