//! Describes the effects of a simulation step.

use super::Lang;
use super::changes::{graph_node_changes, object_changes};
use super::event_message::event_message;
use super::node_effect::node_effect_parts;
use super::part::{Part, identifier, join, object_part, owner_part, parts, text, time_part};
use super::request::{request_parts, response_parts};
use super::surprise::KeptDeadline;
use kubeloupe_core::apiserver::Change;
use kubeloupe_core::controllers::garbage_collector::{GraphChangeKind, Identity, ResyncOutcome};
use kubeloupe_core::object::{KindId, Kinds, Name, Names, Object};
use kubeloupe_core::sim::internal::ReferenceClassReason;
use kubeloupe_core::sim::{Actor, Effect, Item, QueueName, QueueReason, ReferenceClass, Watcher};

/// Describes an effect in one sentence.
pub fn sentence(effect: &Effect, names: &Names, kinds: &Kinds, lang: Lang) -> String {
    join(&sentence_parts(effect, names, kinds, lang))
}

/// Like [`sentence`], but split into parts so that objects can be rendered as links.
pub fn sentence_parts(effect: &Effect, names: &Names, kinds: &Kinds, lang: Lang) -> Vec<Part> {
    Formatter { names, kinds, lang }.effect_parts(effect)
}

pub(super) struct Formatter<'a> {
    pub(super) names: &'a Names,
    pub(super) kinds: &'a Kinds,
    pub(super) lang: Lang,
}

