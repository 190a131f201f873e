// Reads the built-in puzzles and their runs.
import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { parse } from "yaml";
import { cli } from "./compare.ts";
import type { Resource, Run } from "./puzzle-replay.ts";

export const CHILDREN: Resource[] = [
  { apiVersion: "v1", kind: "ConfigMap", resource: "configmaps" },
  { apiVersion: "v1", kind: "Secret", resource: "secrets" },
  { apiVersion: "v1", kind: "Pod", resource: "pods" },
  { apiVersion: "rbac.authorization.k8s.io/v1", kind: "ClusterRole", resource: "clusterroles" },
];

interface PuzzleFile {
  objects: [{ apiVersion: string; kind: string; metadata: { name: string; namespace: string } }];
  puzzle: { bucket?: string; child?: { kind: string } };
}

export interface BuiltInLevel {
  fileName: string;
  file: PuzzleFile;
  /** The resource of the reconciled object. */
  object: Resource;
  child: Resource | undefined;
  runs: Run[];
}

export interface PuzzleHandle {
  level(): string;
  describe(program: string): string;
  go(program: string): string;
}

export type OpenPuzzle = (file: object) => PuzzleHandle;

export async function readLevels(npmPackage: string): Promise<BuiltInLevel[]> {
  const folder = join(npmPackage, "../../content/puzzles");
  const levels: BuiltInLevel[] = [];
  for (const fileName of readdirSync(folder).sort()) {
    const path = join(folder, fileName);
    const output = await cli(npmPackage, ["run", "--json", "--trace", path]);
    const { checks, runs }: { checks: { ok: boolean }[]; runs: Run[] } = JSON.parse(output).puzzle;
    assert.ok(
      checks.every(({ ok }) => ok),
      `${fileName} fails its own checks.`,
    );
    const file: PuzzleFile = parse(readFileSync(path, "utf8"));
    const [{ apiVersion, kind }] = file.objects;
    const resource = runs.flatMap((run) => run.requests).find((request) => request.kind === kind)?.resource;
    assert.ok(resource, `No run of ${fileName} sends a request for its ${kind}.`);
    const child = CHILDREN.find((candidate) => candidate.kind === file.puzzle.child?.kind);
    levels.push({ fileName, file, object: { apiVersion, kind, resource }, child, runs });
  }
  return levels;
}

/** The CLI has no command for the Go of any program, so this uses the player's module. */
export async function loadPuzzles(npmPackage: string): Promise<OpenPuzzle> {
  const player = await import(pathToFileURL(join(npmPackage, "dist/wasm/player.js")).href);
  player.initSync({ module: readFileSync(join(npmPackage, "dist/wasm/player_bg.wasm")) });
  return (file) => new player.PuzzleHandle("puzzle.json", JSON.stringify(file), "en");
}
