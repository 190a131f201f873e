// Generated from the Rust types by `cargo xtask bless typescript`. Do not edit.
import type { Actor, Cascade, ConditionStatus, Fate, KubernetesObject, Reason, ZoneState } from "./types.js";

/** The resources of a live cluster that were not read, or were read only in one namespace. */
export interface Access {
  /** Resources that the user may not list. */
  readonly forbidden: ReadonlyArray<string>,
  /** Resources that were skipped on request. */
  readonly skipped: ReadonlyArray<string>,
  /** Resources that were read only in `namespace`. */
  readonly namespaceOnly: ReadonlyArray<string>,
  /** The namespace in which a resource is listed instead if listing it in all namespaces is forbidden. */
  readonly namespace: string | null,
}

/** What a step does in the simulation, beyond what happens without it. */
export interface AdviceEffects {
  /** The stuck objects that this step alone removes. */
  readonly frees: ReadonlyArray<string>,
  /** The other objects that this step deletes. */
  readonly deletes: ReadonlyArray<string>,
  /** The objects that are deleted once the related causes are fixed too and operators have finished. */
  readonly deletesLater: ReadonlyArray<string>,
  /**
   * The volumes whose data is destroyed, whether by this step alone or later, the deleted claims whose volumes
   * are not in the input, and the objects whose operators destroy data.
   */
  readonly dataLoss: ReadonlyArray<string>,
}

/** One step towards removing a cause. */
export interface AdviceStep {
  /** `confirm` only reads, `fix` removes the cause, and `force` bypasses it. */
  readonly step: "confirm" | "fix" | "force",
  /** The instruction. */
  readonly what: string,
  /** Commands for a POSIX shell; none for a manual repair. */
  readonly commands: ReadonlyArray<string>,
  /** What can go wrong. */
  readonly risk: string | null,
  /** The simulated result; `null` if the step changes no object of the input. */
  readonly effects: AdviceEffects | null,
  /** Warnings about data loss from this step or, for `confirm`, from deletions that have no `fix` or `force` step. */
  readonly warnings: ReadonlyArray<string>,
  /** The other effects, as sentences. */
  readonly notes: ReadonlyArray<string>,
}

/** A fix, together with the checks to make before running it. */
export interface AdvisedFix {
  /** Read-only commands to run first. */
  readonly confirm: ReadonlyArray<string>,
  /** The risks of the edits, and the data loss warnings of the steps that the edits come from. */
  readonly risks: ReadonlyArray<string>,
  /** Indexes into `causes`, whose steps list what else is deleted. */
  readonly causes: ReadonlyArray<number>,
  /** `frees` lets the deletion finish, `keeps` prevents it, and `repairs` corrects the object. */
  readonly aim: string,
  /** The edits to apply, in order. All are required. */
  readonly edits: ReadonlyArray<Edit>,
}

/** Statistics of the absent-owner cache. */
export interface CacheMetrics {
  /** The number of cached owners. */
  readonly entries: number,
  /** Look-ups that found the owner in the cache, and so showed it to be absent from the cluster. */
  readonly hits: number,
  /** Look-ups that did not find the owner in the cache. */
  readonly misses: number,
}

/** An API request and its response. */
export interface CallResult {
  /** The virtual time. */
  readonly at: string,
  /** The caller. */
  readonly by: Actor,
  /** The API verb. */
  readonly verb: string,
  /** The object. If the request names no object, the resource and the namespace instead. */
  readonly ref: string,
  /** Propagation policy of a deletion. */
  readonly policy?: string,
  /** The preconditions of a DELETE, or the UID and resourceVersion in the body of a patch. */
  readonly preconditions?: Preconditions,
  /** HTTP status code. */
  readonly code: number,
  /** The status reason of a failed request. */
  readonly reason?: Reason,
}

/** Delays caused by client-side rate limiting. */
export interface ClientMetrics {
  /** The number of throttled requests. */
  readonly delayedCalls: number,
  /** The total delay. */
  readonly delay: string,
}

/** A status condition. */
export interface ConditionResult {
  /** The condition type. */
  readonly type: string,
  /** `True`, `False` or `Unknown`. */
  readonly status: string,
  /** The machine-readable reason. */
  readonly reason: string,
  /** The human-readable message. */
  readonly message: string,
}

/** A diagnosis with its root causes. */
export interface Diagnosis extends Provenance {
  /** The time of the snapshot, in RFC 3339 format. */
  readonly now: string | null,
  /** The overall result, and the warnings that apply to all findings. */
  readonly summary: ReadonlyArray<string>,
  /** The root causes, the most urgent first. */
  readonly causes: ReadonlyArray<RootCause>,
  /** The parts of the input that were skipped. */
  readonly leftOut: ReadonlyArray<LeftOut>,
  /** Version of the format. */
  readonly kubeloupe: string,
  /** Minor version whose behaviour is simulated, such as `1.37`. */
  readonly kubernetes: string,
  /** The number of objects checked. */
  readonly objects: number,
  /** The number of terminating objects. */
  readonly deleting: number,
  /** The number of owner references checked. */
  readonly references: number,
  /** Whether the cluster reaches a steady state without intervention. */
  readonly quiescent: boolean,
  /** The time from the snapshot to the end of the simulation. */
  readonly time: string,
  /** Resources that cannot be listed and so prevent garbage collection from starting (GC-73). */
  readonly collectorWaitsFor?: ReadonlyArray<string>,
  /** The number of findings per outcome. */
  readonly counts: Readonly<Record<string, number>>,
  /** The findings, the most severe first. */
  readonly findings: ReadonlyArray<Finding>,
  /** Descriptions of the finalizers in the findings. */
  readonly finalizers: Readonly<Record<string, KnownFinalizer>>,
}

