//! Decides whether a state has failed.
//!
//! Some failures happen in one move, and the `operator` module records them. The others are unfinished work, which is
//! normal for a while. It is a failure only if the operator never finishes it.

use crate::failure::Failure;
use crate::game::Game;
use crate::program::Statement;
use crate::state::State;
use kubeloupe_core::Map;
use kubeloupe_core::object::Name;

/// Finds failures. For each state, it caches the cycle that is reached if no user acts and nothing goes wrong, that is,
/// if only [`Game::fair_move`] is played.
#[derive(Default)]
pub(crate) struct FailureDetector {
    /// Keyed by [`State::canonical_key`].
    final_cycles: Map<Vec<u8>, FinalCycle>,
}

/// The cycle of states that repeating [`Game::fair_move`] reaches. If no move is left, the cycle is the last state.
#[derive(Clone, Copy)]
struct FinalCycle {
    /// The failure that results from the work that is unfinished in the cycle.
    pending_failure: Option<Failure>,
    /// Whether the starting state is part of the cycle.
    is_in_cycle: bool,
}

impl FailureDetector {
    pub(crate) fn failure(&mut self, game: Game<'_>, state: &State) -> Option<Failure> {
        if state.failure.is_some() {
            return state.failure;
        }
        let pending_failure = unfinished_work(game, state)?;
        let cycle = self.final_cycle(game, state);
        // A leak is reported as soon as it is certain. Other work is reported once the operator has given up or repeats
        // itself, so that a replay shows why.
        let is_certain_leak = pending_failure.is_leak() && cycle.pending_failure == Some(pending_failure);
        cycle
            .pending_failure
            .filter(|_| cycle.is_in_cycle || is_certain_leak)
    }

    fn final_cycle(&mut self, game: Game<'_>, start: &State) -> FinalCycle {
        let mut state = start.clone();
        let mut path: Vec<(Vec<u8>, Option<Failure>)> = Vec::new();
        // The length of the path at the last state that had a watch event in transit.
        let mut path_len_at_last_event = None;
        let (pending_failure, cycle_start) = loop {
            let canonical_key = state.canonical_key(&game.level.cluster);
            match self.final_cycles.get(&canonical_key) {
                Some(&cached) if path.is_empty() => return cached,
                Some(cached) => break (cached.pending_failure, path.len()),
                // The search reports this failure when it reaches the state.
                None if state.failure.is_some() => break (None, path.len()),
                None => {}
            }
            if let Some(index) = path
                .iter()
                .position(|(earlier_key, _)| *earlier_key == canonical_key)
            {
                let pending_failure = path[index].1;
                let repeats_work = path_len_at_last_event > Some(index)
                    || path[index..].iter().any(|step| step.1 != pending_failure);
                break (
                    if repeats_work {
                        Some(Failure::NeverSettles)
                    } else {
                        pending_failure
                    },
                    index,
                );
            }
            path.push((canonical_key, unfinished_work(game, &state)));
            if !state.pending_events.is_empty() {
                path_len_at_last_event = Some(path.len());
            }
            if let Some(next_move) = game.fair_move(&state) {
                game.apply(&mut state, next_move);
            }
        };
        for (index, (key, _)) in path.into_iter().enumerate() {
            self.final_cycles.insert(
                key,
                FinalCycle {
                    pending_failure,
                    is_in_cycle: index >= cycle_start,
                },
            );
        }
        FinalCycle {
            pending_failure,
            is_in_cycle: cycle_start == 0,
        }
    }
}

/// The failure that this state would be if it lasted or recurred forever.
pub(crate) fn unfinished_work(game: Game<'_>, state: &State) -> Option<Failure> {
    let (cluster, spec) = (&game.level.cluster, &game.level.spec);
    let has_child = state.stored_child(cluster).is_some();
    let has_bucket = !state.buckets.is_empty();
    let object = state.api.get(&cluster.object_key);
    let is_busy = !state.pending_events.is_empty() || object.is_none() && game.next_line(state).is_some();
    let pending_failure = match object.map(|object| &object.meta) {
        None if has_bucket => Some(Failure::LeakedBucket),
        None => has_child.then_some(Failure::LeakedChild),
        Some(meta) if meta.is_deleting() => {
            let finalizers = [cluster.finalizer, Name::FOREGROUND_DELETION];
            finalizers
                .iter()
                .any(|&name| meta.has_finalizer(name))
                .then_some(Failure::StuckDeletion)
        }
        // The operator can only report the conflict or the refusal.
        Some(_) if state.is_name_taken(cluster) || state.cloud_refuses => None,
        Some(_) if spec.bucket.is_some() && !has_bucket || spec.child.is_some() && !has_child => {
            Some(Failure::NeverProvisioned)
        }
        Some(_) => {
            let has_update = game
                .program
                .0
                .iter()
                .any(|line| line.statement == Statement::UpdateStatus);
            (spec.require_status && has_update && state.status_bucket.is_none())
                .then_some(Failure::UnrecordedBucket)
        }
    };
    pending_failure.or(is_busy.then_some(Failure::NeverSettles))
}
