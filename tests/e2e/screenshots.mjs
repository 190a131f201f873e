// Writes the README's animation, docs/stage.gif: node tests/e2e/screenshots.mjs
// Needs ffmpeg, and `cargo xtask serve` or the app's address in KUBELOUPE_URL.
import { execFileSync } from "node:child_process";
import { fileURLToPath } from "node:url";
import { APP_URL } from "./helpers/app.mjs";
import { launch } from "./helpers/browser.mjs";
import { idle } from "./helpers/shell.mjs";

const FRAMES_PER_SECOND = 15;
/** Each view of the animation, and the seconds for which it plays. */
const SCENES = { deletion: 15, nodes: 22 };

const path = (relative) => fileURLToPath(new URL(relative, import.meta.url));
const button = (page, name) => page.getByRole("button", { name, exact: true });

const browser = await launch();

async function open(route) {
  const viewport = { width: 1280, height: 720 };
  const page = await browser.newPage({ viewport, locale: "en-US", serviceWorkers: "block" });
  await page.clock.install();
  await page.goto(`${APP_URL}/#/${route}`);
  await page.locator(".picture:visible > g").first().waitFor({ state: "attached" });
  await idle(page);
  return page;
}

/** The page's clock is stepped, so the frames do not depend on the speed of the machine. */
async function record(route, seconds) {
  const page = await open(route);
  await page.clock.pauseAt((await page.evaluate(() => Date.now())) + 2000);
  const frames = [];
  for (let frame = 0; frame < seconds * FRAMES_PER_SECOND; frame += 1) {
    if (frame === FRAMES_PER_SECOND) await button(page, "Play").dispatchEvent("click");
    await page.clock.runFor(Math.round(1000 / FRAMES_PER_SECOND));
    frames.push(await page.screenshot());
  }
  await page.close();
  return frames;
}

try {
  const frames = [];
  for (const [route, seconds] of Object.entries(SCENES)) frames.push(...(await record(route, seconds)));
  const palette = "split[a][b];[a]palettegen=max_colors=128[p];[b][p]paletteuse=dither=none:diff_mode=rectangle";
  const input = ["-f", "image2pipe", "-framerate", `${FRAMES_PER_SECOND}`, "-i", "-"];
  execFileSync("ffmpeg", ["-v", "error", "-y", ...input, "-filter_complex", palette, path("../../docs/stage.gif")], {
    input: Buffer.concat(frames),
  });
  console.log("docs/stage.gif");
} finally {
  await browser.close();
}
