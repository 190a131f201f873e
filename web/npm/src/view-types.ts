// Generated from the Rust types by `cargo xtask bless typescript`. Do not edit.
import type { CallResult, Controller, EventResult, KubernetesObject, OwnerReference } from "./types.js";

/** An action with the id that `Simulation.apply` accepts. */
export type Action = ActionData & { readonly id: string };

/**
 * The action of a step.
 * - `client`: A client sends an API request.
 * - `command`: A user runs `drain`, `stopDrain` or `useMemory`, or a `rollback` that fails.
 * - `sync`: A built-in controller syncs the object, or a drain or a kubelet's eviction manager takes a step.
 * - `deliver`: An informer receives its next watch event.
 * - `drop`: An informer loses its next watch event.
 * - `graph`: The graph builder processes one event.
 * - `discover`: The garbage collector polls discovery, or stops waiting for its monitors to sync (GC-71).
 * - `attempt`: A worker processes the next item until it finishes or is throttled.
 * - `take`: A worker dequeues the next item and pauses before its first API call.
 * - `call`: A worker makes its next API call. If `answer` is set, the call is not sent and fails with that reason.
 * - `advance`: The clock advances to the next timer.
 * - `wake`: A timer-driven actor runs.
 * - `nodes`: A node controller or kubelet runs. If the step processes a single node, Pod or zone, `about` names it.
 * - `fault`: A fault is injected or cleared.
 */
export type ActionData = { readonly type: "client", readonly verb: string, readonly request: string, }
  | { readonly type: "command", readonly command: string, readonly ref: string, }
  | { readonly type: "sync", readonly controller: Actor, readonly ref: string, }
  | { readonly type: "deliver", readonly informer: Informer, }
  | { readonly type: "drop", readonly informer: Informer, }
  | { readonly type: "graph", }
  | { readonly type: "discover", }
  | { readonly type: "attempt", readonly queue: QueueName, readonly worker: number, }
  | { readonly type: "take", readonly queue: QueueName, readonly worker: number, }
  | { readonly type: "call", readonly queue: QueueName, readonly worker: number, readonly answer: Reason | null, }
  | { readonly type: "advance", }
  | { readonly type: "wake", readonly agent: Agent, }
  | { readonly type: "nodes", readonly step: NodeStep, readonly informer: Informer | null, readonly about: string | null, }
  | { readonly type: "fault", readonly fault: Fault, };

/** The component that acted. `finalizer` is a controller that removes a custom finalizer. */
export type Actor = "client" | "finalizer" | "crdcleanup" | "apiserver" | "operators" | "drain" | "node-pressure" | Exclude<Controller, "*">;

/**
 * A timer-driven actor.
 * - `kubelet`: The kubelet removes a Pod whose grace period has ended.
 * - `finalizer`: The controller that handles `finalizer` removes it.
 * - `cleanup`: The API server deletes the custom resources of a CRD.
 * - `schedule`: The scheduler binds a Pod.
 * - `start`: The kubelet starts a Pod.
 * - `recount`: The quota controller counts the usage of a ResourceQuota again.
 */
export type Agent = { readonly type: "kubelet", readonly ref: string, }
  | { readonly type: "finalizer", readonly ref: string, readonly finalizer: string, }
  | { readonly type: "cleanup", readonly ref: string, }
  | { readonly type: "schedule", readonly ref: string, }
  | { readonly type: "start", readonly ref: string, }
  | { readonly type: "recount", readonly ref: string, };

/** The type of a watch event. */
export type Change = "added" | "modified" | "deleted";

/** The reason for the class of an owner reference. `lives` means that the owner exists and is not being deleted. */
export type ClassReason = "cachedAbsent" | "notFound" | "otherUid" | "lives" | "deletingWithoutForeground" | "deletingInForeground";

/** The `status` of a condition. */
export type ConditionStatus = "True" | "False" | "Unknown";

