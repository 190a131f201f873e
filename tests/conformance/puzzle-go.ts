// Compiles the Go that puzzles show against the controller-runtime version in go/go.mod.
import assert from "node:assert/strict";
import { cpSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { parse } from "yaml";
import type { Level, Line } from "../../web/npm/src/puzzle-types.ts";
import type { Checks } from "./live.ts";
import { run } from "./processes.ts";
import type { Run } from "./puzzle-replay.ts";
import { Random } from "./random.ts";

/** The first run compiles controller-runtime and its dependencies. */
const GO_TIMEOUT_MS = 30 * 60_000;
/** Kinds and variables that Go, an import or the generated code also uses, with each kind of child. */
const AWKWARD_NAMES = [
  { kind: "Reconciler", variable: "type", child: "ConfigMap" },
  { kind: "Client", variable: "err", child: "Pod" },
  { kind: "Status", variable: "client", child: "ClusterRole" },
  { kind: "List", variable: "nil", child: "Secret" },
];

interface PuzzleHandle {
  level(): string;
  describe(program: string): string;
  go(program: string): string;
}

/** Returns the folder of `go` and `gofmt`. */
export async function findGo(): Promise<string> {
  const root = await run("go", ["env", "GOROOT"]).catch(() => {
    throw new Error("The puzzles suite needs Go 1.24 or newer on the PATH.");
  });
  return join(root.trim(), "bin");
}

/** Writes each distinct source as a package in `folder`, and returns the checks of all packages. */
export async function goChecks(
  npmPackage: string,
  levels: string,
  runs: Map<string, Run>,
  folder: string,
): Promise<Checks> {
  const sources = new Map([...runs].map(([name, { go }]) => [go, name]));
  const open = await loadPuzzles(npmPackage);
  const sandboxFile = readdirSync(levels).find((file) => file.endsWith("-sandbox.yaml"));
  assert.ok(sandboxFile, `${levels} has no sandbox.`);
  const sandbox = parse(readFileSync(join(levels, sandboxFile), "utf8"));
  const handle = open(sandbox);
  const lines = allLines(handle);
  for (const [index, line] of lines.entries()) sources.set(handle.go(JSON.stringify([line])), `line ${index}`);

  const random = new Random("go");
  for (const { kind, variable, child } of AWKWARD_NAMES) {
    const [object] = sandbox.objects;
    const renamed = open({
      kubeloupe: "v1",
      kinds: [{ apiVersion: object.apiVersion, kind }],
      objects: [{ ...object, kind }],
      puzzle: { title: kind, variable, bucket: "missing", child: { kind: child }, program: "return" },
    });
    const choices = allLines(renamed);
    const { maxLines }: Level = JSON.parse(renamed.level());
    for (let length = 0; length <= maxLines; length++) {
      sources.set(renamed.go(JSON.stringify(randomProgram(random, choices, length))), `random ${kind} ${length}`);
    }
  }

  cpSync(join(npmPackage, "../../tests/conformance/go"), folder, { recursive: true });
  for (const [source, name] of sources) {
    const directory = join(folder, name.replace(/\W+/g, "_"));
    mkdirSync(directory);
    writeFileSync(join(directory, "controller.go"), source);
  }
  const bin = await findGo();
  const tool = (name: string, ...args: string[]) => run(join(bin, name), args, { cwd: folder, timeout: GO_TIMEOUT_MS });
  const files = `${sources.size} files, for ${runs.size} runs, ${lines.length} lines and random programs`;
  return {
    [`gofmt changes nothing (${files})`]: async () => assert.equal(await tool("gofmt", "-l", "."), ""),
    "go build": async () => void (await tool("go", "build", "./...")),
    "go vet": async () => void (await tool("go", "vet", "./...")),
  };
}

/** The CLI has no command for the Go of any program, so this uses the player's module. */
async function loadPuzzles(npmPackage: string): Promise<(file: object) => PuzzleHandle> {
  const player = await import(pathToFileURL(join(npmPackage, "dist/wasm/player.js")).href);
  player.initSync({ module: readFileSync(join(npmPackage, "dist/wasm/player_bg.wasm")) });
  return (file) => new player.PuzzleHandle("puzzle.json", JSON.stringify(file), "en");
}

/** The lines of the palette, with every combination of arguments. */
function allLines(handle: PuzzleHandle): string[] {
  const { palette }: Level = JSON.parse(handle.level());
  const lines = new Set(palette.map(({ text }) => text));
  // The loop also visits the lines that it adds.
  for (const text of lines) {
    const [line]: [Line] = JSON.parse(handle.describe(JSON.stringify([text])));
    for (const [, variant] of line.parts.flatMap(({ options }) => options)) lines.add(variant);
  }
  return [...lines];
}

/** Most lines of the language are conditions, so those are chosen less often. */
function randomProgram(random: Random, lines: string[], length: number): string[] {
  let inBlock = false;
  return Array.from({ length }, () => {
    const isCondition = random.percent(35);
    const line = random.pick(lines.filter((candidate) => candidate.startsWith("if ") === isCondition));
    const nested = inBlock && !line.endsWith(":") && random.percent(70);
    inBlock = nested || line.endsWith(":");
    return nested ? `  ${line}` : line;
  });
}
