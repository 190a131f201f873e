//! The worker of the `attemptToDelete` queue (upstream: `attemptToDeleteItem`), as a state machine that suspends at
//! each API request.

use super::edges::Blockers;
use super::patches::{
    FinalizerRemoval, Progress, ReferenceChange, ReferencePatch, TargetError, request_target,
};
use super::shared::{Outcome, SharedState};
use super::{GcContext, Graph};
use crate::model::{
    Cluster, Decision, DeleteOptions, Digester, Effect, Identity, LineValue, NodeId, Policy, QueueName,
    QueueReason, ReferenceClass, ReferenceClassReason, Request, Response, Rule, Target, Verb,
};
use crate::object::{Name, Object, OwnerReference, Time};
use crate::versions::{Switch, Switches};
use alloc::sync::Arc;
use alloc::vec::Vec;

/// Once this many terminating dependents block an owner, a [forecast or diagnosis](crate::analyse) stops requeueing
/// them. Upstream requeues them on every attempt to process an owner in foreground deletion, although processing them
/// does nothing (GC-32). Upstream's behaviour takes a quadratic number of steps.
const SKIP_TERMINATING_THRESHOLD: u32 = 1_024;

const QUEUE: QueueName = QueueName::AttemptToDelete;

/// A worker of the `attemptToDelete` queue (GC-30 to GC-53).
#[derive(Clone, Debug, Default)]
pub(super) struct DeleteWorker {
    attempt: Option<Attempt>,
    /// The UIDs of the owners found to be absent ([`ReferenceClass::Dangling`]) so far. Attempts reuse this buffer.
    dangling_owners: Vec<Name>,
    /// Like `dangling_owners`, for the owners that wait for their dependents in foreground deletion
    /// ([`ReferenceClass::Waiting`]).
    waiting_owners: Vec<Name>,
}

/// An attempt that is waiting for a response.
#[derive(Clone, Debug)]
struct Attempt {
    node: NodeId,
    identity: Identity,
    step: Step,
    /// The object as read from the API server, whose references are being classified.
    live_object: Option<Arc<Object>>,
    /// The number of owners found so far that exist and are not in foreground deletion ([`ReferenceClass::Solid`]).
    solid_owner_count: u32,
    request: Request,
    backoff_until: Option<Time>,
}

/// The purpose of the pending request.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Step {
    ReadItem,
    ReadOwner {
        reference_index: usize,
    },
    /// Removes the references to dangling and waiting owners.
    Strip(ReferencePatch),
    /// Sets `blockOwnerDeletion` to false on the object's references, to break a possible cycle.
    Unblock(ReferencePatch),
    /// Deletes the object. `with_resource_version` adds a resourceVersion precondition.
    Delete {
        policy: Policy,
        with_resource_version: bool,
    },
    /// Reads the object again after the DELETE returned a conflict.
    ReadAfterConflict {
        policy: Policy,
    },
    RemoveFinalizer(FinalizerRemoval),
}

/// What an attempt does next: send a request, now or at a later time, or finish.
enum NextAction {
    Call(Step, Request),
    CallAt(Time, Step, Request),
    End(Outcome),
}

/// The state of an attempt while it runs between two requests.
struct RunningAttempt<'a> {
    node: NodeId,
    identity: Identity,
    live_object: Option<Arc<Object>>,
    solid_owner_count: u32,
    /// The behaviours that are enabled in the simulated Kubernetes version.
    switches: Switches,
    dangling_owners: &'a mut Vec<Name>,
    waiting_owners: &'a mut Vec<Name>,
}

impl DeleteWorker {
    pub(super) fn request(&self) -> Option<&Request> {
        self.attempt.as_ref().map(|attempt| &attempt.request)
    }

    pub(super) fn backoff_until(&self) -> Option<Time> {
        self.attempt.as_ref()?.backoff_until
    }

    pub(super) fn node(&self) -> Option<NodeId> {
        self.attempt.as_ref().map(|attempt| attempt.node)
    }

