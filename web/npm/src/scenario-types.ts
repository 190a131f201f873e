// The format of scenario files. test/scenario-types.test.mjs compares these fields with those that the reader accepts.
import type { Fate } from "./object-types.js";
import type { Controller } from "./report-types.js";
import type { Reason, RefusedVerb } from "./view-types.js";

/** An API request or a fault. Set exactly one field. */
export type Request = Omit<TimedRequest, "at">;

/** `T`, in which the fields `K` are optional. */
export type WithOptional<T, K extends keyof T> = Omit<T, K> & { readonly [Field in K]?: T[Field] | undefined };

/** A `Request` as the API accepts it. A scale or a rollback can omit its namespace. */
export interface RequestInput extends Omit<Request, "scale" | "rollback"> {
  readonly scale?: WithOptional<ScaleRequest, "namespace"> | undefined;
  readonly rollback?: WithOptional<RollbackRequest, "namespace"> | undefined;
}

/** A `Scenario` as the API accepts it. Its actions can omit what `RequestInput` can. */
export interface ScenarioObject extends Omit<Scenario, "actions"> {
  readonly actions?: readonly (RequestInput & Pick<TimedRequest, "at">)[] | undefined;
}

/** A scenario file: the initial objects, timed actions and expected results. */
export interface Scenario {
  /** The version of the format. A `v1` scenario is converted when it is read. */
  readonly kubeloupe?: "v1" | "v2" | undefined;
  readonly title?: string | undefined;
  readonly kubernetes?: string | undefined;
  readonly switches?: Readonly<Record<string, boolean>> | undefined;
  readonly featureGates?: Readonly<Record<string, boolean>> | undefined;
  readonly seed?: number | undefined;
  readonly schedule?: "fair" | "random" | undefined;
  readonly controllers?: readonly Controller[] | undefined;
  /** Whether the objects are a dump of a running cluster. */
  readonly snapshot?: boolean | undefined;
  /** Whether the objects are applied to an empty cluster, which is the default, or are exactly what the cluster has. */
  readonly start?: "applied" | "listed" | undefined;
  readonly settle?: boolean | undefined;
  readonly generatedNames?: Readonly<Record<string, string>> | undefined;
  readonly flags?: Readonly<Record<string, string | number | boolean>> | undefined;
  readonly latency?: Latency | undefined;
  readonly finalizers?: Readonly<Record<string, FinalizerController>> | undefined;
  readonly kinds?: readonly StatedKind[] | undefined;
  readonly unsyncedMonitors?: readonly StatedMonitor[] | undefined;
  readonly garbageCollector?: CollectorSettings | undefined;
  readonly objects?: readonly object[] | undefined;
  readonly files?: readonly string[] | undefined;
  /** Supplies what the objects refer to and lack, such as Secrets, storage classes and Nodes that fit. */
  readonly assume?: boolean | undefined;
  /** What was skipped and assumed when manifests were opened. kubeloupe writes it. */
  readonly imported?: readonly object[] | undefined;
  readonly actions?: readonly TimedRequest[] | undefined;
  readonly until?: string | undefined;
  readonly generate?: Topology | undefined;
  /** The Nodes of an applied cluster: a number of zones, or the size of each zone by its name. */
  readonly zones?: number | Readonly<Record<string, number | ZoneSize>> | undefined;
  readonly nodes?: NodeSettings | undefined;
  readonly stepByRequest?: boolean | undefined;
  readonly maxSteps?: number | undefined;
  readonly expect?: Expect | undefined;
  /** One object on each line, indented below its owner. */
  readonly tree?: string | undefined;
  /** A figure's commands and captions. */
  readonly steps?: readonly object[] | undefined;
  /** Captions, predictions and a challenge, as `kubeloupe/lesson.schema.json` defines them. */
  readonly lesson?: object | undefined;
  /** A reconciler to break and fix, as `kubeloupe/puzzle.schema.json` defines it. */
  readonly puzzle?: object | undefined;
}

/** Settings of the garbage collector that kube-controller-manager has no flags for. */
export interface CollectorSettings {
  readonly ignoredResources?: readonly StatedMonitor[] | undefined;
  readonly absentOwnerCacheSize?: number | undefined;
}

