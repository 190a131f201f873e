// Records random sequences of kubectl commands, and compares the simulation with them.
import { mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Binaries } from "./binaries.ts";
import { commandSequence } from "./command-sequence.ts";
import { run } from "./processes.ts";
import { recordFiles } from "./scripts.ts";

/** A sequence that differs is recorded again, until real runs disagree or there are this many. */
const MAX_RECORDINGS = 5;
const BUILD_TIMEOUT_MS = 30 * 60_000;

/** Replays the recordings in `folder` with a native test. Returns the seeds that are silently different. */
async function compare(root: string, folder: string): Promise<string[]> {
  console.log("Comparing the recordings, which first builds the native tests");
  await run(
    "cargo",
    ["test", "--workspace", "--exclude=kubeloupe-core", "--bin=kubeloupe-www", "--", "--ignored", "scripts::random::"],
    {
      cwd: root,
      env: { ...process.env, KUBELOUPE_SEQUENCES: folder },
      timeout: BUILD_TIMEOUT_MS,
    },
  );
  const table = readFileSync(join(folder, "results.md"), "utf8");
  return [...table.matchAll(/^\| (\w+) \| silently different /gm)].map(([, seed = ""]) => seed);
}

interface Options {
  /** Without them, only the saved recordings are compared. */
  binaries: Binaries | undefined;
  root: string;
  scratch: string;
  folder: string;
  seeds: string[];
}

/** Returns whether no sequence is silently different. */
export async function checkCommands({ binaries, root, scratch, folder, seeds }: Options): Promise<boolean> {
  let different = binaries ? seeds : await compare(root, folder);
  if (binaries) {
    rmSync(folder, { recursive: true, force: true });
    mkdirSync(folder, { recursive: true });
    for (let round = 1; round <= MAX_RECORDINGS && different.length > 0; round++) {
      const files = different.map((seed) => {
        const file = join(folder, round === 1 ? `${seed}.txt` : `${seed}.${round}.txt`);
        writeFileSync(file, commandSequence(seed));
        return file;
      });
      await recordFiles(binaries, scratch, join(root, "tests/scripts"), files);
      different = await compare(root, folder);
      console.log(`Sequences that differ in the same way after recording ${round}: ${different.length}`);
    }
  }
  console.log(readFileSync(join(folder, "results.md"), "utf8"));
  return different.length === 0;
}
