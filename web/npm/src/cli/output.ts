import type { Arguments, Options } from "./arguments.js";
import { Failure } from "./failure.js";
import { tr } from "./language.js";
import type { Terminal } from "./terminal.js";

const FORMATS = ["text", "json", "markdown"] as const;
type Format = (typeof FORMATS)[number];

export const OUTPUT_OPTIONS: Options = {
  output: { value: "FORMAT", short: "o", choices: FORMATS, help: tr("option_output") },
  json: { help: tr("option_json") },
  markdown: { help: tr("option_markdown") },
};

export function outputFormat(given: Arguments): Format {
  const [format = "text", other] = FORMATS.filter((name) => given.has(name) || given.value("output") === name);
  if (other !== undefined) {
    throw new Failure(tr("cli_two_formats", { first: format, second: other }), tr("cli_use_one_format"));
  }
  return format;
}

/** Prints a report, then writes the remarks that it does not already contain to standard error. */
export function printReport(terminal: Terminal, format: Format, report: string, remarks: readonly string[]): void {
  const lines = report.split("\n");
  if (format === "json") {
    terminal.json(report);
  } else {
    terminal.print(lines);
  }
  // Skipped input is an indented list in the report. Scripts also find it on standard error.
  const printed = new Set(terminal.isTerminal ? lines.map((line) => line.trim()) : lines);
  const remaining = remarks.filter((remark) => !printed.has(remark));
  if (remaining.length > 0) {
    terminal.remark(remaining);
  }
}
