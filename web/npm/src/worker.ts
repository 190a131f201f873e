/// <reference lib="esnext.disposable" preserve="true" />
import * as messages from "../dist/locales/messages.js";
import type { Dump as LocalDump, Deletion, DiagnosisScope, DrainQuestion, TextForm } from "./dump.js";
import type { HashOptions, LoadOptions, ScenarioFiles, ScenarioOptions, StepOptions } from "./api.js";
import { openStream } from "./chunks.js";
import { withKinds } from "./client-objects.js";
import { disposable } from "./disposable.js";
import { made, pageLanguage } from "./errors.js";
import { type DumpInput, type ScenarioInput, filesIn, isBlob, isData, isNamed, isStreamed } from "./input.js";
import type { Answer, Ask, Handed, RemoteStream } from "./messages.js";
import type { Language, Order, Version } from "./question.js";
import type { Simulation as LocalSimulation, RunEnd, RunOptions, SimulationOptions } from "./simulation.js";
import type { LongCall } from "./slices.js";
import type * as types from "./types.js";
import type { ZoneOptions } from "./zones.js";

export type { HashOptions, LoadOptions, ScenarioFiles, ScenarioOptions, StepOptions } from "./api.js";
export type { Deletion, DiagnosisScope, DrainQuestion, ForecastQuestion, ManifestQuestion, TextForm } from "./dump.js";
export {
  type ErrorCode,
  InputError,
  KubeloupeError,
  ModuleError,
  OptionError,
  type Place,
  RejectedError,
  StoppedError,
  TargetError,
} from "./errors.js";
export type { AnyObject, Data, DumpInput, NamedData, NamedStream, ScenarioInput, StreamedData, TypedObject } from "./input.js";
export type { Language, Order, Version } from "./question.js";
export type { RunEnd, RunOptions, SimulationOptions } from "./simulation.js";
export type { LongCall, Progress } from "./slices.js";
export type * from "./types.js";
export type { ZoneOptions, Zones } from "./zones.js";

/** A worker as both platforms have it. */
interface Thread {
  post(ask: Ask): void;
  /** Whether a program waits for its answers, or may end. */
  hold(waiting: boolean): void;
  terminate(): void;
}

interface Waiting {
  resolve(value: unknown): void;
  reject(error: unknown): void;
  readonly onProgress: LongCall["onProgress"];
  readonly streams: Streams;
}

/** The streams in the arguments of a call, by number. */
type Streams = Map<number, ReturnType<typeof openStream>>;

let thread: Thread | undefined;
let lastCall = 0;
let lastStream = 0;
const waiting = new Map<number, Waiting>();

/** Gives back what was handed out and is reachable no more. */
const forgotten = new FinalizationRegistry<number>((handle) => {
  if (thread !== undefined) {
    call(handle, "free", []).catch(() => {});
  }
});

/** Loads the engine early. By default, its module is next to the worker script. */
export async function init(source?: string | URL | BufferSource | WebAssembly.Module): Promise<void> {
  await call(undefined, "init", [source instanceof URL ? source.href : source]);
}

/** Like `init`, for the YAML parser. It is a separate module that is otherwise loaded for the first YAML input. */
export async function initYaml(source?: string | URL | BufferSource | WebAssembly.Module): Promise<void> {
  await call(undefined, "initYaml", [source instanceof URL ? source.href : source]);
}

/** Like `init`, for the player's module. It is otherwise loaded for the first figure whose steps are performed. */
export async function initPlayer(source?: string | URL | BufferSource | WebAssembly.Module): Promise<void> {
  await call(undefined, "initPlayer", [source instanceof URL ? source.href : source]);
}

/** Terminates the worker, frees its objects and rejects pending calls. The next call starts a new worker. */
export function terminate(): void {
  thread?.terminate();
  thread = undefined;
  fail(new DOMException(messages.worker_terminated(pageLanguage()), "AbortError"));
}

/** Loads kubectl output or objects, for forecasts, diagnoses and simulations. */
export async function load(input: DumpInput, options: LoadOptions = {}): Promise<Dump> {
  return new Dump(await handed("load", [input, options]));
}

