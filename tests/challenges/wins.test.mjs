// The ways to win each built-in challenge. Read every new route before accepting it with UPDATE_EXPECT=1.
import assert from "node:assert/strict";
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { test } from "node:test";
import { fileURLToPath } from "node:url";
import { kubeloupe } from "../../web/npm/test/helpers/cli.mjs";

const LESSONS = new URL("../../www/lessons/", import.meta.url);
const EXPECTED = new URL("wins.txt", import.meta.url);

test("the search finds only the accepted wins of the built-in challenges", async () => {
  const lines = [];
  for (const name of readdirSync(LESSONS).sort()) {
    const { code, stdout, stderr } = await kubeloupe(["run", "--explore", fileURLToPath(new URL(name, LESSONS))]);
    assert.equal(code, 0, `${name}: ${stderr}`);
    const { completedMoves, wins } = JSON.parse(stdout).exploration;
    lines.push(`# ${name}, complete up to length ${completedMoves}`, ...wins.map((win) => win.do.join("; ")), "");
  }
  if (process.env.UPDATE_EXPECT) writeFileSync(EXPECTED, lines.join("\n"));
  assert.deepEqual(lines, readFileSync(EXPECTED, "utf8").split("\n"));
});