impl Formatter<'_> {
    fn effect_parts(&self, effect: &Effect) -> Vec<Part> {
        match effect {
            Effect::Written {
                change,
                before,
                after,
                by: actor,
                ..
            } => {
                let (actor_part, object) = (self.actor_part(*actor), self.object_part(after));
                let before = before.as_deref().unwrap_or(after);
                let changes = object_changes(self.names, before, after, self.lang);
                match change {
                    Change::Added => parts!(
                        self.lang,
                        step_object_created,
                        [actor = actor_part, object = object]
                    ),
                    Change::Deleted => parts!(
                        self.lang,
                        step_object_removed,
                        [actor = actor_part, object = object]
                    ),
                    Change::Modified if changes.is_empty() => {
                        parts!(
                            self.lang,
                            step_object_updated,
                            [actor = actor_part, object = object]
                        )
                    }
                    Change::Modified => parts!(
                        self.lang,
                        step_object_changed,
                        [actor = actor_part, object = object, changes = changes]
                    ),
                }
            }
            Effect::Call(call) => {
                let request = request_parts(self.names, self.kinds, &call.request);
                let response = response_parts(&call.response, self.lang);
                let actor = self.actor_part(call.by);
                if call.injected {
                    parts!(
                        self.lang,
                        step_request_fault_injected,
                        [actor = actor, request = request, response = response]
                    )
                } else {
                    parts!(
                        self.lang,
                        step_request_sent,
                        [actor = actor, request = request, response = response]
                    )
                }
            }
            Effect::Delivered {
                informer,
                change,
                object,
            } => {
                let (actor, object) = (self.watcher_part(informer.watcher), self.object_part(object));
                match change {
                    Change::Added => parts!(self.lang, step_watch_added, [actor = actor, object = object]),
                    Change::Modified => {
                        parts!(self.lang, step_watch_modified, [actor = actor, object = object])
                    }
                    Change::Deleted => {
                        parts!(self.lang, step_watch_deleted, [actor = actor, object = object])
                    }
                }
            }
            // An informer cached a batch of events before it called any handler.
            Effect::TakenIn { informer, count } => parts!(
                self.lang,
                step_watch_batch,
                [actor = self.watcher_part(informer.watcher)],
                count = count
            ),
            Effect::Dropped { informer, object } => parts!(
                self.lang,
                step_watch_missed,
                [
                    actor = self.watcher_part(informer.watcher),
                    object = self.object_part(object)
                ]
            ),
            Effect::Enqueued {
                queue,
                item,
                due,
                failures,
                why: reason,
                ..
            } => {
                let (item, queue, reason) = (
                    self.item_parts(item),
                    self.queue_part(*queue),
                    queue_reason_text(*reason, self.lang),
                );
                let due = due.map(|due| time_part(due.0));
                match (due, failures) {
                    (None, _) => parts!(
                        self.lang,
                        step_queued,
                        [item = item, queue = queue],
                        reason = reason
                    ),
                    (Some(due), Some(failures)) if *failures > 0 => {
                        parts!(
                            self.lang,
                            step_requeued,
                            [item = item, queue = queue, time = due],
                            reason = reason,
                            failures = failures
                        )
                    }
                    (Some(due), _) => parts!(
                        self.lang,
                        step_queued_with_delay,
                        [item = item, queue = queue, time = due],
                        reason = reason
                    ),
                }
            }
            Effect::Due { queue, item } => parts!(
                self.lang,
                step_queue_delay_elapsed,
                [item = self.item_parts(item), queue = self.queue_part(*queue)]
            ),
            Effect::Dequeued {
                item: Item::GraphChange { change, identity },
                ..
            } => parts!(
                self.lang,
                step_graph_event_handled,
                [object = self.identity_part(*identity)],
                event = graph_event_text(*change, self.lang)
            ),
            Effect::Dequeued { queue, item } => {
                parts!(
                    self.lang,
                    step_dequeued,
                    [item = self.item_parts(item), queue = self.queue_part(*queue)]
                )
            }
            Effect::Forgotten {
                queue,
                item,
                why: reason,
                ..
            } => {
                let reason = queue_reason_text(*reason, self.lang);
                parts!(
                    self.lang,
                    step_queue_item_forgotten,
                    [item = self.item_parts(item), queue = self.queue_part(*queue)],
                    reason = reason
                )
            }
            Effect::NodeAdded { node, .. } => {
                parts!(self.lang, step_graph_added, [object = self.identity_part(*node)])
            }
            // A virtual node stands for an owner that is referenced but has not been observed.
            Effect::VirtualAdded { node, dependent, .. } => parts!(
                self.lang,
                step_graph_virtual_added,
                [
                    owner = self.identity_part(*node),
                    dependent = self.identity_part(*dependent)
                ]
            ),
            Effect::NodeObserved { node, was: None, .. } => {
                parts!(
                    self.lang,
                    step_graph_observed,
                    [object = self.identity_part(*node)]
                )
            }
            Effect::NodeObserved {
                node,
                was: Some(previous),
                ..
            } => parts!(
                self.lang,
                step_graph_observed_with_other_identity,
                [
                    object = self.identity_part(*node),
                    previous = self.identity_part(*previous)
                ]
            ),
            Effect::NodeReidentified {
                node, was: previous, ..
            } => parts!(
                self.lang,
                step_graph_reidentified,
                [
                    object = self.identity_part(*node),
                    previous = self.identity_part(*previous)
                ]
            ),
            Effect::NodeUpdated {
                node,
                added,
                removed,
                being_deleted,
                deleting_dependents,
                ..
            } => {
                let flags = (*being_deleted, *deleting_dependents);
                let changes =
                    graph_node_changes(self.names, node.namespace, added, removed, flags, self.lang);
                let node = self.identity_part(*node);
                if changes.is_empty() {
                    parts!(self.lang, step_graph_unchanged, [object = node])
                } else {
                    parts!(self.lang, step_graph_updated, [object = node, changes = changes])
                }
            }
            Effect::NodeRemoved { node, .. } => {
                parts!(
                    self.lang,
                    step_graph_removed,
                    [object = self.identity_part(*node)]
                )
            }
            Effect::CacheAdded { owner, .. } => {
                parts!(
                    self.lang,
                    step_absent_owner_cache_added,
                    [owner = self.identity_part(*owner)]
                )
            }
            Effect::CacheHit { owner, .. } => {
                parts!(
                    self.lang,
                    step_absent_owner_cache_hit,
                    [owner = self.identity_part(*owner)]
                )
            }
            Effect::CacheEvicted { owner } => {
                parts!(
                    self.lang,
                    step_absent_owner_cache_evicted,
                    [owner = self.identity_part(*owner)]
                )
            }
            Effect::Classified {
                item,
                reference,
                class,
                because: reason,
                ..
            } => {
                let owner = [owner_part(self.names, reference, item.namespace)];
                let class = class_text(*class, self.lang);
                let reason = class_reason_text(*reason, self.lang);
                parts!(
                    self.lang,
                    step_reference_classified,
                    [object = self.identity_part(*item), owner = owner],
                    class = class,
                    reason = reason
                )
            }
            Effect::Decided { item, decision, .. } => self.decision_parts(item, decision),
            Effect::EventRecorded(record) => {
                let message = [text(event_message(self.names, record))];
                parts!(
                    self.lang,
                    step_event_recorded,
                    [object = self.identity_part(record.regarding), message = message]
                )
            }
            Effect::Workload(effect) => self.workload_effect_parts(effect),
            Effect::Waits { by: actor, delay, .. } => {
                parts!(
                    self.lang,
                    step_actor_waits,
                    [actor = self.actor_part(*actor), duration = time_part(delay.0)]
                )
            }
            Effect::Nodes { .. } if let Some(kept) = KeptDeadline::of(effect) => {
                vec![text(kept.sentence(self.names, self.lang))]
            }
            Effect::Nodes { effect, .. } => node_effect_parts(effect, self.names, self.lang),
            Effect::DiscoveryRound { round, .. } => vec![text(discovery_round_text(*round, self.lang))],
            Effect::MapperReset { .. } => parts!(self.lang, step_mapper_reset, []),
            Effect::MonitorsStarted { count, .. } => {
                parts!(self.lang, step_monitors_started, [], count = count)
            }
            Effect::MonitorStarted { kind, .. } => {
                parts!(self.lang, step_monitor_started, [kind = self.kind_part(*kind)])
            }
            Effect::MonitorStopped { kind, .. } => {
                parts!(self.lang, step_monitor_stopped, [kind = self.kind_part(*kind)])
            }
            Effect::MonitorBroke { kind, fails: true } => {
                parts!(self.lang, step_monitor_fails, [kind = self.kind_part(*kind)])
            }
            Effect::MonitorBroke { kind, fails: false } => {
                parts!(self.lang, step_monitor_recovers, [kind = self.kind_part(*kind)])
            }
            Effect::WorkersStarted { all_synced: true, .. } => {
                parts!(self.lang, step_workers_start_synced, [])
            }
            Effect::WorkersStarted {
                all_synced: false, ..
            } => parts!(self.lang, step_workers_start_unsynced, []),
            Effect::Throttled { by: actor, delay, .. } => {
                parts!(
                    self.lang,
                    step_throttled,
                    [actor = self.actor_part(*actor), duration = time_part(delay.0)]
                )
            }
            Effect::ClockMoved { to } => parts!(self.lang, step_clock_moved, [time = time_part(to.0)]),
        }
    }

    fn kind_part(&self, kind: KindId) -> [Part; 1] {
        let kind = self.kinds.get(kind);
        [identifier(format!(
            "{} {}",
            self.names.text(kind.preferred_api_version()),
            self.names.text(kind.kind)
        ))]
    }

    pub(super) fn actor_part(&self, actor: Actor) -> [Part; 1] {
        [text(actor_text(actor, self.lang))]
    }

    fn watcher_part(&self, watcher: Watcher) -> [Part; 1] {
        [text(match watcher {
            Watcher::GarbageCollector => tr!(self.lang, step_garbage_collector),
            Watcher::NamespaceController => tr!(self.lang, step_namespace_controller),
            Watcher::Workloads => tr!(self.lang, step_workload_informer),
            Watcher::NodeLifecycle => tr!(self.lang, step_node_lifecycle),
            Watcher::TaintEviction => tr!(self.lang, step_taint_eviction),
        })]
    }

    fn queue_part(&self, queue_name: QueueName) -> [Part; 1] {
        [identifier(match queue_name {
            QueueName::GraphChanges => "graphChanges",
            QueueName::AttemptToDelete => "attemptToDelete",
            QueueName::AttemptToOrphan => "attemptToOrphan",
            QueueName::Namespace => "namespace",
            QueueName::ReplicaSet => "replicaset",
            QueueName::Deployment => "deployment",
            QueueName::StatefulSet => "statefulset",
            QueueName::DaemonSet => "daemonset",
        })]
    }

    pub(super) fn identity_part(&self, identity: Identity) -> [Part; 1] {
        [object_part(self.names, identity)]
    }

    fn object_part(&self, object: &Object) -> [Part; 1] {
        let kind = self.kinds.get(object.kind);
        self.identity_part(Identity::of(object, kind.preferred_api_version(), kind.kind))
    }

    fn item_parts(&self, queue_item: &Item) -> Vec<Part> {
        match queue_item {
            Item::Node { identity, .. } => self.identity_part(*identity).into(),
            Item::GraphChange { change, identity } => parts!(
                self.lang,
                step_item_event,
                [object = self.identity_part(*identity)],
                event = graph_event_text(*change, self.lang)
            ),
            Item::Namespace { name } => {
                let identity = Identity {
                    api_version: Name::V1,
                    kind: Name::NAMESPACE,
                    name: *name,
                    ..Identity::default()
                };
                let namespace = Part::Object {
                    text: self.names.text(*name).to_owned(),
                    identity,
                };
                parts!(self.lang, step_item_namespace, [name = [namespace]])
            }
            Item::Key { queue, key } => self.key_part(*queue, *key).to_vec(),
        }
    }
}