/**
 * A controller's decision about an object.
 * - `keep`: An owner exists, so the object is unchanged.
 * - `stripReferences`: An owner exists, so only the references with these UIDs are removed, dangling ones first.
 * - `delete`: Every owner is absent or waiting for its dependents, so the object is deleted.
 * - `unblock`: `blockOwnerDeletion` is set to false to break a possible ownership cycle.
 * - `removeFinalizer`: No blocking dependents remain, so the finalizer is removed.
 * - `waitForDependents`: Blocking dependents remain.
 * - `noOwners`: The object has no owners and is unchanged.
 * - `orphanDependents`: The owner reference is removed from the object's dependents.
 * - `unmappedKind`: The REST mapper does not know the owner's kind.
 * - `scopeMismatch`: A cluster-scoped object refers to a namespaced owner.
 * - `unreadable`: The object cannot be fetched, because its kind is unknown or its namespace is missing.
 * - `retryWithUidOnly`: After a harmless conflict, the DELETE is retried with only the UID precondition.
 * - `namespace`: The namespace controller finished a sync. `pass` is its result.
 */
export type Decision = { readonly type: "keep", }
  | { readonly type: "stripReferences", readonly uids: ReadonlyArray<string>, }
  | { readonly type: "delete", readonly policy: string, }
  | { readonly type: "unblock", }
  | { readonly type: "removeFinalizer", readonly finalizer: string, }
  | { readonly type: "waitForDependents", readonly blocking: number, }
  | { readonly type: "noOwners", }
  | { readonly type: "orphanDependents", readonly dependents: number, }
  | { readonly type: "unmappedKind", readonly reference: OwnerReference, }
  | { readonly type: "scopeMismatch", readonly reference: OwnerReference, }
  | { readonly type: "unreadable", }
  | { readonly type: "retryWithUidOnly", }
  | { readonly type: "namespace", readonly pass: NamespaceDecision, };

/** An item that was requeued with a delay. */
export interface DelayedItem {
  readonly item: QueueItem,
  /** When the delay ends. */
  readonly due: string,
  /** The number of failed attempts. */
  readonly failures: number,
}

/**
 * The result of the garbage collector's discovery sync (GC-71). `waiting` means that some monitors have not synced,
 * `accepted` that the new set of resources is in use, and `resting` that no sync was due.
 */
export type DiscoveryRound = "nothingFound" | "unchanged" | "monitorsFailed" | "waiting" | "timedOut" | "accepted" | "resting";

/**
 * The source of a timer. `agent` is a timer-driven actor such as a kubelet, `client` is the garbage collector's
 * client-side rate limiter, and `startGate` is the timeout after which its workers start (GC-73).
 */
export type DueReason = "watchEvent" | "collector" | "namespace" | "workloads" | "agent" | "worker" | "startGate" | "discovery" | "client" | "nodes";

/** An effect with a description for users. */
export type Effect = EffectData & { readonly text: string };

/**
 * An effect of a step. `rule` is an id for `kubeloupe explain`, `ref` is `Kind namespace/name`, and `by` is the
 * component that acted.
 * - `written`: The API server stored or removed an object and sent the watch event.
 * - `call`: An API request completed.
 * - `delivered`: An informer received a watch event.
 * - `takenIn`: An informer cached a batch of events before calling its handlers.
 * - `dropped`: A watch event was lost.
 * - `enqueued`: An item was enqueued, with a delay if `due` is set. `why` is the reason.
 * - `due`: An item's delay ended.
 * - `dequeued`: A worker dequeued an item.
 * - `forgotten`: A worker finished an item without requeuing it. `why` is the reason.
 * - `nodeAdded`: The graph builder added a node for an observed object.
 * - `virtualAdded`: The graph builder added a virtual node for an owner that it has not observed.
 * - `nodeObserved`: A virtual node's object was observed. `was` is the previous identity, if it differs.
 * - `nodeReidentified`: A virtual node's identity, `was`, was replaced with the one in another dependent's owner reference (GC-25).
 * - `nodeUpdated`: A graph node's owners or flags changed.
 * - `nodeRemoved`: A node was removed from the graph.
 * - `cacheAdded`: An owner was added to the absent-owner cache.
 * - `cacheHit`: An owner was found in the absent-owner cache, which saved a request.
 * - `cacheEvicted`: The oldest entry was evicted from the absent-owner cache.
 * - `classified`: The garbage collector classified an owner reference. `because` is the reason.
 * - `decided`: A controller decided how to handle an object.
 * - `eventRecorded`: A controller recorded an Event.
 * - `workload`: An effect of a workload controller. `what` holds the details.
 * - `waits`: A worker backs off before retrying a call.
 * - `nodes`: An effect of a node controller or kubelet. `what` holds the details.
 * - `discoveryRound`: The garbage collector polled discovery, or stopped waiting for its monitors.
 * - `mapperReset`: The REST mapper's cache was reset.
 * - `monitorsStarted`: The garbage collector started its initial monitors.
 * - `monitorStarted`: The garbage collector started watching a resource.
 * - `monitorStopped`: The garbage collector stopped watching a resource. The graph keeps the nodes for that resource's objects.
 * - `monitorBroke`: A monitor started failing, or recovered.
 * - `workersStarted`: The garbage collector's workers started after waiting for its monitors.
 * - `throttled`: Client-side rate limiting delayed a request.
 * - `clockMoved`: The clock advanced.
 */
