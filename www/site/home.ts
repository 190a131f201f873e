import * as messages from "../../web/npm/dist/locales/messages.js";
import { create } from "../../web/npm/src/dom.js";
import { LessonPlayer } from "../../web/npm/src/lesson/player.js";
import { button } from "../../web/npm/src/shell/controls.js";
import { HOME_FIGURE } from "./compile.js";
import { loadBuiltIn } from "./library.js";
import { withProgress } from "./notices.js";
import { playerHost } from "./player-host.js";
import { language } from "./preferences.js";
import { LEARN } from "./routes.js";
import type { Screen } from "./screen.js";
import type { Workbench } from "./workbench.js";

export const HOME_NARROW = matchMedia("(width < 720px)");

/** One question, a picture to act in, and three ways to continue. */
export class Home implements Screen {
  readonly name = "home";
  readonly #title = create("h1", {});
  readonly #figure = create("div", { class: "home-demo" });
  readonly #ways = create("nav", { class: "home-ways" });
  readonly element = create("main", { class: "home" }, this.#title, this.#figure, this.#ways);
  readonly #place = playerHost("site-home");
  readonly #workbench: Workbench;
  #player: LessonPlayer | undefined;
  /** The language and layout of the latest update. */
  #version = "";

  constructor(workbench: Workbench) {
    this.#workbench = workbench;
  }

  async update(): Promise<void> {
    const [lang, layout] = [language(), HOME_NARROW.matches ? "narrow" : "wide"] as const;
    const version = `${lang} ${layout}`;
    if (version === this.#version) return;
    this.#version = version;
    const entry = (title: string, about: string) => [create("b", {}, title), create("span", {}, about)];
    const open = () => this.#workbench.request((player) => player.showOpenSheet());
    const draw = () => this.#workbench.request((player) => player.resumeDrawing());
    this.#title.textContent = messages.site_home_title(lang);
    this.#ways.ariaLabel = messages.site_home_ways(lang);
    this.#ways.replaceChildren(
      create("a", { href: LEARN }, ...entry(messages.site_learn(lang), messages.site_home_learn_about(lang))),
      button({}, open, ...entry(messages.site_home_open(lang), messages.site_home_open_about(lang))),
      button({}, draw, ...entry(messages.site_home_draw(lang), messages.site_home_draw_about(lang))),
    );
    const file = await withProgress(this.#figure, (onProgress) => loadBuiltIn(HOME_FIGURE, lang, layout, onProgress));
    if (version !== this.#version) return;
    const onward = { label: messages.site_home_again(lang), onSelect: () => this.#player?.seek(0) };
    if (this.#player !== undefined) return this.#player.setFile(file, lang, { onward });
    this.#player = new LessonPlayer({ file, layout: "embedded", lang, onward, emit: () => {} });
    this.#figure.replaceChildren(this.#place.host);
    this.#player.mount(this.#place.content);
  }
}
