use super::action::{InformerId, QueueName};
use super::api::{Change, Request, Response};
use super::decision::{Decision, ReferenceClass, ReferenceClassReason};
use super::gc::{Identity, ResyncOutcome};
use super::line::{Line, LineValue};
use super::queue::{Item, QueueReason};
use super::workloads::WorkloadEffect;
use crate::object::{Duration, KindId, Name, Object, OwnerReference, Time};
use alloc::boxed::Box;
use alloc::sync::Arc;
use alloc::vec::Vec;

/// The id of a rule in `docs/rules`, such as `GC-41`.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct Rule(pub &'static str);

#[doc(hidden)]
impl Rule {
    /// Whether this rule describes a [reconciler](crate::controllers) (`CTL-`). The text of such a rule explains the
    /// reconciler's write.
    pub fn is_reconciler_rule(self) -> bool {
        self.0.starts_with("CTL-")
    }
}

/// The sender of a request.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Actor {
    /// A user or another client.
    Client,
    GarbageCollector,
    NamespaceController,
    /// The kubelet of a pod's node.
    Kubelet,
    Scheduler,
    /// A controller that removes a custom finalizer (`finalizers` in a scenario file).
    FinalizerController,
    /// A [reconciler](crate::controllers) that has no variant of its own.
    Reconciler(super::ControllerId),
    /// The API server's controller that deletes the custom resources of a terminating CustomResourceDefinition.
    CrdCleanup,
    NodeLifecycle,
    TaintEviction,
    /// The API server itself, as a side effect of a request. For example, it deletes a Service's IPAddresses.
    ApiServer,
    ReplicaSetController,
    DeploymentController,
    StatefulSetController,
    DaemonSetController,
}