export type EffectData = { readonly type: "written", readonly rule: string, readonly by: Actor, readonly ref: string, readonly change: Change, readonly before: KubernetesObject | null, readonly after: KubernetesObject, }
  | { readonly type: "call", readonly by: Actor, readonly call: CallResult, readonly injected: boolean, }
  | { readonly type: "delivered", readonly informer: Informer, readonly ref: string, readonly change: Change, readonly object: KubernetesObject, }
  | { readonly type: "takenIn", readonly informer: Informer, readonly count: number, }
  | { readonly type: "dropped", readonly informer: Informer, readonly ref: string, readonly object: KubernetesObject, }
  | { readonly type: "enqueued", readonly rule: string, readonly queue: QueueName, readonly item: QueueItem, readonly due: string | null, readonly failures: number | null, readonly why: Why, }
  | { readonly type: "due", readonly queue: QueueName, readonly item: QueueItem, }
  | { readonly type: "dequeued", readonly queue: QueueName, readonly item: QueueItem, }
  | { readonly type: "forgotten", readonly rule: string, readonly queue: QueueName, readonly item: QueueItem, readonly why: Why, }
  | { readonly type: "nodeAdded", readonly rule: string, readonly ref: string, readonly node: ObjectIdentity, }
  | { readonly type: "virtualAdded", readonly rule: string, readonly ref: string, readonly node: ObjectIdentity, readonly dependent: ObjectIdentity, }
  | { readonly type: "nodeObserved", readonly rule: string, readonly ref: string, readonly node: ObjectIdentity, readonly was: ObjectIdentity | null, }
  | { readonly type: "nodeReidentified", readonly rule: string, readonly ref: string, readonly node: ObjectIdentity, readonly was: ObjectIdentity, }
  | { readonly type: "nodeUpdated", readonly rule: string, readonly ref: string, readonly node: ObjectIdentity, readonly added: ReadonlyArray<OwnerReference>, readonly removed: ReadonlyArray<OwnerReference>, readonly beingDeleted: boolean, readonly deletingDependents: boolean, }
  | { readonly type: "nodeRemoved", readonly rule: string, readonly ref: string, readonly node: ObjectIdentity, }
  | { readonly type: "cacheAdded", readonly rule: string, readonly ref: string, readonly owner: ObjectIdentity, }
  | { readonly type: "cacheHit", readonly rule: string, readonly ref: string, readonly owner: ObjectIdentity, }
  | { readonly type: "cacheEvicted", readonly ref: string, readonly owner: ObjectIdentity, }
  | { readonly type: "classified", readonly rule: string, readonly ref: string, readonly item: ObjectIdentity, readonly reference: OwnerReference, readonly class: ReferenceClass, readonly because: ClassReason, }
  | { readonly type: "decided", readonly rule: string, readonly ref: string, readonly item: ObjectIdentity, readonly decision: Decision, }
  | { readonly type: "eventRecorded", readonly ref: string, readonly event: EventResult, }
  | { readonly type: "workload", readonly rule: string, readonly by: Actor, readonly ref: string, readonly what: WorkloadWhat, }
  | { readonly type: "waits", readonly rule: string, readonly by: Actor, readonly delay: string, }
  | { readonly type: "nodes", readonly rule: string, readonly what: NodeEffect, }
  | { readonly type: "discoveryRound", readonly rule: string, readonly round: DiscoveryRound, }
  | { readonly type: "mapperReset", readonly rule: string, }
  | { readonly type: "monitorsStarted", readonly rule: string, readonly count: number, }
  | { readonly type: "monitorStarted", readonly rule: string, readonly kind: string, }
  | { readonly type: "monitorStopped", readonly rule: string, readonly kind: string, }
  | { readonly type: "monitorBroke", readonly kind: string, readonly fails: boolean, }
  | { readonly type: "workersStarted", readonly rule: string, readonly allSynced: boolean, }
  | { readonly type: "throttled", readonly rule: string, readonly by: Actor, readonly delay: string, }
  | { readonly type: "clockMoved", readonly to: string, };

