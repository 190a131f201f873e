// Compares saved recordings with the forecasts of the CLI.
import assert from "node:assert/strict";
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";
import type { Observation } from "./harm.ts";
import { type Forecast, type Judgement, judge, VERDICTS } from "./judgement.ts";
import type { KubeObject } from "./objects.ts";
import { forecastOutcome, type Question, type Recording } from "./outcome.ts";
import { run } from "./processes.ts";

/** Runs the CLI of the built npm package. Exit code 1 reports findings, not a failure. */
export function cli(npmPackage: string, args: string[]): Promise<string> {
  return run(process.execPath, [join(npmPackage, "dist/cli.js"), ...args], { exitCodes: [1] });
}

/** Parses the JSON report of a forecast for one cascade. */
export function parseForecast(json: string): Forecast {
  const [forecast] = JSON.parse(json).forecasts;
  assert.ok(forecast.quiescent, "The simulation did not come to rest.");
  return { ...forecastOutcome(forecast.objects), summary: forecast.summary };
}

export async function forecastFromDump(npmPackage: string, dump: string, question: Question): Promise<Forecast> {
  const flags = ["--delete", question.delete, "--cascade", question.cascade, "--kubernetes", question.kubernetes];
  return parseForecast(await cli(npmPackage, ["forecast", dump, ...flags, "--json"]));
}

export const LABELS = { agrees: "ok  ", announced: "note", known: "note", fails: "FAIL" };

/** The numbers of the recordings in `folder`, in order. */
export function recordingNumbers(folder: string): string[] {
  const files = existsSync(folder) ? readdirSync(folder).filter((name) => name.endsWith(".outcome.json")) : [];
  if (files.length === 0) throw new Error(`${folder} has no recordings. Run without --compare-only first.`);
  return files.sort().map((file) => basename(file, ".outcome.json"));
}

/** `stem` is the path of a recording's files, without their endings. */
function readObservation(stem: string): Observation {
  const read = (ending: string) => JSON.parse(readFileSync(`${stem}.${ending}.json`, "utf8"));
  const recording: Recording = read("outcome");
  const before: KubeObject[] = read("dump").items;
  if (recording.nextPods) return { recording, before, after: read("after").items };
  console.log(`${stem} has no record of admission or readiness, so they are not compared.`);
  const deleted = new Set(recording.objects.filter(({ fate }) => fate === "deleted").map(({ uid }) => uid));
  const after = before.filter(({ metadata }) => !deleted.has(metadata.uid));
  return { recording: { ...recording, nextPods: { before: [], after: [] } }, before, after };
}

type Comparison = Judgement & { verdict?: string };

function printTotals(comparisons: Comparison[]): void {
  const count = (result?: Judgement["result"], verdict?: string) =>
    comparisons.filter((each) => (!result || each.result === result) && (!verdict || each.verdict === verdict)).length;
  const verdicts = VERDICTS.map((verdict) => `${count(undefined, verdict)} ${verdict}`);
  const without = comparisons.filter(({ verdict }) => !verdict).length;
  if (without > 0) verdicts.push(`${without} without a verdict`);
  console.log(`
Deletions: ${count()}
Agreeing: ${count("agrees")}
Announced differences: ${count("announced")}
Known differences: ${count("known")}
Failures: ${count("fails")}
Wrong forecasts that say no harm found: ${count("fails", "no-harm-found")}
Verdicts: ${verdicts.join(", ")}`);
}

/** Prints every difference and the totals. Returns whether no forecast fails. */
export async function compare(npmPackage: string, folders: string[]): Promise<boolean> {
  const comparisons: Comparison[] = [];
  for (const folder of folders) {
    for (const number of recordingNumbers(folder)) {
      const observation = readObservation(join(folder, number));
      const { recording } = observation;
      const comparison = await forecastFromDump(npmPackage, join(folder, `${number}.dump.json`), recording).then(
        (forecast): Comparison => ({ ...judge(observation, forecast), verdict: forecast.summary.verdict }),
        (error: Error): Comparison => ({ result: "fails", lines: [error.message] }),
      );
      comparisons.push(comparison);
      const { result, verdict, lines } = comparison;
      const details = [recording.cascade, recording.refusal && "refused", verdict].filter(Boolean).join(", ");
      console.log(`${LABELS[result]} ${basename(folder)}/${number} ${recording.delete} (${details})`);
      for (const line of lines) console.log(`       ${line}`);
    }
  }
  printTotals(comparisons);
  return comparisons.every(({ result }) => result !== "fails");
}
