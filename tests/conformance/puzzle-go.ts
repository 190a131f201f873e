// Compiles the Go that puzzles show against the controller-runtime version in go/go.mod.
import assert from "node:assert/strict";
import { cpSync, mkdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Level, Line } from "../../web/npm/src/puzzle-types.ts";
import type { Checks } from "./live.ts";
import { run } from "./processes.ts";
import type { BuiltInLevel, OpenPuzzle, PuzzleHandle } from "./puzzle-levels.ts";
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

/** Returns the folder of `go` and `gofmt`. */
export async function findGo(): Promise<string> {
  const root = await run("go", ["env", "GOROOT"]).catch(() => {
    throw new Error("The puzzles suite needs Go 1.27 or newer on the PATH.");
  });
  return join(root.trim(), "bin");
}

/** A copy of the module in `go`, with a package for each generated file. */
export class GoModule {
  /** The import path of each source. */
  readonly packages = new Map<string, string>();

  constructor(
    npmPackage: string,
    readonly folder: string,
  ) {
    rmSync(folder, { recursive: true, force: true });
    cpSync(join(npmPackage, "../../tests/conformance/go"), folder, { recursive: true });
  }

  /** Writes the source unless a package has it already. Returns its import path. */
  add(name: string, source: string): string {
    const known = this.packages.get(source);
    if (known) return known;
    const directory = `${name.replace(/\W+/g, "_")}`;
    mkdirSync(join(this.folder, directory));
    writeFileSync(join(this.folder, directory, "controller.go"), source);
    this.packages.set(source, `example.com/operator/${directory}`);
    return `example.com/operator/${directory}`;
  }

  async run(tool: "go" | "gofmt", ...args: string[]): Promise<string> {
    return run(join(await findGo(), tool), args, { cwd: this.folder, timeout: GO_TIMEOUT_MS });
  }
}

/** Adds the Go of many programs to the module, and returns the checks of all its packages. */
export function compileChecks(module: GoModule, levels: BuiltInLevel[], open: OpenPuzzle): Checks {
  for (const { fileName, runs } of levels) {
    for (const [index, { go }] of runs.entries()) module.add(`${fileName} run ${index}`, go);
  }
  const sandbox = levels.find(({ fileName }) => fileName.endsWith("-sandbox.yaml"))?.file;
  assert.ok(sandbox, "No level is the sandbox.");
  const handle = open(sandbox);
  const lines = allLines(handle);
  for (const [index, line] of lines.entries()) module.add(`line ${index}`, handle.go(JSON.stringify([line])));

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
      module.add(`random ${kind} ${length}`, renamed.go(JSON.stringify(randomProgram(random, choices, length))));
    }
  }

  const files = `${module.packages.size} files, for all runs, ${lines.length} lines and random programs`;
  return {
    [`gofmt changes nothing (${files})`]: async () => assert.equal(await module.run("gofmt", "-l", "."), ""),
    "go build": async () => void (await module.run("go", "build", "./...")),
    "go vet": async () => void (await module.run("go", "vet", "./...")),
  };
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
