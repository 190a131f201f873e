// The ways to win each built-in challenge. Read every new route before accepting it with UPDATE_EXPECT=1.
import assert from "node:assert/strict";
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { availableParallelism } from "node:os";
import { test } from "node:test";
import { fileURLToPath } from "node:url";
import { kubeloupe } from "../../web/npm/test/helpers/cli.mjs";

const FILES = ["lessons", "incidents"].flatMap((folder) => {
  const url = new URL(`../../content/${folder}/`, import.meta.url);
  return readdirSync(url)
    .sort()
    .map((name) => [name, fileURLToPath(new URL(name, url))]);
});
const EXPECTED = new URL("wins.txt", import.meta.url);

/** The most moves, where a longer search would reach the limit on simulations before it is complete. */
const MOVES = {
  "204-collector.yaml": 2,
  "207-namespaces.yaml": 2,
  "210-cleanup.yaml": 2,
  "211-pod-termination.yaml": 2,
  "305-dead-node.yaml": 2,
  "405-rollout.yaml": 1,
};

async function explore(name, path) {
  // An incident offers no menus, and two generic moves on its objects already reach that limit.
  const moves = path.includes("incidents") ? 1 : MOVES[name];
  const { code, stdout, stderr } = await kubeloupe(["run", "--explore", ...(moves ? [`--moves=${moves}`] : []), path]);
  assert.equal(code, 0, `${name}: ${stderr}`);
  const { completedMoves, wins, harmfulCommands } = JSON.parse(stdout).exploration;
  return [
    `# ${name}, complete up to length ${completedMoves}`,
    ...wins.map((win) => win.do.join("; ")),
    ...harmfulCommands.wins.map((win) => `harmless: ${win.command}`),
    "",
  ];
}

test("the search finds only the accepted wins of the built-in challenges", async () => {
  const [queue, results] = [FILES.entries(), []];
  const work = async () => {
    for (const [index, file] of queue) results[index] = await explore(...file);
  };
  await Promise.all(Array.from({ length: availableParallelism() }, work));
  const lines = results.flat();
  if (process.env.UPDATE_EXPECT) writeFileSync(EXPECTED, lines.join("\n"));
  assert.deepEqual(lines, readFileSync(EXPECTED, "utf8").split("\n"));
});