/// Something that happened during a step. Other crates turn effects into text.
///
/// A `rule` field names the documented behaviour that caused the effect.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Effect {
    /// An object was created, updated or removed, and a watch event was queued for every informer of its kind.
    Written {
        change: Change,
        /// The previous state, or `None` if the object was created.
        before: Option<Arc<Object>>,
        /// The object in the watch event.
        after: Arc<Object>,
        /// The sender of the request.
        by: Actor,
        rule: Rule,
    },
    /// A request received a response.
    Call(Box<Call>),
    /// An informer received its next watch event.
    Delivered {
        informer: InformerId,
        /// The change as the handler sees it: an add if the object was not cached, and otherwise an update or delete.
        change: Change,
        object: Arc<Object>,
    },
    /// An informer stored several changes in its cache before it called the handler for any of them.
    TakenIn { informer: InformerId, count: u32 },
    /// A watch event was lost.
    Dropped {
        informer: InformerId,
        object: Arc<Object>,
    },
    /// An item was added to a queue.
    Enqueued {
        queue: QueueName,
        item: Item,
        /// When the item becomes due, or `None` if it is due immediately.
        due: Option<Time>,
        /// For a rate-limited add, the number of failures so far.
        failures: Option<u32>,
        /// The reason for queueing the item.
        why: QueueReason,
        rule: Rule,
    },
    /// A delayed item became due and was added to its queue.
    Due { queue: QueueName, item: Item },
    /// A worker took an item.
    Dequeued { queue: QueueName, item: Item },
    /// A worker finished an item without requeueing it.
    Forgotten {
        queue: QueueName,
        item: Item,
        /// The reason for not requeueing the item.
        why: QueueReason,
        rule: Rule,
    },
    /// The graph builder added a node for an observed object.
    NodeAdded { node: Identity, rule: Rule },
    /// The graph builder added a virtual node for an owner that has not been observed.
    VirtualAdded {
        node: Identity,
        /// The object whose owner reference names the node.
        dependent: Identity,
        rule: Rule,
    },
    /// A virtual node's object was observed.
    NodeObserved {
        /// The observed identity.
        node: Identity,
        /// The virtual node's identity, if it was different.
        was: Option<Identity>,
        rule: Rule,
    },
    /// A virtual node took the identity from another dependent's owner reference (GC-25).
    NodeReidentified {
        /// The new identity.
        node: Identity,
        /// The previous identity.
        was: Identity,
        rule: Rule,
    },
    /// The owners or flags of an observed node changed.
    NodeUpdated {
        node: Identity,
        /// References that were added.
        added: Vec<OwnerReference>,
        /// References that were removed.
        removed: Vec<OwnerReference>,
        /// Whether this change marked the node as `beingDeleted`.
        being_deleted: bool,
        /// Whether this change marked the node as `deletingDependents`.
        deleting_dependents: bool,
        rule: Rule,
    },
    /// A node was removed from the graph.
    NodeRemoved { node: Identity, rule: Rule },
    /// An owner was added to the absent-owner cache.
    CacheAdded {
        /// The owner, with the namespace in which it was looked up.
        owner: Identity,
        rule: Rule,
    },
    /// An owner was found in the absent-owner cache, which saved a request.
    CacheHit {
        /// The owner, with the namespace in which it was looked up.
        owner: Identity,
        rule: Rule,
    },
    /// The oldest entry of the absent-owner cache was evicted.
    CacheEvicted {
        /// The owner, with the namespace in which it was looked up.
        owner: Identity,
    },
    /// The garbage collector classified an owner reference.
    Classified {
        /// The dependent that has the reference.
        item: Identity,
        reference: OwnerReference,
        class: ReferenceClass,
        /// The evidence for `class`.
        because: ReferenceClassReason,
        rule: Rule,
    },
    /// The garbage collector or the namespace controller made a decision.
    Decided {
        /// The object that the decision is about.
        item: Identity,
        decision: Decision,
        rule: Rule,
    },
    /// A controller recorded an Event.
    EventRecorded(EventRecord),
    /// An effect of a workload controller.
    Workload(Box<WorkloadEffect>),
    /// The controller `by` backs off for `delay` while it processes a queue item, without requeueing the item.
    Waits { by: Actor, delay: Duration, rule: Rule },
    /// An effect of the node controllers or the kubelets.
    Nodes {
        effect: super::nodes::NodeEffect,
        rule: Rule,
    },
    /// The garbage collector resynced its informers (monitors) with API discovery, or its wait for them to sync ended.
    DiscoveryRound { round: ResyncOutcome, rule: Rule },
    /// The REST mapper was reset and reloaded from discovery.
    MapperReset { rule: Rule },
    /// The garbage collector started with `count` monitors.
    MonitorsStarted { count: u64, rule: Rule },
    /// The garbage collector started to watch a kind.
    MonitorStarted { kind: KindId, rule: Rule },
    /// The garbage collector stopped watching a kind. The nodes of that kind stay in the graph.
    MonitorStopped { kind: KindId, rule: Rule },
    /// An injected fault that makes a monitor's list and watch requests fail began (`fails` is `true`) or ended
    /// (`false`).
    MonitorBroke { kind: KindId, fails: bool },
    /// The garbage collector's workers started after waiting for its monitors.
    WorkersStarted {
        /// `false` if the wait timed out.
        all_synced: bool,
        rule: Rule,
    },
    /// The client's rate limit delayed a request of the controller `by`.
    Throttled { by: Actor, delay: Duration, rule: Rule },
    /// The clock advanced.
    ClockMoved { to: Time },
}

/// A request and its response.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Call {
    /// The sender of the request.
    pub by: Actor,
    pub request: Request,
    pub response: Response,
    /// Whether a fault supplied the response, so that the request never reached the API server.
    pub injected: bool,
}

/// A Kubernetes Event that a controller recorded.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct EventRecord {
    /// The object that the Event is about.
    pub regarding: Identity,
    pub reason: EventReason,
}

/// The type and reason of a recorded Event.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum EventReason {
    /// Warning `OwnerRefInvalidNamespace` (GC-60).
    OwnerRefInvalidNamespace {
        /// The owner that the message names, with the dependent's namespace.
        owner: Identity,
    },
    /// Normal `RegisteredNode` (EV-1).
    RegisteredNode,
    /// Normal `RemovingNode` (EV-2).
    RemovingNode,
    /// Normal `NodeNotReady` of a node (EV-3).
    NodeNotReady,
    /// Warning `NodeNotReady` of a pod (EV-4).
    PodNodeNotReady,
    /// Normal `TaintManagerEviction`: the pod is marked for deletion (EV-5).
    MarkingForDeletion,
    /// Normal `TaintManagerEviction`: the pod's deletion is cancelled (EV-6).
    CancellingDeletion,
    /// Normal `Scheduled`: the scheduler has bound the pod (CTL-53).
    Scheduled { node: Name },
    /// Normal `SuccessfulCreate` of a workload other than a ReplicaSet, with the name of its pod or Job.
    SuccessfulCreate { name: Name },
    /// Normal `SuccessfulDelete` of such a workload, with the name of its pod.
    SuccessfulDelete { name: Name },
}

