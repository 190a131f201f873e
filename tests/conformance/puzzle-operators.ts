// Runs the Go of every fix under a controller-runtime manager. The checks are in go/harness/checks.go.
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { createWriteStream, mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import type { ControlPlane } from "./control-plane.ts";
import type { Checks } from "./live.ts";
import { track } from "./processes.ts";
import { type Answer, DEFECTS, replaceIn } from "./puzzle-defects.ts";
import type { GoModule } from "./puzzle-go.ts";
import type { BuiltInLevel, OpenPuzzle } from "./puzzle-levels.ts";

/** The namespaces that the checks use. */
export const NAMESPACES = ["shop", "staging"];

const COMMON_CHECKS = [
  "cleanup",
  "terminating owner",
  "two namespaces",
  "foreign objects",
  "long names",
  "refused create",
  "lost response",
];

interface Operator {
  name: string;
  level: BuiltInLevel;
  go: string;
  checks: string[];
  /** If set, the checks must fail for this reason. */
  reason?: RegExp;
}

/** Builds one program that contains every operator, and returns a check for each of them. */
export async function operatorChecks(
  plane: ControlPlane,
  module: GoModule,
  levels: BuiltInLevel[],
  open: OpenPuzzle,
): Promise<Checks> {
  const answers = levels.flatMap(answersOf);
  const operators = [...answers.flatMap(operatorsOf), ...defectiveOperators(answers, open)];
  const program = await build(module, operators);
  const checks = operators.map((operator, index) => {
    const check = async () => {
      const failures = Object.entries(await runOperator(plane, program, operator, index));
      const report = failures.map(([name, reason]) => `${name}: ${reason}`).join("\n");
      if (operator.reason) assert.match(report, operator.reason);
      else assert.ok(failures.length === 0, `${report}\nSee ${logOf(plane, index)}.`);
    };
    return [operator.name, check] as const;
  });
  return Object.fromEntries(checks);
}

function answersOf(level: BuiltInLevel): Answer[] {
  const runs = level.runs.filter(({ field }) => field.startsWith("puzzle.fixes["));
  assert.ok(runs.length > 0, `${level.fileName} has no fixes.`);
  const distinct = new Map(runs.toReversed().map((run) => [run.go, run]));
  return [...distinct.values()].toReversed().map(({ field, program, go }) => {
    return { name: `${level.fileName} ${field.split("]")[0]}]`, level, program, go };
  });
}

function operatorsOf({ name, level, go }: Answer): Operator[] {
  const checks = [...COMMON_CHECKS];
  if (level.child) checks.push("deleted children", "stale cache");
  if (level.child?.kind === "ClusterRole") checks.push("built-in names");
  const hasTimeout = go.includes("expectationTimeout");
  if (level.child && !hasTimeout) checks.push("outage");
  const operator = { name: `${name} runs under a manager (${checks.length} checks)`, level, go, checks };
  if (!hasTimeout) return [operator];
  // Only this check gets a short timeout, which would hide a stalled expectation from the others.
  const impatient = replaceIn(go, "5 * time.Minute", "2 * time.Second");
  return [operator, { name: `${name} recovers from an outage`, level, go: impatient, checks: ["outage"] }];
}

function defectiveOperators(answers: Answer[], open: OpenPuzzle): Operator[] {
  return DEFECTS.map(({ name, check, reason, appliesTo, editProgram, editGo }) => {
    const answer = answers.find(appliesTo);
    assert.ok(answer, `No fix suits the defect "${name}".`);
    const { level, program } = answer;
    const go = editProgram ? open(level.file).go(JSON.stringify(editProgram(program))) : answer.go;
    return { name: `"${check}" detects ${name}`, level, go: editGo?.(go) ?? go, checks: [check], reason };
  });
}

/** Returns the path of the program. */
async function build(module: GoModule, operators: Operator[]): Promise<string> {
  const imports = operators.map(({ go }, index) => `operator${index} "${module.add(`operator ${index}`, go)}"`);
  const setups = operators.map(({ level, go }, index) => {
    const fields = `Client: manager.GetClient(), ${go.includes("Cloud interface") ? "Cloud: cloud" : ""}`;
    return `func(manager ctrl.Manager, cloud *harness.Cloud) error {
      return (&operator${index}.${level.object.kind}Reconciler{${fields}}).SetupWithManager(manager)
    },`;
  });
  const main = `package main
    import (
      "example.com/operator/harness"
      ctrl "sigs.k8s.io/controller-runtime"
      ${imports.join("\n")}
    )
    func main() { harness.Main([]harness.Setup{\n${setups.join("\n")}\n}) }`;
  mkdirSync(join(module.folder, "main"));
  writeFileSync(join(module.folder, "main/main.go"), main);
  await module.run("gofmt", "-w", "main");
  await module.run("go", "build", "-ldflags=-s -w", "-o", "operators", "./main");
  return join(module.folder, "operators");
}

/** Returns the reason for each failed check. */
async function runOperator(
  plane: ControlPlane,
  program: string,
  { level, checks }: Operator,
  index: number,
): Promise<Record<string, string>> {
  const child = track(spawn(program, { env: {}, timeout: 10 * 60_000 }));
  child.stderr.pipe(createWriteStream(logOf(plane, index)));
  child.stdin.end(
    JSON.stringify({
      kubeconfig: plane.path("admin.kubeconfig"),
      operator: index,
      checks,
      object: level.object,
      child: level.child,
      hasBucket: level.file.puzzle.bucket !== undefined,
    }),
  );
  const [output, [exitCode]] = await Promise.all([text(child.stdout), once(child, "close")]);
  assert.ok(exitCode === 0, `The harness failed. See ${logOf(plane, index)}.`);
  return JSON.parse(output);
}

function logOf(plane: ControlPlane, index: number): string {
  return plane.path(`operator-${index}.log`);
}