/** The findings of a diagnosis. Later releases may add keys. */
export interface DiagnosisFindings {
  /** Version of the format. */
  readonly kubeloupe: string,
  /** Minor version whose behaviour is simulated, such as `1.37`. */
  readonly kubernetes: string,
  /** The number of objects checked. */
  readonly objects: number,
  /** The number of terminating objects. */
  readonly deleting: number,
  /** The number of owner references checked. */
  readonly references: number,
  /** Whether the cluster reaches a steady state without intervention. */
  readonly quiescent: boolean,
  /** The time from the snapshot to the end of the simulation. */
  readonly time: string,
  /** Resources that cannot be listed and so prevent garbage collection from starting (GC-73). */
  readonly collectorWaitsFor?: ReadonlyArray<string>,
  /** The number of findings per outcome. */
  readonly counts: Readonly<Record<string, number>>,
  /** The findings, the most severe first. */
  readonly findings: ReadonlyArray<Finding>,
  /** Descriptions of the finalizers in the findings. */
  readonly finalizers: Readonly<Record<string, KnownFinalizer>>,
}

/** One edit of a fix. */
export interface Edit {
  /** The type of edit, such as `remove-finalizers`, `change-references` or `delete`. */
  readonly edit: string,
  /** The object that is edited. */
  readonly ref?: string,
  /** The command to run, or instructions if there is none. */
  readonly command: string,
}

/** An Event that a controller recorded. */
export interface EventResult {
  /** The virtual time. */
  readonly at: string,
  /** `Warning` or `Normal`. */
  readonly type: "Normal" | "Warning",
  /** The Event's reason. */
  readonly reason: string,
  /** The involved object. */
  readonly ref: string,
  /** The Event's message. */
  readonly message: string,
}

/** The result of one check under a scenario's `expect`. */
export interface ExpectationResult {
  /** Whether the check passed. */
  readonly ok: boolean,
  /** The object. */
  readonly ref: string,
  /** The expected outcome. */
  readonly expected: string,
  /** The simulated outcome. */
  readonly actual: string,
}

/** A problem with one object. */
export interface Finding {
  /** The type of problem, such as `terminating` or `owner-absent`. */
  readonly id: string,
  /** `stuck`, `will be deleted`, `slow`, `uncollectable`, `loses reference`, `stays` or `cannot verify`. */
  readonly outcome: string,
  /** The object, `Kind namespace/name`. */
  readonly ref: string,
  /** The object's UID. */
  readonly uid: string,
  /** The rule id, for `kubeloupe explain`. */
  readonly rule: string,
  /** A description of the problem. */
  readonly what: string,
  /** How long the object has been terminating, or `null` if it is not. */
  readonly deletedFor: string | null,
  /** The time from the snapshot to the outcome, or `null` if never or unknown. */
  readonly at: string | null,
  /** Related objects. An object that resembles the missing owner comes first. */
  readonly others: ReadonlyArray<string>,
  /** The owner reference that has the problem. */
  readonly ownerReference?: OwnerCoordinates,
  /** The tree of blockers, in depth-first order. */
  readonly waitsFor: ReadonlyArray<Waiting>,
  /** The number of blockers that are not listed. */
  readonly waitsForMore: number,
  /** The chain of causes, from the object up through its owners. */
  readonly why: ReadonlyArray<ReasonGiven>,
  /** Commands for this object, taken from the steps of its causes. Try the manual repairs in those steps first. */
  readonly fixes: ReadonlyArray<AdvisedFix>,
  /** The assumptions behind the finding. */
  readonly assumes: ReadonlyArray<string>,
  /** What to add to the dump to verify the finding. */
  readonly missing: string | null,
}

/** A fix for a finding. */
export interface Fix {
  /** `frees` lets the deletion finish, `keeps` prevents it, and `repairs` corrects the object. */
  readonly aim: string,
  /** The edits to apply, in order. All are required. */
  readonly edits: ReadonlyArray<Edit>,
}

/** The forecast for one cascading policy. */
export interface Forecast {
  /** The cascading policy. */
  readonly cascade: Cascade,
  /** Whether the cluster reached a steady state. */
  readonly quiescent: boolean,
  /** The time from the delete request to the end of the simulation. */
  readonly time: string,
  /** The number of steps. */
  readonly steps: number,
  /** Digest of the final state. */
  readonly digest: string,
  /** The number of objects per outcome. */
  readonly counts: Readonly<Record<string, number>>,
  /** The targets whose delete request the API server rejects. */
  readonly refused: ReadonlyArray<string>,
  /** Targets that are already terminating and are not changed by the request. */
  readonly unchanged: ReadonlyArray<string>,
  /** The affected objects. */
  readonly objects: ReadonlyArray<ObjectForecast>,
}

/** A Service, a route, or a pod without a workload, that stops working. */
export interface ForecastBrokenReference {
  readonly ref: string,
  /** What fails, such as `no-backend`. Later releases may add values. */
  readonly reason: string,
  /** The deleted object. Absent if a Service remains, but without a ready pod. */
  readonly missing?: string,
}

