// The app's entry point. `bundler/app-script.mjs` bundles it into `boot.js`.
import tabKeys from "kubeloupe-tab-keys";
import { HOME_NARROW } from "./home.js";
import { PLAYER_SHEET } from "./player-host.js";
import { restorePreferences, stored } from "./preferences.js";
import { isBehindProxy } from "./routes.js";
import { NARROW } from "./screen.js";
import { Site } from "./site.js";

// A course's page has the player's buttons for progress.
document.adoptedStyleSheets = [...document.adoptedStyleSheets, PLAYER_SHEET];
restorePreferences();

// The tab has a drawing open, or it restarts after a crash.
const hasWork = Object.values(tabKeys).some((key) => stored(key, "sessionStorage") !== null);
if (location.hash === "" && (isBehindProxy() || hasWork)) {
  history.replaceState(null, "", "#/deletion");
}

const site = new Site();
addEventListener("hashchange", () => site.navigate());
addEventListener("keydown", (event) => site.handleKey(event));
for (const query of [NARROW, HOME_NARROW]) query.addEventListener("change", () => site.update());
void site.navigate();