/** The scheduled eviction of a Pod from a tainted node. */
export interface Eviction {
  readonly ref: string,
  readonly at: string,
}

/** The controller's expectations for one ReplicaSet. */
export interface ExpectationsRecord {
  readonly ref: string,
  readonly expected: Expected,
  /** The result that a check would have now (EX-7). */
  readonly verdict: ExpectationsVerdict,
  /** The Pods whose deletion is expected. */
  readonly deletions: ReadonlyArray<string>,
}

/** The result of checking a controller's expectations (EX-7). */
export type ExpectationsVerdict = "nothingExpected" | "fulfilled" | "expired" | "waiting";

/** The creations and deletions that a controller has yet to observe (EX-1). */
export interface Expected {
  /** Pending creations. Negative if more were observed than expected (EX-3). */
  readonly add: number,
  /** Pending deletions. */
  readonly del: number,
  /** When the expectations were last set (EX-2). */
  readonly setAt: string,
}

/**
 * A fault, or the recovery from one.
 * - `restartControllers`: kube-controller-manager restarts and loses its caches, queues and graph.
 * - `sleep`: The clock advances to a time at which no timer fires.
 * - `discovery`: Discovery fails for these group versions. An empty list means all of them, and `null` means recovery.
 * - `monitor`: The garbage collector's list and watch of a resource fail or recover.
 * - `lag`: The workload controllers receive a resource's watch events with the extra delay `by`.
 * - `loseEvents`: The workload controllers lose `count` watch events.
 * - `relist`: The workload controllers' informer relists a resource.
 * - `quota`: Sets or removes a namespace's quota of non-terminal Pods.
 * - `expectations`: Turns the ReplicaSet controller's expectations on (`heeded` is true) or off.
 * - `nodes`: A node fault.
 * - `loseNextAdd`: The workload controllers lose the next add event or, with `loseNextDeletion`, the events of the next deletion.
 */
export type Fault = { readonly type: "restartControllers", }
  | { readonly type: "sleep", readonly until: string, }
  | { readonly type: "discovery", readonly fails: ReadonlyArray<string> | null, }
  | { readonly type: "monitor", readonly kind: string, readonly fails: boolean, }
  | { readonly type: "lag", readonly kind: string, readonly by: string, }
  | { readonly type: "loseEvents", readonly kind: string, readonly count: number, }
  | { readonly type: "relist", readonly kind: string, }
  | { readonly type: "quota", readonly namespace: string, readonly pods: number | null, }
  | { readonly type: "expectations", readonly heeded: boolean, }
  | { readonly type: "nodes", readonly fault: NodeFault, }
  | { readonly type: "loseNextAdd" | "loseNextDeletion", readonly kind: string };

/** The type of an event in the graph builder's queue. */
export type GraphChangeKind = "add" | "update" | "delete" | "virtualDelete";

/** A node of the garbage collector's graph (GC-1). */
export interface GraphNode {
  readonly ref: string,
  /** The id by which queue items refer to this node. */
  readonly node: number,
  readonly identity: ObjectIdentity,
  /** Whether the object is known only from an owner reference. */
  readonly virtual: boolean,
  /** Whether a deletionTimestamp was observed. */
  readonly beingDeleted: boolean,
  /** Whether a deletionTimestamp was observed with the foregroundDeletion finalizer. */
  readonly deletingDependents: boolean,
  /** The last observed owner references. */
  readonly owners: ReadonlyArray<OwnerReference>,
  /** The dependents, in the order in which they were added. */
  readonly dependents: ReadonlyArray<string>,
}

/** Identifies an informer. `kind` is a resource, such as `deployments.apps`. */
export interface Informer {
  readonly watcher: Watcher,
  readonly kind: string,
}

