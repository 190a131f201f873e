// Child processes. None outlives the suite.
import { type ChildProcess, execFile } from "node:child_process";
import { once } from "node:events";
import { setTimeout as sleep } from "node:timers/promises";

const running = new Set<ChildProcess>();
process.on("exit", () => {
  for (const child of running) child.kill("SIGKILL");
});
for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"]) process.on(signal, () => process.exit(130));

export function track<T extends ChildProcess>(child: T): T {
  running.add(child);
  return child.on("exit", () => running.delete(child));
}

export async function kill(child: ChildProcess): Promise<void> {
  if (running.has(child) && child.kill("SIGKILL")) await once(child, "exit");
}

interface RunOptions {
  env?: NodeJS.ProcessEnv;
  cwd?: string;
  /** In milliseconds. The default is five minutes. */
  timeout?: number;
  input?: string;
  /** Exit codes besides 0 that are not failures. */
  exitCodes?: number[];
}

/** Runs a program to completion and returns its standard output. */
export function run(
  program: string,
  args: string[],
  { input, exitCodes, ...options }: RunOptions = {},
): Promise<string> {
  return new Promise((resolve, reject) => {
    const child = execFile(program, args, { maxBuffer: 2 ** 28, timeout: 300_000, ...options }, (error, stdout) => {
      if (error && !exitCodes?.includes(Number(error.code))) reject(error);
      else resolve(stdout);
    });
    track(child).stdin?.end(input);
  });
}

/** Polls `condition` for at most five minutes. */
export async function waitFor(description: string, condition: () => boolean | Promise<boolean>): Promise<void> {
  const deadline = Date.now() + 300_000;
  while (!(await condition())) {
    if (Date.now() > deadline) throw new Error(`Timed out waiting for ${description}.`);
    await sleep(250);
  }
}
