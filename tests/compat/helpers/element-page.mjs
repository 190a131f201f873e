import { after } from "node:test";
import { serveSite } from "../../../web/npm/test/helpers/site.mjs";
import { openApp } from "../../e2e/helpers/app.mjs";
import { launch } from "../../e2e/helpers/browser.mjs";
import { frozenPath } from "./fixtures.mjs";

const PAGE = `<!doctype html><html lang="en"><title>Figures</title>
<link rel="stylesheet" href="/kubeloupe/style.css"><script type="module" src="/kubeloupe/define.js"></script>`;

let opening;
const cleanUps = [];
after(async () => {
  for (const cleanUp of cleanUps) {
    await cleanUp();
  }
});

/** One page serves all tests of a file, so that the player's module is compiled once. */
async function openPage() {
  const scope = { after: (cleanUp) => cleanUps.push(cleanUp) };
  const { url } = await serveSite(scope, { "/": PAGE }, { folders: { "/compat/": frozenPath("..") } });
  const browser = await launch();
  scope.after(() => browser.close());
  const options = { url: `${url}/`, hash: "", expected: /^kube-loupe: /, reducedMotion: "reduce" };
  return openApp(browser, scope, options);
}

/**
 * Replaces the page's content with a `<kube-loupe>` and loads it. The fixtures are served at `/compat/`.
 * `call` calls one of its methods, and `event` waits for the latest event of a type whose detail includes `fields`.
 */
export async function mount(attributes) {
  opening ??= openPage();
  const page = await opening;
  await page.evaluate((attributes) => {
    const element = document.createElement("kube-loupe");
    for (const [name, value] of Object.entries(attributes)) {
      element.setAttribute(name, value);
    }
    const latest = {};
    globalThis.latest = latest;
    for (const type of ["step", "verdict", "error"]) {
      element.addEventListener(type, ({ detail }) => Object.assign(latest, { [type]: detail }));
    }
    document.body.replaceChildren(element);
    return element.begin();
  }, attributes);
  const element = page.locator("kube-loupe");
  return {
    element,
    call: (method, ...args) => element.evaluate((element, [method, args]) => element[method](...args), [method, args]),
    forgetEvents: () => page.evaluate(() => Object.assign(latest, { step: undefined, verdict: undefined })),
    async event(type, fields = {}) {
      const found = await page.waitForFunction(
        ([type, fields]) =>
          Object.entries(fields).every(([key, value]) => latest[type]?.[key] === value) && latest[type],
        [type, fields],
      );
      return found.jsonValue();
    },
  };
}
