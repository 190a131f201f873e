// What the screens of lessons and puzzles add to their players.
import * as messages from "../../dist/locales/messages.js";
import { create } from "../dom.js";
import { Wording } from "../lesson/strings.js";
import { button } from "../shell/controls.js";
import { type Course, type Entry, isPuzzle, sectionOf } from "./library.js";
import { report } from "./notices.js";
import { language } from "./preferences.js";
import { LEARN, PUZZLES } from "./routes.js";

/** The player's options that depend on the entry's place in its course. */
export function labels(entry: Entry, course: Course | undefined) {
  const [lang, entries] = [language(), course ? sectionOf(course, isPuzzle(entry)) : []];
  const number = entries.findIndex(({ route }) => route === entry.route) + 1;
  const [next, strings, list] = [entries[number], course?.strings, course?.route ?? LEARN];
  const wording = new Wording(lang, strings);
  const back =
    isPuzzle(entry) && list === LEARN
      ? { label: messages.site_all_puzzles(lang), href: PUZZLES }
      : { label: messages.site_all_lessons(lang), href: list };
  return {
    strings,
    kicker: number > 0 ? wording.text(isPuzzle(entry) ? "puzzle" : "lesson", { number }) : "",
    onward: next ? { label: wording.text(isPuzzle(next) ? "nextPuzzle" : "nextLesson"), href: next.route } : back,
  };
}

/** `about` says what the link contains. `suffix` is appended to the fragment when it is copied. */
export function shareControls(fragment: string | null, about: string, suffix = () => ""): HTMLElement[] {
  const lang = language();
  if (fragment === null) return [create("small", {}, messages.site_no_link(lang))];
  const note = create("small", { role: "status" }, about);
  const copy = async () => {
    try {
      // A page that is loaded from a file has no origin to build the link from.
      await navigator.clipboard.writeText(location.href.replace(/#.*|$/, fragment + suffix()));
      note.textContent = `${messages.site_copied(lang)} ${about}`;
    } catch {
      report(messages.app_copy_failed(lang));
    }
  };
  return [button({ class: "loupe-button" }, copy, messages.share_copy_link(lang)), note];
}
