// Builds each recipe in web/npm/examples with its real generator, and reads the site in Chromium.
import assert from "node:assert/strict";
import { readdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { eventuallyEqual } from "../e2e/helpers/eventually.mjs";
import { openPlayer, paintedTheme, step, visit } from "./helpers/figure.mjs";
import { build, createSite, GENERATORS, serveOutput } from "./helpers/generators.mjs";

/** A title that HTML, Vue, MDX or Markdown would interpret if it were not escaped. */
const TITLE = '{{ 6 * 7 }} {6 * 7} "><b>bold</b> </script> &amp; *stars* `code` $&';

for (const [name, generator] of Object.entries(GENERATORS)) {
  const {
    address,
    article,
    native,
    bases = ["/", "/team/handbook/"],
    darkSwitch,
    output = "out",
    ready = "html",
    routesInBrowser,
    title = `${name}:`,
  } = generator;

  for (const base of bases) {
    test(`${title} figures work in a site at ${base}`, async (t) => {
      const site = await createSite(t, name, (text) =>
        text.replace(/^title: A dependent .*/m, () => `title: '${TITLE}'`),
      );
      const { url, requests } = await serveOutput(t, name, site, base);
      await build(name, site, url);
      const files = await readdir(join(site, output), { recursive: true });
      assert.doesNotMatch(files.join(), /two-owners|finalizers/, "the site has no unused built-in figure or lesson");

      await visit(url.href, async (page) => {
        const [builtIn, own] = [0, 1].map((index) => page.locator("kube-loupe").nth(index));
        await page.waitForSelector(ready);
        await page.evaluate(() => Object.assign(document, { isFirstDocument: true }).title);
        await page.getByRole("link", { name: "how objects are deleted" }).click();
        await step(builtIn);
        await step(own);
        assert.equal(await page.evaluate(() => "isFirstDocument" in document), routesInBrowser);

        await page.goto(new URL(address, url).href, { waitUntil: "networkidle" });
        await step(builtIn);
        await step(own);
        assert.deepEqual(
          requests.filter((path) => path.endsWith(".wasm")),
          [],
        );
        assert.ok(await own.getByLabel(TITLE).count(), "the title is unchanged");
        assert.equal(await page.locator("b", { hasText: "bold" }).count(), 0);

        assert.equal(await paintedTheme(own), "light");
        await page.evaluate(() => scrollTo(0, 0));
        for (const control of darkSwitch) {
          await (control.endsWith(" select")
            ? page.locator(control).selectOption("dark")
            : page.locator(control).click());
        }
        await eventuallyEqual(() => paintedTheme(own), "dark");
        await openPlayer(own);

        const plain = await page.context().browser().newPage({ javaScriptEnabled: false });
        await plain.goto(new URL(address, url).href);
        const still = plain.getByAltText(TITLE);
        await still.scrollIntoViewIfNeeded();
        await eventuallyEqual(() => still.evaluate((image) => image.naturalWidth > 0), true);
        assert.match(
          await plain.locator("kube-loupe > ol").last().innerText(),
          // The examples with a plugin have a scenario whose captions follow the garbage collector's workers.
          native ? /before anything.*deletes Secret dependent/s : /before anything.*A worker deletes the Secret/s,
        );
      });
    });
  }

  test(`${title} a failed expectation fails the build with file and line`, async (t) => {
    const frontMatter = (text) => (text.startsWith("---") ? "" : "---\ndescription: Front matter\n---\n\n");
    const edit = (text) => frontMatter(text) + text.replace("fate: deleted", "fate: stuck");
    const site = await createSite(t, name, edit);
    const lines = (await readFile(join(site, article), "utf8")).split("\n");
    const line = lines.findIndex((text) => text.includes("fate: stuck")) + 1;
    await assert.rejects(
      build(name, site, new URL("http://127.0.0.1/")),
      new RegExp(`${article}:${line}: .*Secret shop/dependent`),
    );
  });

  if (!native) {
    test(`${title} an invalid lesson section fails the build with file and line`, async (t) => {
      const lesson = "lesson: { steps: [{ at: deleted Secret *, say: It is gone. }] }";
      const site = await createSite(t, name, (text) => text.replace("\nexpect:", `\n${lesson}\nexpect:`));
      const line = (await readFile(join(site, article), "utf8")).split("\n").indexOf(lesson) + 1;
      await assert.rejects(
        build(name, site, new URL("http://127.0.0.1/")),
        new RegExp(`${article}:${line}: .*deleted`),
      );
    });
  }
}

test("vitepress: the reader answers the prediction of a fenced block", async (t) => {
  const choices = ["ConfigMap shop/owner", "Secret shop/dependent"];
  const question = `{ ask: What is removed, all: removed, choices: [${choices}], why: The Secret follows its owner. }`;
  const lesson = `lesson: { steps: [{ say: The Secret has an owner. }, ${question}, { say: Both are gone. }] }`;
  const site = await createSite(t, "vitepress", (text) => text.replace("\nexpect:", `\n${lesson}\nexpect:`));
  const { url } = await serveOutput(t, "vitepress", site, "/");
  await build("vitepress", site, url);
  await visit(new URL("deletion.html", url).href, async (page) => {
    const own = page.locator("kube-loupe").nth(1);
    await own.scrollIntoViewIfNeeded();
    await own.getByRole("button", { name: "Next" }).click();
    for (const name of choices) {
      await own.locator(".options").getByRole("button", { name }).click();
    }
    await own.getByRole("button", { name: "Check" }).click();
    await own.locator('.feedback[data-result="right"]', { hasText: "The Secret follows its owner." }).waitFor();
  });
});
