// Drives the system's Firefox and WebKitGTK through one interface. Playwright needs its own builds of both.
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { setTimeout } from "node:timers/promises";
import { launch } from "puppeteer-core";
import { Capabilities, Key, WebDriver } from "selenium-webdriver";
import { Executor, HttpClient } from "selenium-webdriver/http/index.js";
import { DriverService } from "selenium-webdriver/remote/index.js";
import { setting } from "./project.mjs";

const SIZE = { width: 1400, height: 900 };

/** Opens `url` in "firefox" or "webkit". The test fails if the page throws an error. */
export async function open(t, browser, url) {
  const page = await { firefox, webkit }[browser](t, url);
  const find = async (selector, text = "", takesFocus = false) => {
    let previous;
    for (const end = Date.now() + 60_000; Date.now() < end; await setTimeout(100)) {
      const found = await page.evaluate(locate, selector, text, takesFocus);
      // A click would miss an element that is still moving.
      if (found && found.x === previous?.x && found.y === previous.y) return found;
      previous = found;
    }
    assert.fail(`the page does not show ${selector} ${text}`);
  };
  return {
    ...page,
    find,
    focus: (selector) => find(selector, "", true),
    click: async (selector) => page.drag(await find(selector)),
  };
}

/** Runs in the page. Returns the centre and the text of a visible element. `>>>` enters the first shadow tree. */
function locate(selector, text, takesFocus) {
  const [inner, outer] = selector.split(" >>> ").reverse();
  const root = outer
    ? [...document.querySelectorAll(`${outer}, ${outer} *`)].find((one) => one.shadowRoot)?.shadowRoot
    : document;
  const element = [...(root?.querySelectorAll(inner) ?? [])].find(
    (one) => one.checkVisibility({ visibilityProperty: true }) && one.textContent.includes(text),
  );
  if (!element) return null;
  if (takesFocus) element.focus();
  element.scrollIntoView({ block: "nearest" });
  const { x, y, width, height } = element.getBoundingClientRect();
  return { x: Math.round(x + width / 2), y: Math.round(y + height / 2), text: element.textContent };
}

/** Debian has no geckodriver, so Puppeteer drives Firefox over WebDriver BiDi. */
async function firefox(t, url) {
  const browser = await launch({
    browser: "firefox",
    executablePath: setting("FIREFOX"),
    defaultViewport: SIZE,
    // Keeps Firefox's own services off the network. The tests use IP addresses.
    extraPrefsFirefox: { "network.dns.disabled": true, "network.proxy.type": 0 },
    timeout: 120_000,
  });
  const errors = [];
  t.after(async () => {
    await browser.close();
    assert.deepEqual(errors, []);
  });
  const page = await browser.newPage();
  page.on("pageerror", (error) => errors.push(error.message));
  await page.goto(url);
  return {
    evaluate: (script, ...args) => page.evaluate(script, ...args),
    screenshot: () => page.screenshot({ encoding: "base64" }),
    press: (key) => page.keyboard.press(key),
    async drag(from, ...path) {
      await page.mouse.move(from.x, from.y);
      await page.mouse.down();
      for (const { x, y } of path) await page.mouse.move(x, y);
      await page.mouse.up();
    },
  };
}

/** Selenium's `Builder` is not used, because it can download a browser. */
async function webkit(t, url) {
  const screen = ["-screen", "0", `${SIZE.width}x${SIZE.height}x24`];
  const xServer = spawn(setting("XVFB"), ["-displayfd", "1", ...screen], { stdio: ["ignore", "pipe", "ignore"] });
  let service;
  let driver;
  t.after(async () => {
    try {
      assert.deepEqual(await driver?.executeScript(() => window.errors), []);
    } finally {
      await driver?.quit().catch(() => {});
      await service?.kill();
      xServer.kill();
    }
  });
  const [display] = await once(xServer.stdout, "data", { signal: AbortSignal.timeout(60_000) });
  const env = { ...process.env, DISPLAY: `:${Number(display)}`, GDK_BACKEND: "x11" };
  service = new DriverService.Builder(setting("WEBKIT")).setHostname("127.0.0.1").setEnvironment(env).build();
  driver = WebDriver.createSession(new Executor(new HttpClient(await service.start())), new Capabilities());
  await driver.manage().window().setRect(SIZE);
  await driver.get(url);
  // Classic WebDriver reports no errors, so those before the `load` event are missed.
  await driver.executeScript(() => {
    window.errors = [];
    addEventListener("error", ({ message }) => window.errors.push(message));
    addEventListener("unhandledrejection", ({ reason }) => window.errors.push(String(reason)));
  });
  return {
    evaluate: (script, ...args) => driver.executeScript(script, ...args),
    screenshot: () => driver.takeScreenshot(),
    press: (key) => driver.actions().sendKeys(Key[key.replace("Arrow", "").toUpperCase()]).perform(),
    drag(from, ...path) {
      const actions = driver.actions().move(from).press();
      for (const point of path) actions.move(point);
      return actions.release().perform();
    },
  };
}
