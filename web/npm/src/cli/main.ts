import { readFile } from "node:fs/promises";
import { parse } from "./arguments.js";
import { type Command, help } from "./command.js";
import { type ExitCode, Failure, complaint } from "./failure.js";
import { nearest } from "./near.js";
import { type Terminal, standard } from "./terminal.js";

/** An executable of this package. */
export interface Program {
  readonly name: string;
  readonly commands: readonly Command[];
  /** Help text about its input. */
  readonly input: string;
}

/** Runs the program and gives the code to end with. */
export async function main(program: Program, args: readonly string[], terminal: Terminal = standard()): Promise<ExitCode> {
  try {
    return await dispatch(program, args, terminal);
  } catch (error) {
    terminal.remark(complaint(error));
    return 2;
  }
}

async function dispatch(program: Program, [name, ...rest]: readonly string[], terminal: Terminal): Promise<ExitCode> {
  switch (name) {
    case undefined:
      terminal.remark(usage(program));
      return 2;
    case "help":
    case "--help":
    case "-h":
      terminal.print(rest[0] === undefined ? usage(program) : help(program.name, command(program, rest[0])));
      return 0;
    case "--version":
    case "-V":
      terminal.print([`kubeloupe ${await version()}`]);
      return 0;
  }
  const chosen = command(program, name);
  const given = parse(program.name, chosen.name, { ...chosen.options, help: { short: "h", help: "" } }, rest);
  if (given.has("help")) {
    terminal.print(help(program.name, chosen));
    return 0;
  }
  return chosen.run(given, terminal);
}

function command(program: Program, name: string): Command {
  const found = program.commands.find((known) => known.name === name);
  if (found !== undefined) {
    return found;
  }
  const names = program.commands.map((known) => known.name);
  const near = nearest(name, names);
  throw new Failure(
    `there is no command ${name}.`,
    `${near === undefined ? "" : `Did you mean ${near}? `}The commands are ${names.join(", ")}; \`${program.name} --help\` describes them.`,
  );
}

function usage(program: Program): string[] {
  const lines = program.commands.map(({ name, synopsis, summary }) => `  ${program.name} ${name} ${synopsis}\n      ${summary}`);
  return `${program.name}: what Kubernetes' controllers will do, and why

${lines.join("\n")}

  ${program.name} COMMAND --help   describes a command
  ${program.name} --version        prints the version

${program.input}
Exit codes: 0 for success; 1 for a finding, a failed expectation or a --fail-on condition; 2 for an error.
`.split("\n");
}

async function version(): Promise<string> {
  const manifest: { version: string } = JSON.parse(await readFile(new URL("../package.json", import.meta.url), "utf8"));
  return manifest.version;
}
