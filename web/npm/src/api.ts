import * as messages from "../dist/locales/messages.js";
import type { DumpHandle, Question, RunHandle, Sources } from "../dist/wasm/engine.js";
import { chunkedSources } from "./chunks.js";
import { release } from "./disposable.js";
import { Dump, type Deletion, type DiagnosisScope, type DrainQuestion, type TextForm } from "./dump.js";
import { InputError } from "./errors.js";
import { type Inputs, feed } from "./feed.js";
import { type Bindings, type Host, using, withEngine } from "./host.js";
import {
  type Data,
  type DumpInput,
  type ScenarioInput,
  type Source,
  bytesOf,
  filesIn,
  handed,
  isData,
  isYaml,
} from "./input.js";
import { CLUSTER, DIAGNOSE, FORECAST, HASH, LOAD, LONG_CALL, SCENARIO, SIMULATOR } from "./option-names.js";
import { only, reportUnknown } from "./options.js";
import { type Language, type Order, type Version, asked, askedOfSnapshot } from "./question.js";
import { recorded } from "./replay.js";
import { type Simulation, type SimulationOptions, begun } from "./simulation.js";
import { type LongCall, inSlices } from "./slices.js";
import { type LoadPlayer, filesRead, performSteps } from "./steps.js";
import type { Diagnosis, ForecastReport, HashReport, LessonReport, RunResult, ScenarioResult } from "./types.js";
import { withZoneLabels } from "./zone-labels.js";

/** Options for loading a dump. */
export interface LoadOptions extends SimulationOptions, LongCall {
  /** The time at which the dump was taken, in RFC 3339 format. By default it is the dump's newest timestamp. */
  readonly now?: string | undefined;
  /** The namespace of objects that have none, as for `kubectl apply -n`. `Dump.simulate` always uses `default`. */
  readonly namespace?: string | undefined;
}

/** The contents of the files that a scenario lists under `files` or that its commands read, by name. */
export interface ScenarioFiles {
  readonly files?: Readonly<Record<string, Data>> | undefined;
}

/** Options for the steps of a figure or a lesson. */
export interface StepOptions {
  /**
   * By default, the commands under `steps` or `lesson.steps` are performed, as `kubeloupe run` does, and the player's
   * module is loaded if there are any. `false` skips them. `true` also checks a lesson that has no commands.
   */
  readonly performSteps?: boolean | undefined;
}

/** Options for running a scenario. */
export interface ScenarioOptions extends Version, Order, ScenarioFiles, StepOptions, LongCall {
  /** Includes every step and its effects in the result. */
  readonly trace?: boolean | undefined;
}

/** Options for hashing pod templates. */
export interface HashOptions extends LongCall {
  /** The version of the controller-manager, such as `1.37`, or `all`. */
  readonly kubernetes?: string | undefined;
  /** Overrides the object's `status.collisionCount`. */
  readonly collisionCount?: number | undefined;
  /** Adds what each field contributes, and the differences between revisions, two templates or two versions. */
  readonly explain?: boolean | undefined;
  /** The language of messages. */
  readonly lang?: Language | undefined;
}

/** The functions that the package exports. */
export interface Api {
  load(input: DumpInput, options?: LoadOptions): Promise<Dump>;
  forecast(input: DumpInput | Dump, question: (Deletion | DrainQuestion) & LoadOptions & TextForm): Promise<string>;
  forecast(input: DumpInput | Dump, question: (Deletion | DrainQuestion) & LoadOptions): Promise<ForecastReport>;
  diagnose(input: DumpInput | Dump, options: LoadOptions & DiagnosisScope & TextForm): Promise<string>;
  diagnose(input: DumpInput | Dump, options?: LoadOptions & DiagnosisScope): Promise<Diagnosis>;
  podTemplateHash(input: DumpInput, options?: HashOptions): Promise<HashReport>;
  run(scenario: ScenarioInput, options?: ScenarioOptions): Promise<RunResult>;
  simulate(scenario: ScenarioInput, options?: Version & Order & ScenarioFiles & StepOptions): Promise<Simulation>;
  filesNeeded(scenario: ScenarioInput, options?: StepOptions): Promise<readonly string[]>;
}