/** Predicts the effects of a deletion. To query the same input repeatedly, use `load`. */
export function forecast(input: DumpInput | Dump, question: (Deletion | DrainQuestion) & LoadOptions & TextForm): Promise<string>;
export function forecast(input: DumpInput | Dump, question: (Deletion | DrainQuestion) & LoadOptions): Promise<types.ForecastReport>;
export function forecast(input: DumpInput | Dump, question: (Deletion | DrainQuestion) & LoadOptions): Promise<types.ForecastReport | string> {
  return call(undefined, "forecast", [input, question]);
}

/** Finds stuck deletions and invalid owner references. To query the same input repeatedly, use `load`. */
export function diagnose(input: DumpInput | Dump, options: LoadOptions & DiagnosisScope & TextForm): Promise<string>;
export function diagnose(input: DumpInput | Dump, options?: LoadOptions & DiagnosisScope): Promise<types.Diagnosis>;
export function diagnose(input: DumpInput | Dump, options: LoadOptions & DiagnosisScope = {}): Promise<types.Diagnosis | string> {
  return call(undefined, "diagnose", [input, options]);
}

/** Computes the hash of each pod template, and finds the Kubernetes versions that produce a ReplicaSet's label. */
export function podTemplateHash(input: DumpInput, options: HashOptions = {}): Promise<types.HashReport> {
  return call(undefined, "podTemplateHash", [input, options]);
}

/** Runs a scenario and checks its expected results. */
export function run(scenario: ScenarioInput, options: ScenarioOptions = {}): Promise<types.RunResult> {
  return call(undefined, "run", [scenario, options]);
}

/** Starts a simulation from a scenario. Its actions are applied at their scheduled times. */
export async function simulate(scenario: ScenarioInput, options: Version & Order & ScenarioFiles & StepOptions = {}): Promise<Simulation> {
  return new Simulation(await handed("simulate", [scenario, options]));
}

/** Lists the files that a scenario refers to. Pass their contents in the `files` option. */
export function filesNeeded(scenario: ScenarioInput, options: StepOptions = {}): Promise<readonly string[]> {
  return call(undefined, "filesNeeded", [scenario, options]);
}

/** Fails each zone in turn under manifests or a dump, and gives each workload its worst result. */
export function zones(input: DumpInput, options: ZoneOptions & TextForm): Promise<string>;
export function zones(input: DumpInput, options?: ZoneOptions): Promise<types.ZoneReport>;
export function zones(input: DumpInput, options: ZoneOptions = {}): Promise<types.ZoneReport | string> {
  return call(undefined, "zones", [input, options]);
}

/** A handle to an object in the worker. */
abstract class Remote {
  /** @internal */
  readonly handle: number;

  /** @internal */
  constructor({ handle }: Handed) {
    this.handle = handle;
    forgotten.register(this, handle, this);
  }

  /** Releases the memory. The object cannot be used afterwards. */
  free(): void {
    forgotten.unregister(this);
    // `terminate()` rejects the call, but frees the object too.
    this.call("free").catch(() => {});
  }

  /** Calls `free()` at the end of a `using` scope. */
  declare [Symbol.dispose]: () => void;

  protected call<T>(method: string, ...args: readonly unknown[]): Promise<T> {
    return call(this.handle, method, args);
  }
}

disposable(Remote.prototype);

/** A `Dump` in the worker. Its properties are methods that return promises. */
export class Dump extends Remote implements Asynchronous<LocalDump> {
  objects(): Promise<number> {
    return this.call("objects");
  }
  remarks(): Promise<readonly string[]> {
    return this.call("remarks");
  }
  leftOut(): Promise<readonly types.LeftOut[]> {
    return this.call("leftOut");
  }
  forecast(question: (Deletion | DrainQuestion) & TextForm): Promise<string>;
  forecast(question: Deletion | DrainQuestion): Promise<types.ForecastReport>;
  forecast(question: Deletion | DrainQuestion): Promise<types.ForecastReport | string> {
    return this.call("forecast", question);
  }
  diagnose(question: LongCall & DiagnosisScope & TextForm): Promise<string>;
  diagnose(question?: LongCall & DiagnosisScope & { readonly lang?: Language | undefined }): Promise<types.Diagnosis>;
  diagnose(question: LongCall & DiagnosisScope = {}): Promise<types.Diagnosis | string> {
    return this.call("diagnose", question);
  }
  async simulate(options: SimulationOptions = {}): Promise<Simulation> {
    return new Simulation(await this.call<Handed>("simulate", options));
  }
}