/** What `kubectl drain` does to one node. */
export interface ForecastDrain {
  /** The name of the Node. */
  readonly node: string,
  /**
   * `blocked` waits forever, `refused` evicts nothing, and `failed` exits after an eviction that is not retried.
   * `unknown` is blocked in the simulation, but depends on something that is not simulated.
   */
  readonly end: "drained" | "blocked" | "refused" | "failed" | "not-started" | "unknown",
  /** How long kubectl runs, or `null` if it does not exit. */
  readonly time: string | null,
  /** The pods whose eviction is accepted. */
  readonly evicted: ReadonlyArray<string>,
  /** The evicted pods whose `emptyDir` volumes are discarded. */
  readonly discardsEmptyDir: ReadonlyArray<string>,
  /** The pods that keep the drain from succeeding. */
  readonly held: ReadonlyArray<ForecastHeldPod>,
}

/** A pod that a drain does not remove. */
export interface ForecastHeldPod {
  readonly ref: string,
  /** `budget`, `several-budgets`, `terminating` or `unmanaged`. Later releases may add values. */
  readonly reason: string,
  /** The PodDisruptionBudgets that hold the pod. */
  readonly budgets: ReadonlyArray<string>,
  /** The budget's pods that are not ready. */
  readonly unready: ReadonlyArray<string>,
}

/** Something that can change the outcome of the deletion, but is not simulated. */
export interface ForecastLimit {
  /** The id of the limit, such as `resource-quota`. */
  readonly limit: string,
  /** The objects through which it affects the deletion. */
  readonly refs: ReadonlyArray<string>,
  /** For each of `refs`, the value of `--accept` that accepts the limit. */
  readonly accept: ReadonlyArray<string>,
}

/** An object that still exists after the deletion, but no longer works. */
export interface ForecastOutage {
  /** The workload, or the claim that refers to a StorageClass. */
  readonly ref: string,
  /** What fails. */
  readonly reason: "no-ready-pod" | "job-fails" | "pods-refused" | "pods-unschedulable" | "pods-cannot-start" | "image-pull" | "no-provisioning" | "no-dns",
  /** The missing object that the workload or claim still refers to. */
  readonly missing?: string,
}

/** The forecasts for a deletion, one per requested cascading policy. */
export interface ForecastReport extends Provenance {
  /** Version of the format. */
  readonly kubeloupe: string,
  /** Minor version whose behaviour is simulated, such as `1.37`. */
  readonly kubernetes: string,
  /**
   * The switches (settings for behaviour that differs between Kubernetes versions) that are not at the simulated
   * version's default.
   */
  readonly switches?: Readonly<Record<string, boolean>>,
  /** The targets, in order of deletion. */
  readonly delete: ReadonlyArray<string>,
  /** One forecast for each cascading policy. */
  readonly forecasts: ReadonlyArray<ImpactForecast>,
  /** Assumptions and warnings about the input. */
  readonly notes?: ReadonlyArray<string>,
  /** The parts of the input that were skipped. */
  readonly leftOut?: ReadonlyArray<LeftOut>,
}

/** What happens to a Service that has a ready pod at the start. */
export interface ForecastService {
  readonly ref: string,
  /**
   * `down`, `possibly-down`, `interrupted`, `deleted` (while its pods run), `removed-with-pods` or `unrouted`. Later
   * releases may add values.
   */
  readonly state: string,
  /** For `interrupted`, how long it has no ready pod in the simulation. */
  readonly time?: string,
  /** The Ingresses and routes that fail with it. For `unrouted`, those that are deleted. */
  readonly routes: ReadonlyArray<string>,
  /** The hosts of `routes`, and of the routes that are removed with the Service. */
  readonly hosts: ReadonlyArray<string>,
}

/** The totals at the top of a forecast. */
export interface ForecastSummary {
  /** Whether the deletion does harm. */
  readonly verdict: ForecastVerdict,
  /** The further effects once operators remove their finalizers. */
  readonly ifFinalized: ForecastTotals,
  /** Claims whose data may be lost later, or whose volume the dump does not show. */
  readonly claimsAtRisk: ReadonlyArray<string>,
  /** The destroyed volumes that are generic ephemeral volumes. They do not count as data loss. */
  readonly ephemeralVolumes?: ReadonlyArray<string>,
  /** The snapshots and custom resources whose data outside the cluster is destroyed. */
  readonly externalDataDestroyed?: ReadonlyArray<string>,
  /** The objects whose deletion is assumed to be harmless because of their kind. */
  readonly assumedHarmless?: ReadonlyArray<string>,
  /** The new pods that do not become ready. */
  readonly notReady?: ReadonlyArray<string>,
  /** The new pods that get no node. */
  readonly pending?: ReadonlyArray<string>,
  /** The drains, in order. Absent for a deletion. */
  readonly drains?: ReadonlyArray<ForecastDrain>,
  /** What stops working. */
  readonly outages?: ReadonlyArray<ForecastOutage>,
  /** The Services, the routes, and the pods without a workload, that stop working. */
  readonly brokenReferences?: ReadonlyArray<ForecastBrokenReference>,
  /** The Services that are down, interrupted or removed. */
  readonly services?: ReadonlyArray<ForecastService>,
  /** What can change the outcome, but is not simulated. */
  readonly notSimulated?: ReadonlyArray<ForecastLimit>,
  /** PersistentVolumes whose data is destroyed. */
  readonly volumesDestroyed: ReadonlyArray<string>,
  /** PersistentVolumes that lose their claim and keep their data. */
  readonly volumesReleased: ReadonlyArray<string>,
  /** The number of deleted objects. */
  readonly deleted: number,
  /** The number of objects that controllers create. */
  readonly created: number,
  /** The number of objects that lose an owner. */
  readonly orphaned: number,
  /** The number of objects that stay terminating. */
  readonly stuck: number,
}