/** Generates zones of identical nodes with Pods. */
export interface Topology {
  readonly zones?: number | undefined;
  readonly nodesPerZone?: number | undefined;
  readonly podsPerNode?: number | undefined;
  readonly tolerationSeconds?: number | undefined;
  readonly replicaSets?: boolean | undefined;
}

/** The kubelets' heartbeat intervals, and whether the nodes come from a running cluster. */
export interface NodeSettings {
  readonly leaseRenewInterval?: string | undefined;
  readonly statusReportInterval?: string | undefined;
  readonly fromDump?: boolean | undefined;
  /** Whether one node is tainted during the monitor pass that stops a zone's evictions. The default is `true`. */
  readonly taintDuringPass?: boolean | undefined;
  /** Whether a provisioned ReadWriteOnce volume belongs to the zone of its first Pod. */
  readonly zonalVolumes?: boolean | undefined;
}

/** The number of nodes in a zone, and what each can allocate. */
export interface ZoneSize {
  readonly nodes?: number | undefined;
  readonly cpu?: number | string | undefined;
  readonly memory?: number | string | undefined;
}

/** Latencies, as durations such as `20ms`. */
export interface Latency {
  readonly watch?: string | undefined;
  readonly api?: string | undefined;
  readonly podStart?: string | undefined;
}

/** A simulated controller that removes a custom finalizer after a delay. */
export interface FinalizerController {
  readonly after?: string | undefined;
}

/** The discovery information for a kind. */
export interface StatedKind {
  readonly apiVersion: string;
  readonly kind: string;
  readonly resource?: string | undefined;
  readonly namespaced?: boolean | undefined;
  readonly served?: boolean | undefined;
}

/** A kind that the garbage collector watches. */
export interface StatedMonitor {
  readonly apiVersion?: string | undefined;
  readonly kind: string;
}

/** The results to check at the end of the run. */
export interface Expect {
  readonly objects?: readonly ExpectedObject[] | undefined;
}

/** The expected outcome for one object. */
export interface ExpectedObject {
  readonly ref: string;
  readonly fate?: Fate | undefined;
  readonly at?: string | undefined;
  readonly waitsFor?: string | readonly string[] | undefined;
}

/** An action of a scenario. Set exactly one field besides `at` and `afterSteps`. */
export interface TimedRequest {
  readonly at?: string | undefined;
  /** How many of the controllers' steps at that time run first. */
  readonly afterSteps?: number | "all" | undefined;
  readonly create?: object | undefined;
  readonly update?: object | undefined;
  readonly delete?: DeleteRequest | undefined;
  readonly patch?: PatchRequest | undefined;
  readonly scale?: ScaleRequest | undefined;
  readonly rollback?: RollbackRequest | undefined;
  readonly finalize?: { readonly name: string; readonly finalizers?: readonly string[] | undefined } | undefined;
  readonly cordon?: { readonly node: string } | undefined;
  readonly uncordon?: { readonly node: string } | undefined;
  readonly drain?: DrainRequest | undefined;
  readonly stopDrain?: { readonly node: string } | undefined;
  /** Sets the memory that a Pod uses, such as `512Mi`. */
  readonly useMemory?:
    | { readonly namespace: string; readonly pod: string; readonly quantity: string | number }
    | undefined;
  readonly fault?: FaultRequest | undefined;
}

/** Runs `kubectl drain`. The fields are its flags. */
export interface DrainRequest {
  readonly node: string;
  readonly ignoreDaemonSets?: boolean | undefined;
  readonly deleteEmptyDirData?: boolean | undefined;
  readonly force?: boolean | undefined;
  readonly disableEviction?: boolean | undefined;
  readonly gracePeriodSeconds?: number | undefined;
  readonly timeout?: string | undefined;
  readonly podSelector?: string | undefined;
  /** Starts only when the previous drain has ended. */
  readonly afterPrevious?: boolean | undefined;
}

/** Sets the replicas of a workload. */
export interface ScaleRequest {
  readonly apiVersion?: string | undefined;
  readonly kind: "ReplicaSet" | "Deployment" | "StatefulSet";
  readonly namespace: string;
  readonly name: string;
  readonly replicas: number;
}

