import type { Command } from "./command.js";
import { language } from "./dump.js";
import { Failure } from "./failure.js";
import { OUTPUT_OPTIONS, outputFormat, printReport } from "./output.js";
import { followed } from "./progress.js";
import { SIMULATION_OPTIONS, type SnapshotSource } from "./snapshot.js";

/** The `diagnose` command. */
export const diagnose = (source: SnapshotSource): Command => ({
  name: "diagnose",
  synopsis: `${source.takesFiles ? "DUMP… " : ""}[-n NS | -A] [options]`,
  summary: "Finds stuck objects, pending deletions and invalid owner references.",
  details: `Each finding has a cause, the smallest fix, and an outcome:
  ■ stuck            the object is or will be Terminating, and no controller removes it
  ✕ will be deleted  a controller is about to delete it
  ◐ slow             its deletion is in progress
  ▲ uncollectable    none of its owners can be resolved, but it is never collected
  ◆ loses reference  it remains, without one of its owners
  ● stays            it remains; the problem has no effect yet
  ? cannot verify    the input lacks objects, which the finding names

${source.details}

Exit code 1 means that there is a finding other than "cannot verify".`,
  options: {
    namespace: { value: "NS", short: "n", help: "report only this namespace and cluster-scoped objects" },
    "all-namespaces": { short: "A", help: "report all namespaces" },
    ...SIMULATION_OPTIONS,
    ...OUTPUT_OPTIONS,
    ...source.options,
  },
  async run(given, terminal) {
    const format = outputFormat(given);
    const lang = language(given);
    const { dump, namespace } = await source.open(given.positionals(), given, terminal);
    const all = namespace === undefined || given.has("all-namespaces");
    const { hidden, known, report, wrong } = await followed(terminal, (call) =>
      dump.diagnosed(call, (handle) => {
        const hidden = all ? undefined : handle.retainNamespace(namespace, lang);
        return {
          hidden,
          known: all || handle.mentions(namespace),
          report: handle[format](lang),
          wrong: handle.isAnythingWrong(),
        };
      }),
    );
    if (!known && given.has("namespace")) {
      throw new Failure(`the input has no namespace "${namespace}".`, "Check the name, or use --all-namespaces.");
    }
    printReport(terminal, format, report, dump.remarks.concat(hidden ?? []));
    return wrong ? 1 : 0;
  },
});
