// The app's entry point. `bundler/app-script.mjs` bundles it into `boot.js`.
import tabKeys from "kubeloupe-tab-keys";
import { isBrowserSupported } from "../../web/npm/src/browser-support.js";
import { HOME_NARROW } from "./home.js";
import { PLAYER_SHEET } from "./player-host.js";
import { preferredLanguage, restoreTheme, stored } from "./preferences.js";
import { isBehindProxy } from "./routes.js";
import { NARROW } from "./screen.js";
import { Site } from "./site.js";

// A course's page has the player's buttons for progress.
document.adoptedStyleSheets = [...document.adoptedStyleSheets, PLAYER_SHEET];
document.documentElement.lang = preferredLanguage();
restoreTheme();
// The Chinese home page is in a folder, but routes belong to the root.
if (document.querySelector("base")) history.replaceState(null, "", document.baseURI + location.hash);

// The tab has a drawing open, or it restarts after a crash.
const hasWork = Object.values(tabKeys).some((key) => stored(key, "sessionStorage") !== null);
if (location.hash === "" && (isBehindProxy() || hasWork)) {
  history.replaceState(null, "", "#/deletion");
}

// `early.ts` tells the user of an old browser why the app does not start.
if (isBrowserSupported()) {
  // The app takes the place of the home page's text, where the reader may have scrolled already.
  const scrollTop = document.querySelector(".prerendered .home")?.scrollTop ?? 0;
  document.querySelector(".prerendered")?.remove();
  const site = new Site();
  addEventListener("hashchange", () => site.navigate());
  addEventListener("keydown", (event) => site.handleKey(event));
  for (const query of [NARROW, HOME_NARROW]) query.addEventListener("change", () => site.update());
  void site.navigate();
  document.querySelector(".home")?.scrollTo(0, scrollTop);
}
