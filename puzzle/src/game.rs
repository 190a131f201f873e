//! The rules of a puzzle: which moves are possible in a state, and what they do. The crate documentation defines *level*,
//! *move* and *operator*.

use crate::format::Action;
use crate::hazards::MAX_HAZARDS;
use crate::level::Level;
use crate::moves::Move;
use crate::program::{Program, Statement};
use crate::report::{Call, MoveEvent, MoveReport};
use crate::state::{Reconcile, State, sort_by_creation, triggers_reconcile};
use crate::{actions, operator};
use kubeloupe_core::apiserver::Change;
use kubeloupe_core::sim::Actor;

/// Once this many watch events are in transit, the next move must deliver one.
pub(crate) const MAX_PENDING_EVENTS: usize = 4;

/// The moves that Break it can offer, in the order of their buttons.
const OFFERED_MOVES: [Move; 9] = [
    Move::Dequeue,
    Move::RunToCall,
    Move::Deliver,
    Move::DeliverOutOfOrder,
    Move::CollectGarbage,
    Move::PerformAction,
    Move::Crash,
    Move::FailCloudCall,
    Move::LoseResponse,
];

/// A level with the program that its operator runs.
#[derive(Clone, Copy)]
pub(crate) struct Game<'a> {
    pub level: &'a Level,
    pub program: &'a Program,
}

