// Generated from the Rust types by `cargo xtask bless typescript`. Do not edit.

/** A change that was simulated in all zones, and in an upgrade. */
export interface ZonePatch {
  /** The kubectl commands that make the change. */
  readonly commands: ReadonlyArray<string>,
  /** The changed fields as YAML. Each line starts with `+`, `-` or a space. */
  readonly diff: ReadonlyArray<string>,
  /** The `result` beside which it is offered, after the change. */
  readonly result: string,
  readonly spreadRequired: boolean,
  /** What must be true for the change to be safe. */
  readonly condition: string,
  readonly cost: string,
}

/** The worst that the failure of any one zone does to each workload, and what an upgrade of the nodes does to it. */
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
  /** The files that could hold a workload, and were not read. A name is empty if it is unknown. */
  readonly unread: ReadonlyArray<string>,
  /** What the results assume and leave out. */
  readonly assumptions: ReadonlyArray<string>,
  /** Warnings about the input. */
  readonly notes: ReadonlyArray<string>,
}

/** What an upgrade of the nodes does to one workload. */
export interface ZoneUpgrade {
  readonly result: "stayed-up" | "interrupted" | "down" | "blocked" | "unknown",
  /** The id of the reason, such as `budget`, `no-budget` or `strict-budget`. */
  readonly cause: string,
  /** The lowest number of working Pods. */
  readonly lowest: number,
  /** The PodDisruptionBudgets that select its Pods. */
  readonly budgets: ReadonlyArray<string>,
  /** The result and the cause in words. */
  readonly message: string,
  /** What can be done, in one sentence. */
  readonly remedy?: string,
  /** A change that improves the result. Patches are simulated only on request. */
  readonly patch?: ZonePatch,
  /** Why no patch is offered, although one was asked for. */
  readonly noPatch?: string,
}

/** The worst result of one workload. */
export interface ZoneWorkload {
  /** `Kind namespace/name`. */
  readonly ref: string,
  /** Its file and line, or its Helm template. */
  readonly source: string | null,
  /** All workloads that are judged together with it, including itself. The numbers and the results are those of all. */
  readonly together?: ReadonlyArray<string>,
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
  /** The lowest number of working Pods while any zone fails. */
  readonly lowest: number,
  readonly desired: number,
  /** For how long no Pod works, if the workload comes back. */
  readonly downFor?: string,
  /** The result and the cause in words. */
  readonly message: string,
  /** What can be done, in one sentence. */
  readonly remedy?: string,
  /** The conditions of `--fail-on` that it meets. */
  readonly conditions: ReadonlyArray<"outage" | "interruption" | "degraded" | "not-simulated" | "unsafe" | "upgrade">,
  /** What `--fail-on` makes of it, if it meets one of the chosen conditions. */
  readonly gate?: "failed" | "accepted" | "unchanged",
  readonly upgrade: ZoneUpgrade,
  /** A change that improves the result. Patches are simulated only on request. */
  readonly patch?: ZonePatch,
  /** Why no patch is offered, although one was asked for. */
  readonly noPatch?: string,
}