/**
 * The effects of a deletion, either before or after operators remove their finalizers. Excludes objects whose outcome
 * is unrelated to the deletion.
 */
export interface ForecastTotals {
  /** PersistentVolumes whose data is destroyed. */
  readonly volumesDestroyed: ReadonlyArray<string>,
  /** PersistentVolumes that lose their claim and keep their data. */
  readonly volumesReleased: ReadonlyArray<string>,
  /** The number of deleted objects. */
  readonly deleted: number,
  /** The number of objects that controllers create. */
  readonly created: number,
  /** The number of objects that lose an owner. */
  readonly orphaned: number,
  /** The number of objects that stay terminating. */
  readonly stuck: number,
}

/** Whether a deletion does harm. */
export type ForecastVerdict = "harmful" | "cannot-tell" | "no-harm-found";

/** The size of the garbage collector's graph. */
export interface GraphMetrics {
  /** The number of nodes. */
  readonly nodes: number,
  /** The number of nodes known only from owner references. */
  readonly virtual: number,
}

/** The versions and collision counts that reproduce a ReplicaSet's label. */
export interface HashLabel {
  readonly label: string,
  /** The largest collisionCount that was tried. */
  readonly triedCounts: number,
  /** The versions and collision counts that reproduce the label. */
  readonly madeBy: ReadonlyArray<HashMaker>,
  /**
   * The cluster's version, if the label was not reproduced and the cluster is newer than every supported version.
   * The label then cannot be checked.
   */
  readonly newerCluster?: string,
}

/** A Kubernetes version and a collisionCount that reproduce a ReplicaSet's label. */
export interface HashMaker {
  readonly kubernetes: string,
  readonly collisionCount: number | null,
}

/** The hashes of pod templates. Later releases may add keys. */
export interface HashReport extends Provenance {
  /** The version of the format. */
  readonly kubeloupe: string,
  /** For each manifest of a workload that the input also shows running, whether applying it replaces the pods. */
  readonly rollouts?: ReadonlyArray<RolloutPreview>,
  /** One entry per object with a pod template. */
  readonly templates: ReadonlyArray<TemplateHashes>,
  /** With `explain`, the differences between two templates. */
  readonly comparison?: TemplateComparison,
  /**
   * With `explain`, the changes between the revisions of each controller that has a ReplicaSet or
   * ControllerRevision in the input.
   */
  readonly histories?: ReadonlyArray<RevisionHistory>,
}

/** A forecast with its summary, and the outcomes once operators remove their finalizers. */
export interface ImpactForecast {
  /** The totals at the top of the report. */
  readonly summary: ForecastSummary,
  /** The objects whose outcome is different once operators remove their finalizers. */
  readonly ifFinalized: ReadonlyArray<ObjectForecast>,
  /** What stops working, and other risks of the deletion. */
  readonly warnings: ReadonlyArray<string>,
  /** What the forecast assumes, one sentence each. */
  readonly assumptions: ReadonlyArray<string>,
  /** The cascading policy. */
  readonly cascade: Cascade,
  /** Whether the cluster reached a steady state. */
  readonly quiescent: boolean,
  /** The time from the delete request to the end of the simulation. */
  readonly time: string,
  /** The number of steps. */
  readonly steps: number,
  /** Digest of the final state. */
  readonly digest: string,
  /** The number of objects per outcome. */
  readonly counts: Readonly<Record<string, number>>,
  /** The targets whose delete request the API server rejects. */
  readonly refused: ReadonlyArray<string>,
  /** Targets that are already terminating and are not changed by the request. */
  readonly unchanged: ReadonlyArray<string>,
  /** The affected objects. */
  readonly objects: ReadonlyArray<ObjectForecast>,
}

/** A Kubernetes version that was inferred from a cluster's objects. The control plane may run a newer version. */
export interface InferredVersion {
  /** The version that the objects indicate, such as `1.31`. The nearest supported version is simulated. */
  readonly kubernetes: string,
  /** The evidence: `kubeletVersion` or `pod-template-hash`. */
  readonly from: string,
}

/** A description of a well-known finalizer. */
export interface KnownFinalizer {
  /** The project that defines the finalizer. */
  readonly owner: string,
  /** The controller that removes it. */
  readonly by: string,
  /** The condition for its removal. */
  readonly when: string,
  /** The usual reason why it is not removed. */
  readonly obstacle: string,
  /** The source of this information. */
  readonly source: string,
}

/** A part of the input that was skipped. */
export interface LeftOut {
  /** The file name. Empty if only a count is known. */
  readonly source: string,
  /** The document number, from 1. */
  readonly document?: number,
  /** The line, from 1. */
  readonly line?: number,
  /** The index in a list, from 0. */
  readonly item?: number,
  /**
   * For part of a file: `scalar`, `list`, `noKind`, `noApiVersion`, `noName`, `text` (non-data lines) or `message`
   * (a kubectl message). For a whole file: `file`, or if it was not opened, `name`, `link`, `special` or
   * `unreadable`. `more` counts the parts that are not listed individually. `duplicateKey` is an overridden YAML
   * key, and `missing` is input that is forbidden, failed or cut off.
   */
  readonly reason: string,
  /** The number of skipped parts that this entry covers. */
  readonly count: number,
  /** A description for users. */
  readonly text: string,
}

