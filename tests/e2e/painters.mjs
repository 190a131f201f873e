// Measures the canvas of large clusters. With `cargo xtask serve` running: `node tests/e2e/painters.mjs [BOXES…]`.
// For each number of boxes, it prints how long expanding all groups takes, and the frame times of panning and zooming.
import { APP_URL } from "./helpers/app.mjs";
import { launch } from "./helpers/browser.mjs";
import { dropCluster, opened } from "./helpers/clusters.mjs";
import { idle } from "./helpers/shell.mjs";

const sizes = process.argv.length > 2 ? process.argv.slice(2).map(Number) : [300, 5_000, 19_000];
const FRAMES = 90;

/** Returns the total time and the slowest frame. */
const expandAll = (page) =>
  page.getByRole("button", { name: "Expand all groups" }).evaluate(async (button) => {
    const start = performance.now();
    let [last, slowest] = [start, 0];
    button.click();
    do {
      await new Promise(requestAnimationFrame);
      [last, slowest] = [performance.now(), Math.max(slowest, performance.now() - last)];
    } while (document.querySelector(".graph-canvas").ariaBusy === "true");
    return [last - start, slowest].map(Math.round).join(" / ");
  });

/** Returns the median, the 95th percentile and the maximum of the frame times. */
const frameTimes = (page, gesture) =>
  page.locator(".graph-canvas canvas").evaluate(
    async (canvas, { gesture, frames }) => {
      const at = { clientX: 500, clientY: 400, pointerId: 1, buttons: 1, bubbles: true, cancelable: true };
      const times = [];
      canvas.dispatchEvent(new PointerEvent("pointerdown", at));
      for (let last = await new Promise(requestAnimationFrame); times.length < frames;) {
        const swing = Math.sin(times.length / 7);
        canvas.dispatchEvent(
          gesture === "pan"
            ? new PointerEvent("pointermove", { ...at, clientX: at.clientX + 40 * swing })
            : new WheelEvent("wheel", { ...at, deltaY: 24 * swing }),
        );
        const now = await new Promise(requestAnimationFrame);
        times.push(now - last);
        last = now;
      }
      canvas.dispatchEvent(new PointerEvent("pointercancel", at));
      times.sort((one, other) => one - other);
      return [0.5, 0.95, 1].map((share) => Math.round(times[Math.ceil(frames * share) - 1])).join(" / ");
    },
    { gesture, frames: FRAMES },
  );

const browser = await launch();
console.log("| Boxes | Pan: p50 / p95 / max | Zoom: p50 / p95 / max | Expand all: total / slowest frame |");
for (const size of sizes) {
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 }, serviceWorkers: "block" });
  await page.goto(`${APP_URL}/#/deletion`);
  await idle(page);
  await dropCluster(page, { objects: Math.round(size * 0.97) });
  await opened(page);
  await page.getByRole("button", { name: /whole cluster/i }).click();
  const graph = page.locator('.graph-canvas[aria-busy="false"]');
  await graph.waitFor();
  const expanding = await expandAll(page);
  const [pan, zoom] = [await frameTimes(page, "pan"), await frameTimes(page, "zoom")];
  console.log(`| ${await graph.getAttribute("data-boxes")} | ${pan} | ${zoom} | ${expanding} |`);
  await page.close();
}
await browser.close();
