// Writes the screenshots and the README's animation in `docs`: node tests/e2e/screenshots.mjs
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

async function next(page, steps) {
  for (let step = 0; step < steps; step += 1) {
    const position = await page.locator(".dock:visible").getAttribute("data-step");
    await button(page, "Next").click();
    await page.locator(`.dock:visible:not([data-step="${position}"])`).waitFor();
  }
}

/** The route of each screenshot, and what brings it into the state that is shown. */
const SCREENS = {
  deletion: ["deletion", (page) => next(page, 3)],
  nodes: ["nodes", (page) => next(page, 6)],
  expectations: ["expectations", (page) => next(page, 6)],
  hash: ["hash", async () => {}],
};

const browser = await launch();

async function open(route, reducedMotion) {
  const viewport = { width: 1280, height: 720 };
  const page = await browser.newPage({ viewport, locale: "en-US", reducedMotion, serviceWorkers: "block" });
  await page.clock.install();
  await page.goto(`${APP_URL}/#/${route}`);
  await page.locator(".picture:visible > g").first().waitFor({ state: "attached" });
  await idle(page);
  return page;
}

/** The page's clock is stepped, so the frames do not depend on the speed of the machine. */
async function record(route, seconds) {
  const page = await open(route, "no-preference");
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
  for (const [name, [route, prepare]] of Object.entries(SCREENS)) {
    const page = await open(route, "reduce");
    await prepare(page);
    await page.mouse.move(0, 0);
    await page.screenshot({ path: path(`../../docs/${name}.png`) });
    await page.close();
    console.log(`docs/${name}.png`);
  }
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
