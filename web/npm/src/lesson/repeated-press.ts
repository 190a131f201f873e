// Keeps the second half of a double tap from starting an action that has only just taken the place of the first.

/** Not every browser counts taps, so taps within this time are taken as one gesture. */
const DOUBLE_TAP_MS = 400;

/** The latest press of any guarded control, because a press can replace the whole player. */
const latest = { label: "", tappedAt: -Infinity };

/**
 * Ignores a repeated click, tap or key if the control's label has changed since the first. A reader can therefore press
 * Next quickly, but stops at Show answer.
 */
export function ignoreRepeatedPress(control: HTMLElement): void {
  let isTouch = false;
  const hasChanged = () => control.textContent !== latest.label;
  control.addEventListener("pointerdown", ({ pointerType }) => {
    isTouch = pointerType !== "mouse";
  });
  control.addEventListener("keydown", (event) => {
    if (event.repeat && event.key === "Enter" && hasChanged()) event.preventDefault();
  });
  const onClick = (event: MouseEvent) => {
    const isTap = isTouch && event.detail > 0;
    const isRepeated = isTap ? event.timeStamp - latest.tappedAt < DOUBLE_TAP_MS : event.detail > 1;
    latest.tappedAt = isTap ? event.timeStamp : -Infinity;
    if (isRepeated && hasChanged()) {
      event.preventDefault();
      event.stopImmediatePropagation();
    } else {
      latest.label = control.textContent ?? "";
    }
  };
  control.addEventListener("click", onClick, { capture: true });
}
