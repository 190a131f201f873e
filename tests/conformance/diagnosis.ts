// Checks `kubeloupe diagnose` on healthy, deleting and stuck objects.
import assert from "node:assert/strict";
import { mkdirSync, rmSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { AdviceRunner, current, deletedBetween, type Report, type Step } from "./advice.ts";
import { createInfrastructure, DISCOVERY_SECONDS, QUIET_SECONDS, registerNodes, STUCK_SECONDS } from "./cluster.ts";
import type { ControlPlane } from "./control-plane.ts";
import { runChecks } from "./live.ts";
import { node } from "./manifests.ts";
import { type KubeObject, refOf } from "./objects.ts";
import { INDEX_CRD, Sandbox } from "./sandbox.ts";
import { ORDINARY, STUCK, type StuckState } from "./states.ts";

const MID_DELETION_SECONDS = [1, 8, 20, 33];
const MAX_STEPS = 5;

function changingCommands({ findings, causes }: Report): string[] {
  const edits = findings.flatMap(({ fixes }) => fixes).flatMap((fix) => fix.edits);
  const steps = causes.flatMap((cause) => cause.steps).filter(({ step }) => step !== "confirm");
  return [...edits.flatMap(({ command }) => command ?? []), ...steps.flatMap(({ commands }) => commands)];
}

async function assertNoAlarm(runner: AdviceRunner, name: string, objects: KubeObject[]): Promise<void> {
  const report = await runner.diagnose(name, objects);
  const stuck = report.findings.filter(({ outcome }) => outcome === "stuck").map(({ ref }) => ref);
  assert.deepEqual([...stuck, ...changingCommands(report)], []);
}

/** Follows the steps in order, with a new diagnosis after each, until the state's object is gone. */
async function followAdvice(runner: AdviceRunner, box: Sandbox, state: StuckState): Promise<void> {
  const ref = state.object ? `${state.object[0]} ${box.name}/${state.object[1]}` : `Namespace ${box.name}`;
  const object = runner.objects.find((each) => refOf(each) === ref);
  assert.ok(object, `${ref} did not get stuck.`);
  const performed: Step[] = [];
  const isNext = ({ step, commands }: Step) =>
    step !== "confirm" &&
    (commands.length > 0 || state.manualFix) &&
    !performed.some((done) => done.commands.join() === commands.join());

  while (current(object, runner.objects)) {
    const dump = runner.objects.filter((each) => !state.omit?.(each));
    const report = await runner.diagnose(`${box.name}-${performed.length + 1}`, dump);
    const all = report.causes.filter(({ findings }) => findings.some((index) => report.findings[index]?.ref === ref));
    const cause = all.find(({ id }) => id === state.cause || performed.length > 0);
    assert.ok(cause, `${ref} has the causes [${all.map(({ id }) => id)}].`);
    const [first] = cause.steps;
    assert.ok(first?.step === "confirm" && first.commands.length > 0, "The first step must be a confirm command.");
    await runner.confirm(first);
    if (state.readOnly) {
      const findings = report.findings.filter((finding) => finding.ref === ref);
      return assert.deepEqual(changingCommands({ findings, causes: all }), []);
    }
    const step = cause.steps.find(isNext);
    assert.ok(step && performed.length < MAX_STEPS, `${ref} remains after ${performed.length} steps.`);
    assert.ok(step.effects, `No effects are announced for: ${step.what}`);
    assert.ok(step.step !== "force" || step.risk, `No risk is stated for: ${step.what}`);
    await (step.commands.length > 0 ? runner.paste(step.commands) : state.manualFix?.(box));
    performed.push(step);
    assert.deepEqual(await runner.differences(step.effects), []);
  }

  const commands = performed.flatMap((step) => step.commands);
  if (state.manualFix) assert.deepEqual(commands, [], "The manual fix must come first and free the object.");
  if (state.recreate) {
    await state.recreate(box);
    const target = `${object.kind}/${object.metadata.name}`;
    const successor = await box.get(target);
    await assert.rejects(
      runner.paste(commands.slice(-1)),
      /request is invalid|testing value \/metadata\/uid failed/,
      "The command must be refused for a re-created object.",
    );
    assert.deepEqual(await box.get(target), successor);
  }
}

/** Builds all states in one cluster, saves dumps and reports in `folder`, and returns whether all checks passed. */
export async function checkDiagnosis(plane: ControlPlane, npmPackage: string, folder: string): Promise<boolean> {
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder, { recursive: true });
  const version = await plane.version();
  const runner = new AdviceRunner(plane, npmPackage, version, folder);
  const ordinary = Object.entries(ORDINARY).map(([name, state]) => ({ state, box: new Sandbox(plane, name, "sleep") }));
  const stuck = Object.entries(STUCK).map(([name, state]) => ({ state, box: new Sandbox(plane, name) }));
  const results: boolean[] = [];
  const check = async (name: string, body: () => Promise<void>) =>
    results.push(await runChecks({ [`diagnosis: ${name}`]: body }));

  const names = Object.keys({ ...ORDINARY, ...STUCK });
  await createInfrastructure(plane, [INDEX_CRD], names);
  const discovered = sleep(DISCOVERY_SECONDS * 1000);
  await registerNodes(
    plane,
    names.map((name) => node(name, version, {}, [])),
  );
  for (const { state, box } of [...ordinary, ...stuck]) await state.create?.(box);
  await Promise.all([discovered, plane.settle(3)]);
  await plane.kubectl(["wait", "--for=condition=Ready", "pods", "--all", "-A"]);
  await check("a healthy cluster is not stuck", async () => assertNoAlarm(runner, "healthy", await plane.dump()));

  await Promise.all(ordinary.map(({ state, box }) => state.trigger(box)));
  const dumps = await Promise.all(
    MID_DELETION_SECONDS.map(async (seconds) => {
      await sleep(seconds * 1000);
      return { seconds, objects: await plane.dump() };
    }),
  );
  await Promise.all(stuck.filter(({ state }) => !state.clusterWide).map(({ state, box }) => state.trigger(box)));
  const overdue = sleep(STUCK_SECONDS * 1000);
  for (const { seconds, objects } of dumps) {
    await check(`ordinary deletions are not stuck after ${seconds} s`, () => {
      assert.ok(
        objects.some(({ metadata }) => metadata.deletionTimestamp),
        "Nothing is terminating.",
      );
      return assertNoAlarm(runner, `mid-deletion-${seconds}s`, objects);
    });
  }
  await overdue;
  const tainted = '--for=jsonpath={.spec.taints[?(@.effect=="NoExecute")].key}';
  await plane.kubectl(["wait", tainted, "--timeout=3m", "nodes", ...plane.stoppedNodes]);
  runner.objects = await plane.dump();
  const unfinished = runner.objects.filter(
    ({ metadata }) => metadata.deletionTimestamp && (metadata.namespace ?? metadata.name) in ORDINARY,
  );
  assert.deepEqual(unfinished.map(refOf), [], "The ordinary deletions did not finish.");

  for (const { state, box } of stuck) {
    if (state.clusterWide) {
      await state.trigger(box);
      await sleep(STUCK_SECONDS * 1000);
      await check("the earlier steps delete nothing later", () => assertNoLateDeletion(plane, runner, box.name));
    }
    await check(`${box.name} (${state.cause})`, () => followAdvice(runner, box, state));
  }
  await plane.settle(QUIET_SECONDS, 0);
  await check("the last step deletes nothing later", () => assertNoLateDeletion(plane, runner));
  console.log(
    `${results.filter(Boolean).length} of ${results.length} diagnosis checks pass. Dumps and reports: ${folder}`,
  );
  return results.every(Boolean);
}

/** Asserts that nothing was deleted since the last step, except in the sandbox that was `triggered` since then. */
async function assertNoLateDeletion(plane: ControlPlane, runner: AdviceRunner, triggered?: string): Promise<void> {
  const before = runner.objects.filter(({ metadata }) => (metadata.namespace ?? metadata.name) !== triggered);
  runner.objects = await plane.dump();
  assert.deepEqual(deletedBetween(before, runner.objects).map(refOf), []);
}
