// Reads the app's state without depending on its wording. Update the selectors here when the markup changes.

export const VIEWPORT = { width: 1440, height: 900 };

/** The simulation state, and the number of objects per fate under each propagation policy. */
export const appState = (page) =>
  page.evaluate(() => {
    const { step, steps, time, digest } = document.querySelector(".transport")?.dataset ?? {};
    const counts = {};
    for (const policy of document.querySelectorAll("[data-policy]")) {
      for (const fate of ["deleted", "orphaned", "stuck", "uncollectable"]) {
        const count = policy.querySelector(`.count.${fate}`);
        if (count !== null) {
          counts[`${policy.dataset.policy} ${fate}`] = Number.parseInt(count.textContent, 10);
        }
      }
    }
    return {
      busy: document.querySelector(".busy")?.dataset.busy !== "false",
      error: document.querySelector(".problem")?.textContent ?? null,
      kubernetes: document.querySelector(".version-button")?.textContent.match(/1\.\d+/)?.[0],
      objects: Number(document.querySelector(".source span")?.textContent.match(/\d+/)?.[0]),
      policy: document.querySelector('[aria-checked="true"] [data-policy]')?.dataset.policy ?? null,
      position: digest === undefined ? null : { step, steps, time, digest },
      counts,
    };
  });

/** The settings that persist between visits. The dialog for opening a source must be open. */
export const settingsState = (page) =>
  page.evaluate(() => ({
    language: document.documentElement.lang,
    theme: document.documentElement.dataset.theme,
    kubernetes: document.querySelector(".version-button")?.textContent.match(/1\.\d+/)?.[0],
    clusterBase: document.querySelector("#cluster-base")?.value,
    clusterNamespace: document.querySelector("#cluster-namespace")?.value,
  }));

/** Waits until a source is open and no computation is running. */
export const idle = (page) =>
  page.waitForFunction(
    () => document.querySelector(".source span") !== null && document.querySelector(".busy").dataset.busy === "false",
  );

export async function openFile(page, path) {
  await idle(page);
  await page.locator("button.source").click();
  await page.locator('input[type="file"]').first().setInputFiles(path);
}

/** Reloads the page with the given contents of `localStorage` and `sessionStorage`. */
export async function restoreStorage(page, storage) {
  await page.addInitScript(({ local, session }) => {
    Object.assign(localStorage, local);
    Object.assign(sessionStorage, session);
  }, storage);
  await page.reload();
}
