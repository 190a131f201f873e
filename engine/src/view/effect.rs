//! Views of effects and of the decisions in them.

use super::{
    Actor, CallResult, Change, ClassReason, Context, DiscoveryRound, EventResult, Informer, KubernetesObject,
    NodeEffect, ObjectIdentity, OwnerReference, QueueItem, QueueName, ReferenceClass, ToView, Why,
    WorkloadWhat,
};
use kubeloupe_core::sim;
use kubeloupe_formats::text::internal::{sentence, workload_key};
use kubeloupe_formats::wire;

derive_view! {
    /// An effect with a description for users.
    #[cfg_attr(test, ts(type = "EffectData & { text: string }"))]
    pub struct Effect { #[serde(flatten)] pub data: EffectData, pub text: String }
}

impl ToView<Effect> for sim::Effect {
    fn to_view(&self, cx: &Context<'_>) -> Effect {
        Effect {
            data: self.to_view(cx),
            text: sentence(self, &cx.cluster.names, &cx.cluster.kinds, cx.lang),
        }
    }
}

enum_view! {
    /// An effect of a step. `rule` is an id for `kubeloupe explain`, `ref` is `Kind namespace/name`, and `by` is the
    /// component that acted.
    EffectData(sim::Effect, cx) {
        /// The API server stored or removed an object and sent the watch event.
        Written { change, before, after, by, rule } => "written" {
            rule: String, by: Actor, r#ref: String = after.key(), change: Change,
            before: Option<KubernetesObject> = before.as_deref(), after: KubernetesObject,
        }
        /// An API request completed.
        Call(call) => "call" { by: Actor = call.by, call: CallResult, injected: bool = call.injected }
        /// An informer received a watch event.
        Delivered { informer, change, object } => "delivered" {
            informer: Informer, r#ref: String = object.key(), change: Change, object: KubernetesObject,
        }
        /// An informer cached a batch of events before calling its handlers.
        TakenIn { informer, count } => "takenIn" { informer: Informer, count: u32 }
        /// A watch event was lost.
        Dropped { informer, object } => "dropped" {
            informer: Informer, r#ref: String = object.key(), object: KubernetesObject,
        }
        /// An item was enqueued, with a delay if `due` is set. `why` is the reason.
        Enqueued { queue, item, due, failures, why, rule } => "enqueued" {
            rule: String, queue: QueueName, item: QueueItem, due: Option<String>, failures: Option<u32>, why: Why,
        }
        /// An item's delay ended.
        Due { queue, item } => "due" { queue: QueueName, item: QueueItem }
        /// A worker dequeued an item.
        Dequeued { queue, item } => "dequeued" { queue: QueueName, item: QueueItem }
        /// A worker finished an item without requeuing it. `why` is the reason.
        Forgotten { queue, item, why, rule } => "forgotten" { rule: String, queue: QueueName, item: QueueItem, why: Why }
        /// The graph builder added a node for an observed object.
        NodeAdded { node, rule } => "nodeAdded" { rule: String, r#ref: String = node, node: ObjectIdentity }
        /// The graph builder added a virtual node for an owner that it has not observed.
        VirtualAdded { node, dependent, rule } => "virtualAdded" {
            rule: String, r#ref: String = node, node: ObjectIdentity, dependent: ObjectIdentity,
        }
        /// A virtual node's object was observed. `was` is the previous identity, if it differs.
        NodeObserved { node, was, rule } => "nodeObserved" {
            rule: String, r#ref: String = node, node: ObjectIdentity, was: Option<ObjectIdentity>,
        }
        /// A virtual node's identity, `was`, was replaced with the one in another dependent's owner reference (GC-25).
        NodeReidentified { node, was, rule } => "nodeReidentified" {
            rule: String, r#ref: String = node, node: ObjectIdentity, was: ObjectIdentity,
        }
        /// A graph node's owners or flags changed.
        NodeUpdated { node, added, removed, being_deleted, deleting_dependents, rule } => "nodeUpdated" {
            rule: String, r#ref: String = node, node: ObjectIdentity, added: Vec<OwnerReference>,
            removed: Vec<OwnerReference>, being_deleted: bool, deleting_dependents: bool,
        }
        /// A node was removed from the graph.
        NodeRemoved { node, rule } => "nodeRemoved" { rule: String, r#ref: String = node, node: ObjectIdentity }
        /// An owner was added to the absent-owner cache.
        CacheAdded { owner, rule } => "cacheAdded" { rule: String, r#ref: String = owner, owner: ObjectIdentity }
        /// An owner was found in the absent-owner cache, which saved a request.
        CacheHit { owner, rule } => "cacheHit" { rule: String, r#ref: String = owner, owner: ObjectIdentity }
        /// The oldest entry was evicted from the absent-owner cache.
        CacheEvicted { owner } => "cacheEvicted" { r#ref: String = owner, owner: ObjectIdentity }
        /// The garbage collector classified an owner reference. `because` is the reason.
        Classified { item, reference, class, because, rule } => "classified" {
            rule: String, r#ref: String = item, item: ObjectIdentity, reference: OwnerReference,
            class: ReferenceClass, because: ClassReason,
        }
        /// A controller decided how to handle an object.
        Decided { item, decision, rule } => "decided" {
            rule: String, r#ref: String = item, item: ObjectIdentity, decision: Decision,
        }
        /// A controller recorded an Event.
        EventRecorded(event) => "eventRecorded" { r#ref: String = event.regarding, event: EventResult }
        /// An effect of a workload controller. `what` holds the details.
        Workload(what) => "workload" {
            rule: String = what.rule, by: Actor = what.by,
            r#ref: String = workload_key(&cx.cluster.names, what.queue, what.key), what: WorkloadWhat,
        }
        /// A worker backs off before retrying a call.
        Waits { by, delay, rule } => "waits" { rule: String, by: Actor, delay: String }
        /// An effect of a node controller or kubelet. `what` holds the details.
        Nodes { effect, rule } => "nodes" { rule: String, what: NodeEffect = effect }
        /// The garbage collector polled discovery, or stopped waiting for its monitors.
        DiscoveryRound { round, rule } => "discoveryRound" { rule: String, round: DiscoveryRound }
        /// The REST mapper's cache was reset.
        MapperReset { rule } => "mapperReset" { rule: String }
        /// The garbage collector started its initial monitors.
        MonitorsStarted { count, rule } => "monitorsStarted" { rule: String, count: u64 }
        /// The garbage collector started watching a resource.
        MonitorStarted { kind, rule } => "monitorStarted" { rule: String, kind: String }
        /// The garbage collector stopped watching a resource. The graph keeps the nodes for that resource's objects.
        MonitorStopped { kind, rule } => "monitorStopped" { rule: String, kind: String }
        /// A monitor started failing, or recovered.
        MonitorBroke { kind, fails } => "monitorBroke" { kind: String, fails: bool }
        /// The garbage collector's workers started after waiting for its monitors.
        WorkersStarted { all_synced, rule } => "workersStarted" { rule: String, all_synced: bool }
        /// Client-side rate limiting delayed a request.
        Throttled { by, delay, rule } => "throttled" { rule: String, by: Actor, delay: String }
        /// The clock advanced.
        ClockMoved { to } => "clockMoved" { to: String }
    }
}

enum_view! {
    /// A controller's decision about an object.
    Decision(sim::Decision, cx) {
        /// An owner exists, so the object is unchanged.
        Keep => "keep" {}
        /// An owner exists, so only the references with these UIDs are removed, dangling ones first.
        StripReferences { uids } => "stripReferences" { uids: Vec<String> }
        /// Every owner is absent or waiting for its dependents, so the object is deleted.
        Delete(policy) => "delete" { policy: String = wire::policy(&cx.cluster.names, *policy) }
        /// `blockOwnerDeletion` is set to false to break a possible ownership cycle.
        Unblock => "unblock" {}
        /// No blocking dependents remain, so the finalizer is removed.
        RemoveFinalizer(finalizer) => "removeFinalizer" { finalizer: String }
        /// Blocking dependents remain.
        WaitForDependents { blocking } => "waitForDependents" { blocking: u32 }
        /// The object has no owners and is unchanged.
        NoOwners => "noOwners" {}
        /// The owner reference is removed from the object's dependents.
        OrphanDependents { dependents } => "orphanDependents" { dependents: u32 }
        /// The REST mapper does not know the owner's kind.
        UnmappedKind { reference } => "unmappedKind" { reference: OwnerReference }
        /// A cluster-scoped object refers to a namespaced owner.
        ScopeMismatch { reference } => "scopeMismatch" { reference: OwnerReference }
        /// The object cannot be fetched, because its kind is unknown or its namespace is missing.
        Unreadable => "unreadable" {}
        /// After a harmless conflict, the DELETE is retried with only the UID precondition.
        RetryWithUidOnly => "retryWithUidOnly" {}
        /// The namespace controller finished a sync. `pass` is its result.
        Namespace(pass) => "namespace" { pass: NamespaceDecision }
    }
}

enum_view! {
    /// The result of one sync of a terminating namespace (NS-11, NS-12).
    NamespaceDecision(sim::internal::NamespaceDecision, cx) {
        /// Pods remain, so other resources are not deleted yet.
        PodsFirst { pods } => "podsFirst" { pods: u32 }
        /// Objects remain and are expected to be deleted.
        ContentRemains { objects, estimate_s } => "contentRemains" { objects: u32, estimate_seconds: i64 = estimate_s }
        /// Objects could not be deleted, or remain unexpectedly.
        ContentFails { resources } => "contentFails" { resources: u32 }
        /// Discovery is incomplete, so objects may remain.
        DiscoveryIncomplete => "discoveryIncomplete" {}
        /// The namespace is empty, so its `kubernetes` finalizer is removed.
        Finalize => "finalize" {}
    }
}