/** Controller metrics (GC-61). Keys in snake_case are the names of the real metrics. */
export interface Metrics {
  /** The number of times that discovery returned no resources or monitors failed to sync. */
  readonly garbagecollector_controller_resources_sync_error_total: number,
  /** One entry per work queue. */
  readonly workqueue: ReadonlyArray<QueueMetrics>,
  /** The garbage collector's dependency graph. */
  readonly graph: GraphMetrics,
  /** The absent-owner cache. */
  readonly absentOwnerCache: CacheMetrics,
  /** The number of resources that the garbage collector watches. */
  readonly monitors: number,
  /** Delays caused by the rate limit of the garbage collector's client. */
  readonly client: ClientMetrics,
  /** One entry per zone. Present if the node lifecycle controller runs. */
  readonly node_collector?: ReadonlyArray<ZoneMetricsResult>,
  /** The number of evicted Pods (ME-7). Present if the taint eviction controller runs. */
  readonly taint_eviction_controller_pod_deletions_total?: number,
}

/** A ReplicaSet that has fewer pods than it wants. */
export interface MissingPods {
  readonly ref: string,
  readonly desired: number,
  readonly current: number,
  /** If the API server refuses the others, a sentence in English that says why. */
  readonly message?: string,
}

/** The progress of a namespace deletion (NS-11 to NS-15). */
export interface NamespaceResult {
  /** A reference to the namespace, such as `Namespace shop`. */
  readonly ref: string,
  /** The final phase. Absent if the namespace was removed. */
  readonly phase?: null | "Active" | "Terminating",
  /** `spec.finalizers` at the end. */
  readonly specFinalizers: ReadonlyArray<string>,
  /** `status.conditions` at the end. */
  readonly conditions: ReadonlyArray<ConditionResult>,
  /** The namespace controller's first 100 syncs. */
  readonly passes: ReadonlyArray<PassResult>,
}

/** A change to a node's Ready condition or taints. */
export interface NodeResult {
  /** The virtual time. */
  readonly at: string,
  /** The node. */
  readonly node: string,
  /** What changed: `ready`, `taint`, `untaint`. */
  readonly change: "ready" | "taint" | "untaint",
  /** The taint that was added or removed. */
  readonly taint?: string,
  /** The new status of the Ready condition. */
  readonly status?: ConditionStatus,
}

/** The outcome for one object, with its causes. */
export interface ObjectForecast {
  /** `Kind namespace/name`, followed by `#uid` if several objects have that kind, namespace and name. */
  readonly ref: string,
  /** The object's UID. */
  readonly uid: string,
  /** The outcome. */
  readonly fate: Fate,
  /** The time until the outcome, or `null` if the object does not change. */
  readonly at: string | null,
  /** The chain of causes, from the object up through its owners. */
  readonly why: ReadonlyArray<ReasonGiven>,
  /** What still blocks the deletion at the end. */
  readonly waitsFor: ReadonlyArray<string>,
  /** The assumptions behind the outcome. */
  readonly assumes: ReadonlyArray<string>,
  /** Whether the outcome is unrelated to the deletion: the object has the same outcome if nothing is deleted. */
  readonly anyway: boolean,
}

/** The outcome for one object, with its causes. */
export interface ObjectResult {
  /** `Kind namespace/name`, followed by `#uid` if several objects have that kind, namespace and name. */
  readonly ref: string,
  /** The object's UID. */
  readonly uid: string,
  /** The outcome. */
  readonly fate: Fate,
  /** The time until the outcome, or `null` if the object does not change. */
  readonly at: string | null,
  /** The chain of causes, from the object up through its owners. */
  readonly why: ReadonlyArray<ReasonGiven>,
  /** What still blocks the deletion at the end. */
  readonly waitsFor: ReadonlyArray<string>,
  /** The assumptions behind the outcome. */
  readonly assumes: ReadonlyArray<string>,
}

/** An object gains or loses an owner. */
export interface OwnerChange {
  readonly at: string,
  readonly by: Actor,
  readonly ref: string,
  readonly owner: string,
  readonly change: "added" | "removed",
}

/** The identifying fields of an owner reference. */
export interface OwnerCoordinates {
  readonly apiVersion: string,
  readonly kind: string,
  readonly name: string,
  readonly uid: string,
}

/** The result of one sync of a terminating namespace. */
export interface PassResult {
  /** The virtual time. */
  readonly at: string,
  /**
   * How the sync ended: `podsFirst` (Pods must be deleted before other content), `contentRemains`, `contentFails`
   * (deleting some content failed), `discoveryIncomplete` or `finalize`.
   */
  readonly outcome: "podsFirst" | "contentRemains" | "contentFails" | "discoveryIncomplete" | "finalize",
  /** Depending on `outcome`, the number of remaining Pods, of remaining objects, or of resources that failed. */
  readonly count?: number,
  /** The estimated time until the contents are deleted (NS-13). */
  readonly estimateSeconds?: number,
  /** The time of the next sync. */
  readonly next?: string,
}