/** An informer's cache and undelivered events. */
export interface InformerState {
  readonly watcher: Watcher,
  /** The resource, such as `deployments.apps`. */
  readonly kind: string,
  /** The number of cached objects. */
  readonly stored: number,
  /** The last observed resourceVersion. */
  readonly lastVersion: string,
  /** Whether the initial list has completed. */
  readonly synced: boolean,
  /** Whether its list and watch requests fail. */
  readonly broken: boolean,
  /** Whether event delivery is paused. */
  readonly held: boolean,
  /** The delay in addition to the watch latency. */
  readonly lag: string,
  /** The number of upcoming events that will be lost. */
  readonly loses: number,
  /** The undelivered events, in order. */
  readonly pending: ReadonlyArray<PendingEvent>,
}

/** The state of a kubelet. */
export interface Kubelet {
  /** Whether the node is down. If so, it sends no heartbeats and stops no Pods. */
  readonly down: boolean,
  /** Whether it renews its Lease. */
  readonly renews: boolean,
  /** Whether it updates the Node's status. */
  readonly posts: boolean,
  /** The Ready status that it reports. */
  readonly ready: ConditionStatus,
  /** How far its clock is behind. */
  readonly behind: string,
  /** The time of its next heartbeat. */
  readonly next: string,
}

/**
 * The result of one sync of a terminating namespace (NS-11, NS-12).
 * - `podsFirst`: Pods remain, so other resources are not deleted yet.
 * - `contentRemains`: Objects remain and are expected to be deleted.
 * - `contentFails`: Objects could not be deleted, or remain unexpectedly.
 * - `discoveryIncomplete`: Discovery is incomplete, so objects may remain.
 * - `finalize`: The namespace is empty, so its `kubernetes` finalizer is removed.
 */
export type NamespaceDecision = { readonly type: "podsFirst", readonly pods: number, }
  | { readonly type: "contentRemains", readonly objects: number, readonly estimateSeconds: number, }
  | { readonly type: "contentFails", readonly resources: number, }
  | { readonly type: "discoveryIncomplete", }
  | { readonly type: "finalize", };

/** The next timer to fire. `why` is its source. */
export interface NextDue {
  readonly at: string,
  readonly why: DueReason,
}

/**
 * An effect of a node controller or kubelet.
 * - `passed`: A health check of all nodes finished (NL-4).
 * - `silent`: A node sent no heartbeat within the grace period (NL-12).
 * - `skipped`: The health check skipped a node (NL-7).
 * - `leaseRecorded`: The Lease cache is stale, so health checks pause until it catches up to resourceVersion `version` (CB-6).
 * - `queued`: A node was added to its zone's taint queue (NT-7).
 * - `unqueued`: A node left the queue without being tainted (NT-9).
 * - `token`: A queued node used a token of the rate limiter (RQ-4).
 * - `zoneAdded`: The controller started tracking a zone, with an empty queue and a full token bucket (ZN-11).
 * - `zoneForgotten`: The health check counted no nodes in a zone, so the zone's state was dropped (ZN-6).
 * - `zoneChanged`: A zone's state changed (ZN-6). `swapped` is true if its rate limiter was replaced (RQ-6).
 * - `masterDisruptionEntered`: No zone has a ready node, so evictions stop and NoExecute taints are removed (ZN-8).
 * - `masterDisruptionLeft`: A zone has a ready node again (ZN-9).
 * - `readyWritten`: The controller changed a node's Ready condition (NL-14).
 * - `evictionSet`: A Pod's eviction was scheduled (TE-4).
 * - `evictionCancelled`: A Pod's eviction was cancelled (TE-8).
 * - `heartbeats`: Kubelets sent a batch of heartbeats (KL-1, KL-3).
 * - `kubeletSilent`: A Pod's grace period ended, but its kubelet is unreachable.
 * - `wouldCrash`: The real controller would crash here (ZN-17).
 */