    pub(super) fn begin(&mut self, node: NodeId, shared: &mut SharedState, cx: &mut GcContext) {
        self.dangling_owners.clear();
        self.waiting_owners.clear();
        let identity = shared.graph[node].identity();
        let mut running = RunningAttempt {
            node,
            identity,
            live_object: None,
            solid_owner_count: 0,
            switches: shared.switches,
            dangling_owners: &mut self.dangling_owners,
            waiting_owners: &mut self.waiting_owners,
        };
        let next = running.begin(shared, cx);
        self.attempt = running.suspend_or_finish(next, shared, cx);
    }

    pub(super) fn handle_response(
        &mut self,
        response: &Response,
        shared: &mut SharedState,
        cx: &mut GcContext,
    ) {
        let Some(attempt) = self.attempt.take() else {
            return;
        };
        let mut running = RunningAttempt {
            node: attempt.node,
            identity: attempt.identity,
            live_object: attempt.live_object,
            solid_owner_count: attempt.solid_owner_count,
            switches: shared.switches,
            dangling_owners: &mut self.dangling_owners,
            waiting_owners: &mut self.waiting_owners,
        };
        let next = running.handle_response(attempt.step, response, shared, cx);
        self.attempt = running.suspend_or_finish(next, shared, cx);
    }

    pub(super) fn digest(&self, shared: &SharedState, cluster: &Cluster, digester: &mut Digester) {
        let Some(attempt) = &self.attempt else {
            return digester.number(0);
        };
        shared.graph.digest_identity(attempt.node, cluster, digester);
        digester.number(match attempt.step {
            Step::ReadItem => 1,
            Step::ReadOwner { reference_index } => 0x100 + reference_index as u64,
            Step::Strip(patch) => 0x10 + patch.digest_state(),
            Step::Unblock(patch) => 0x20 + patch.digest_state(),
            Step::Delete {
                with_resource_version,
                ..
            } => 0x30 + u64::from(with_resource_version),
            Step::ReadAfterConflict { .. } => 0x40,
            Step::RemoveFinalizer(removal) => {
                let (conflict_count, is_patch_pending) = removal.digest_state();
                0x50 + 2 * conflict_count as u64 + u64::from(is_patch_pending)
            }
        });
        if let Some(live_object) = &attempt.live_object {
            digester.object(cluster, live_object);
        }
        digester.number(u64::from(attempt.solid_owner_count));
        digester.signed(attempt.backoff_until.map_or(i64::MIN, |until| until.0));
        for list in [&self.dangling_owners, &self.waiting_owners] {
            digester.number(list.len() as u64);
            for &uid in list {
                digester.name(&cluster.names, uid);
            }
        }
    }
}

