import type { ScenarioResult } from "../types.js";
import { tr } from "./language.js";

/** A scenario's result, for a terminal. */
export function summary(name: string, result: ScenarioResult): string[] {
  const failed = result.expectations.filter(({ ok }) => !ok);
  const total = result.expectations.length;
  const details = [
    overview(result),
    tr("run_checks", { passed: total - failed.length, total }),
    ...failed.map(({ ref, expected, actual }) => tr("run_mismatch", { ref, expected, actual })),
  ];
  const title = result.title || name;
  return [
    tr(failed.length === 0 ? "run_passed" : "run_failed", { title }),
    ...details.map((line) => `        ${line}`),
  ];
}

/** How the run ended, and the number of objects per outcome. */
export function overview({ objects, quiescent, time, steps }: ScenarioResult): string {
  const counts = new Map<string, number>();
  for (const { fate } of objects) {
    counts.set(fate, (counts.get(fate) ?? 0) + 1);
  }
  const outcomes = [...counts].map(([fate, count]) => `${count} ${tr("run_outcome", { fate })}`);
  return [tr(quiescent ? "run_quiescent" : "run_stopped", { time, steps }), ...outcomes].join(" · ");
}