/** A `Simulation` in the worker. Its properties are methods, and its methods return promises. */
export class Simulation extends Remote implements Asynchronous<LocalSimulation> {
  title(): Promise<string> {
    return this.call("title");
  }
  kubernetes(): Promise<string> {
    return this.call("kubernetes");
  }
  remarks(): Promise<readonly string[]> {
    return this.call("remarks");
  }
  position(): Promise<number> {
    return this.call("position");
  }
  length(): Promise<number> {
    return this.call("length");
  }
  time(): Promise<string> {
    return this.call("time");
  }
  isAtRest(): Promise<boolean> {
    return this.call("isAtRest");
  }
  enabled(): Promise<readonly types.Action[]> {
    return this.call("enabled");
  }
  apply(action: types.Action | string | types.RequestInput): Promise<types.Step> {
    return this.call("apply", action);
  }
  step(): Promise<types.Step | undefined> {
    return this.call("step");
  }
  run(options: RunOptions = {}): Promise<RunEnd> {
    return this.call("run", options);
  }
  seek(step: number): Promise<void> {
    return this.call("seek", step);
  }
  async fork(step?: number): Promise<Simulation> {
    return new Simulation(await this.call<Handed>("fork", step));
  }
  objects(): Promise<readonly types.KubernetesObject[]> {
    return this.call("objects");
  }
  object(ref: string): Promise<types.KubernetesObject | undefined> {
    return this.call("object", ref);
  }
  queues(): Promise<readonly types.Queue[]> {
    return this.call("queues");
  }
  graph(): Promise<readonly types.GraphNode[]> {
    return this.call("graph");
  }
  absentOwners(): Promise<readonly types.ObjectIdentity[]> {
    return this.call("absentOwners");
  }
  informers(): Promise<readonly types.InformerState[]> {
    return this.call("informers");
  }
  zones(): Promise<readonly (types.ZoneView & types.ZoneLabels)[]> {
    return this.call("zones");
  }
  workloads(): Promise<readonly types.WorkloadReport[]> {
    return this.call("workloads");
  }
  workloadNotes(): Promise<readonly string[]> {
    return this.call("workloadNotes");
  }
  nodes(): Promise<readonly types.NodeView[]> {
    return this.call("nodes");
  }
  evictions(): Promise<readonly types.Eviction[]> {
    return this.call("evictions");
  }
  expectations(): Promise<readonly types.ExpectationsRecord[]> {
    return this.call("expectations");
  }
  metrics(): Promise<types.Metrics> {
    return this.call("metrics");
  }
  calls(): Promise<readonly types.CallResult[]> {
    return this.call("calls");
  }
  events(): Promise<readonly types.EventResult[]> {
    return this.call("events");
  }
  nextDue(): Promise<types.NextDue | undefined> {
    return this.call("nextDue");
  }
  digest(): Promise<string> {
    return this.call("digest");
  }
}

/** Requires an asynchronous method for each public member of `T`. */
type Asynchronous<T> = {
  [Name in Exclude<keyof T, "free" | "diagnosed" | "withForecast" | typeof Symbol.dispose>]: (...args: never[]) => Promise<unknown>;
};

async function handed(method: string, args: readonly unknown[]): Promise<Handed> {
  return call<Handed>(undefined, method, args);
}

async function call<T>(handle: number | undefined, method: string, args: readonly unknown[]): Promise<T> {
  let long: LongCall = {};
  const streams: Streams = new Map();
  const sent = args.map((given) => {
    if (given instanceof Remote) {
      return { handle: given.handle };
    }
    const arg = withoutStreams(given, streams);
    if (typeof arg === "object" && arg !== null && ("signal" in arg || "onProgress" in arg)) {
      const { signal, onProgress, ...rest } = arg as LongCall;
      long = { signal, onProgress };
      return { ...rest, longCall: onProgress === undefined ? "quiet" : "progress" };
    }
    return arg;
  });
  try {
    return await send<T>(handle, method, sent, long, streams);
  } finally {
    for (const stream of streams.values()) {
      stream.close();
    }
  }
}

