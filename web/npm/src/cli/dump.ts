import { read } from "../api.js";
import { host } from "../engines.js";
import type { Language } from "../question.js";
import { advised } from "./advice.js";
import type { Arguments } from "./arguments.js";
import { Failure } from "./failure.js";
import { followed } from "./progress.js";
import { loadOptions, type SnapshotSource } from "./snapshot.js";
import { DUMP_EXTENSIONS, readSources } from "./sources.js";

export const DUMP_COMMAND =
  "kubectl get all,cm,secret,sa,ep,endpointslice,controllerrevision,pvc,pv,sc,ns,node,lease,crd,apiservice,mutatingwebhookconfiguration,validatingwebhookconfiguration -A -o json";

/** Dumps that are named on the command line. */
export const DUMP_FILES: SnapshotSource = {
  takesFiles: true,
  details: `DUMP is kubectl's JSON or YAML output, a folder or tar archive of such files, or - for standard input; gzip is
supported. Skipped files are reported. This command covers the built-in controllers; add your custom resources:

  ${DUMP_COMMAND}

Without -n, all namespaces are included. Without --kubernetes, the version is inferred from the dump.
To read a cluster without a dump, use kubectl loupe.`,
  options: { now: { value: "TIME", help: "when the dump was taken, as RFC 3339 (default: its newest timestamp)" } },
  async open(paths, given, terminal) {
    if (paths.length === 0) {
      throw new Failure(
        `${given.command} needs a dump.`,
        `Use \`kubectl loupe ${given.command}\`, or create one: ${DUMP_COMMAND} > dump.json`,
      );
    }
    const { sources, passedOver } = await readSources(paths, DUMP_EXTENSIONS);
    try {
      const dump = await followed(terminal, (call) =>
        read(host, sources, passedOver, { ...loadOptions(given), ...call }),
      );
      return { dump, namespace: given.value("namespace") };
    } catch (error) {
      throw advised(error, "forecast", sources);
    }
  },
};

/** The language that was asked for: the option allows no other words. */
export function language(given: Arguments): Language {
  return (given.value("lang") ?? "en") as Language;
}
