// Checks "Read this cluster" in Chromium, with the app served by `kubectl proxy`.
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import type { Page } from "playwright-core";
import { launch } from "../e2e/helpers/browser.mjs";
import { assertReadOnly } from "./audit.ts";
import type { User } from "./control-plane.ts";
import type { Checks, LiveFixture } from "./live.ts";
import { kill, track } from "./processes.ts";
import { CASCADES } from "./targets.ts";

const TIMEOUT_MS = 60_000;

async function askForecast(page: Page, query: string): Promise<void> {
  const field = page.getByRole("combobox", { name: "Find an object" });
  await field.fill(query);
  await page.locator("#find-list [role=option]").first().waitFor();
  await field.press("Enter");
  await page.getByRole("button", { name: "Preview deletion" }).click();
}

export function appChecks({ plane, kubernetes, fromDump }: LiveFixture, app: string): Checks {
  async function readCluster(user: User, inspect: (page: Page) => Promise<void>): Promise<void> {
    const browser = await launch();
    const flags = ["--address=127.0.0.1", "--port=0", `--www=${app}`, "--www-prefix=/loupe/"];
    const proxy = track(spawn(plane.binaries.kubectl, ["proxy", ...flags], { env: plane.environment(user) }));
    try {
      const [banner] = await once(proxy.stdout, "data", { signal: AbortSignal.timeout(TIMEOUT_MS) });
      const host = /127\.0\.0\.1:\d+/.exec(String(banner))?.[0];
      assert.ok(host, `kubectl proxy printed no address: ${banner}`);
      const page = await browser.newPage({ locale: "en-US", viewport: { width: 1440, height: 900 } });
      page.setDefaultTimeout(TIMEOUT_MS);
      await page.goto(`http://${host}/loupe/#/deletion`);
      await page.locator(".source b").waitFor();
      await page.locator(".source").click();
      await page.getByRole("button", { name: "Read this cluster" }).click();
      await page.locator(".source b", { hasText: host }).waitFor();
      await page.locator('.busy[data-busy="false"]').waitFor({ state: "attached" });
      await inspect(page);
    } finally {
      await Promise.all([browser.close(), kill(proxy)]);
    }
  }

  const checkForecast = (kind: string, name: string) =>
    assertReadOnly(plane, () =>
      readCluster("audited", async (page) => {
        assert.ok((await page.locator(".version-button").innerText()).includes(kubernetes), "Wrong version.");
        await askForecast(page, `kind:${kind} ns:alpha ${name}`);
        for (const cascade of CASCADES) {
          const { objects } = await fromDump(`${kind}/alpha/${name}`, cascade);
          const counts = page.locator(`[data-policy="${cascade}"] .count`);
          await counts.first().waitFor();
          for (const fate of ["deleted", "orphaned", "stuck"]) {
            const [shown = "0"] = await counts.and(page.locator(`.${fate}`)).allInnerTexts();
            const expected = objects.filter((object) => object.fate === fate && !object.anyway).length;
            assert.equal(
              Number.parseInt(shown, 10),
              expected,
              `${cascade}: expected ${expected} ${fate}, got ${shown}`,
            );
          }
        }
      }),
    );

  return {
    "app: the forecast for a Deployment is read-only and matches the dump": () => checkForecast("deployment", "web"),
    "app: the forecast for a StatefulSet is read-only and matches the dump": () =>
      checkForecast("statefulset", "ledger"),
    "app: forbidden kinds are named": () =>
      readCluster("restricted", async (page) => {
        await page.locator(".notes-button").click();
        const notes = await page.getByRole("dialog").innerText();
        assert.match(notes, /\bsecrets\b/);
        assert.match(notes, /\bpersistentvolumes\b/);
      }),
  };
}
