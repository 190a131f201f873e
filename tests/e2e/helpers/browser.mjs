// A Chromium of the system, driven by Playwright. `cargo xtask test` says where it is; otherwise it is looked for on the PATH.
import { accessSync, constants } from "node:fs";
import { delimiter, join } from "node:path";
import { chromium } from "playwright-core";

const NAMES = ["chromium", "chromium-browser", "google-chrome"];

/** Chromium refuses to start its sandbox as root. Playwright passes `--no-sandbox` unless `chromiumSandbox` is set. */
const SANDBOX = process.getuid?.() !== 0;

const DISABLED_FEATURES = [
  // Even when headless, Chromium preloads the address bar's popups for each context, at over a second of CPU time.
  "WebUIOmniboxPopup",
  "WebUIOmniboxAimPopup",
  // Chromium only reads the last `--disable-features`, so the features that Playwright disables are repeated here.
  "AimEnabled",
  "AvoidCorsURLLoaderRestartOnRedirect",
  "AvoidUnnecessaryBeforeUnloadCheckSync",
  "DestroyProfileOnBrowserClose",
  "HttpsFirstBalancedModeAutoEnable",
  "HttpsUpgrades",
  "LensOverlay",
  "MediaRouter",
  "NetworkTimeServiceQuerying",
  "OptimizationHints",
  "PaintHolding",
  "PreconnectToSearch",
  "TcpPortRandomizationWin",
  "ThirdPartyStoragePartitioning",
];

const ARGS = [
  "--disable-gpu",
  "--disable-dev-shm-usage",
  "--disable-background-networking",
  "--disable-component-update",
  "--disable-sync",
  "--no-first-run",
  "--disable-quic",
  // As in quick-wasm.cjs.
  ...(process.env.KUBELOUPE_QUICK_WASM ? ["--js-flags=--wasm-lazy-validation --wasm-tiering-budget=50000000"] : []),
];

/**
 * Starts a browser. The caller closes it. Set `outOfBounds` if WebAssembly will access memory out of bounds: the
 * headless shell's tab crashes on that, unless it uses the slower explicit checks.
 */
export function launch({ outOfBounds = false } = {}) {
  const executablePath = executable();
  const explicitChecks = outOfBounds && executablePath.includes("headless-shell");
  const disabled = [...DISABLED_FEATURES, ...(explicitChecks ? ["WebAssemblyTrapHandler"] : [])];
  const args = [`--disable-features=${disabled.join(",")}`, ...ARGS];
  return chromium.launch({ executablePath, args, chromiumSandbox: SANDBOX });
}

/** Starts a browser that is closed when the test file ends: `const browser = await startBrowser(after)`. */
export async function startBrowser(after, options) {
  const browser = await launch(options);
  after(() => browser.close());
  return browser;
}

/** The browser to drive. */
function executable() {
  const found = process.env.KUBELOUPE_CHROMIUM ?? onPath();
  if (found === undefined) {
    throw new Error("no Chromium on the PATH; `cargo xtask setup` installs one");
  }
  return found;
}

function onPath() {
  const candidates = (process.env.PATH ?? "")
    .split(delimiter)
    .flatMap((folder) => NAMES.map((name) => join(folder, name)));
  return candidates.find((path) => {
    try {
      accessSync(path, constants.X_OK);
      return true;
    } catch {
      return false;
    }
  });
}
