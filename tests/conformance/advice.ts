// Runs `kubeloupe diagnose`, follows its steps, and compares their announced effects with the cluster.
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { eventsDuring } from "./audit.ts";
import { cli } from "./compare.ts";
import type { ControlPlane } from "./control-plane.ts";
import { type KubeObject, listJson, refOf } from "./objects.ts";

/** Longer than the 2 s in which a pod stops. */
const STEP_QUIET_SECONDS = 3;
/** Longer than the 60 s maximum back-off of the namespace controller. */
const EFFECT_TIMEOUT_MS = 75_000;

interface Effects {
  frees: string[];
  deletes: string[];
  dataLoss: string[];
}

export interface Step {
  step: "confirm" | "fix" | "force";
  what: string;
  commands: string[];
  risk: string | null;
  effects: Effects | null;
}

export interface Report {
  findings: { ref: string; outcome: string; fixes: { edits: { command?: string }[] }[] }[];
  causes: { id: string; findings: number[]; steps: Step[] }[];
}

export function current(object: KubeObject, dump: KubeObject[]): KubeObject | undefined {
  return dump.find(({ metadata }) => metadata.uid === object.metadata.uid);
}

/** The objects that disappeared or started terminating between two dumps. */
export function deletedBetween(before: KubeObject[], after: KubeObject[]): KubeObject[] {
  return before.filter((object) => {
    const later = current(object, after);
    return !later || (later.metadata.deletionTimestamp && !object.metadata.deletionTimestamp);
  });
}

export class AdviceRunner {
  /** The latest dump. Each step starts from the dump that ended the previous one, so no deletion goes unnoticed. */
  objects: KubeObject[] = [];

  constructor(
    private readonly plane: ControlPlane,
    private readonly npmPackage: string,
    private readonly kubernetes: string,
    private readonly folder: string,
  ) {}

  /** Saves the dump and its report under `name`. */
  async diagnose(name: string, objects: KubeObject[]): Promise<Report> {
    const dump = join(this.folder, `${name}.dump.json`);
    writeFileSync(dump, listJson(objects));
    const report = await cli(this.npmPackage, ["diagnose", dump, "--kubernetes", this.kubernetes, "--json"]);
    writeFileSync(join(this.folder, `${name}.report.json`), report);
    return JSON.parse(report);
  }

  async paste(commands: string[]): Promise<void> {
    for (const command of commands) {
      console.log(`     $ ${command}`);
      await this.plane.shell(command, "audited");
    }
  }

  /** Asserts that the commands succeed and only read. */
  async confirm({ commands }: Step): Promise<void> {
    const events = await eventsDuring(this.plane, () => this.paste(commands));
    assert.ok(events.length > 0, "The confirm commands sent no request.");
    for (const { verb, requestURI } of events) {
      assert.ok(["get", "list"].includes(verb), `A confirm command sent ${verb} ${requestURI}.`);
    }
  }

  /** Waits for the effects of a step that was just performed, and returns the differences from its announcement. */
  async differences({ frees, deletes, dataLoss }: Effects): Promise<string[]> {
    const before = this.objects;
    const deadline = Date.now() + EFFECT_TIMEOUT_MS;
    for (;;) {
      await this.plane.settle(STEP_QUIET_SECONDS);
      this.objects = await this.plane.dump();
      const atRest = this.plane.quietSeconds(0) >= STEP_QUIET_SECONDS;
      const deleted = deletedBetween(before, this.objects);
      const gone = deleted.filter((object) => !current(object, this.objects));
      const missing = [
        ...without(frees, gone.map(refOf)).map((ref) => `${ref} was not freed.`),
        ...without(deletes, deleted.map(refOf)).map((ref) => `${ref} was not deleted.`),
      ];
      if ((missing.length > 0 || !atRest) && Date.now() < deadline) continue;
      const erased = gone.filter(({ spec }) => spec?.persistentVolumeReclaimPolicy === "Delete");
      return [
        ...missing,
        ...without(deleted.map(refOf), [...frees, ...deletes]).map((ref) => `${ref} was deleted unannounced.`),
        ...without(erased.map(refOf), dataLoss).map((ref) => `${ref} is missing from dataLoss.`),
      ];
    }
  }
}

function without(refs: string[], excluded: string[]): string[] {
  return refs.filter((ref) => !excluded.includes(ref));
}
