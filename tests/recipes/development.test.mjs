// Edits a page while VitePress's development server shows it.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { cp, readFile, symlink, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { step, visit } from "./helpers/figure.mjs";
import { inCheckout, install } from "./helpers/project.mjs";

const TOOLS = inCheckout("tests/recipes/node_modules");

async function addressOf(server) {
  let output = "";
  for await (const chunk of server.stdout.iterator({ destroyOnReturn: false })) {
    output += chunk;
    const address = /http:\/\/127\.0\.0\.1:\d+\//.exec(output)?.[0];
    if (address) return address;
  }
  throw new Error(`VitePress did not start:\n${output}`);
}

test("vitepress: the development server keeps a figure on its frame after an edit", async (t) => {
  const site = await install(t);
  await cp(inCheckout("web/npm/examples/vitepress/docs"), join(site, "docs"), { recursive: true });
  await symlink(TOOLS, join(site, "../node_modules"), "junction");
  const article = join(site, "docs/deletion.md");
  const edit = async (before, after) => writeFile(article, (await readFile(article, "utf8")).replaceAll(before, after));
  const server = spawn(join(TOOLS, ".bin/vitepress"), ["dev", "docs", "--host", "127.0.0.1", "--port", "0"], {
    cwd: site,
    env: { ...process.env, NO_COLOR: "1" },
    stdio: ["pipe", "pipe", "inherit"],
  });
  const closed = once(server, "exit");
  try {
    await visit(await addressOf(server), async (page) => {
      const figure = page.locator("kube-loupe").nth(1);
      await page.getByRole("link", { name: "how objects are deleted" }).click();
      await step(figure);
      await edit(/(?<=name: |shop\/)dependent/g, "renamed");
      await figure.locator('[data-frame="2"] .picture', { hasText: "renamed" }).waitFor();
      await edit("In a background", "A new paragraph.\n\nIn a background");
      await page.getByText("A new paragraph.").waitFor();
      await figure.locator('[data-frame="2"]').waitFor();
      await edit("# Cascading", "<script setup>const edited = true;</script>\n\n# Edited: {{ edited }}");
      await page.getByRole("heading", { name: "Edited: true" }).waitFor();
      await figure.locator('[data-frame="2"]').waitFor();

      await page.goBack();
      await page.getByRole("link", { name: "how objects are deleted" }).click();
      await figure.locator('[data-frame="0"]').waitFor();
    });
  } finally {
    server.kill();
    await closed;
  }
});
