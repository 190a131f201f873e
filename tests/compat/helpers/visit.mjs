/**
 * Starts the app again in the same tab, at `hash`, with exactly the given `localStorage` and `sessionStorage`. Nothing
 * remains of the previous visit, and it costs much less CPU time than a new browser context.
 */
export async function visit(page, { hash = "", storage = {} }) {
  const script = await page.addInitScript(({ local, session }) => {
    localStorage.clear();
    sessionStorage.clear();
    Object.assign(localStorage, local);
    Object.assign(sessionStorage, session);
  }, storage);
  // Without a different query, the browser would only change the fragment.
  const url = new URL(page.url());
  await page.goto(new URL(`?${Number(url.search.slice(1)) + 1}${hash}`, url).href);
  await script.dispose();
}

/** Changes the route without starting the app again. */
export const navigate = (page, route) => page.evaluate((route) => location.assign(route), route);
