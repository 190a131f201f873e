// Replays every branch and solution of some lessons on a real control plane, and compares it with the simulation.
import assert from "node:assert/strict";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { parse } from "yaml";
import { cli } from "./compare.ts";
import type { ControlPlane } from "./control-plane.ts";
import { type Checkpoint, describeState, KINDS, Replay, type Scenario, seconds } from "./lesson-replay.ts";
import { runChecks } from "./live.ts";
import type { KubeObject } from "./objects.ts";

const LESSONS = ["103-adoption", "209-jobs", "305-dead-node"];
/** The state is compared in the middle of each pause of at least this length. Real timers differ by less than half. */
const PAUSE_SECONDS = 25;
/** The last comparison comes this long after the last change, which leaves time for a grace period. */
const END_SECONDS = 45;

interface RunResult {
  calls: { at: string; by: string; verb: string; ref: string }[];
  final: KubeObject[];
  lesson?: { checks: { ok: boolean; field: string }[]; runs: { field: string; set: Partial<Scenario> }[] };
}

type Simulate = (scenarios: object[]) => Promise<RunResult[]>;

/** Returns whether every run agrees. */
export async function checkLessons(plane: ControlPlane, npmPackage: string): Promise<boolean> {
  const kubernetes = await plane.version();
  mkdirSync(plane.path("scenarios"));
  const simulate: Simulate = async (scenarios) => {
    const files = scenarios.map((scenario, index) => {
      const file = plane.path(`scenarios/${index}.json`);
      writeFileSync(file, JSON.stringify({ ...scenario, kubernetes }));
      return file;
    });
    const lines = (await cli(npmPackage, ["run", ...files])).trim().split("\n");
    return lines.map((line) => JSON.parse(line));
  };

  const replays = new Map<string, Replay>();
  for (const name of LESSONS) {
    for (const [field, scenario] of await readRuns(join(npmPackage, `../../content/lessons/${name}.yaml`), simulate)) {
      const namespace = `lesson-${replays.size}`;
      replays.set(`${name} ${field}`, new Replay(plane, namespace, scenario, await predict(scenario, simulate)));
    }
  }
  for (const replay of replays.values()) await replay.setUp();
  const checks = [...replays].map(([name, replay]) => {
    const result = replay.play();
    // The runs proceed in parallel, and `runChecks` reports their failures in order.
    result.catch(() => {});
    return [`${name} (${replay.checkpoints.length} states)`, () => result] as const;
  });
  return runChecks(Object.fromEntries(checks));
}

/** The distinct scenarios of a lesson's options and solutions, by their place in the file. */
async function readRuns(path: string, simulate: Simulate): Promise<Map<string, Scenario>> {
  const { lesson, ...base } = parse(readFileSync(path, "utf8"));
  const [result] = await simulate([{ ...base, lesson }]);
  assert.ok(result?.lesson?.runs.length, `${path} has no runs.`);
  assert.deepEqual(
    result.lesson.checks.filter(({ ok }) => !ok),
    [],
  );
  const distinct = result.lesson.runs.filter(
    ({ set }, index, all) => all.findIndex((other) => JSON.stringify(other.set) === JSON.stringify(set)) === index,
  );
  return new Map(distinct.map(({ field, set }) => [field, { ...base, ...set }]));
}

/** The simulated state at the start, in each pause and at the end. */
async function predict(scenario: Scenario, simulate: Simulate): Promise<Checkpoint[]> {
  const [start, whole] = await simulate([{ ...scenario, actions: [], until: 0 }, scenario]);
  assert.ok(start && whole);
  const changes = whole.calls.filter(
    ({ verb, ref }) => ["create", "delete"].includes(verb) && Object.hasOwn(KINDS, ref.split(" ")[0] ?? ""),
  );
  const times = [...changes, ...(scenario.actions ?? [])].map(({ at }) => seconds(at)).sort((a, b) => a - b);
  if (times.length === 0) times.push(0);
  const pauses = times.flatMap((time, index) => {
    const next = times[index + 1];
    if (next === undefined) return [time + END_SECONDS];
    return next - time >= PAUSE_SECONDS ? [(time + next) / 2] : [];
  });
  const states = await simulate(
    pauses.map((time) => {
      const actions = scenario.actions?.filter(({ at }) => seconds(at) < time);
      return { ...scenario, actions, until: `${Math.round(time)}s` };
    }),
  );
  const uids = new Set(start.final.map(({ metadata }) => metadata.uid));
  return [start, ...states].map(({ final }, index) => ({
    seconds: pauses[index - 1] ?? 0,
    state: describeState(final, uids),
  }));
}