/** A pod that cannot start. */
export interface PendingPod {
  readonly ref: string,
  /** Why it stays Pending, such as `claim-gone` or `unschedulable`. */
  readonly reason: string,
  /** For `claim-gone` and `claim-terminating`, the PersistentVolumeClaim. */
  readonly blockedBy?: string,
  /** For another reason, a sentence in English that names the object, label or resource that the cluster lacks. */
  readonly message?: string,
}

/** The preconditions of a request. */
export interface Preconditions {
  /** The required UID. */
  readonly uid?: string,
  /** The required resourceVersion. */
  readonly resourceVersion?: string,
}

/** How the input of a report was obtained. */
export interface Provenance {
  /** Present when no version was given and the input indicates one. */
  readonly inferredVersion?: InferredVersion,
  /** Present when a live cluster was read. */
  readonly access?: Access,
  /**
   * Present and true when part of a dump is damaged or truncated, when pages of a list are missing, or when listing a
   * resource was forbidden.
   */
  readonly incomplete?: boolean,
  /** Present and true when the input has manifests in place of a dump, so that their cluster is assumed. */
  readonly assumedCluster?: boolean,
}

/** The `workqueue_*` metrics of one queue. */
export interface QueueMetrics {
  /** The `name` label. */
  readonly name: string,
  /** `workqueue_depth`. */
  readonly depth: number,
  /** The number of items requeued with a delay. */
  readonly delayed: number,
  /** `workqueue_adds_total`. */
  readonly adds: number,
  /** `workqueue_retries_total`. */
  readonly retries: number,
  /** The number of items dequeued by workers. */
  readonly attempts: number,
}

/** One entry in a chain of causes. */
export interface ReasonGiven {
  /** The owner that this entry describes. Absent for the object itself. */
  readonly of?: string,
  /** The rule id, for `kubeloupe explain`. */
  readonly rule: string,
  /** A description of the cause. */
  readonly because: string,
  /** Related objects. */
  readonly refs: ReadonlyArray<string>,
  /** The virtual time. */
  readonly at: string,
}

/** A scenario action that the API server rejected. */
export interface RefusalResult {
  /** The virtual time. */
  readonly at: string,
  /** The API verb. */
  readonly verb: string,
  /** The object. If the request names no object, the resource and the namespace instead. */
  readonly ref: string,
  /** HTTP status code. */
  readonly code: number,
  /** The status reason. Absent if the API server does not serve the request's URL path. */
  readonly reason?: Reason,
  /** The API server's message. */
  readonly message: string,
  /** The rule id. */
  readonly rule: string,
}

/** The number of replicas before and after a manifest is applied. */
export interface ReplicaChange {
  readonly from: number,
  readonly to: number,
}

/** What changed from one revision to the next. */
export interface RevisionComparison {
  /** The older revision. */
  readonly from: TemplateRevision,
  /** The newer revision. */
  readonly to: TemplateRevision,
  /** Empty if the templates are equal. Absent if one of them has invalid or unknown fields. */
  readonly changes?: ReadonlyArray<TemplateChange>,
  /** Whether the newer revision reuses an object that is older than that of the other. */
  readonly rollback?: boolean,
}

/** The revisions of one controller of ReplicaSets or ControllerRevisions. */
export interface RevisionHistory {
  /** The controller, which need not be in the input. */
  readonly ref: string,
  /** Newest first. Empty if the input has only one revision. */
  readonly comparisons: ReadonlyArray<RevisionComparison>,
}

/** What applying a manifest does, compared with the running template. */
export interface RolloutPreview {
  readonly ref: string,
  /**
   * `replaced`, `unchanged`, `deferred` if the workload is paused, has the strategy `OnDelete` or has no replicas,
   * `refused` if the manifest changes the selector, or `unknown` if the answer depends on the stored workload and
   * the input has only its revisions.
   */
  readonly pods: string,
  /** The change of `spec.replicas`, if there is one. */
  readonly replicas?: ReplicaChange,
  /** The earlier revision that has the manifest's template. */
  readonly returnsTo?: TemplateRevision,
  /** With `explain`, the changes from the running template. */
  readonly changes?: ReadonlyArray<TemplateChange>,
}

/** The root cause of one or more findings. */
export interface RootCause {
  /** The kind of cause, such as `finalizer`, `node-down` or `claim-in-use`. */
  readonly id: string,
  /** The outcome for the objects that it affects. */
  readonly outcome: string,
  /** The cause in one sentence. */
  readonly what: string,
  /** What the input shows. */
  readonly evidence: ReadonlyArray<string>,
  /** Indexes into `findings`, those nearest to the cause first. */
  readonly findings: ReadonlyArray<number>,
  /** What to do, in order. Stop after the first step that solves the problem. */
  readonly steps: ReadonlyArray<AdviceStep>,
  /** The id of the built-in lesson that explains the cause, if there is one. */
  readonly lesson: string | null,
}

