import type { Command } from "./command.js";
import { language } from "./dump.js";
import { OUTPUT_OPTIONS, outputFormat, printReport } from "./output.js";
import { followed } from "./progress.js";
import { SIMULATION_OPTIONS, type SnapshotSource } from "./snapshot.js";

/** The `diagnose` command. */
export const diagnose = (source: SnapshotSource): Command => ({
  name: "diagnose",
  synopsis: `${source.takesFiles ? "DUMP… " : ""}[-n NS | -A] [options]`,
  summary: "Finds the root causes of stuck deletions, pods on failed nodes and invalid owner references.",
  details: `Findings are grouped by root cause. Each cause has read-only commands that confirm it, then a fix, and forcing last.
Fixes are simulated, and list what else they delete. No command is run for you. Outcomes:
  ■ stuck            the object is or will be Terminating, and no controller removes it
  ✕ will be deleted  a controller is about to delete it
  ◐ slow             its deletion is in progress
  ▲ uncollectable    none of its owners can be resolved, but it is never collected
  ◆ loses reference  it remains, without one of its owners
  ● stays            it remains, on a failed node or with an invalid reference
  ? cannot verify    the input lacks objects, which the finding names

${source.details}

Exit code 1 means that there is a finding other than "cannot verify". Exit code 2 includes input without objects.`,
  options: {
    namespace: { value: "NS", short: "n", help: "report only this namespace and what its objects wait for" },
    "all-namespaces": { short: "A", help: "report all namespaces" },
    ...SIMULATION_OPTIONS,
    ...OUTPUT_OPTIONS,
    ...source.options,
  },
  async run(given, terminal) {
    const format = outputFormat(given);
    const lang = language(given);
    const { dump, namespace } = await source.open(given.positionals(), given, terminal);
    const scope = { namespace: given.has("all-namespaces") ? undefined : namespace };
    const { report, wrong } = await followed(terminal, (call) =>
      dump.diagnosed({ ...call, ...scope }, (handle) => ({
        report: handle[format](lang),
        wrong: handle.isAnythingWrong(),
      })),
    );
    printReport(terminal, format, report, dump.remarks);
    return wrong ? 1 : 0;
  },
});
