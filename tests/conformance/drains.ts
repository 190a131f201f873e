// Compares recorded drains with the forecasts of the CLI.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { cli, LABELS, recordingNumbers } from "./compare.ts";
import { type DrainRecording, listEnds } from "./drain-record.ts";
import { type Judgement, VERDICTS } from "./judgement.ts";
import { isKnownInDrain } from "./known-differences.ts";
import { type KubeObject, refOf } from "./objects.ts";

const ENDS = ["drained", "blocked", "refused", "failed", "not-started", "unknown"];

interface Summary {
  verdict: string;
  notSimulated: { limit: string }[];
  pending: string[];
  drains: { node: string; end: string; evicted: string[] }[];
}

type Comparison = Judgement & { verdict?: string };

function parseSummary(json: string): Summary {
  const { forecasts } = JSON.parse(json);
  assert.ok(forecasts?.length === 1, "The report does not have exactly one forecast.");
  const { verdict, notSimulated = [], pending = [], drains }: Summary = forecasts[0].summary ?? {};
  const isListOf = <T>(list: T[], isValid: (item: T) => boolean) => Array.isArray(list) && list.every(isValid);
  const isPod = (ref: string) => /^Pod \S+\/\S+$/.test(ref);
  const validity = {
    verdict: VERDICTS.includes(verdict),
    notSimulated: isListOf(notSimulated, ({ limit }) => typeof limit === "string"),
    pending: isListOf(pending, isPod),
    drains: isListOf(
      drains,
      (each) => typeof each.node === "string" && ENDS.includes(each.end) && isListOf(each.evicted, isPod),
    ),
  };
  for (const [field, valid] of Object.entries(validity)) assert.ok(valid, `summary.${field} is missing or invalid.`);
  return { verdict, notSimulated, pending, drains };
}

/** Concurrent evictions race for a budget, so the pods of one budget, or else of one controller, are equivalent. */
function groupOf(pod: KubeObject, dump: KubeObject[]): string {
  const { namespace, labels, ownerReferences } = pod.metadata;
  const budget = dump.find(
    ({ kind, metadata, spec }) =>
      kind === "PodDisruptionBudget" &&
      metadata.namespace === namespace &&
      Object.entries(spec?.selector?.matchLabels ?? {}).every(([key, value]) => labels?.[key] === value),
  );
  if (budget) return refOf(budget);
  const owner = ownerReferences?.find(({ controller }) => controller);
  return owner ? `${owner.kind} ${namespace}/${owner.name}` : refOf(pod);
}

function differences(recording: DrainRecording, summary: Summary, dump: KubeObject[]): string[] {
  const groupsOf = (refs: string[]) => dump.filter((pod) => refs.includes(refOf(pod))).map((pod) => groupOf(pod, dump));
  const real = groupsOf(recording.evicted);
  const forecast = groupsOf(summary.drains.flatMap(({ evicted }) => evicted));
  const count = (groups: string[], group: string) => groups.filter((each) => each === group).length;
  return [
    ["Ends", listEnds(recording.drains), listEnds(summary.drains)],
    ...[...new Set([...real, ...forecast])].map((group) => [
      `Evicted pods of ${group}`,
      count(real, group),
      count(forecast, group),
    ]),
    ["New Pending pods", recording.pending.length, summary.pending.length],
  ]
    .filter(([, expected, actual]) => expected !== actual)
    .map(([aspect, expected, actual]) => `${aspect}: expected ${expected}, forecast ${actual}`);
}

async function compareDrain(npmPackage: string, dump: string, recording: DrainRecording): Promise<Comparison> {
  const flags = recording.drains.flatMap(({ node }) => ["--drain", node]);
  const summary = parseSummary(await cli(npmPackage, ["forecast", dump, ...flags, "--json"]));
  const { verdict, notSimulated } = summary;
  const lines = differences(recording, summary, JSON.parse(readFileSync(dump, "utf8")).items);
  if (lines.length === 0) return { result: "agrees", lines, verdict };
  const ends = recording.drains.map(({ end }) => end);
  const unannounced = isKnownInDrain(lines, ends, verdict) ? "known" : "fails";
  lines.push(`notSimulated names ${notSimulated.map(({ limit }) => limit).join(", ") || "no limit"}`);
  return { result: verdict === "cannot-tell" ? "announced" : unannounced, lines, verdict };
}

/** Prints every difference and the totals. Returns whether no forecast fails. */
export async function compareDrains(npmPackage: string, folders: string[]): Promise<boolean> {
  const comparisons: Comparison[] = [];
  for (const folder of folders) {
    for (const number of recordingNumbers(folder)) {
      const recording: DrainRecording = JSON.parse(readFileSync(join(folder, `${number}.outcome.json`), "utf8"));
      const comparison = await compareDrain(npmPackage, join(folder, `${number}.dump.json`), recording).catch(
        (error: Error): Comparison => ({ result: "fails", lines: [error.message.trim()] }),
      );
      comparisons.push(comparison);
      const { result, verdict = "no verdict", lines } = comparison;
      console.log(`${LABELS[result]} ${basename(folder)}/${number} ${listEnds(recording.drains)} (${verdict})`);
      for (const line of lines) console.log(`       ${line}`);
    }
  }
  const count = (result: Judgement["result"]) => comparisons.filter((each) => each.result === result).length;
  const undecided = comparisons.filter(({ verdict }) => verdict === "cannot-tell").length;
  console.log(`
Drains: ${comparisons.length}
Agreeing: ${count("agrees")}
Differences that say cannot tell: ${count("announced")}
Known differences: ${count("known")}
Failures: ${count("fails")}
All that say cannot tell: ${undecided} (${Math.round((100 * undecided) / comparisons.length)}%)`);
  return count("fails") === 0;
}