/// Collects the effects of a step. When collection is disabled, effects are not even constructed.
#[derive(Clone, Debug, Default)]
pub struct Effects {
    list: Vec<Effect>,
    /// The Events that the current step recorded. They are collected even if other effects are not.
    pub(crate) events: Vec<Effect>,
    disabled: bool,
    /// The lines that have run, each with the number of effects before it. `None` unless they are collected.
    lines: Option<Vec<(usize, Line)>>,
}

impl Effects {
    /// Creates an instance that discards all effects.
    pub fn off() -> Self {
        Effects {
            disabled: true,
            ..Self::default()
        }
    }

    /// Creates an instance that also collects the lines of code that run.
    pub fn with_lines() -> Self {
        Effects {
            lines: Some(Vec::new()),
            ..Self::default()
        }
    }

    /// Creates an instance for effects that the caller changes before it adds them to this one.
    pub(crate) fn nested(&self) -> Self {
        Effects {
            lines: self.lines.as_ref().map(|_| Vec::new()),
            ..Self::default()
        }
    }

    /// Removes and returns the effects of a [nested](Self::nested) instance, and keeps its lines.
    pub(crate) fn take_nested(&mut self, mut nested: Effects) -> Vec<Effect> {
        if let Some(lines) = &mut self.lines {
            let nested_lines = nested.take_lines().into_iter();
            lines.extend(nested_lines.map(|(count, line)| (self.list.len() + count, line)));
        }
        nested.list
    }

    /// Reports a line. `build_line` is only called if lines are collected.
    #[inline]
    pub(crate) fn push_line(&mut self, build_line: impl FnOnce() -> Line) {
        if let Some(lines) = &mut self.lines {
            lines.push((self.list.len(), build_line()));
        }
    }

    /// Reports a line that is not a test.
    #[inline]
    pub(crate) fn line(&mut self, id: &'static str, value: impl FnOnce() -> LineValue) {
        self.push_line(|| Line::new(id, value()));
    }

    /// Reports a test and returns its answer, so that the listing and the simulation cannot disagree.
    #[inline]
    pub(crate) fn test(&mut self, id: &'static str, answer: bool) -> bool {
        self.test_of(id, answer, LineValue::default)
    }

    /// Like [`Self::test`], with the value that is tested.
    #[inline]
    pub(crate) fn test_of(
        &mut self,
        id: &'static str,
        answer: bool,
        value: impl FnOnce() -> LineValue,
    ) -> bool {
        self.push_line(|| Line::test(id, answer, value()));
        answer
    }

    /// Removes and returns the collected lines, each with the number of effects before it.
    pub fn take_lines(&mut self) -> Vec<(usize, Line)> {
        self.lines.as_mut().map(core::mem::take).unwrap_or_default()
    }

    /// Whether effects are collected.
    pub fn is_on(&self) -> bool {
        !self.disabled
    }

    /// Adds the result of `build_effect`, which is only called if effects are collected.
    #[inline]
    pub fn push(&mut self, build_effect: impl FnOnce() -> Effect) {
        if !self.disabled {
            self.list.push(build_effect());
        }
    }

    /// Adds an effect that is a recorded Event, which the world also keeps in its log.
    pub(crate) fn push_event(&mut self, event: Effect) {
        self.push(|| event.clone());
        self.events.push(event);
    }

    /// Gives the writes from this index on the rule that their sender has followed.
    pub(crate) fn attribute_writes(&mut self, first: usize, followed: Rule) {
        for effect in &mut self.list[first..] {
            if let Effect::Written { rule, .. } = effect {
                *rule = followed;
            }
        }
    }

    /// Removes and returns the collected effects.
    pub fn take(&mut self) -> Vec<Effect> {
        core::mem::take(&mut self.list)
    }

    /// The effects collected so far.
    pub fn as_slice(&self) -> &[Effect] {
        &self.list
    }
}
