// Keeps the last lesson file and the last course that the user opened, so that they survive a reload.
import { list, object, string } from "../../web/npm/src/lesson/check.js";
import type { OpenedFile } from "../../web/npm/src/lesson/opened-files.js";
import { stored } from "./preferences.js";
import { COURSE, LESSON_FILE } from "./routes.js";

/** Larger files would leave too little of the storage for progress and drawings. */
const MAX_CHARACTERS = 1_000_000;
const ROUTES = [COURSE, LESSON_FILE];

interface Stored {
  title: string;
  files: OpenedFile[];
}

const check = object({ title: string, files: list(object({ name: string, text: string, format: string }), 1) });
const key = (route: string) => `kubeloupe.opened.${route === COURSE ? "course" : "file"}`;

/** Replaces the files of a route. Returns whether the browser has stored them. */
export function storeFiles(route: string, content?: Stored): boolean {
  try {
    localStorage.removeItem(key(route));
    const json = JSON.stringify(content);
    if (content === undefined || json.length > MAX_CHARACTERS) return false;
    localStorage.setItem(key(route), json);
    return true;
  } catch {
    return false;
  }
}

export function storedFiles(route: string): Stored | undefined {
  try {
    const content = JSON.parse(stored(key(route)) ?? "");
    return check(content) === undefined ? content : undefined;
  } catch {
    return undefined;
  }
}

export function storedTitles(): { route: string; title: string }[] {
  return ROUTES.flatMap((route) => {
    const content = storedFiles(route);
    return content ? { route, title: content.title } : [];
  });
}

export function forgetFiles(): void {
  for (const route of ROUTES) storeFiles(route);
}
