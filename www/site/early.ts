// Runs before a hosted page is first painted. It applies the stored theme, and hides the home page's text if the app is
// about to show another screen or language.
import * as messages from "../../web/npm/dist/locales/messages.js";
import { isBrowserSupported } from "../../web/npm/src/browser-support.js";
import { language, preferredLanguage, restoreTheme, storeLanguage } from "./preferences.js";
import { currentRoute, isHome } from "./routes.js";

// The list of lessons and an incident have one screen, in the app. Their pages are for readers who cannot run it.
// A link to a step of a lesson leads through its article, which has the lesson's preview.
const route = document.querySelector<HTMLMetaElement>('meta[name="app-route"]');
const step = /[?&]step=([1-9]\d*)(&|$)/.exec(location.search)?.[1];
if (route && (step || !route.hasAttribute("data-needs-step")) && isBrowserSupported()) {
  storeLanguage();
  location.replace(new URL(`./${route.content}${step ? `?step=${step}` : ""}`, document.baseURI));
}
restoreTheme();
document.documentElement.toggleAttribute("data-pending", !isHome(currentRoute()) || preferredLanguage() !== language());

// An old browser may not even parse the app's script, so this one shows the notice. Only the app has a list of assets.
if (!isBrowserSupported()) {
  addEventListener("DOMContentLoaded", () => {
    if (!document.getElementById("assets")) return;
    const notice = document.createElement("p");
    notice.className = "old-browser";
    notice.lang = preferredLanguage();
    notice.textContent = messages.site_old_browser(notice.lang);
    document.body.replaceChildren(notice);
  });
}
