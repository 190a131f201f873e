import type { ScenarioResult } from "../types.js";
import { tr } from "./language.js";
import type { LessonReport } from "./lesson.js";

/** A scenario's result, for a terminal. */
export function summary(name: string, result: ScenarioResult, lesson?: LessonReport): string[] {
  const failed = result.expectations.filter(({ ok }) => !ok);
  const checks = lesson?.checks ?? [];
  const total = result.expectations.length + checks.length;
  const passed = total - failed.length - checks.filter(({ ok }) => !ok).length;
  const details = [
    overview(result),
    tr("run_checks", { passed, total }),
    ...failed.map(({ ref, expected, actual }) => tr("run_mismatch", { ref, expected, actual })),
    ...checks.map(({ ok, line, field, message }) => `${ok ? "✓" : "✗"} ${name}:${line}: ${field}: ${message}`),
  ];
  const title = result.title || lesson?.title || name;
  return [tr(passed === total ? "run_passed" : "run_failed", { title }), ...details.map((line) => `        ${line}`)];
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
