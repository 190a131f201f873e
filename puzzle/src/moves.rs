//! The moves of a puzzle: which are possible in a state, and what they do. The crate documentation defines *level*,
//! *move* and *operator*.

use crate::format::{Action, Fault};
use crate::level::Level;
use crate::operator;
use crate::program::Program;
use crate::report::{Call, MoveEvent, MoveReport};
use crate::state::{State, sort_by_creation, triggers_reconcile};
use kubeloupe_core::apiserver::{DeleteOptions, Patch, Policy, Request, Verb};
use kubeloupe_core::object::List;
use kubeloupe_core::sim::{Actor, Change};
use serde::{Deserialize, Serialize};

/// Once this many watch events are in transit, the next move must deliver one.
pub(crate) const MAX_PENDING_EVENTS: usize = 4;

/// One step of one actor.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
pub enum Move {
    /// The operator runs its next line.
    Run,
    /// The operator receives the oldest watch event.
    Deliver,
    /// The operator receives an event before older ones, which are for another kind and so come from another watch.
    #[serde(rename = "overtake")]
    DeliverOutOfOrder,
    /// The garbage collector makes its next write.
    #[serde(rename = "collect")]
    CollectGarbage,
    /// The level's next action happens.
    #[serde(rename = "act")]
    PerformAction,
    /// The operator crashes and restarts.
    Crash,
    /// The operator runs its next line, and the cloud returns an error.
    #[serde(rename = "fail")]
    FailCloudCall,
}

/// A level with the program that its operator runs.
#[derive(Clone, Copy)]
pub(crate) struct Game<'a> {
    pub level: &'a Level,
    pub program: &'a Program,
}

