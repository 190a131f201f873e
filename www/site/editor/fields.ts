import { create } from "../../../web/npm/src/dom.js";

/** The limit of the lesson format. */
const MAX_CHARACTERS = 1000;

/** A field for one paragraph. It grows with its text, and Enter adds no line. */
export function textField(
  attributes: Record<string, string>,
  text: string,
  onInput: (text: string) => void,
): HTMLTextAreaElement {
  const field = create("textarea", { rows: "1", maxlength: String(MAX_CHARACTERS), ...attributes }, text);
  const grow = () => {
    field.style.height = "auto";
    field.style.height = `${field.scrollHeight + field.offsetHeight - field.clientHeight}px`;
  };
  field.addEventListener("keydown", (event) => event.key === "Enter" && !event.isComposing && event.preventDefault());
  field.addEventListener("input", () => {
    grow();
    onInput(field.value.replace(/\s*\n\s*/g, " ").trim());
  });
  requestAnimationFrame(grow);
  return field;
}
