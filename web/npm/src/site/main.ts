// The app's entry point. `bundler/app-script.mjs` bundles it into `boot.js`.
import { CARRIED_KEY } from "./crash.js";
import { listenForFiles } from "./drops.js";
import { HOME_NARROW } from "./home.js";
import { PLAYER_SHEET } from "./player-host.js";
import { restorePreferences, stored } from "./preferences.js";
import { NARROW } from "./screen.js";
import { Site } from "./site.js";

/** The tab has a drawing open, in the current or the first release's format, or it restarts after a crash. */
const WORK_KEYS = ["kubeloupe.open-drawing", "kubeloupe.drawing", CARRIED_KEY];

// The lesson list has the player's buttons for progress.
document.adoptedStyleSheets = [PLAYER_SHEET];
restorePreferences();

// The URL that `kubectl proxy --www` serves by default. `behind_proxy` in `www/src/browser/location.rs` must agree.
const isBehindProxy =
  /^(localhost$|\[::1\]$|127\.)/.test(location.hostname) && location.pathname.startsWith("/static/");
if (location.hash === "" && (isBehindProxy || WORK_KEYS.some((key) => stored(key, "sessionStorage") !== null))) {
  history.replaceState(null, "", "#/deletion");
}

const site = new Site();
addEventListener("hashchange", () => site.navigate());
addEventListener("keydown", (event) => site.handleKey(event));
for (const query of [NARROW, HOME_NARROW]) query.addEventListener("change", () => site.update());
listenForFiles((entries, files) => site.workbench.request((page) => page.receive(entries, files)));
void site.navigate();