fn graph_event_text(change: GraphChangeKind, lang: Lang) -> &'static str {
    match change {
        GraphChangeKind::Add => tr!(lang, step_event_add),
        GraphChangeKind::Update => tr!(lang, step_event_update),
        GraphChangeKind::Delete => tr!(lang, step_event_delete),
        GraphChangeKind::VirtualDelete => tr!(lang, step_event_virtual_delete),
    }
}

fn discovery_round_text(round: ResyncOutcome, lang: Lang) -> &'static str {
    match round {
        ResyncOutcome::NothingFound => tr!(lang, step_discovery_empty),
        // `Resting` means that no discovery round was due.
        ResyncOutcome::Unchanged | ResyncOutcome::Resting => tr!(lang, step_discovery_unchanged),
        ResyncOutcome::MonitorsFailed => tr!(lang, step_discovery_monitors_fail),
        ResyncOutcome::Waiting => tr!(lang, step_discovery_waits_for_informers),
        ResyncOutcome::TimedOut => tr!(lang, step_discovery_timed_out),
        ResyncOutcome::Accepted => tr!(lang, step_discovery_accepted),
    }
}

pub(super) fn actor_text(actor: Actor, lang: Lang) -> &'static str {
    match actor {
        Actor::Client => tr!(lang, step_client),
        Actor::GarbageCollector => tr!(lang, step_garbage_collector),
        Actor::NamespaceController => tr!(lang, step_namespace_controller),
        Actor::Kubelet => tr!(lang, step_kubelet),
        Actor::Scheduler => tr!(lang, step_scheduler),
        Actor::FinalizerController | Actor::Reconciler(_) => tr!(lang, step_finalizer_controller),
        Actor::CrdCleanup => tr!(lang, step_crd_cleanup),
        Actor::ApiServer => tr!(lang, step_api_server),
        Actor::NodeLifecycle => tr!(lang, step_node_lifecycle),
        Actor::TaintEviction => tr!(lang, step_taint_eviction),
        Actor::ReplicaSetController => tr!(lang, step_replica_set_controller),
        Actor::DeploymentController => tr!(lang, step_deployment_controller),
        Actor::StatefulSetController => tr!(lang, step_stateful_set_controller),
        Actor::DaemonSetController => tr!(lang, step_daemon_set_controller),
    }
}