/** Replaces the streams in an argument, which cannot be sent to a worker. */
function withoutStreams(arg: unknown, streams: Streams): unknown {
  if (typeof arg === "object" && arg !== null && "manifests" in arg && !("kind" in arg)) {
    return { ...arg, manifests: withoutStreams(arg.manifests, streams) };
  }
  const files: readonly unknown[] = Array.isArray(arg) ? arg : [arg];
  if (files.length === 0 || files.every(isData) || !files.every((file) => isNamed(file) || isStreamed(file) || isData(file))) {
    // The copy that a worker receives has lost its class.
    return withKinds(arg);
  }
  return filesIn(arg as DumpInput).map(({ data, ...file }) => {
    // A browser sends a Blob without copying it. Node cannot send one that is backed by a file.
    if (!isStreamed(data) || (isBlob(data) && globalThis.Worker !== undefined)) {
      return { ...file, data };
    }
    lastStream += 1;
    streams.set(lastStream, openStream(isBlob(data) ? data.stream() : data));
    return { ...file, data: { kubeloupeStream: lastStream } satisfies RemoteStream };
  });
}

async function send<T>(handle: number | undefined, method: string, args: readonly unknown[], long: LongCall, streams: Streams): Promise<T> {
  long.signal?.throwIfAborted();
  thread ??= started();
  const to = thread;
  const id = (lastCall += 1);
  const { signal, onProgress } = long;
  const answer = new Promise((resolve, reject) => {
    waiting.set(id, { resolve, reject, onProgress, streams });
    to.hold(true);
    to.post({ kind: "call", id, handle, method, args });
  });
  const abort = () => to.post({ kind: "abort", id });
  signal?.addEventListener("abort", abort, { once: true });
  try {
    return (await answer) as T;
  } catch (error) {
    // The reason stays on this side.
    signal?.throwIfAborted();
    throw error;
  } finally {
    waiting.delete(id);
    to.hold(waiting.size > 0);
    signal?.removeEventListener("abort", abort);
  }
}

function heard(answer: Answer): void {
  const call = waiting.get(answer.id);
  switch (answer.kind) {
    case "value":
      return call?.resolve(answer.value);
    case "pull": {
      const [to, { stream }] = [thread, answer];
      return void call?.streams
        .get(stream)
        ?.next()
        .then(({ done, value }) => to?.post({ kind: "chunk", stream, chunk: done ? undefined : (value ?? null) }))
        .catch((error: unknown) => to?.post({ kind: "chunk", stream, error: (error as Error)?.message ?? `${error}` }));
    }
    case "progress":
      return call?.onProgress?.(answer.progress);
    case "error": {
      const { name, message, code, place, reason } = answer.error;
      const error = code === undefined ? Object.assign(new Error(message), { name }) : made(message, code, place, reason);
      return call?.reject(error);
    }
  }
}

function fail(error: unknown): void {
  for (const call of waiting.values()) {
    call.reject(error);
  }
}

function started(): Thread {
  const threads = globalThis.Worker === undefined ? globalThis.process?.getBuiltinModule?.("node:worker_threads") : undefined;
  if (threads !== undefined) {
    // Not in one expression, in which bundlers for the web would look for a file.
    const path = "./worker-thread.js";
    const worker = new threads.Worker(new URL(path, import.meta.url));
    worker.on("message", heard);
    worker.on("error", fail);
    return {
      post: (ask) => worker.postMessage(ask),
      hold: (waiting) => (waiting ? worker.ref() : worker.unref()),
      terminate: () => void worker.terminate(),
    };
  }
  const worker = new Worker(new URL("./worker-thread.js", import.meta.url), { type: "module", name: "kubeloupe" });
  worker.onmessage = ({ data }: MessageEvent<Answer>) => heard(data);
  worker.onerror = ({ message }) => fail(made(messages.worker_failed(pageLanguage(), { cause: message }), "module"));
  // A page ends its workers.
  return { post: (ask) => worker.postMessage(ask), hold: () => {}, terminate: () => worker.terminate() };
}
