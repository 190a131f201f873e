//! The worker of the `attemptToOrphan` queue (upstream: `attemptToOrphanWorker`), as a state machine that suspends at
//! each API request.

use super::GcContext;
use super::patches::{FinalizerRemoval, Progress, ReferenceChange, ReferencePatch};
use super::shared::{Outcome, SharedState};
use crate::Map;
use crate::model::{
    Cluster, Decision, Digester, Effect, Identity, LineValue, NodeId, QueueName, QueueReason, Request,
    Response, RestMapper, Rule,
};
use crate::object::{Name, Time};
use alloc::vec::Vec;

const QUEUE: QueueName = QueueName::AttemptToOrphan;

/// A worker of the `attemptToOrphan` queue (GC-55).
///
/// Upstream patches all dependents in parallel. This worker patches them in sequence and continues after a failure.
#[derive(Clone, Debug, Default)]
pub(super) struct OrphanWorker {
    attempt: Option<Attempt>,
    /// The owner's dependents when the attempt began. Attempts reuse this buffer.
    dependents: Vec<Identity>,
}

/// An attempt that is waiting for a response.
#[derive(Clone, Debug)]
struct Attempt {
    node: NodeId,
    identity: Identity,
    step: Step,
    /// Whether any patch failed, in which case the owner keeps its `orphan` finalizer.
    has_failed_patch: bool,
    request: Request,
    backoff_until: Option<Time>,
}

/// The purpose of the pending request.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Step {
    /// Removes the reference to the owner from the dependent with this index.
    Strip {
        dependent_index: usize,
        patch: ReferencePatch,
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
    has_failed_patch: bool,
    dependents: &'a [Identity],
}

impl OrphanWorker {
    pub(super) fn request(&self) -> Option<&Request> {
        self.attempt.as_ref().map(|attempt| &attempt.request)
    }

    pub(super) fn backoff_until(&self) -> Option<Time> {
        self.attempt.as_ref()?.backoff_until
    }

    pub(super) fn node(&self) -> Option<NodeId> {
        self.attempt.as_ref().map(|attempt| attempt.node)
    }

    pub(super) fn dependents(&self) -> &[Identity] {
        if self.attempt.is_some() {
            &self.dependents
        } else {
            &[]
        }
    }

    pub(super) fn begin(&mut self, node: NodeId, shared: &mut SharedState, cx: &mut GcContext) {
        let graph = &shared.graph;
        let identity = graph[node].identity();
        self.dependents.clear();
        self.dependents.extend(
            graph
                .dependents(node)
                .map(|dependent| graph[dependent].identity()),
        );
        cx.fx.line("orphan-dependents", || {
            LineValue::List(
                self.dependents
                    .iter()
                    .map(|&dependent| dependent.into())
                    .collect(),
            )
        });
        let dependent_count = self.dependents.len() as u32;
        cx.fx.push(|| Effect::Decided {
            item: identity,
            decision: Decision::OrphanDependents {
                dependents: dependent_count,
            },
            rule: Rule("GC-55"),
        });
        let mut running = RunningAttempt {
            node,
            identity,
            has_failed_patch: false,
            dependents: &self.dependents,
        };
        let next = running.patch_dependents_from(0, cx);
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
        let Attempt {
            node,
            identity,
            has_failed_patch,
            ..
        } = attempt;
        let mut running = RunningAttempt {
            node,
            identity,
            has_failed_patch,
            dependents: &self.dependents,
        };
        let next = match attempt.step {
            Step::Strip {
                dependent_index,
                mut patch,
            } => {
                let progress = patch.handle_response(response, ReferenceChange::Strip(&[identity.uid]), cx);
                running.continue_strip(dependent_index, patch, progress, cx)
            }
            Step::RemoveFinalizer(mut removal) => {
                let progress = removal.handle_response(response, cx);
                running.continue_finalizer_removal(removal, progress, cx)
            }
        };
        self.attempt = running.suspend_or_finish(next, shared, cx);
    }

    /// Implements [`GarbageCollector::reorder_orphaning`](super::GarbageCollector::reorder_orphaning).
    pub(super) fn reorder(&mut self, order: &[Identity], mapper: &RestMapper) -> bool {
        let Some(attempt) = &mut self.attempt else {
            return false;
        };
        let Step::Strip {
            dependent_index: 0,
            patch,
        } = attempt.step
        else {
            return false;
        };
        if !patch.is_at_first_request() || !is_permutation(&self.dependents, order) {
            return false;
        }
        self.dependents.copy_from_slice(order);
        let Attempt { node, identity, .. } = *attempt;
        let mut running = RunningAttempt {
            node,
            identity,
            has_failed_patch: false,
            dependents: &self.dependents,
        };
        let Some(NextAction::Call(step, request)) = running.next_patch(0, mapper) else {
            return false;
        };
        (attempt.step, attempt.request, attempt.has_failed_patch) = (step, request, running.has_failed_patch);
        true
    }

