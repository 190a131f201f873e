import { create } from "../../web/npm/src/dom.js";
import { siteParts } from "./bar-search.js";
import { pictureName } from "./compile.js";
import { language } from "./preferences.js";

/** The picture on a lesson's card. A site without pages has none. */
export function lessonPicture(lesson: { id: string } | undefined): HTMLElement | "" {
  if (!lesson || !siteParts.hasPages) return "";
  return create("img", { class: "lesson-picture", loading: "lazy", alt: "", src: pictureName(lesson.id, language()) });
}
