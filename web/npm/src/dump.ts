/// <reference lib="esnext.disposable" preserve="true" />
import type { DiagnosisHandle, DumpHandle, ForecastHandle } from "../dist/wasm/engine.js";
import { disposable } from "./disposable.js";
import { OptionError } from "./errors.js";
import { type Bindings, type Host, using, withEngine } from "./host.js";
import { type DumpInput, type Source, handed, isYaml, sourcesOf } from "./input.js";
import { type Language } from "./question.js";
import { Simulation, type SimulationOptions, simulationOf } from "./simulation.js";
import { type LongCall, inSlices } from "./slices.js";
import type { Cascade, Diagnosis, ForecastReport, LeftOut } from "./types.js";

/** What is asked of a dump: the deletion of these objects. */
export interface ForecastQuestion extends LongCall {
  /** The objects to delete, in order: `KIND[.GROUP]/[NAMESPACE/]NAME`, with kinds as kubectl takes them. */
  readonly delete: string | readonly string[];
  /** A label selector, as for `kubectl -l`. With it, `delete` names kinds, such as `deploy,svc` or `all`. */
  readonly selector?: string | undefined;
  /** Manifests whose objects are deleted, as for `kubectl delete -f`. */
  readonly manifests?: DumpInput | undefined;
  /** Skip targets that do not exist. */
  readonly ignoreNotFound?: boolean | undefined;
  /** The namespace of objects that are named without one; otherwise they are looked for in all of them. */
  readonly namespace?: string | undefined;
  /** One policy instead of all of them. */
  readonly cascade?: Cascade | undefined;
}

/** The deletion of the objects in manifests. */
export interface ManifestQuestion extends Partial<ForecastQuestion> {
  readonly manifests: DumpInput;
}

/** The objects to delete: by name, by label or by manifest. */
export type Deletion = ForecastQuestion | ManifestQuestion;

/** What is diagnosed. */
export interface DiagnosisScope {
  /** Limits the findings to this namespace and what its objects wait for. */
  readonly namespace?: string | undefined;
}

/** The form in which people get a report. */
export interface TextForm {
  /** A table for terminals, or Markdown for tickets. */
  readonly format: "text" | "markdown";
  /** The language of its sentences. */
  readonly lang?: Language | undefined;
}

/**
 * What a dump is made of.
 * @internal
 */
export interface Parts {
  readonly host: Host;
  readonly engine: Bindings;
  readonly handle: DumpHandle;
  readonly sources: readonly Source[];
  readonly options: SimulationOptions;
}

/** A dump that was read: objects of a cluster, ready to be asked. It holds memory of the engine until it is freed. */
export class Dump {
  readonly #parts: Parts;

  private constructor(parts: Parts) {
    this.#parts = parts;
  }

  /** @internal */
  static of(parts: Parts): Dump {
    return new Dump(parts);
  }

  /** How many objects there are. */
  get objects(): number {
    return this.#with((handle) => handle.objects());
  }

  /** What the reader assumed, made up or left out, a sentence each. */
  get remarks(): readonly string[] {
    return lines(this.#with((handle) => handle.remarks(this.#parts.options.lang ?? "en")));
  }

  /** What was in the input and is not among the objects. */
  get leftOut(): readonly LeftOut[] {
    return JSON.parse(this.#with((handle) => handle.leftOut()));
  }

  /** What the deletion of objects does, under one policy or all of them. */
  forecast(question: Deletion & TextForm): Promise<string>;
  forecast(question: Deletion): Promise<ForecastReport>;
  async forecast(question: Deletion & Partial<TextForm>): Promise<ForecastReport | string> {
    const lang = question.lang ?? this.#parts.options.lang ?? "en";
    return this.withForecast(question, (handle) => {
      switch (question.format) {
        case "text":
          return handle.text(lang);
        case "markdown":
          return handle.markdown(lang);
        case undefined:
          return JSON.parse(handle.json()) as ForecastReport;
      }
    });
  }

  /**
   * Runs a forecast and passes its handle to `read`.
   * @internal
   */
  async withForecast<T>(question: Deletion, read: (handle: ForecastHandle) => T): Promise<T> {
    const { namespace, cascade, selector, ignoreNotFound = false } = question;
    if (question.delete === undefined && question.manifests === undefined) {
      throw new OptionError("a forecast needs targets: set `delete` or `manifests`", "option");
    }
    const targets = typeof question.delete === "string" ? [question.delete] : [...(question.delete ?? [])];
    const manifests = question.manifests === undefined ? [] : sourcesOf(question.manifests, "manifest");
    const select = async (engine: Bindings) =>
      this.#with((dump) => dump.select(targets, namespace, cascade, selector, handed(engine, manifests), ignoreNotFound));
    const { host, engine } = this.#parts;
    const handle = await (manifests.length === 0 ? select(engine) : withEngine(host, manifests.some(isYaml), select));
    try {
      await this.#run(handle, question);
      return this.#with(() => read(handle));
    } finally {
      handle.free();
    }
  }

  /** What is stuck, what will be deleted though nobody asks for it now, and which owner references are wrong. */
  diagnose(question: LongCall & DiagnosisScope & TextForm): Promise<string>;
  diagnose(question?: LongCall & DiagnosisScope & { readonly lang?: Language | undefined }): Promise<Diagnosis>;
  async diagnose(question: LongCall & DiagnosisScope & Partial<TextForm> = {}): Promise<Diagnosis | string> {
    const lang = question.lang ?? this.#parts.options.lang ?? "en";
    return this.diagnosed(question, (handle) => {
      switch (question.format) {
        case "text":
          return handle.text(lang);
        case "markdown":
          return handle.markdown(lang);
        case undefined:
          return JSON.parse(handle.json(lang)) as Diagnosis;
      }
    });
  }

  /**
   * The same for whoever wants more than one form of it.
   * @internal
   */
  async diagnosed<T>(call: LongCall & DiagnosisScope, read: (handle: DiagnosisHandle) => T): Promise<T> {
    const handle = this.#with((dump) => dump.diagnoseIn(call.namespace));
    try {
      await this.#run(handle, call);
      return this.#with(() => read(handle));
    } finally {
      handle.free();
    }
  }

  /** A simulation that begins with these objects. */
  async simulate(options: SimulationOptions = {}): Promise<Simulation> {
    const version = this.#with((handle) => handle.kubernetes());
    const { engine, sources, options: own } = this.#parts;
    const kubernetes = options.kubernetes ?? version;
    return simulationOf(engine, sources, { ...own, ...options, kubernetes });
  }

  /** Gives the memory back. The dump cannot be used afterwards; simulations that began with it can. */
  free(): void {
    this.#parts.handle.free();
  }

  /** The same, for `using`. */
  declare [Symbol.dispose]: () => void;

  async #run(handle: { advance(steps: number): boolean; steps(): number }, call: LongCall): Promise<void> {
    await inSlices(
      (budget) => this.#with(() => handle.advance(budget)),
      call,
      () => ({ phase: "running", steps: handle.steps() }),
    );
  }

  #with<T>(work: (handle: DumpHandle) => T): T {
    return using(this.#parts.engine, () => work(this.#parts.handle));
  }
}

disposable(Dump.prototype);

function lines(text: string): readonly string[] {
  return text === "" ? [] : text.split("\n");
}
