import { TargetError } from "../errors.js";
import type { Cascade } from "../types.js";
import type { Command } from "./command.js";
import { language } from "./dump.js";
import { Failure } from "./failure.js";
import { OUTPUT_OPTIONS, outputFormat, printReport } from "./output.js";
import { followed } from "./progress.js";
import { SIMULATION_OPTIONS, type SnapshotSource } from "./snapshot.js";
import { readManifests, splitTargets } from "./targets.js";

/** The `forecast` command. */
export const forecast = (source: SnapshotSource): Command => ({
  name: "forecast",
  synopsis: `${source.takesFiles ? "DUMP… " : ""}(KIND/NAME… | KIND NAME… | KIND -l SELECTOR | -f FILE) [-n NS] [options]`,
  summary: "Predicts what a deletion would destroy, re-create or leave stuck. Nothing is deleted.",
  details: `Name the targets as for kubectl delete. They are deleted in the order given.

  deploy/web svc/web -n shop
  deploy web api -n shop
  deployment.apps/shop/web
  all,pvc -l 'app=web,tier in (cache,db)'
  -f manifest.yaml

Without --cascade, all policies are compared. kubectl delete uses background; default is a DELETE request without a
policy, for which the API server chooses one by kind.

Each object has one fate:
  ✕ deleted        it is removed
  + created        a controller creates it
  ◆ orphaned       it remains and loses an owner
  ~ changed        it is modified, for example adopted or released
  ■ stuck          it stays in Terminating
  ◐ deleting       its deletion is still in progress when the simulation ends
  ● kept           it remains because another owner exists
  ▲ uncollectable  it remains although none of its owners can be resolved
  · untouched      it is not affected, and not listed

${source.details}

Exit code 1 means that a --fail-on condition holds under one of the simulated policies:
  data-loss  a volume is destroyed, or a claim's data is at risk
  stuck      an object stays in Terminating, or waits for an operator's finalizer`,
  options: {
    delete: { value: "KIND/NAME", help: "marks the start of targets; may be repeated" },
    selector: { value: "SELECTOR", short: "l", help: "select by label: =, ==, !=, in, notin, <, >, KEY, !KEY" },
    filename: { value: "FILE", short: "f", help: "a manifest, a folder of manifests, or -; may be repeated" },
    "ignore-not-found": { help: "skip targets that do not exist" },
    namespace: { value: "NS", short: "n", help: "the namespace of targets that name none" },
    "all-namespaces": { short: "A", help: "look for targets in all namespaces" },
    cascade: { value: "NAME", choices: ["background", "foreground", "orphan", "default"], help: "simulate one policy" },
    "fail-on": { value: "data-loss,stuck", help: "the conditions that set exit code 1" },
    ...SIMULATION_OPTIONS,
    ...OUTPUT_OPTIONS,
    ...source.options,
  },
  async run(given, terminal) {
    const { dumps, targets } = splitTargets(given, source.takesFiles);
    const files = given.values("filename");
    if (targets.length === 0 && files.length === 0) {
      throw new Failure(
        "forecast needs to know what to delete.",
        "Add KIND/NAME, KIND -l SELECTOR or -f FILE. Put --delete before a target that is also a path.",
      );
    }
    if (dumps.includes("-") && files.includes("-")) {
      throw new Failure("the dump and the manifest cannot both be standard input.", "Save one of them to a file.");
    }
    const conditions = given.items("fail-on");
    const unknown = conditions.find((name) => name !== "data-loss" && name !== "stuck");
    if (unknown !== undefined) {
      throw new Failure(`--fail-on cannot be "${unknown}".`, "Use data-loss, stuck, or data-loss,stuck.");
    }
    const format = outputFormat(given);
    const manifests = files.length === 0 ? undefined : await readManifests(files);
    const { dump, namespace } = await source.open(dumps, given, terminal);
    const question = {
      delete: targets,
      selector: given.value("selector"),
      manifests,
      ignoreNotFound: given.has("ignore-not-found"),
      namespace: given.has("all-namespaces") ? undefined : namespace,
      cascade: given.value("cascade") as Cascade | undefined,
    };
    const { report, met } = await followed(terminal, (call) =>
      dump.withForecast({ ...question, ...call }, (handle) => ({
        report: handle[format](language(given)),
        met: conditions.filter((name) => (name === "stuck" ? handle.leavesStuck() : handle.losesData())),
      })),
    ).catch((error: unknown) => {
      // The target may be missing because its resource could not be listed.
      if (error instanceof TargetError && !source.takesFiles && dump.remarks.length > 0) {
        terminal.remark(dump.remarks);
      }
      throw error;
    });
    const failures = met.map((name) => `kubeloupe: the condition --fail-on ${name} holds.`);
    printReport(terminal, format, report, [...dump.remarks, ...failures]);
    return met.length > 0 ? 1 : 0;
  },
});
