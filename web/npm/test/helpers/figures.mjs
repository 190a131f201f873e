import { fileURLToPath } from "node:url";

const folder = (path) => fileURLToPath(new URL(path, import.meta.url));

/** The `folders` with which `serveSite` serves the example article at /index.html. */
export const ARTICLE = {
  "/node_modules/kubeloupe/dist/": folder("../../dist/"),
  "/": folder("../../examples/article/"),
};

/** Call this before navigating. Returns a function that reads the sum of all layout shifts so far. */
export async function observeLayoutShift(page) {
  await page.addInitScript(() => {
    globalThis.shifts = [];
    new PerformanceObserver((list) => shifts.push(...list.getEntries())).observe({ type: "layout-shift" });
  });
  return () =>
    page.evaluate(async () => {
      await new Promise((painted) => requestAnimationFrame(() => requestAnimationFrame(painted)));
      return shifts.reduce((sum, shift) => sum + shift.value, 0);
    });
}
