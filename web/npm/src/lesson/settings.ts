// The settings of a challenge, as menus inside the manifest that they change.
import { create } from "../dom.js";
import type { Action } from "./actions.js";
import { plain } from "./script.js";

export class ManifestSettings {
  readonly element: HTMLElement;
  /** One for each setting, in the order of the settings. */
  readonly #menus: HTMLSelectElement[] = [];

  /** In `manifest`, `$1` marks the place of the first setting. */
  constructor(manifest: string) {
    const parts = manifest
      .trimEnd()
      .split(/\$(\d+)/)
      .map((part, index) => {
        if (index % 2 === 0) return part;
        const menu = create("select", { disabled: "", "aria-label": part });
        this.#menus[Number(part) - 1] = menu;
        return menu;
      });
    this.element = create("div", { class: "manifest-settings" }, create("pre", {}, ...parts));
  }

  /** `options` has the options of all settings. Those of one setting are consecutive, and have the same group. */
  show(options: readonly Action[]): void {
    const labels = [...new Set(options.map(({ group }) => plain(group)))];
    for (const [index, label] of labels.entries()) {
      const [menu, own] = [this.#menus[index], options.filter(({ group }) => plain(group) === label)];
      if (!menu) continue;
      if (menu.disabled) menu.append(...own.map((option) => new Option(plain(option.label))));
      menu.disabled = false;
      menu.ariaLabel = label;
      menu.selectedIndex = own.findIndex(({ selected }) => selected);
      menu.onchange = () => own[menu.selectedIndex]?.run();
    }
  }
}