export type NodeEffect = { readonly type: "passed", readonly nodes: number, readonly skipped: number, }
  | { readonly type: "silent", readonly node: string, readonly since: string, readonly grace: string, }
  | { readonly type: "skipped", readonly node: string, readonly why: SkipReason, }
  | { readonly type: "leaseRecorded", readonly node: string, readonly version: string, }
  | { readonly type: "queued", readonly node: string, readonly zone: string, }
  | { readonly type: "unqueued", readonly node: string, readonly zone: string, }
  | { readonly type: "token", readonly node: string, readonly zone: string, readonly tainted: boolean, }
  | { readonly type: "zoneAdded", readonly zone: string, readonly qps: number, }
  | { readonly type: "zoneForgotten", readonly zone: string, }
  | { readonly type: "zoneChanged", readonly zone: string, readonly from: ZoneState, readonly to: ZoneState, readonly size: number, readonly notReady: number, readonly qps: number, readonly swapped: boolean, }
  | { readonly type: "masterDisruptionEntered", }
  | { readonly type: "masterDisruptionLeft", }
  | { readonly type: "readyWritten", readonly node: string, readonly from: ConditionStatus | null, }
  | { readonly type: "evictionSet", readonly ref: string, readonly at: string, }
  | { readonly type: "evictionCancelled", readonly ref: string, }
  | { readonly type: "heartbeats", readonly leases: number, readonly statuses: number, }
  | { readonly type: "kubeletSilent", readonly node: string, readonly ref: string, }
  | { readonly type: "wouldCrash", readonly node: string, };

/**
 * A node fault, or the recovery from one.
 * - `node`: A node goes down or recovers.
 * - `zone`: All nodes in a zone go down or recover.
 * - `lease`: A kubelet stops or resumes renewing its Lease.
 * - `status`: A kubelet stops or resumes updating the Node's status.
 * - `clock`: A node's clock falls behind.
 * - `ready`: A kubelet reports a different Ready status.
 * - `cache`: One of the node lifecycle controller's caches stalls or resumes.
 * - `refuse`: The node lifecycle controller's next API calls fail.
 */
export type NodeFault = { readonly type: "node", readonly node: string, readonly down: boolean, }
  | { readonly type: "zone", readonly zone: string, readonly down: boolean, }
  | { readonly type: "lease", readonly node: string, readonly stops: boolean, }
  | { readonly type: "status", readonly node: string, readonly stops: boolean, }
  | { readonly type: "clock", readonly node: string, readonly behind: string, }
  | { readonly type: "ready", readonly node: string, readonly ready: ConditionStatus, }
  | { readonly type: "cache", readonly kind: string, readonly stalls: boolean, }
  | { readonly type: "refuse", readonly calls: RefusedCalls, };

/** The node lifecycle controller's record of a node's heartbeats (ST-1). */
export interface NodeHealth {
  /** When the last heartbeat was observed, by the controller's clock. */
  readonly probe: string,
  /** The last observed Ready status. */
  readonly ready: ConditionStatus | null,
}

/**
 * A step of the node controllers or kubelets. `pass` checks the health of all nodes. `beat` and the values after it
 * each process a single item: `beat` sends one kubelet's heartbeat, `takeUp` starts one node's health check, and
 * `evaluateBriefly` evaluates a node with one attempt fewer to update its status (ND-5).
 */
export type NodeStep = "deliver" | "heartbeats" | "nodeWork" | "podWork" | "evictionWork" | "evictionTimers" | "taintTick" | "pass" | "beat" | "node" | "pod" | "evictionNode" | "evictionPod" | "deletion" | "timer" | "zone" | "beginPass" | "takeUp" | "evaluate" | "evaluateBriefly" | "endPass";

/** A Node with the state of its kubelet and its health record. */
export interface NodeView {
  readonly node: string,
  /** The Ready condition in the API server. */
  readonly ready: ConditionStatus | null,
  readonly taints: ReadonlyArray<Taint>,
  /** `null` unless kubelets are simulated. */
  readonly kubelet: Kubelet | null,
  /** `null` unless the node lifecycle controller has a record of the node. */
  readonly health: NodeHealth | null,
}

/** The fields by which the garbage collector identifies an object (GC-1). */
export interface ObjectIdentity {
  readonly apiVersion: string,
  readonly kind: string,
  /** Empty if cluster-scoped. A virtual node has its dependent's namespace, which may be wrong. */
  readonly namespace: string,
  readonly name: string,
  readonly uid: string,
}

