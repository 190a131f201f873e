// Generated from the Rust types by `cargo xtask bless typescript`. Do not edit.

/** A change to a Deployment that was simulated in all zones, and after a rollout. */
export interface ZonePatch {
  /** The kubectl commands that make the change. */
  readonly commands: ReadonlyArray<string>,
  /** The changed fields as YAML. Each line starts with `+`, `-` or a space. */
  readonly diff: ReadonlyArray<string>,
  /** The workload's `result` after the change. */
  readonly result: string,
  readonly spreadRequired: boolean,
  /** What must be true for the change to be safe. */
  readonly condition: string,
  readonly cost: string,
}

/** The worst that the failure of any one zone does to each workload. */
export interface ZoneReport {
  /** Version of the format. */
  readonly kubeloupe: string,
  /** The simulated minor version, such as `1.37`. */
  readonly kubernetes: string,
  /** The answer in a few sentences. */
  readonly summary: string,
  /** The zones, each of which was failed. */
  readonly zones: ReadonlyArray<string>,
  /** The worst comes first. Jobs and DaemonSets come last. */
  readonly workloads: ReadonlyArray<ZoneWorkload>,
  /** What the results assume and leave out. */
  readonly assumptions: ReadonlyArray<string>,
  /** Warnings about the input. */
  readonly notes: ReadonlyArray<string>,
}

/** The worst result of one workload. */
export interface ZoneWorkload {
  /** `Kind namespace/name`. It is empty for a part of the input that could not be read. */
  readonly ref: string,
  readonly result: "down" | "interrupted" | "degraded" | "stayed-up" | "unready" | "unknown",
  /** The zone whose failure does the most harm, or `null` if no failure costs the workload a Pod. */
  readonly zone: string | null,
  /** Whether the scheduler's rules forbid all its Pods in one zone. */
  readonly spreadRequired: boolean,
  /** The id of what can be changed, such as `only-pod` or `no-rule`, or of the reason why the result is unknown. */
  readonly cause: string,
  /** The id of what the replacements wait for, as in the results of a scenario. */
  readonly wait: string | null,
  /** The number of Pods that work after that zone has failed. */
  readonly working: number,
  readonly desired: number,
  /** For how long no Pod works, if the workload comes back. */
  readonly downFor?: string,
  /** The result and the cause in words. */
  readonly message: string,
  /** What can be done, in one sentence. */
  readonly remedy?: string,
  /** The conditions of `--fail-on` that it meets. */
  readonly conditions: ReadonlyArray<"outage" | "interruption" | "degraded" | "not-simulated" | "unsafe">,
  /** A change that improves the result. Patches are simulated only on request. */
  readonly patch?: ZonePatch,
  /** Why no patch is offered, although one was asked for. */
  readonly noPatch?: string,
}