/** The result of running a scenario. */
export interface ScenarioResult extends UnfinishedWork {
  /** Version of the format. */
  readonly kubeloupe: string,
  /** Minor version whose behaviour was simulated, such as `1.37`. */
  readonly kubernetes: string,
  /** The switches (behaviours that depend on the Kubernetes version) that differ from the simulated version's defaults. */
  readonly switches?: Readonly<Record<string, boolean>>,
  /** The scenario's title. */
  readonly title: string,
  /** Whether the cluster reached a steady state. */
  readonly quiescent: boolean,
  /** The virtual time at the end of the run. */
  readonly time: string,
  /** The number of steps. */
  readonly steps: number,
  /** A hash of the final state. */
  readonly digest: string,
  /** The affected objects. */
  readonly objects: ReadonlyArray<ObjectResult>,
  /** The objects that exist at the end. */
  readonly final: ReadonlyArray<KubernetesObject>,
  /** Every request, in order. */
  readonly calls: ReadonlyArray<CallResult>,
  /** The actions of the scenario that the API server rejected. */
  readonly refused: ReadonlyArray<RefusalResult>,
  /** Events that controllers recorded. */
  readonly events: ReadonlyArray<EventResult>,
  /** Namespaces that were being deleted. */
  readonly namespaces: ReadonlyArray<NamespaceResult>,
  /** The controller metrics at the end. */
  readonly metrics: Metrics,
  /** Changes to nodes, if a node controller runs. */
  readonly nodes: ReadonlyArray<NodeResult>,
  /** Changes to zones, if the node lifecycle controller runs. */
  readonly zones: ReadonlyArray<ZoneResult>,
  /** The results of the checks under `expect`. */
  readonly expectations: ReadonlyArray<ExpectationResult>,
  /** Assumptions and warnings about the input. */
  readonly notes: ReadonlyArray<string>,
  /** The parts of the input that were skipped. */
  readonly leftOut: ReadonlyArray<LeftOut>,
  /** Every step, if a trace was requested. */
  readonly trace?: ReadonlyArray<TraceStep>,
}

/** A changed field of a pod template. */
export interface TemplateChange {
  /** The JSON path. Indexes refer to the newer template, except the index of a removed element. */
  readonly field: string,
  /** The name of the innermost named list element on the path, such as a container or an environment variable. */
  readonly name?: string,
  /** `added`, `removed`, `changed` or `reordered`. */
  readonly change: "added" | "removed" | "changed" | "reordered",
  /** The older value as JSON text. A reordered list of named elements is given by their names. */
  readonly before?: string,
  /** The newer value, in the same format. */
  readonly after?: string,
}

/** The differences between two hashed texts. */
export interface TemplateComparison {
  /** The first of the two objects or Kubernetes versions that are compared. */
  readonly first: string,
  readonly second: string,
  readonly sameHash?: boolean,
  /** Whether the Deployment controller's `EqualIgnoreHash` treats the templates as equal. */
  readonly equalForApi?: boolean,
  readonly differences: ReadonlyArray<TemplateDifference>,
}

/** A field whose hashed text differs. */
export interface TemplateDifference {
  readonly field: string,
  /** The field's path in the Go types. */
  readonly go: string,
  /** The field's part of the first hashed text, if that text has the field. */
  readonly first?: string,
  readonly second?: string,
}

/** The text that is hashed, and each field's part of it. */
export interface TemplateDump {
  readonly kubernetes: string,
  readonly text: string,
  readonly parts: ReadonlyArray<TemplatePart>,
}

/** The hash of a template in one Kubernetes version. */
export interface TemplateHash {
  /** The Kubernetes version, such as `1.37`. */
  readonly kubernetes: string,
  readonly hash: string,
  /** The value of the `pod-template-hash` label. It differs from `hash` only in old versions. */
  readonly label: string,
  /** The name of the ReplicaSet or ControllerRevision that the controller would create. */
  readonly name?: string,
  /** The 32-bit FNV sum, before encoding. */
  readonly sum: number,
  /**
   * Whether the hash is verified. False for a manifest if the defaults that this version's API server applies were
   * not recorded.
   */
  readonly certain: boolean,
  /** Whether the hash depends on the controller manager's time zone. */
  readonly dependsOnZone?: boolean,
  readonly unknownFields?: ReadonlyArray<string>,
  /** The fields that this version drops because their feature gate is off. */
  readonly droppedFields?: ReadonlyArray<string>,
}

/** The hashes of one object's pod template. */
export interface TemplateHashes {
  readonly ref: string,
  /** The file name. */
  readonly source: string,
  /** `manifest`, or `stored` if the API server has already applied its defaults. */
  readonly form: string,
  readonly collisionCount: number | null,
  readonly error?: string,
  readonly hashes: ReadonlyArray<TemplateHash>,
  /** The ReplicaSet in the input that has this Deployment's template. */
  readonly currentReplicaSet?: string,
  /** For a ReplicaSet, the result of reproducing its `pod-template-hash` label. */
  readonly label?: HashLabel,
  /** With `explain`, the text that is hashed. */
  readonly dump?: TemplateDump,
  /** With `explain`, how the hashed text differs between Kubernetes versions. */
  readonly versionsDiffer?: ReadonlyArray<TemplateComparison>,
}

/** The range of the hashed text that one field produces. */
export interface TemplatePart {
  readonly field: string,
  /** The field's path in the Go types. */
  readonly go: string,
  readonly start: number,
  readonly end: number,
  /** The source of the value: `given` (the input), `rewritten` (the input, normalized), `default` or `zero` (unset). */
  readonly origin: string,
}

/** One side of a comparison of revisions. */
export interface TemplateRevision {
  /** `ReplicaSet`, `ControllerRevision`, or the workload's kind for a template that matches no revision. */
  readonly kind: string,
  /** The name of the object. */
  readonly name: string,
  /** The `deployment.kubernetes.io/revision` annotation of a ReplicaSet, or the `revision` of a ControllerRevision. */
  readonly revision?: number,
}

