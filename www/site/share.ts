// Copies links to lessons, puzzles and courses.
import * as messages from "../../web/npm/dist/locales/messages.js";
import { create } from "../../web/npm/src/dom.js";
import { type Strings, Wording } from "../../web/npm/src/lesson/strings.js";
import { button } from "../../web/npm/src/shell/controls.js";
import { report } from "./notices.js";
import { language } from "./preferences.js";
import { containsFiles } from "./routes.js";

interface ShareOptions {
  strings?: Strings | undefined;
  /** Whether the text around the controls is in a third language, so that only replaced sentences are shown. */
  isTranslated?: boolean;
  /** Is appended to the fragment when it is copied. */
  suffix?(): string;
}

export const isThirdLanguage = (tag: string): boolean => !/^(en|zh)\b/i.test(tag);

/** A `fragment` of `null` means that the files do not fit into a link. */
export function shareControls(fragment: string | null, options: ShareOptions): HTMLElement[] {
  const [lang, { strings, isTranslated, suffix }] = [language(), options];
  if (fragment === null) return isTranslated ? [] : [create("small", {}, messages.site_no_link(lang))];
  const wording = new Wording(lang, strings);
  const note = create("small", { role: "status" });
  const copy = async () => {
    note.textContent = (await copyLink(fragment + (suffix?.() ?? ""), strings)) ?? note.textContent;
  };
  const label = wording.replacement("copyLink") ?? messages.share_copy_link(lang);
  return [button({ class: "loupe-button" }, copy, label), note];
}

/** `link` is a fragment, or a path in the site. Returns the confirmation, or reports a failure. */
export async function copyLink(link: string, strings: Strings | undefined): Promise<string | undefined> {
  const lang = language();
  const wording = new Wording(lang, strings);
  try {
    // A page that is loaded from a file has no origin to build the link from.
    await navigator.clipboard.writeText(
      link.startsWith("#") ? location.href.replace(/#.*|$/, () => link) : new URL(link, document.baseURI).href,
    );
  } catch {
    return void report(messages.app_copy_failed(lang));
  }
  const sentences = [wording.replacement("copied") ?? messages.site_copied(lang)];
  if (location.protocol === "file:") sentences.push(messages.site_link_local(lang));
  else if (containsFiles(link)) sentences.push(wording.replacement("linkAbout") ?? messages.site_link_about(lang));
  return sentences.join(" ");
}