impl RunningAttempt<'_> {
    /// Returns the suspended attempt if it has another request to send. Otherwise finishes the queue item.
    fn suspend_or_finish(
        self,
        next: NextAction,
        shared: &mut SharedState,
        cx: &mut GcContext,
    ) -> Option<Attempt> {
        let (backoff_until, step, request) = match next {
            NextAction::Call(step, request) => (None, step, request),
            NextAction::CallAt(time, step, request) => (Some(time), step, request),
            NextAction::End(outcome) => {
                shared.finish(QUEUE, self.node, outcome, cx);
                return None;
            }
        };
        let RunningAttempt {
            node,
            identity,
            live_object,
            solid_owner_count,
            ..
        } = self;
        Some(Attempt {
            node,
            identity,
            step,
            live_object,
            solid_owner_count,
            request,
            backoff_until,
        })
    }

    fn begin(&mut self, shared: &mut SharedState, cx: &mut GcContext) -> NextAction {
        let node = &shared.graph[self.node];
        // A virtual node represents an owner that is known only from a reference.
        let is_stale = node.is_virtual()
            && (shared.graph.find(self.identity.uid))
                .is_none_or(|current| !shared.graph[current].is_virtual());
        if cx.fx.test("item-stale", is_stale) {
            return NextAction::End(Outcome::Forget(QueueReason::StaleVirtual, Rule("GC-31")));
        }
        if cx.fx.test(
            "item-terminating",
            node.is_being_deleted() && !node.is_deleting_dependents(),
        ) {
            return NextAction::End(Outcome::Success(QueueReason::AlreadyDeleting, Rule("GC-32")));
        }
        let target = request_target(&self.identity, cx.mapper);
        cx.fx.line("item-get", || lookup_value(&target));
        match target {
            Ok(target) => NextAction::Call(
                Step::ReadItem,
                Request {
                    target,
                    verb: Verb::Get,
                },
            ),
            Err(error) => {
                const RULE: Rule = Rule("GC-33");
                self.record_decision(Decision::Unreadable, RULE, cx);
                NextAction::End(match error {
                    TargetError::Unmapped => Outcome::Retry(QueueReason::UnmappedKind, RULE),
                    TargetError::MissingNamespace => Outcome::Forget(QueueReason::ScopeMismatch, RULE),
                })
            }
        }
    }

    fn handle_response(
        &mut self,
        step: Step,
        response: &Response,
        shared: &mut SharedState,
        cx: &mut GcContext,
    ) -> NextAction {
        match step {
            Step::ReadItem => self.on_item_read(response, shared, cx),
            Step::ReadOwner { reference_index } => self.on_owner_read(reference_index, response, shared, cx),
            Step::Strip(mut patch) => {
                let progress =
                    patch.handle_response(response, ReferenceChange::Strip(self.dangling_owners), cx);
                self.continue_strip(patch, progress)
            }
            Step::Unblock(mut patch) => {
                let owners = shared.graph[self.node].owners().clone();
                let progress = patch.handle_response(response, ReferenceChange::Unblock(&owners), cx);
                self.continue_unblock(patch, progress, cx)
            }
            Step::Delete {
                policy,
                with_resource_version,
            } => self.on_delete_response(policy, with_resource_version, response, shared, cx),
            Step::ReadAfterConflict { policy } => self.on_conflict_read(policy, response, shared, cx),
            Step::RemoveFinalizer(mut removal) => {
                let progress = removal.handle_response(response, cx);
                self.continue_finalizer_removal(removal, progress, cx)
            }
        }
    }

    fn on_item_read(
        &mut self,
        response: &Response,
        shared: &mut SharedState,
        cx: &mut GcContext,
    ) -> NextAction {
        let live_object = response.as_object().filter(|_| response.is_success());
        if live_object.is_none() && response.code != 404 {
            return NextAction::End(Outcome::Retry(QueueReason::Failed, Rule("GC-30")));
        }
        let live_object = live_object.filter(|live_object| live_object.meta.uid == self.identity.uid);
        cx.fx.test("item-gone", live_object.is_none());
        let Some(live_object) = live_object else {
            cx.fx.line("item-virtual-delete", LineValue::default);
            return self.report_missing(Rule("GC-34"), shared, cx);
        };
        if cx
            .fx
            .test("item-waits", shared.graph[self.node].is_deleting_dependents())
        {
            cx.fx.line("item-dependents", LineValue::default);
            return self.process_deleting_dependents(shared, cx);
        }
        if cx
            .fx
            .test("item-unowned", live_object.meta.owner_references.is_empty())
        {
            self.record_decision(Decision::NoOwners, Rule("GC-37"), cx);
            return NextAction::End(Outcome::Success(QueueReason::Done, Rule("GC-37")));
        }
        self.live_object = Some(live_object.clone());
        self.classify(0, shared, cx)
    }

    /// Reports a missing object to the graph builder with a virtual delete event (GC-35).
    fn report_missing(&mut self, rule: Rule, shared: &mut SharedState, cx: &mut GcContext) -> NextAction {
        shared.queue_virtual_delete(self.identity, Rule("GC-35"), cx);
        NextAction::End(Outcome::Forget(QueueReason::Gone, rule))
    }

    /// Removes the `foregroundDeletion` finalizer if no dependent blocks the owner, and otherwise queues the blocking
    /// dependents (upstream: `processDeletingDependentsItem`; GC-50).
    fn process_deleting_dependents(&mut self, shared: &mut SharedState, cx: &mut GcContext) -> NextAction {
        const RULE: Rule = Rule("GC-50");
        let uid = self.identity.uid;
        let Blockers {
            total: blocking_count,
            terminating: terminating_count,
        } = shared.graph.blockers(self.node);
        let graph = &shared.graph;
        cx.fx.line("dependents", || self.identity.into());
        cx.fx.line("dependents-blockers", || {
            let dependents = graph.dependents(self.node).map(|dependent| &graph[dependent]);
            let blockers = dependents.filter(|dependent| dependent.blocker_contribution(uid).total > 0);
            LineValue::List(blockers.map(|blocker| blocker.identity().into()).collect())
        });
        if cx.fx.test("dependents-none", blocking_count == 0) {
            cx.fx.line("dependents-finalize", || LineValue::Requests);
            let finalizer = Name::FOREGROUND_DELETION;
            self.record_decision(Decision::RemoveFinalizer(finalizer), RULE, cx);
            let (removal, progress) = FinalizerRemoval::begin(self.identity, finalizer, cx);
            return self.continue_finalizer_removal(removal, progress, cx);
        }
        cx.fx.line("dependents-queue", || LineValue::Queued);
        self.record_decision(
            Decision::WaitForDependents {
                blocking: blocking_count,
            },
            RULE,
            cx,
        );
        let skips_terminating = shared.skips_no_ops && terminating_count >= SKIP_TERMINATING_THRESHOLD;
        let should_enqueue = |graph: &Graph, dependent: NodeId| {
            let dependent = &graph[dependent];
            dependent.blocker_contribution(uid).total > 0
                && !dependent.is_deleting_dependents()
                && !(skips_terminating && dependent.is_being_deleted())
        };
        if !skips_terminating || terminating_count < blocking_count {
            shared.enqueue_dependents_to_delete(self.node, should_enqueue, QueueReason::OwnerWaits, RULE, cx);
        }
        NextAction::End(Outcome::Success(QueueReason::Done, RULE))
    }

    /// Classifies the references starting at index `first`, stopping at the first owner that needs a GET (upstream:
    /// `classifyReferences`; GC-38).
    fn classify(&mut self, first: usize, shared: &mut SharedState, cx: &mut GcContext) -> NextAction {
        const RULE: Rule = Rule("GC-39");
        let Some(live_object) = self.live_object.clone() else {
            return NextAction::End(Outcome::Retry(QueueReason::Failed, Rule("GC-30")));
        };
        for (index, reference) in live_object.meta.owner_references.iter().enumerate().skip(first) {
            let item_namespace = self.identity.namespace;
            let referenced = Identity::of_reference(reference, item_namespace);
            cx.fx.line("item-owner", || referenced.into());
            let absent_owner = [Name::EMPTY, item_namespace].into_iter().find_map(|namespace| {
                let owner = Identity::of_reference(reference, namespace);
                shared.absent_owners.has(&owner).then_some(owner)
            });
            cx.fx.test("item-cached", absent_owner.is_some());
            if let Some(owner) = absent_owner {
                shared.cache_hits += 1;
                cx.fx.push(|| Effect::CacheHit { owner, rule: RULE });
                self.record_classification(
                    reference,
                    ReferenceClass::Dangling,
                    ReferenceClassReason::CachedAbsent,
                    cx,
                );
                continue;
            }
            shared.cache_misses += 1;
            let target = request_target(&referenced, cx.mapper);
            cx.fx.line("item-get-owner", || lookup_value(&target));
            return match target {
                Ok(target) => NextAction::Call(
                    Step::ReadOwner {
                        reference_index: index,
                    },
                    Request {
                        target,
                        verb: Verb::Get,
                    },
                ),
                Err(TargetError::Unmapped) => {
                    self.record_decision(
                        Decision::UnmappedKind {
                            reference: *reference,
                        },
                        RULE,
                        cx,
                    );
                    NextAction::End(Outcome::Retry(QueueReason::UnmappedKind, RULE))
                }
                Err(TargetError::MissingNamespace) => {
                    self.record_decision(
                        Decision::ScopeMismatch {
                            reference: *reference,
                        },
                        RULE,
                        cx,
                    );
                    NextAction::End(Outcome::Forget(QueueReason::ScopeMismatch, RULE))
                }
            };
        }
        self.decide(&live_object, shared, cx)
    }

    fn on_owner_read(
        &mut self,
        index: usize,
        response: &Response,
        shared: &mut SharedState,
        cx: &mut GcContext,
    ) -> NextAction {
        let reference = self
            .live_object
            .as_ref()
            .and_then(|live_object| live_object.meta.owner_references.get(index))
            .copied();
        let owner = response.as_object().filter(|_| response.is_success());
        let (Some(reference), true) = (reference, owner.is_some() || response.code == 404) else {
            return NextAction::End(Outcome::Retry(QueueReason::Failed, Rule("GC-39")));
        };
        let (class, reason) = match owner {
            None => (ReferenceClass::Dangling, ReferenceClassReason::NotFound),
            Some(owner) if owner.meta.uid != reference.uid => {
                (ReferenceClass::Dangling, ReferenceClassReason::OtherUid)
            }
            Some(owner) if !owner.meta.is_deleting() => (ReferenceClass::Solid, ReferenceClassReason::Lives),
            Some(owner) if owner.meta.has_finalizer(Name::FOREGROUND_DELETION) => (
                ReferenceClass::Waiting,
                ReferenceClassReason::DeletingInForeground,
            ),
            Some(_) => (
                ReferenceClass::Solid,
                ReferenceClassReason::DeletingWithoutForeground,
            ),
        };
        if class == ReferenceClass::Dangling {
            let kind = cx.mapper.find_served(reference.api_version, reference.kind);
            let is_namespaced = kind.is_none_or(|kind| cx.mapper.kinds().get(kind).is_namespaced());
            let namespace = if is_namespaced {
                self.identity.namespace
            } else {
                Name::EMPTY
            };
            shared.remember_absent(Identity::of_reference(&reference, namespace), Rule("GC-39"), cx);
        }
        self.record_classification(&reference, class, reason, cx);
        self.classify(index + 1, shared, cx)
    }

    fn record_classification(
        &mut self,
        reference: &OwnerReference,
        class: ReferenceClass,
        reason: ReferenceClassReason,
        cx: &mut GcContext,
    ) {
        let line = match class {
            ReferenceClass::Solid => {
                self.solid_owner_count += 1;
                "item-solid"
            }
            ReferenceClass::Dangling => {
                self.dangling_owners.push(reference.uid);
                "item-dangling"
            }
            ReferenceClass::Waiting => {
                self.waiting_owners.push(reference.uid);
                "item-waiting"
            }
        };
        let (item, reference) = (self.identity, *reference);
        cx.fx
            .line(line, || Identity::of_reference(&reference, item.namespace).into());
        cx.fx.push(|| Effect::Classified {
            item,
            reference,
            class,
            because: reason,
            rule: Rule("GC-40"),
        });
    }

    /// Decides whether to keep, patch or delete the object once all its references are classified (GC-41).
    fn decide(&mut self, live_object: &Object, shared: &mut SharedState, cx: &mut GcContext) -> NextAction {
        const RULE: Rule = Rule("GC-41");
        if cx.fx.test("item-has-solid", self.solid_owner_count > 0) {
            cx.fx.line("item-keep", || LineValue::Requests);
            self.dangling_owners.append(self.waiting_owners);
            if self.dangling_owners.is_empty() {
                self.record_decision(Decision::Keep, RULE, cx);
                return NextAction::End(Outcome::Success(QueueReason::Done, RULE));
            }
            let item = self.identity;
            let uids = &*self.dangling_owners;
            cx.fx.push(|| Effect::Decided {
                item,
                decision: Decision::StripReferences { uids: uids.clone() },
                rule: RULE,
            });
            let (patch, progress) = ReferencePatch::begin(item, ReferenceChange::Strip(uids), cx.mapper);
            return self.continue_strip(patch, progress);
        }
        let graph = &shared.graph;
        let passes_wait_on = !self.waiting_owners.is_empty() && graph.dependents_len(self.node) > 0;
        if cx.fx.test("item-has-waiting", passes_wait_on) {
            let may_be_cycle = graph
                .dependents(self.node)
                .any(|dependent| graph[dependent].is_deleting_dependents());
            if cx
                .fx
                .test_of("item-unblock", may_be_cycle, || LineValue::Requests)
            {
                self.record_decision(Decision::Unblock, Rule("GC-42"), cx);
                let change = ReferenceChange::Unblock(graph[self.node].owners());
                let (patch, progress) = ReferencePatch::begin(self.identity, change, cx.mapper);
                return self.continue_unblock(patch, progress, cx);
            }
            return self.delete("item-delete-foreground", Policy::Foreground, cx);
        }
        let policy = if live_object.meta.has_finalizer(Name::ORPHAN) {
            Policy::Orphan
        } else if live_object.meta.has_finalizer(Name::FOREGROUND_DELETION) {
            Policy::Foreground
        } else {
            Policy::Background
        };
        self.delete("item-delete", policy, cx)
    }

    fn continue_strip(&mut self, patch: ReferencePatch, progress: Progress) -> NextAction {
        match progress {
            Progress::Call(request) | Progress::CallAfter(_, request) => {
                NextAction::Call(Step::Strip(patch), request)
            }
            Progress::Done => NextAction::End(Outcome::Success(QueueReason::Done, Rule("GC-41"))),
            Progress::Failed { .. } => NextAction::End(Outcome::Retry(QueueReason::Failed, Rule("GC-58"))),
        }
    }

    fn continue_unblock(
        &mut self,
        patch: ReferencePatch,
        progress: Progress,
        cx: &mut GcContext,
    ) -> NextAction {
        match progress {
            Progress::Call(request) | Progress::CallAfter(_, request) => {
                NextAction::Call(Step::Unblock(patch), request)
            }
            Progress::Done => self.delete("item-delete-foreground", Policy::Foreground, cx),
            Progress::Failed { .. } => NextAction::End(Outcome::Retry(QueueReason::Failed, Rule("GC-59"))),
        }
    }

    fn continue_finalizer_removal(
        &mut self,
        removal: FinalizerRemoval,
        progress: Progress,
        cx: &mut GcContext,
    ) -> NextAction {
        match progress {
            Progress::Call(request) => NextAction::Call(Step::RemoveFinalizer(removal), request),
            Progress::CallAfter(delay, request) => {
                NextAction::CallAt(cx.now + delay, Step::RemoveFinalizer(removal), request)
            }
            Progress::Done => NextAction::End(Outcome::Success(QueueReason::Done, Rule("GC-52"))),
            Progress::Failed { .. } => NextAction::End(Outcome::Retry(QueueReason::Failed, Rule("GC-52"))),
        }
    }

    fn delete(&mut self, line: &'static str, policy: Policy, cx: &mut GcContext) -> NextAction {
        cx.fx.line(line, || LineValue::Requests);
        self.record_decision(Decision::Delete(policy), Rule("GC-41"), cx);
        self.delete_request(policy, self.switches.has(Switch::GcDeleteUsesResourceVersion), cx)
    }

    /// Builds the DELETE, with a UID precondition and optionally a resourceVersion precondition (GC-43).
    fn delete_request(
        &mut self,
        policy: Policy,
        with_resource_version: bool,
        cx: &mut GcContext,
    ) -> NextAction {
        let Ok(target) = request_target(&self.identity, cx.mapper) else {
            return NextAction::End(Outcome::Retry(QueueReason::UnmappedKind, Rule("GC-43")));
        };
        let resource_version = self
            .live_object
            .as_ref()
            .map(|live_object| live_object.meta.resource_version);
        let options = DeleteOptions {
            policy: Some(policy),
            uid: Some(self.identity.uid),
            resource_version: resource_version.filter(|_| with_resource_version),
            ..DeleteOptions::default()
        };
        let request = Request {
            target,
            verb: Verb::Delete(options),
        };
        NextAction::Call(
            Step::Delete {
                policy,
                with_resource_version,
            },
            request,
        )
    }

    fn on_delete_response(
        &mut self,
        policy: Policy,
        with_resource_version: bool,
        response: &Response,
        shared: &mut SharedState,
        cx: &mut GcContext,
    ) -> NextAction {
        if response.is_success() {
            return NextAction::End(Outcome::Success(QueueReason::Done, Rule("GC-43")));
        }
        if response.code == 404 {
            return self.on_delete_not_found(shared, cx);
        }
        if response.code == 409
            && with_resource_version
            && let Ok(target) = request_target(&self.identity, cx.mapper)
        {
            cx.fx.line("item-conflict", || LineValue::Requests);
            return NextAction::Call(
                Step::ReadAfterConflict { policy },
                Request {
                    target,
                    verb: Verb::Get,
                },
            );
        }
        NextAction::End(Outcome::Retry(QueueReason::Failed, Rule("GC-43")))
    }

    /// Handles the GET that follows a DELETE conflict. If the owner references are unchanged, the DELETE is retried
    /// with only the UID precondition (GC-44).
    fn on_conflict_read(
        &mut self,
        policy: Policy,
        response: &Response,
        shared: &mut SharedState,
        cx: &mut GcContext,
    ) -> NextAction {
        const RULE: Rule = Rule("GC-44");
        if response.code == 404 {
            // In newer versions, an object that has disappeared since the conflict counts as a 404 from the DELETE.
            if self.switches.has(Switch::GcConflictGoneIsNotFound) {
                return self.on_delete_not_found(shared, cx);
            }
            return NextAction::End(Outcome::Success(QueueReason::Gone, RULE));
        }
        let current = response.as_object().filter(|_| response.is_success());
        let owners_unchanged =
            current
                .zip(self.live_object.as_ref())
                .is_some_and(|(current, live_object)| {
                    current.meta.uid == self.identity.uid
                        && current.meta.resource_version != live_object.meta.resource_version
                        && current.meta.owner_references == live_object.meta.owner_references
                });
        if owners_unchanged {
            self.record_decision(Decision::RetryWithUidOnly, RULE, cx);
            return self.delete_request(policy, false, cx);
        }
        NextAction::End(Outcome::Retry(QueueReason::Failed, RULE))
    }

    /// Handles a 404 response to the DELETE (GC-45).
    fn on_delete_not_found(&mut self, shared: &mut SharedState, cx: &mut GcContext) -> NextAction {
        if self.switches.has(Switch::GcDeleteNotFoundIsVirtualDelete) {
            cx.fx.line("item-not-found", LineValue::default);
            self.report_missing(Rule("GC-45"), shared, cx)
        } else {
            NextAction::End(Outcome::Retry(QueueReason::Failed, Rule("GC-45")))
        }
    }

    fn record_decision(&self, decision: Decision, rule: Rule, cx: &mut GcContext) {
        let item = self.identity;
        cx.fx.push(|| Effect::Decided { item, decision, rule });
    }
}

/// The value of a line that reads an object: the response, or why no request can be sent.
fn lookup_value(target: &Result<Target, TargetError>) -> LineValue {
    match target {
        Ok(_) => LineValue::Requests,
        Err(TargetError::Unmapped) => LineValue::Word("unknown-kind"),
        Err(TargetError::MissingNamespace) => LineValue::Word("wrong-scope"),
    }
}