impl Game<'_> {
    /// The possible moves, in the order of their buttons in the player UI.
    pub(crate) fn possible_moves(self, state: &State) -> Vec<Move> {
        if state.failure.is_some() {
            return Vec::new();
        }
        if state.pending_events.len() >= MAX_PENDING_EVENTS {
            return vec![Move::Deliver];
        }
        let candidates = [
            Move::Run,
            Move::Deliver,
            Move::DeliverOutOfOrder,
            Move::CollectGarbage,
            Move::PerformAction,
            Move::Crash,
            Move::FailCloudCall,
        ];
        candidates
            .into_iter()
            .filter(|&candidate| self.is_possible(state, candidate))
            .collect()
    }

    /// The move that follows if no user acts, nothing goes wrong and no watch event is delayed.
    pub(crate) fn fair_move(self, state: &State) -> Option<Move> {
        let mut candidates = [Move::Deliver, Move::CollectGarbage, Move::Run].into_iter();
        candidates.find(|&candidate| state.failure.is_none() && self.is_possible(state, candidate))
    }

    /// The index of the line that [`Move::Run`] runs. It is 0 if a reconcile is queued but has not started.
    pub(crate) fn next_line(self, state: &State) -> Option<usize> {
        let line = state.reconcile.as_ref().map(|reconcile| reconcile.line);
        line.or(state.queued.then_some(0))
            .filter(|&line| line < self.program.0.len())
    }

    fn is_possible(self, state: &State, next_move: Move) -> bool {
        let Level { cluster, spec, .. } = self.level;
        let available_fault = spec.fault.filter(|_| !state.fault_injected);
        match next_move {
            Move::Run => self.next_line(state).is_some(),
            Move::Deliver => !state.pending_events.is_empty(),
            Move::DeliverOutOfOrder => spec.separate_watches && state.out_of_order_event_index().is_some(),
            Move::CollectGarbage => state.next_collector_write(cluster).is_some(),
            Move::PerformAction => spec.actions.get(state.actions_done).is_some_and(|&action| {
                let mut keys = cluster.child_key.iter().chain([&cluster.object_key]);
                action != Action::ReuseName || keys.all(|key| state.api.get(key).is_none())
            }),
            Move::Crash => available_fault == Some(Fault::Crash),
            Move::FailCloudCall => {
                let calls_cloud = |line: usize| self.program.0[line].statement.calls_cloud();
                available_fault == Some(Fault::CloudError) && self.next_line(state).is_some_and(calls_cloud)
            }
        }
    }

    /// Returns `None`, and changes nothing, if the move is not possible.
    pub(crate) fn apply(self, state: &mut State, next_move: Move) -> Option<MoveReport> {
        if !self.possible_moves(state).contains(&next_move) {
            return None;
        }
        let cluster = &self.level.cluster;
        state.fault_injected |= matches!(next_move, Move::Crash | Move::FailCloudCall);
        let (event, request) = match next_move {
            Move::Run | Move::FailCloudCall => {
                return Some(operator::run_line(
                    cluster,
                    self.program,
                    state,
                    next_move == Move::FailCloudCall,
                ));
            }
            Move::Deliver => (self.deliver_event(state, 0)?, None),
            Move::DeliverOutOfOrder => (
                self.deliver_event(state, state.out_of_order_event_index()?)?,
                None,
            ),
            Move::CollectGarbage => (
                MoveEvent::CollectorWrote,
                Some((
                    Actor::GarbageCollector,
                    state.next_collector_write(cluster)?.clone(),
                )),
            ),
            Move::PerformAction => {
                let action = self.level.spec.actions[state.actions_done];
                state.actions_done += 1;
                (
                    MoveEvent::ActionPerformed(action),
                    Some((Actor::Client, self.action_request(state, action))),
                )
            }
            Move::Crash => {
                state.restart_operator(cluster);
                (MoveEvent::Crashed, None)
            }
        };
        let call = request.map(|(actor, request)| Call {
            response: state.send(cluster, actor, &request),
            request,
        });
        Some(MoveReport { event, call })
    }

    fn deliver_event(self, state: &mut State, index: usize) -> Option<MoveEvent> {
        let cluster = &self.level.cluster;
        let (change, snapshot) = state.pending_events.remove(index)?;
        state
            .cache
            .retain(|cached| cached.object.key() != snapshot.object.key());
        if change != Change::Deleted {
            state.cache.push(snapshot.clone());
            sort_by_creation(cluster, &mut state.cache);
        }
        if change == Change::Added && cluster.is_child(&snapshot.object) {
            state.expects_child = false;
        }
        state.queued |= triggers_reconcile(cluster, &snapshot.object);
        Some(MoveEvent::Delivered(change, snapshot))
    }

    fn action_request(self, state: &State, action: Action) -> Request {
        let cluster = &self.level.cluster;
        let delete = |policy| {
            Verb::Delete(DeleteOptions {
                policy: Some(policy),
                ..DeleteOptions::default()
            })
        };
        let verb = match action {
            Action::Delete => delete(Policy::Background),
            Action::DeleteForeground => delete(Policy::Foreground),
            Action::Edit => Verb::Patch(Box::new(Patch {
                // `touches` forces a write. It stands for a change to the spec, which is not simulated.
                touches: true,
                ..Patch::default()
            })),
            Action::ReuseName => {
                let key = cluster.child_key.unwrap_or(cluster.object_key);
                let mut body = cluster.child_create_body(key, None, false);
                // Without the owner label, the new object is not one of the operator's children.
                body.object.meta.labels = List::EMPTY;
                return cluster.request(key, Verb::Create(body.into()));
            }
            // The backup controller has no race: it reads the stored finalizers, and adds or removes only its own.
            Action::AddFinalizer | Action::RemoveFinalizer => {
                let stored_meta = state.api.get(&cluster.object_key).map(|object| &object.meta);
                let finalizers = stored_meta
                    .iter()
                    .flat_map(|meta| meta.finalizers.iter().copied());
                let other_finalizers = finalizers.filter(|&name| name != cluster.backup_finalizer);
                let own_finalizer = (action == Action::AddFinalizer).then_some(cluster.backup_finalizer);
                Verb::Patch(Box::new(Patch {
                    finalizers: Some(other_finalizers.chain(own_finalizer).collect()),
                    resource_version: stored_meta.map(|meta| meta.resource_version),
                    ..Patch::default()
                }))
            }
        };
        cluster.request(cluster.object_key, verb)
    }
}
