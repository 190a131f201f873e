// The table of zones, for the exported function and for the command line.
import type { ZonesHandle } from "../dist/wasm/engine.js";
import { chunkedSources, readWhole } from "./chunks.js";
import { release } from "./disposable.js";
import type { TextForm } from "./dump.js";
import { type Host, using, withEngine } from "./host.js";
import { type DumpInput, handed, isYaml, type PassedOver, type Source } from "./input.js";
import { type OptionNames, reportUnknown } from "./options.js";
import { asked, type Version } from "./question.js";
import { inSlices, type LongCall } from "./slices.js";
import type { Scenario, ZoneReport } from "./types.js";

/** Options for the table of zones. */
export interface ZoneOptions extends Version, LongCall {
  /** The zones for manifests without Nodes: their number, or the size of each by its name. By default there are three. */
  readonly zones?: Scenario["zones"];
  /** With `false`, the cluster has only its zones and what the manifests contain. */
  readonly assume?: boolean | undefined;
  /** Simulates a change for each workload that is not safe, and offers those that improve its result. */
  readonly patches?: boolean | undefined;
}

const ZONES: OptionNames<ZoneOptions & TextForm> = {
  zones: true,
  assume: true,
  patches: true,
  format: true,
  kubernetes: true,
  switches: true,
  featureGates: true,
  lang: true,
  signal: true,
  onProgress: true,
};

/**
 * What a pipeline fails on.
 * @internal
 */
export interface Gate {
  readonly conditions: string[];
  readonly accepted: string[];
  readonly baseline: Source | undefined;
}

/** The type of the function `zones`. */
export interface Zones {
  (input: DumpInput, options: ZoneOptions & TextForm): Promise<string>;
  (input: DumpInput, options?: ZoneOptions): Promise<ZoneReport>;
}

/**
 * Computes the table in slices, and passes the finished handle to `read`.
 * @internal
 */
export function withZoneTable<T>(
  host: Host,
  files: { readonly sources: readonly Source[]; readonly passedOver?: readonly PassedOver[] },
  options: ZoneOptions & { readonly gate?: Gate },
  read: (handle: ZonesHandle) => T,
): Promise<T> {
  const { zones = null, assume = true, patches = false, gate } = options;
  return withEngine(host, files.sources.concat(gate?.baseline ?? []).some(isYaml), async (engine) => {
    const handle = using(engine, () => {
      const question = asked(engine, options);
      try {
        const sources = handed(engine, files.sources);
        for (const { name, why } of files.passedOver ?? []) sources.passOver(name, why);
        return new engine.ZonesHandle(sources, question, JSON.stringify(zones), assume, patches);
      } finally {
        release(question);
      }
    });
    try {
      using(engine, () => {
        if (gate) handle.gate(gate.conditions, gate.accepted);
        if (gate?.baseline) handle.baseline(gate.baseline.name, gate.baseline.bytes);
      });
      await inSlices(
        () => using(engine, () => handle.advance()),
        options,
        () => ({ phase: "running", fraction: handle.fraction() }),
      );
      return using(engine, () => read(handle));
    } finally {
      release(handle);
    }
  });
}

/** @internal */
export function zonesIn(host: Host): Zones {
  return ((input: DumpInput, options: ZoneOptions = {}) => zoneTable(host, input, options)) as Zones;
}

async function zoneTable(
  host: Host,
  input: DumpInput,
  options: ZoneOptions & Partial<TextForm>,
): Promise<ZoneReport | string> {
  reportUnknown("zones", options, ZONES);
  const chunked = chunkedSources(input, options.lang);
  const sources: Source[] = [];
  try {
    for (const source of chunked) sources.push(await readWhole(source));
  } finally {
    for (const source of chunked) source.close?.();
  }
  const { format } = options;
  return withZoneTable(host, { sources }, options, (handle) =>
    format === "text" || format === "markdown" ? handle.report(format, true) : JSON.parse(handle.report("json", true)),
  );
}
