// Measures whole Node processes, and prints Markdown tables.
import { spawnSync } from "node:child_process";
import { closeSync, openSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";

/** Where the benchmark finds things. */
export interface Setup {
  /** The repository. */
  root: string;
  /** The `dist` folder of the package that is measured. */
  dist: string;
  /** Other builds, which take turns with it in the comparisons with a parser. */
  otherDists: string[];
  /** The folder with the bundled programs, and for generated files. */
  work: string;
}

/** What one process used. */
export interface Usage {
  /** User and system time of all threads. */
  cpuSeconds: number;
  elapsedSeconds: number;
  peakMegabytes: number;
  /** The longest time for which the event loop was blocked; 0 unless `watchTasks` is set. */
  longestTaskMs: number;
}

/** A Node program with its arguments. */
export interface Program {
  args: string[];
  /** The accepted exit codes. The default is 0. */
  exitCodes?: number[];
  watchTasks?: boolean;
}

/** One of the programs in `programs/`. */
export function program({ work }: Setup, name: string, ...args: string[]): Program {
  return { args: [join(work, "programs", `${name}.mjs`), ...args] };
}

/** The kubeloupe CLI. `diagnose` exits with 1 if it has findings. */
export function cli({ dist }: Setup, ...args: string[]): Program {
  return { args: [join(dist, "cli.js"), ...args], exitCodes: args[0] === "diagnose" ? [0, 1] : [0] };
}

/** Runs a program once. Its standard output goes to a file, which `lastOutput` reads. */
export function measure({ work }: Setup, { args, exitCodes = [0], watchTasks }: Program): Usage {
  const stdout = openSync(join(work, "stdout"), "w");
  const hook = `${pathToFileURL(join(work, "programs/usage.mjs"))}${watchTasks ? "?tasks" : ""}`;
  const { status, output } = spawnSync(process.execPath, ["--import", hook, ...args], {
    encoding: "utf8",
    stdio: ["ignore", stdout, "pipe", "pipe"],
  });
  closeSync(stdout);
  if (status === null || !exitCodes.includes(status)) {
    throw new Error(`node ${args.join(" ")} failed with exit code ${status}:\n${output[2]}`);
  }
  return JSON.parse(output[3] ?? "");
}

/** The standard output of the program that was measured last. */
export function lastOutput({ work }: Setup): string {
  return readFileSync(join(work, "stdout"), "utf8");
}

/** Runs the programs in turn, `runs` times, and returns the medians of each. */
export function alternate<const P extends Program[]>(setup: Setup, runs: number, programs: P) {
  const rounds = Array.from({ length: runs }, () => programs.map((one) => measure(setup, one)));
  return programs.map((_, index) => medians(rounds.map((round) => round[index] as Usage))) as { [K in keyof P]: Usage };
}

/** The median of each field. */
export function medians<T extends object>(samples: T[]): T {
  const median = (key: string) => samples.map((one) => one[key as keyof T] as number).sort((a, b) => a - b);
  return Object.fromEntries(Object.keys(samples[0] ?? {}).map((key) => [key, median(key)[samples.length >> 1]])) as T;
}

export const seconds = (value: number) => `${value.toFixed(2)} s`;
export const megabytes = (value: number) => `${count(value)} MB`;
export const ratio = (value: number) => `${value.toFixed(2)}×`;
export const count = (value: number) => Math.round(value).toLocaleString("en");

export function printTable(title: string, header: string[], rows: string[][]): void {
  const lines = [header, ...rows].map((cells) => `| ${cells.join(" | ")} |`);
  lines.splice(1, 0, `${"|---".repeat(header.length)}|`);
  console.log(`\n## ${title}\n\n${lines.join("\n")}`);
}