/** An undelivered watch event. */
export interface PendingEvent {
  /** The delivery time. */
  readonly due: string,
  readonly change: Change,
  readonly ref: string,
  readonly resourceVersion: string,
}

/** A work queue. */
export interface Queue {
  readonly queue: QueueName,
  /** The items that are ready for a worker, in order. */
  readonly waiting: ReadonlyArray<QueueItem>,
  /** The items that workers are processing. */
  readonly processing: ReadonlyArray<QueueItem>,
  readonly delayed: ReadonlyArray<DelayedItem>,
}

/**
 * An item in a work queue.
 * - `node`: A node of the garbage collector's graph.
 * - `graphChange`: An event for the graph builder.
 * - `namespace`: A namespace.
 * - `key`: A workload.
 */
export type QueueItem = { readonly type: "node", readonly ref: string, readonly node: number, readonly identity: ObjectIdentity, }
  | { readonly type: "graphChange", readonly ref: string, readonly change: GraphChangeKind, readonly identity: ObjectIdentity, }
  | { readonly type: "namespace", readonly ref: string, readonly namespace: string, }
  | { readonly type: "key", readonly ref: string, readonly key: string, };

/** The name of a work queue. */
export type QueueName = "graphChanges" | "attemptToDelete" | "attemptToOrphan" | "namespace" | "replicaset" | "deployment" | "statefulset" | "daemonset";

/** The `reason` of an API error. */
export type Reason = "NotFound" | "AlreadyExists" | "Conflict" | "Invalid" | "Forbidden" | "BadRequest" | "UnsupportedMediaType" | "MethodNotAllowed" | "TooManyRequests" | "InternalError" | "Timeout";

/** Whether the owner in a reference exists, is absent, or is waiting for its dependents to be deleted (GC-40). */
export type ReferenceClass = "solid" | "dangling" | "waiting";

/** The API calls that a fault makes fail. */
export interface RefusedCalls {
  readonly verb: RefusedVerb,
  readonly kind: string,
  /** The object's name. Empty matches any object. */
  readonly name: string,
  /** The number of calls that fail. */
  readonly times: number,
  readonly reason: Reason,
}

/** An API verb that a fault can make fail. */
export type RefusedVerb = "get" | "patch" | "update" | "delete";

/**
 * Why an action is not possible in the current state. `agentIdle` means that a timer-driven actor such as a kubelet
 * has no work, and `nodesIdle` that the node controllers have none.
 */
export type Rejection = "nothingToDeliver" | "noGraphChange" | "queueEmpty" | "noSuchWorker" | "workerBusy" | "noCall" | "nothingDue" | "agentIdle" | "nodesIdle" | "noBodyReader" | "timePassed";

/**
 * Why a health check skipped a node (NL-7). `stale` means that the Lease cache is stale, and `lookup` that the
 * Lease could not be read from the API server.
 */
export type SkipReason = "stale" | "lookup" | "retriesExhausted" | "other";

/** One step of a simulation. */
export interface Step {
  /** The step number, from 0. */
  readonly step: number,
  /** The virtual time after the step. */
  readonly at: string,
  readonly action: Action,
  readonly effects: ReadonlyArray<Effect>,
}

/** A taint. Its effect is `NoSchedule`, `NoExecute` or `PreferNoSchedule`. */
export interface Taint {
  readonly key: string,
  readonly value: string,
  readonly effect: string,
}

/** The controller that owns an informer. */
export type Watcher = "garbagecollector" | "namespace" | "workloads" | "nodelifecycle" | "tainteviction";

/**
 * The reason why an item was added to a queue or dropped from it. `badCoordinates` means that an owner reference
 * does not match the object with its UID. `ownerWaits` and `startsWaiting` mean that the item's owner, or the item
 * itself, is waiting for its dependents to be deleted. `remaining` means that a namespace still has content or
 * finalizers, and `availability` that a Pod becomes available when the item's delay ends.
 */
export type Why = "virtualOwner" | "badCoordinates" | "ownerRemoved" | "ownerWaits" | "startsWaiting" | "startsOrphaning" | "unblocked" | "dependentRemoved" | "reidentified" | "stillVirtual" | "failed" | "unmappedKind" | "done" | "staleVirtual" | "alreadyDeleting" | "gone" | "scopeMismatch" | "remaining" | "namespaceDeleting" | "observed" | "availability" | "progressDeadline";

