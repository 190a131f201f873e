import { host } from "../engines.js";
import type { PassedOver } from "../input.js";
import { withZoneTable, type ZoneOptions } from "../zones.js";
import { type Arguments, invalidChoice, type Options } from "./arguments.js";
import type { Command } from "./command.js";
import { Failure } from "./failure.js";
import { lang, tr } from "./language.js";
import { OUTPUT_OPTIONS, outputFormat, printReport } from "./output.js";
import { followed } from "./progress.js";
import { findManifests, readFile, readSource, type Source } from "./sources.js";
import type { Terminal } from "./terminal.js";
import { VERSION_OPTIONS, versionWords } from "./version.js";

/** The values of `--fail-on`. */
const CONDITIONS = ["outage", "interruption", "degraded", "not-simulated", "unsafe", "upgrade"];

const DEFAULT_ZONE_SIZE = 4;

/** Where `zones` gets its objects: from files or from a live cluster. */
export interface ZoneSource {
  /** How the synopsis names the input. */
  readonly synopsis: string;
  /** Help text about the input. */
  readonly details: string;
  readonly options: Options;
  open(given: Arguments, terminal: Terminal): Promise<{ sources: Source[]; passedOver?: PassedOver[] }>;
}

/** Manifests or dumps that are named on the command line. */
export const ZONE_FILES: ZoneSource = {
  synopsis: "FILE…",
  details: tr("zones_files_details"),
  options: {
    zones: { value: "N|NAME[=NODES],…", help: tr("option_zones") },
    "no-assume": { help: tr("option_no_assume") },
  },
  async open(given) {
    const paths = given.positionals();
    if (paths.length === 0) {
      throw new Failure(tr("cli_missing_manifests"), tr("cli_pipe_manifests"));
    }
    const files = await findManifests(paths);
    const sources: Source[] = [];
    for (const source of files.sources) sources.push(await readFile(source));
    return { ...files, sources };
  },
};

/** The `zones` command. */
export const zones = (source: ZoneSource): Command => ({
  name: "zones",
  synopsis: `${source.synopsis} [--patches] [--fail-on CONDITION] [options]`,
  summary: tr("zones_summary"),
  details: `${source.details}\n\n${tr("zones_details")}`,
  options: {
    patches: { help: tr("option_patches") },
    "fail-on": { value: "CONDITION,…", help: tr("option_fail_on") },
    baseline: { value: "FILE", help: tr("option_baseline") },
    accept: { value: "KIND/NAMESPACE/NAME,…", help: tr("option_accept_workload") },
    assumptions: { help: tr("option_assumptions") },
    ...VERSION_OPTIONS,
    ...OUTPUT_OPTIONS,
    ...source.options,
  },
  async run(given, terminal) {
    const conditions = given.items("fail-on");
    const unknown = conditions.find((condition) => !CONDITIONS.includes(condition));
    if (unknown !== undefined) {
      throw invalidChoice("--fail-on", unknown, CONDITIONS);
    }
    const baseline = given.value("baseline");
    if (baseline !== undefined && conditions.length === 0) {
      throw new Failure(tr("cli_baseline_alone"), tr("cli_add_fail_on"));
    }
    const format = outputFormat(given);
    const { kubernetes, switches, gates } = versionWords(given);
    const options = {
      kubernetes,
      switches,
      featureGates: gates,
      lang,
      zones: given.has("zones") ? parseZones(given.items("zones")) : undefined,
      assume: !given.has("no-assume"),
      patches: given.has("patches"),
      gate: {
        conditions,
        accepted: given.items("accept"),
        baseline: baseline === undefined ? undefined : await readSource(baseline),
      },
    };
    const files = await source.open(given, terminal);
    const { printed, warnings, failures } = await followed(terminal, (call) =>
      withZoneTable(host, files, { ...options, ...call }, (handle) => ({
        printed: handle.report(format, given.has("assumptions")),
        warnings: handle.warnings(),
        failures: handle.failures(),
      })),
    );
    printReport(
      terminal,
      format,
      printed.trimEnd(),
      [...warnings, ...failures].map((remark) => `kubeloupe: ${remark}`),
    );
    return failures.length > 0 ? 1 : 0;
  },
});

function parseZones(items: readonly string[]): ZoneOptions["zones"] {
  const [first = ""] = items;
  if (items.length === 1 && /^\d+$/.test(first)) {
    return Number(first);
  }
  return Object.fromEntries(
    items.map((item) => {
      const [, name, size] = /^([^=]+)(?:=(\d+))?$/.exec(item) ?? [];
      if (name === undefined) {
        throw new Failure(tr("cli_invalid_value", { option: "--zones", value: item }), tr("cli_use_zones"));
      }
      return [name, Number(size ?? DEFAULT_ZONE_SIZE)];
    }),
  );
}