/** One effect of a step in a trace. */
export interface TraceEffect {
  /** The type of effect. */
  readonly type: string,
  /** The rule id, if a rule applies. */
  readonly rule?: string,
  /** The affected object. */
  readonly ref?: string,
  /** The component that caused the effect. */
  readonly by?: Actor,
  /** A description for users. */
  readonly text: string,
}

/** One step of a trace. */
export interface TraceStep {
  /** The step number, from 0. */
  readonly step: number,
  /** The virtual time after the step. */
  readonly at: string,
  /** A description of the action. */
  readonly action: string,
  /** The effects of the action. */
  readonly effects: ReadonlyArray<TraceEffect>,
}

/** A Deployment, StatefulSet or DaemonSet whose rollout has not finished. */
export interface UnfinishedRollout {
  readonly ref: string,
  /** The number of pods that should have the current template. A StatefulSet's counts start at its partition. */
  readonly desired: number,
  /** The number of pods with the current template. */
  readonly updated: number,
  /** The number of pods with an earlier template. */
  readonly old: number,
  /** The number of available pods, of any template. */
  readonly available: number,
  /** Why the controller does not continue, unless it only waits for pods. */
  readonly reason?: string,
  /** For `stale-desired-replicas`, the ReplicaSet with the stale annotation. */
  readonly blockedBy?: string,
}

/** What is unfinished when a run ends, and how owners changed. */
export interface UnfinishedWork {
  /** The workloads whose rollout has not finished, if any. */
  readonly unfinishedRollouts?: ReadonlyArray<UnfinishedRollout>,
  /** The pods that cannot start, if any. */
  readonly pendingPods?: ReadonlyArray<PendingPod>,
  /** The ReplicaSets that have fewer pods than they want, if any. */
  readonly missingPods?: ReadonlyArray<MissingPods>,
  /** What a node failure or a drain did to each workload, with the worst first. */
  readonly workloads?: ReadonlyArray<WorkloadReport>,
  /** What those results assume. */
  readonly workloadNotes?: ReadonlyArray<string>,
  /** The drains, in order. */
  readonly drains?: ReadonlyArray<ForecastDrain>,
  /** The adoptions and the removed owner references, in order. */
  readonly ownerChanges?: ReadonlyArray<OwnerChange>,
}

/** Something that blocks the deletion of an object. */
export interface Waiting {
  /** The blocked object. */
  readonly of: string,
  /** The depth in the tree of blockers, from 0. */
  readonly depth: number,
  /** The type of blocker, such as `finalizer` or `dependent`. */
  readonly blocker: string,
  /** The blocking object. */
  readonly ref?: string,
  /** The blocking finalizer. */
  readonly finalizer?: string,
  /** A description for users. */
  readonly what: string,
  /** Whether this is a root cause. */
  readonly cause: boolean,
  /** The time from the snapshot until the blocker clears, or `null` if it never does. */
  readonly at: string | null,
}

/** What a node failure or a drain did to one workload. */
export interface WorkloadReport {
  readonly ref: string,
  /** `down`, `degraded`, `interrupted`, `stayed-up`, `unready`, `lucky` or `unaffected`. */
  readonly result: string,
  /** The id of the cause, such as `gate-closed`. */
  readonly cause: string,
  /** The number of Pods that work at the end. */
  readonly working: number,
  readonly desired: number,
  /** For how long no Pod worked. */
  readonly downFor: string,
  /** For how long too few Pods worked. */
  readonly degradedFor: string,
  /** The result and the cause in English. */
  readonly message: string,
}

/** The `node_collector_*` metrics of one zone (ME-1 to ME-4). */
export interface ZoneMetricsResult {
  /** The zone: `region::zone`, empty for nodes without labels. */
  readonly zone: string,
  /** The number of nodes that count towards zone health. */
  readonly zone_size: number,
  /** The percentage of healthy nodes. */
  readonly zone_health: number,
  /** The number of unhealthy nodes. */
  readonly unhealthy_nodes_in_zone: number,
  /** The number of nodes tainted through the rate-limited queue. */
  readonly evictions_total: number,
}

/** A change to a zone's state. */
export interface ZoneResult {
  /** The virtual time. */
  readonly at: string,
  /** The zone: `region::zone`, empty for nodes without labels. */
  readonly zone: string,
  /** The new state, or `null` if the controller stopped tracking the zone. */
  readonly state: ZoneState | null,
  /** The new eviction rate, in nodes per second. */
  readonly qps: number,
  /** The number of nodes that are not ready. Absent when the controller starts or stops tracking the zone. */
  readonly notReady?: number,
  /** The number of nodes. Absent when the controller starts or stops tracking the zone. */
  readonly size?: number,
}

/** A controller that can be simulated. */
export type Controller = "*" | "garbagecollector" | "namespace" | "kubelet" | "nodelifecycle" | "tainteviction" | "replicaset" | "deployment" | "statefulset" | "daemonset" | "job" | "replicationcontroller" | "podgc" | "pvc-protection" | "persistentvolume-binder" | "pv-protection" | "ephemeral-volume" | "endpoint" | "endpointslice" | "serviceaccount" | "serviceaccount-token" | "root-ca-cert-publisher" | "crd-registration" | "apiservice-availability" | "attachdetach" | "ttl-after-finished" | "cronjob" | "resourceclaim" | "horizontalpodautoscaling";