/**
 * The same, with engines that come from somewhere.
 * @internal
 */
export function api(host: Host, loadPlayer: LoadPlayer): Api {
  async function load(input: DumpInput, options: LoadOptions = {}): Promise<Dump> {
    reportUnknown("load", options, SIMULATOR, CLUSTER, LOAD);
    const sources = chunkedSources(input, options.lang).map((source) => recorded(source, options.lang));
    const dump = await read(host, { sources }, options);
    const [skipped] = dump.objects === 0 ? dump.leftOut : [];
    if (skipped !== undefined) {
      console.warn(messages.api_all_skipped(options.lang ?? "en", { reason: skipped.text }));
    }
    return dump;
  }

  function forecast(input: DumpInput | Dump, question: (Deletion | DrainQuestion) & LoadOptions & TextForm): Promise<string>;
  function forecast(input: DumpInput | Dump, question: (Deletion | DrainQuestion) & LoadOptions): Promise<ForecastReport>;
  function forecast(input: DumpInput | Dump, question: (Deletion | DrainQuestion) & LoadOptions): Promise<ForecastReport | string> {
    return once("forecast", input, question, FORECAST, (dump, own) => dump.forecast(own));
  }

  function diagnose(input: DumpInput | Dump, options: LoadOptions & DiagnosisScope & TextForm): Promise<string>;
  function diagnose(input: DumpInput | Dump, options?: LoadOptions & DiagnosisScope): Promise<Diagnosis>;
  function diagnose(input: DumpInput | Dump, options: LoadOptions & DiagnosisScope = {}): Promise<Diagnosis | string> {
    return once("diagnose", input, options, DIAGNOSE, (dump, own) => dump.diagnose(own));
  }

  async function podTemplateHash(input: DumpInput, options: HashOptions = {}): Promise<HashReport> {
    reportUnknown("podTemplateHash", options, HASH);
    const { kubernetes, collisionCount, explain = false, lang = "en" } = options;
    const sources = chunkedSources(input, lang);
    const { engine, reader } = await feed(host, { sources }, options, (engine, list) => new engine.TemplatesHandle(list, lang));
    return using(engine, () => {
      const answer = engine.hashTemplates(reader, kubernetes, collisionCount, explain);
      try {
        return answer.value() as HashReport;
      } finally {
        release(answer);
      }
    });
  }

  async function run(scenario: ScenarioInput, options: ScenarioOptions = {}): Promise<RunResult> {
    reportUnknown("run", options, SIMULATOR, SCENARIO, LONG_CALL);
    const { source, files, lesson } = await prepare(scenario, options);
    const result: ScenarioResult = await runToEnd(host, source, files, options, (handle) => handle.value());
    return { ...result, zones: result.zones.map(withZoneLabels), ...(lesson && { lesson }) };
  }

  async function simulate(scenario: ScenarioInput, options: Version & Order & ScenarioFiles & StepOptions = {}): Promise<Simulation> {
    reportUnknown("simulate", options, SIMULATOR, { files: true, performSteps: true });
    const { source, files, lesson } = await prepare(scenario, options);
    const problems = [...(lesson?.checks.filter(({ ok }) => !ok) ?? []), ...(lesson?.warnings ?? []), ...(lesson?.notes ?? [])];
    const remarks = problems.map(({ line, field, message }) => `${source.name}:${line}: ${field}: ${message}`);
    return withEngine(host, [source, ...files].some(isYaml), async (engine) => begun(engine, source, files, options, remarks));
  }

  async function filesNeeded(scenario: ScenarioInput, options: StepOptions = {}): Promise<readonly string[]> {
    const source = scenarioOf(scenario);
    const listed = await withEngine(host, isYaml(source), async (engine) =>
      using(engine, () => engine.filesNeeded(source.name, source.bytes, "en")),
    );
    // `scenarios.map(filesNeeded)` passes an index as the options.
    if (!(options?.performSteps ?? (await hasCommands(source)))) return listed;
    return [...new Set([...listed, ...filesRead(await loadPlayer("en"), source)])];
  }

  /** Turns a figure's commands into actions, unless the options say to skip them. */
  async function prepare(
    scenario: ScenarioInput,
    options: Version & ScenarioFiles & StepOptions & LongCall,
  ): Promise<{ source: Source; files: Source[]; lesson?: LessonReport | undefined }> {
    const { lang = "en" } = options;
    const [source, files] = [scenarioOf(scenario, lang), filesOf(options)];
    if (!(options.performSteps ?? (await hasCommands(source)))) return { source, files };
    const player = await loadPlayer(lang);
    options.signal?.throwIfAborted();
    const [lesson, played] = performSteps(player, source, files, lang);
    return { source: played, files, lesson };
  }

  /** The engine answers this, so that a scenario without commands does not load the player's module. */
  function hasCommands(source: Source): Promise<boolean> {
    return withEngine(host, isYaml(source), async (engine) => using(engine, () => engine.hasCommands(source.name, source.bytes)));
  }

  /** Loads the input unless it is a `Dump`. `ask` gets the options that are in `known`. */
  async function once<O extends LoadOptions, T>(
    call: string,
    input: DumpInput | Dump,
    options: O,
    known: object,
    ask: (dump: Dump, options: O) => Promise<T>,
  ): Promise<T> {
    if (input instanceof Dump) {
      return ask(input, options);
    }
    reportUnknown(call, options, known, SIMULATOR, CLUSTER, LOAD);
    const dump = await read(host, { sources: chunkedSources(input, options.lang) }, options);
    try {
      return await ask(dump, only(options, known));
    } finally {
      dump.free();
    }
  }

  return { load, forecast, diagnose, podTemplateHash, run, simulate, filesNeeded };
}

