// Compares saved recordings with the forecasts of the CLI.
import assert from "node:assert/strict";
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { differences, forecastOutcome, type Outcome, type Recording } from "./outcome.ts";
import { run } from "./processes.ts";

/** Runs the CLI of the built npm package. Exit code 1 reports findings, not a failure. */
export function cli(npmPackage: string, args: string[]): Promise<string> {
  return run(process.execPath, [join(npmPackage, "dist/cli.js"), ...args], { exitCodes: [1] });
}

/** Parses the JSON report of a forecast for one cascade. */
export function parseForecast(json: string): Outcome {
  const [forecast] = JSON.parse(json).forecasts;
  assert.ok(forecast.quiescent, "The simulation did not come to rest.");
  return forecastOutcome(forecast.objects);
}

export async function forecastFromDump(
  npmPackage: string,
  dump: string,
  question: Omit<Recording, keyof Outcome>,
): Promise<Outcome> {
  const flags = ["--delete", question.delete, "--cascade", question.cascade, "--kubernetes", question.kubernetes];
  return parseForecast(await cli(npmPackage, ["forecast", dump, ...flags, "--json"]));
}

/** Prints every difference and returns whether all recordings agree. */
export async function compare(npmPackage: string, folders: string[]): Promise<boolean> {
  let total = 0;
  let agreed = 0;
  for (const folder of folders) {
    const files = existsSync(folder) ? readdirSync(folder).filter((name) => name.endsWith(".outcome.json")) : [];
    if (files.length === 0) throw new Error(`${folder} has no recordings. Run without --compare-only first.`);
    for (const file of files.sort()) {
      const number = basename(file, ".outcome.json");
      const recording: Recording = JSON.parse(readFileSync(join(folder, file), "utf8"));
      const lines = await forecastFromDump(npmPackage, join(folder, `${number}.dump.json`), recording).then(
        (forecast) => differences(recording, forecast),
        (error: Error) => [error.message],
      );
      total += 1;
      if (lines.length === 0) agreed += 1;
      console.log(
        `${lines.length === 0 ? "ok  " : "FAIL"} ${basename(folder)}/${number} ${recording.delete} (${recording.cascade})`,
      );
      for (const line of lines) console.log(`       ${line}`);
    }
  }
  console.log(`${agreed} of ${total} deletions agree with the control plane.`);
  return agreed === total;
}
