import { after } from "node:test";
import { serveSite } from "../../../web/npm/test/helpers/site.mjs";
import { openApp } from "../../e2e/helpers/app.mjs";
import { launch } from "../../e2e/helpers/browser.mjs";
import { frozen, frozenPath } from "./fixtures.mjs";

const PAGE = `<!doctype html><html lang="en"><title>Figures</title>
<link rel="stylesheet" href="/kubeloupe/style.css"><script type="module" src="/kubeloupe/define.js"></script>`;

const pages = {};
const cleanUps = [];
after(async () => {
  // A page's clean-up fails if it has logged an error. A browser that stayed open would keep the process alive.
  const errors = [];
  for (const cleanUp of cleanUps) {
    try {
      await cleanUp();
    } catch (error) {
      errors.push(error);
    }
  }
  if (errors.length > 0) {
    throw errors[0];
  }
});

/** The tests of a file share a page, so that the player's module is compiled once. */
async function openPage(reducedMotion) {
  const scope = { after: (cleanUp) => cleanUps.push(cleanUp) };
  const { url } = await serveSite(scope, { "/": PAGE }, { folders: { "/compat/": frozenPath("..") } });
  const browser = await launch();
  scope.after(() => browser.close());
  const options = { url: `${url}/`, hash: "", expected: /^kube-loupe: /, reducedMotion };
  return openApp(browser, scope, options);
}

/**
 * Replaces the page's content with a `<kube-loupe>` and loads it. The fixtures are served at `/compat/`.
 * `call` calls one of its methods, and `event` waits for the latest event of a type whose detail includes `fields`.
 * `storage` replaces `localStorage`. With `motion`, the page is a separate one, whose clock the caller may control.
 */
export async function mount(attributes, { storage = {}, motion = false } = {}) {
  const reducedMotion = motion ? "no-preference" : "reduce";
  pages[reducedMotion] ??= openPage(reducedMotion);
  const page = await pages[reducedMotion];
  await page.evaluate((storage) => {
    localStorage.clear();
    Object.assign(localStorage, storage);
  }, storage);
  await page.evaluate((attributes) => {
    const element = document.createElement("kube-loupe");
    for (const [name, value] of Object.entries(attributes)) {
      element.setAttribute(name, value);
    }
    const latest = {};
    globalThis.latest = latest;
    for (const type of ["step", "verdict", "answer", "help", "complete", "error"]) {
      element.addEventListener(type, ({ detail }) => Object.assign(latest, { [type]: detail }));
    }
    document.body.replaceChildren(element);
    return element.begin();
  }, attributes);
  const element = page.locator("kube-loupe");
  return {
    page,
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

/** Shows a course that resumes a puzzle whose stored program is fixed, but has not been checked. */
export function mountStoredFix() {
  const { local } = frozen("app.json", "b0935944").progress["built-in"].storage;
  const id = "kubeloupe.lesson.puzzles/late-finalizer";
  // A course opens at its first unfinished entry.
  const unfinished = JSON.stringify({ ...JSON.parse(local[id]), completed: false });
  return mount({ course: "cascade puzzles/late-finalizer" }, { storage: { ...local, [id]: unfinished } });
}