/**
 * Reads a dump in slices. `create` can supply a handle that has its objects from elsewhere.
 * @internal
 */
export async function read(
  host: Host,
  inputs: Inputs,
  options: LoadOptions,
  create = (engine: Bindings, sources: Sources, question: Question): DumpHandle => new engine.DumpHandle(sources, question),
): Promise<Dump> {
  const { engine, reader: handle } = await feed(
    host,
    inputs,
    options,
    (engine, sources) => {
      const question = askedOfSnapshot(engine, options);
      try {
        return create(engine, sources, question);
      } finally {
        release(question);
      }
    },
    (handle, reading) => {
      const [steps, objects] = [handle.steps(), handle.objects()];
      return steps === 0 ? { ...reading, objects } : { phase: "preparing", steps, objects };
    },
  );
  return Dump.of({ host, engine, handle, sources: inputs.sources, options });
}

/**
 * Runs a scenario in slices, and passes the finished run to `read`.
 * @internal
 */
export async function runToEnd<T>(
  host: Host,
  scenario: Source,
  files: readonly Source[],
  options: Version & Order & LongCall & { readonly trace?: boolean | undefined },
  read: (handle: RunHandle) => T,
): Promise<T> {
  return withEngine(host, [scenario, ...files].some(isYaml), async (engine: Bindings) => {
    const handle = using(engine, () => {
      const question = asked(engine, options, options);
      const sources = handed(engine, files);
      try {
        return new engine.RunHandle(scenario.name, scenario.bytes, sources, question, options.trace ?? false);
      } finally {
        release(sources, question);
      }
    });
    try {
      await inSlices(
        (budget) => using(engine, () => handle.advance(budget)),
        options,
        () => ({ phase: "running", steps: handle.steps(), time: handle.time() }),
      );
      return using(engine, () => read(handle));
    } finally {
      release(handle);
    }
  });
}

function scenarioOf(input: ScenarioInput, lang: Language = "en"): Source {
  const [file] = filesIn(input, "scenario");
  if (!isData(file?.data)) {
    throw new InputError(messages.api_invalid_scenario(lang), "input");
  }
  return { name: file.name, bytes: bytesOf(file.data), found: false };
}

function filesOf({ files }: ScenarioFiles): Source[] {
  return Object.entries(files ?? {}).map(([name, data]) => ({ name, bytes: bytesOf(data), found: false }));
}