fn queue_reason_text(reason: QueueReason, lang: Lang) -> &'static str {
    match reason {
        QueueReason::VirtualOwner => tr!(lang, step_queue_reason_virtual_owner),
        // An owner reference has the UID of an object with another kind, name or namespace.
        QueueReason::BadCoordinates => tr!(lang, step_queue_reason_reference_mismatch),
        QueueReason::OwnerRemoved => tr!(lang, step_queue_reason_owner_removed),
        QueueReason::OwnerWaits => tr!(lang, step_queue_reason_owner_deleted_in_foreground),
        QueueReason::StartsWaiting => tr!(lang, step_queue_reason_foreground_deletion_started),
        QueueReason::StartsOrphaning => tr!(lang, step_queue_reason_orphaning_started),
        QueueReason::Unblocked => tr!(lang, step_queue_reason_deletion_unblocked),
        QueueReason::DependentRemoved => tr!(lang, step_queue_reason_dependent_removed),
        QueueReason::Reidentified => tr!(lang, step_queue_reason_identity_changed),
        QueueReason::StillVirtual => tr!(lang, step_queue_reason_still_virtual),
        QueueReason::Failed => tr!(lang, step_queue_reason_attempt_failed),
        QueueReason::UnmappedKind => tr!(lang, step_queue_reason_unmapped_kind),
        QueueReason::Done => tr!(lang, step_queue_reason_processed),
        QueueReason::StaleVirtual => tr!(lang, step_queue_reason_stale_virtual_node),
        QueueReason::AlreadyDeleting => tr!(lang, step_queue_reason_already_deleting),
        QueueReason::Gone => tr!(lang, step_queue_reason_object_gone),
        QueueReason::ScopeMismatch => tr!(lang, step_queue_reason_scope_mismatch),
        QueueReason::Remaining => tr!(lang, step_queue_reason_content_remaining),
        QueueReason::NamespaceDeleting => tr!(lang, step_queue_reason_namespace_deleting),
        QueueReason::Observed => tr!(lang, step_queue_reason_watch_event),
        QueueReason::Availability => tr!(lang, step_queue_reason_pod_becomes_available),
        QueueReason::ProgressDeadline => tr!(lang, step_queue_reason_progress_deadline),
    }
}

/// The name of an owner reference's class, as in upstream's `classifyReferences`.
fn class_text(class: ReferenceClass, lang: Lang) -> &'static str {
    match class {
        ReferenceClass::Solid => tr!(lang, step_class_solid),
        ReferenceClass::Dangling => tr!(lang, step_class_dangling),
        ReferenceClass::Waiting => tr!(lang, step_class_waiting),
    }
}

fn class_reason_text(reason: ReferenceClassReason, lang: Lang) -> &'static str {
    match reason {
        ReferenceClassReason::CachedAbsent => tr!(lang, step_owner_cached_as_absent),
        ReferenceClassReason::NotFound => tr!(lang, step_owner_not_found),
        ReferenceClassReason::OtherUid => tr!(lang, step_owner_uid_mismatch),
        ReferenceClassReason::Lives => tr!(lang, step_owner_exists),
        ReferenceClassReason::DeletingWithoutForeground => tr!(lang, step_owner_deleting_without_foreground),
        ReferenceClassReason::DeletingInForeground => tr!(lang, step_owner_deleting_in_foreground),
    }
}