/**
 * An effect of a workload controller. `left` holds the expectations that remain afterwards.
 * - `gate`: Expectations were checked at the start of a sync (EX-7).
 * - `pods`: Pods were counted (RS-14).
 * - `expectsCreations`: The expected creations were set.
 * - `expectsDeletions`: The expected deletions were set.
 * - `creationObserved`: A creation was observed.
 * - `deletionObserved`: A deletion was observed. `tracked` is true if it was expected.
 * - `expectationsDeleted`: A deleted workload's expectations were removed.
 * - `batch`: A slow-start batch of creations began. Batches are numbered from 1 (RS-18).
 * - `skipped`: Skipped or failed creations are no longer expected (RS-15).
 * - `deletionFailed`: A failed deletion is no longer expected (RS-17).
 * - `named`: The name of a new ReplicaSet was computed (HS-7, HS-8).
 * - `collided`: Another ReplicaSet already has the name (HS-9).
 * - `revisionChosen`: The ControllerRevision for new Pods was found or created (HS-14, HS-24).
 * - `event`: An Event was recorded.
 * - `reported`: An error was logged, and the sync continued.
 * - `failed`: The sync failed.
 */
export type WorkloadWhat = { readonly type: "gate", readonly verdict: ExpectationsVerdict, readonly expected: Expected | null, }
  | { readonly type: "pods", readonly active: number, readonly desired: number, readonly terminating: number, }
  | { readonly type: "expectsCreations", readonly count: number, }
  | { readonly type: "expectsDeletions", readonly pods: ReadonlyArray<string>, }
  | { readonly type: "creationObserved", readonly left: Expected | null, }
  | { readonly type: "deletionObserved", readonly pod: string, readonly tracked: boolean, readonly left: Expected | null, }
  | { readonly type: "expectationsDeleted", }
  | { readonly type: "batch", readonly number: number, readonly size: number, }
  | { readonly type: "skipped", readonly number: number, readonly left: Expected | null, }
  | { readonly type: "deletionFailed", readonly pod: string, readonly left: Expected | null, }
  | { readonly type: "named", readonly name: string, readonly collisionCount: number | null, }
  | { readonly type: "collided", readonly name: string, readonly collisionCount: number, }
  | { readonly type: "revisionChosen", readonly name: string, readonly number: number, }
  | { readonly type: "event", readonly event: EventResult, }
  | { readonly type: "reported", readonly error: string, }
  | { readonly type: "failed", readonly error: string, };

/** The token bucket that limits a zone's eviction rate (RQ-5). */
export interface ZoneLimiter {
  /** Tokens per second, as returned by `QPS()`. */
  readonly qps: number,
  /** The fill level from 0 to 1, or `null` if there is no bucket. */
  readonly level: number | null,
  /** The time until the next token, or `null` if there will be none. */
  readonly nextToken: string | null,
}

/** The metrics of a zone (ME-1 to ME-4). */
export interface ZoneMetrics {
  /** The number of nodes that count towards zone health. */
  readonly size: number,
  /** The number of counted nodes that are not ready. */
  readonly unhealthy: number,
  /** The percentage of healthy nodes. */
  readonly health: number,
  /** The number of nodes tainted through the queue. */
  readonly evictions: number,
}

/** A node in a zone's taint queue (RQ-1). */
export interface ZoneQueueEntry {
  readonly node: string,
  readonly addedAt: string,
  /** The earliest time at which the node is processed. */
  readonly processAt: string,
}

/** The health of a zone (ZN-3). It can be an empty string if the controller counted no node in the zone (ZN-12). */
export type ZoneState = "Initial" | "Normal" | "PartialDisruption" | "FullDisruption" | "";

/** The node lifecycle controller's state for one zone. */
export interface ZoneView {
  /** `region::zone`. Empty for nodes without topology labels. */
  readonly zone: string,
  /** The last computed state, or `null` if the zone is not tracked. */
  readonly state: ZoneState | null,
  readonly limiter: ZoneLimiter | null,
  /** The nodes that are waiting to be tainted, in order. */
  readonly queue: ReadonlyArray<ZoneQueueEntry>,
  readonly metrics: ZoneMetrics,
}