/** Gives a Deployment the template of an earlier revision. */
export interface RollbackRequest {
  readonly apiVersion?: string | undefined;
  readonly kind: "Deployment";
  readonly namespace: string;
  readonly name: string;
  /** The default, 0, selects the previous revision. */
  readonly toRevision?: number | undefined;
}

/** A DELETE request. */
export interface DeleteRequest {
  readonly apiVersion?: string | undefined;
  readonly kind: string;
  readonly namespace?: string | undefined;
  readonly name: string;
  readonly propagationPolicy?: "Background" | "Foreground" | "Orphan" | undefined;
  readonly gracePeriodSeconds?: number | undefined;
  readonly orphanDependents?: boolean | undefined;
  readonly preconditions?: DeletePreconditions | undefined;
  readonly dryRun?: readonly string[] | undefined;
  readonly malformedOptions?: boolean | undefined;
}

/** The preconditions of a DELETE request. */
export interface DeletePreconditions {
  readonly uid?: string | undefined;
  readonly resourceVersion?: string | undefined;
}

/** A PATCH request. A merge patch replaces whole lists. */
export interface PatchRequest {
  readonly apiVersion?: string | undefined;
  readonly kind: string;
  readonly namespace?: string | undefined;
  readonly name: string;
  readonly type?: "merge" | "strategic" | "json" | undefined;
  readonly subresource?: "status" | undefined;
  /** The patch, which is a list of operations for `json`. The fields below are shorthands for its top-level keys. */
  readonly body?: object | undefined;
  readonly metadata?: object | undefined;
  readonly spec?: object | undefined;
  readonly status?: object | undefined;
  readonly data?: object | undefined;
  readonly stringData?: object | undefined;
}

/** The nodes of a zone, which is written as its name or as `region:name`. */
export interface ZoneSelection {
  readonly zone: string;
  /** Selects only this many nodes, in the order of their names. */
  readonly count?: number | undefined;
}

/** One node, or the nodes of a zone. */
export type NodeSelection = { readonly node: string } | ZoneSelection;

/** A fault to inject or clear. Set exactly one field. */
export interface FaultRequest {
  readonly zoneOutage?: ZoneSelection | undefined;
  readonly zoneRecovers?: ZoneSelection | undefined;
  readonly nodeOutage?:
    | NodeSelection
    | { readonly node: string; readonly cause?: "network" | "power" | undefined }
    | undefined;
  readonly nodeRecovers?: NodeSelection | undefined;
  readonly leaseStops?: NodeSelection | undefined;
  readonly leaseResumes?: NodeSelection | undefined;
  readonly statusStops?: NodeSelection | undefined;
  readonly statusResumes?: NodeSelection | undefined;
  readonly clockBack?: (NodeSelection & { readonly by: string }) | undefined;
  readonly kubeletReports?: (NodeSelection & { readonly ready: "True" | "False" }) | undefined;
  readonly cacheStalls?: { readonly kind: "Node" | "Lease" | "Pod" } | undefined;
  readonly cacheResumes?: { readonly kind: "Node" | "Lease" | "Pod" } | undefined;
  readonly apiErrors?:
    | {
        readonly verb: RefusedVerb;
        readonly kind: "Node" | "Lease" | "Pod";
        readonly name?: string | undefined;
        readonly times?: number | undefined;
        readonly reason?: Reason | undefined;
      }
    | undefined;
  readonly restartControllers?: Readonly<Record<string, never>> | undefined;
  readonly discoveryFails?: { readonly groupVersions: readonly string[] } | undefined;
  readonly discoveryRecovers?: Readonly<Record<string, never>> | undefined;
  readonly monitorFails?: StatedMonitor | undefined;
  readonly monitorRecovers?: StatedMonitor | undefined;
  readonly lagEvents?: { readonly kind: string; readonly by?: string | undefined } | undefined;
  readonly loseEvents?: { readonly kind: string; readonly count?: number | undefined } | undefined;
  readonly loseNextAdd?: { readonly kind: string } | undefined;
  readonly loseNextDeletion?: { readonly kind: string } | undefined;
  readonly relist?: { readonly kind: string } | undefined;
  readonly quota?: { readonly namespace: string; readonly pods?: number | null | undefined } | undefined;
  readonly ignoreExpectations?: Readonly<Record<string, never>> | undefined;
  readonly heedExpectations?: Readonly<Record<string, never>> | undefined;
}
