import type { Command } from "./command.js";
import { lang, tr } from "./language.js";
import { OUTPUT_OPTIONS, outputFormat, printReport } from "./output.js";
import { followed } from "./progress.js";
import { SIMULATION_OPTIONS, type SnapshotSource } from "./snapshot.js";

/** The `diagnose` command. */
export const diagnose = (source: SnapshotSource): Command => ({
  name: "diagnose",
  synopsis: `${source.takesFiles ? "DUMP… " : ""}[-n NS | -A] [options]`,
  summary: tr("diagnose_summary"),
  details: tr("diagnose_details", { input: source.details }),
  options: {
    namespace: { value: "NS", short: "n", help: tr("option_diagnose_namespace") },
    "all-namespaces": { short: "A", help: tr("option_diagnose_all_namespaces") },
    ...SIMULATION_OPTIONS,
    ...OUTPUT_OPTIONS,
    ...source.options,
  },
  async run(given, terminal) {
    const format = outputFormat(given);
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