impl Game<'_> {
    /// The possible moves that Break it offers, in the order of their buttons.
    pub(crate) fn possible_moves(self, state: &State) -> Vec<Move> {
        let mut moves = OFFERED_MOVES.to_vec();
        moves.retain(|&candidate| self.is_offered(state, candidate) && self.is_ready(state, candidate));
        moves
    }

    /// The possible moves that only Check makes.
    pub(crate) fn hazard_moves(self, state: &State) -> impl Iterator<Item = Move> {
        let moves = self.level.hazards.moves().iter().copied();
        moves.filter(move |&candidate| {
            !self.is_offered(state, candidate) && self.is_possible(state, candidate)
        })
    }

    /// The move that follows if no user acts, nothing goes wrong and no watch event is delayed.
    pub(crate) fn fair_move(self, state: &State) -> Option<Move> {
        let mut candidates = [
            Move::Deliver,
            Move::CollectGarbage,
            Move::Dequeue,
            Move::RunToCall,
        ]
        .into_iter();
        candidates.find(|&candidate| self.is_ready(state, candidate))
    }

    /// The index of the line that runs next. It is 0 if a reconcile is queued but has not started.
    pub(crate) fn next_line(self, state: &State) -> Option<usize> {
        let line = state.reconcile.as_ref().map(|reconcile| reconcile.line);
        line.or(state.queued.then_some(0))
            .filter(|&line| line < self.program.0.len())
    }

    /// What a user or the backup controller does in this move.
    pub(crate) fn action(self, state: &State, next_move: Move) -> Option<Action> {
        match next_move {
            Move::PerformAction => self.level.spec.actions.get(state.actions_done).copied(),
            Move::TakeName => Some(Action::ReuseName),
            Move::DeleteChild => Some(Action::DeleteChild),
            Move::DeleteForeground => Some(Action::DeleteForeground),
            Move::Recreate => Some(Action::Recreate),
            Move::AddFinalizer => Some(Action::AddFinalizer),
            Move::RemoveFinalizer => Some(Action::RemoveFinalizer),
            Move::StripFinalizer => Some(Action::StripFinalizer),
            _ => None,
        }
    }

    pub(crate) fn is_possible(self, state: &State, next_move: Move) -> bool {
        (self.is_offered(state, next_move) || self.allows_hazard(state, next_move))
            && self.is_ready(state, next_move)
    }

    /// Whether the level allows the move in Break it.
    fn is_offered(self, state: &State, next_move: Move) -> bool {
        let spec = &self.level.spec;
        match next_move.fault() {
            Some(fault) => spec.fault == Some(fault) && !state.fault_injected,
            None if next_move == Move::DeliverOutOfOrder => spec.separate_watches,
            None => next_move == Move::Run || OFFERED_MOVES.contains(&next_move),
        }
    }

    /// Whether the level has this hazard, and the order may include it.
    fn allows_hazard(self, state: &State, next_move: Move) -> bool {
        self.level.hazards.moves().contains(&next_move)
            && (state.hazard_count < MAX_HAZARDS || !next_move.is_limited_hazard())
    }

    /// Whether the move can happen in this state, if the level allows it.
    fn is_ready(self, state: &State, next_move: Move) -> bool {
        if state.failure.is_some()
            || state.pending_events.len() >= MAX_PENDING_EVENTS && next_move != Move::Deliver
        {
            return false;
        }
        let Level { cluster, spec, .. } = self.level;
        let statement = self.next_line(state).map(|line| self.program.0[line].statement);
        let object = || state.api.get(&cluster.object_key).map(|object| &object.meta);
        let remaining_actions = &spec.actions[state.actions_done..];
        // The backup controller first finishes the level's own actions.
        let has_backup_finalizer = |is_deleting, expected| {
            !remaining_actions.contains(&Action::RemoveFinalizer)
                && object().is_some_and(|meta| {
                    meta.is_deleting() == is_deleting
                        && meta.has_finalizer(cluster.backup_finalizer) == expected
                })
        };
        match next_move {
            Move::Run => statement.is_some(),
            Move::Dequeue => statement.is_some() && state.reconcile.is_none(),
            Move::RunToCall => state.reconcile.is_some(),
            Move::Deliver => !state.pending_events.is_empty(),
            Move::DeliverOutOfOrder => state.out_of_order_event_index().is_some(),
            Move::CollectGarbage => state.next_collector_write(cluster).is_some(),
            Move::PerformAction => (self.action(state, next_move))
                .is_some_and(|action| actions::is_ready(self.level, state, action)),
            Move::Crash => true,
            Move::FailCloudCall => statement.is_some_and(Statement::calls_cloud),
            Move::RefuseBucket => {
                state.buckets.is_empty() && matches!(statement, Some(Statement::CreateBucket { .. }))
            }
            Move::LoseResponse => {
                statement.is_some_and(Statement::is_write)
                    && operator::is_at_call(self.level, self.program, state)
            }
            Move::StartEmpty => !state.has_moved,
            Move::TakeName => cluster.child_key.is_some_and(|key| state.api.get(&key).is_none()),
            Move::DeleteChild => object().is_some() && state.stored_child(cluster).is_some(),
            Move::DeleteForeground => remaining_actions.first() == Some(&Action::Delete),
            // The level's remaining actions are meant for the old object.
            Move::Recreate => {
                object().is_none()
                    && remaining_actions
                        .iter()
                        .all(|&action| action == Action::ReuseName)
            }
            Move::AddFinalizer => has_backup_finalizer(false, false),
            Move::RemoveFinalizer => has_backup_finalizer(true, true),
            Move::StripFinalizer => {
                object().is_some_and(|meta| !meta.is_deleting() && meta.has_finalizer(cluster.finalizer))
            }
        }
    }

    /// Returns `None`, and changes nothing, if the move is not possible.
    pub(crate) fn apply(self, state: &mut State, next_move: Move) -> Option<MoveReport> {
        if !self.is_possible(state, next_move) {
            return None;
        }
        let is_offered = self.is_offered(state, next_move);
        let report = self.make_move(state, next_move);
        state.has_moved = true;
        state.fault_injected |= is_offered && next_move.fault().is_some();
        state.hazard_count += u8::from(!is_offered && next_move.is_limited_hazard());
        report
    }

    fn make_move(self, state: &mut State, next_move: Move) -> Option<MoveReport> {
        let Level { cluster, hazards, .. } = self.level;
        let mut request = None;
        let event = match next_move {
            Move::Run | Move::RunToCall | Move::FailCloudCall | Move::LoseResponse | Move::RefuseBucket => {
                state.cloud_refuses |= next_move == Move::RefuseBucket;
                return Some(operator::run(self.level, self.program, state, next_move));
            }
            Move::Dequeue => {
                (state.queued, state.reconcile) = (false, Some(Reconcile::default()));
                MoveEvent::Dequeued
            }
            Move::Deliver => self.deliver_event(state, 0)?,
            Move::DeliverOutOfOrder => self.deliver_event(state, state.out_of_order_event_index()?)?,
            Move::CollectGarbage => {
                request = Some((
                    Actor::GarbageCollector,
                    state.next_collector_write(cluster)?.clone(),
                ));
                MoveEvent::CollectorWrote
            }
            Move::Crash => {
                state.restart_operator(cluster);
                MoveEvent::Crashed
            }
            Move::StartEmpty => {
                *state = hazards.empty_start.clone();
                MoveEvent::StartedEmpty
            }
            Move::TakeName
            | Move::PerformAction
            | Move::DeleteChild
            | Move::DeleteForeground
            | Move::Recreate
            | Move::AddFinalizer
            | Move::RemoveFinalizer
            | Move::StripFinalizer => {
                let action = self.action(state, next_move)?;
                request = Some((Actor::Client, actions::request(self.level, state, action)?));
                state.actions_done +=
                    usize::from(matches!(next_move, Move::PerformAction | Move::DeleteForeground));
                state.is_deletion_delayed |= action == Action::StripFinalizer;
                if action == Action::Recreate {
                    (state.status_bucket, state.children_created_while_terminating) = (None, 0);
                }
                MoveEvent::ActionPerformed(action)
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
}
