import { readFile } from "node:fs/promises";
import { type Option, parse } from "./arguments.js";
import { type Command, help } from "./command.js";
import { complaint, type ExitCode, Failure } from "./failure.js";
import { globalArguments, tr } from "./language.js";
import { suggest } from "./near.js";
import { standard, type Terminal } from "./terminal.js";

/** An executable of this package. */
export interface Program {
  readonly name: string;
  readonly commands: readonly Command[];
  /** Help text about its input. */
  readonly input: string;
}

const GLOBAL_OPTIONS = { lang: { value: "NAME", choices: ["en", "zh"], help: tr("option_lang") } };

/** Runs the program and returns its exit code. */
export async function main(
  program: Program,
  args: readonly string[],
  terminal: Terminal = standard(),
): Promise<ExitCode> {
  process.on("uncaughtException", (error) => {
    terminal.remark(complaint(error));
    process.exit(2);
  });
  try {
    return await dispatch(program, args, terminal);
  } catch (error) {
    terminal.remark(complaint(error));
    return 2;
  }
}

async function dispatch(program: Program, args: readonly string[], terminal: Terminal): Promise<ExitCode> {
  const rest = [...args];
  const [name] = rest.splice(commandIndex(program, args), 1);
  switch (name) {
    case undefined:
      terminal.remark(usage(program));
      return 2;
    case "help":
    case "--help":
    case "-h": {
      const [topic] = globalArguments(rest).positionals;
      terminal.print(topic === undefined ? usage(program) : help(program.name, command(program, topic)));
      return 0;
    }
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

/** As in kubectl, options may come before the command. */
function commandIndex(program: Program, args: readonly string[]): number {
  const options = [GLOBAL_OPTIONS, ...program.commands.map(({ options }) => options)].flatMap<[string, Option]>(
    Object.entries,
  );
  let index = 0;
  for (;;) {
    const [flag, value] = args[index]?.split("=") ?? [];
    const option = options.find(([name, { short }]) => flag === `--${name}` || (short && flag === `-${short}`))?.[1];
    if (option === undefined) return index;
    index += option.value !== undefined && value === undefined ? 2 : 1;
  }
}

function command(program: Program, name: string): Command {
  const found = program.commands.find((known) => known.name === name);
  if (found !== undefined) {
    return { ...found, options: { ...found.options, lang: found.options.lang ?? GLOBAL_OPTIONS.lang } };
  }
  const names = program.commands.map((known) => known.name);
  const remedy = tr("cli_list_commands", { program: program.name, commands: names.join(", ") });
  throw new Failure(tr("cli_unknown_command", { name }), suggest(name, names, remedy));
}

function usage(program: Program): string[] {
  const lines = program.commands.map(
    ({ name, synopsis, summary }) => `  ${program.name} ${name} ${synopsis}\n      ${summary}`,
  );
  return tr("help_program", { program: program.name, commands: lines.join("\n"), input: program.input }).split("\n");
}

async function version(): Promise<string> {
  const manifest: { version: string } = JSON.parse(await readFile(new URL("../package.json", import.meta.url), "utf8"));
  return manifest.version;
}