    pub(super) fn digest(&self, shared: &SharedState, cluster: &Cluster, digester: &mut Digester) {
        let Some(attempt) = &self.attempt else {
            return digester.number(0);
        };
        shared.graph.digest_identity(attempt.node, cluster, digester);
        digester.number(match attempt.step {
            Step::Strip {
                dependent_index,
                patch,
            } => 0x10 + 4 * dependent_index as u64 + patch.digest_state(),
            Step::RemoveFinalizer(removal) => {
                let (conflict_count, is_patch_pending) = removal.digest_state();
                1 + 2 * conflict_count as u64 + u64::from(is_patch_pending)
            }
        });
        digester.number(u64::from(attempt.has_failed_patch));
        digester.signed(attempt.backoff_until.map_or(i64::MIN, |until| until.0));
        for dependent in &self.dependents {
            dependent.digest(cluster, digester);
        }
    }
}

fn is_permutation(list: &[Identity], order: &[Identity]) -> bool {
    let mut unmatched: Map<Identity, usize> = Map::default();
    for &identity in list {
        *unmatched.entry(identity).or_default() += 1;
    }
    let consume = |identity: &Identity| match unmatched.get_mut(identity) {
        Some(count) if *count > 0 => {
            *count -= 1;
            true
        }
        _ => false,
    };
    order.len() == list.len() && order.iter().all(consume)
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
            has_failed_patch,
            ..
        } = self;
        Some(Attempt {
            node,
            identity,
            step,
            has_failed_patch,
            request,
            backoff_until,
        })
    }

    /// Starts patching the next dependent, searching from index `first`. A dependent whose kind the REST mapper no
    /// longer knows is skipped and counts as a failure.
    fn next_patch(&mut self, first: usize, mapper: &RestMapper) -> Option<NextAction> {
        for dependent_index in first..self.dependents.len() {
            let change = ReferenceChange::Strip(&[self.identity.uid]);
            match ReferencePatch::begin(self.dependents[dependent_index], change, mapper) {
                (patch, Progress::Call(request)) => {
                    return Some(NextAction::Call(
                        Step::Strip {
                            dependent_index,
                            patch,
                        },
                        request,
                    ));
                }
                _ => self.has_failed_patch = true,
            }
        }
        None
    }

    /// Patches the dependents from index `first`, then removes the owner's `orphan` finalizer.
    fn patch_dependents_from(&mut self, first: usize, cx: &mut GcContext) -> NextAction {
        if let Some(next) = self.next_patch(first, cx.mapper) {
            cx.fx.line("orphan-patch", || LineValue::Requests);
            return next;
        }
        if cx.fx.test("orphan-failed", self.has_failed_patch) {
            return NextAction::End(Outcome::Retry(QueueReason::Failed, Rule("GC-55")));
        }
        cx.fx.line("orphan-finalize", || LineValue::Requests);
        let finalizer = Name::ORPHAN;
        let item = self.identity;
        cx.fx.push(|| Effect::Decided {
            item,
            decision: Decision::RemoveFinalizer(finalizer),
            rule: Rule("GC-55"),
        });
        let (removal, progress) = FinalizerRemoval::begin(item, finalizer, cx);
        self.continue_finalizer_removal(removal, progress, cx)
    }

    fn continue_strip(
        &mut self,
        dependent_index: usize,
        patch: ReferencePatch,
        progress: Progress,
        cx: &mut GcContext,
    ) -> NextAction {
        match progress {
            Progress::Call(request) | Progress::CallAfter(_, request) => {
                return NextAction::Call(
                    Step::Strip {
                        dependent_index,
                        patch,
                    },
                    request,
                );
            }
            // A deleted dependent has no reference to remove.
            Progress::Done | Progress::Failed { not_found: true } => {}
            Progress::Failed { not_found: false } => self.has_failed_patch = true,
        }
        self.patch_dependents_from(dependent_index + 1, cx)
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
            Progress::Done => NextAction::End(Outcome::Forget(QueueReason::Done, Rule("GC-55"))),
            Progress::Failed { .. } => NextAction::End(Outcome::Retry(QueueReason::Failed, Rule("GC-52"))),
        }
    }
}
