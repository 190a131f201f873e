//! What counts as a failure.
//!
//! Some failures happen in one move, and `operator` records them. The others are unfinished work, which is normal for a
//! while. It is a failure only if the operator never finishes it.

use crate::moves::Game;
use crate::state::State;
use kubeloupe_core::Map;
use kubeloupe_core::object::Name;
use serde::Deserialize;

#[derive(Clone, Copy, PartialEq, Eq, Debug, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub(crate) enum Failure {
    /// The object is gone, and its bucket stays.
    LeakedBucket,
    /// The object is gone, and its child stays.
    LeakedChild,
    /// Two buckets exist.
    DuplicateBuckets,
    /// Two children exist.
    DuplicateChildren,
    /// The operator creates the child twice while the object is Terminating.
    RecreatedChild,
    /// The operator deletes an object that is not its child.
    ForeignDeletion,
    /// The operator removes a finalizer that is not its own.
    DroppedFinalizer,
    /// The operator deletes the bucket or the child of an object that is not being deleted.
    EarlyCleanup,
    /// A line uses the object, although it is missing or has not been read.
    MissingObject,
    /// The object never gets its bucket or its child.
    Incomplete,
    /// The deletion never finishes.
    Stuck,
}

/// Finds failures, and remembers how the fair continuation of each state ends.
#[derive(Default)]
pub(crate) struct Judge {
    endings: Map<Vec<u8>, Ending>,
}

/// Fair moves lead to a cycle of states. If no move is left, that cycle has one state.
#[derive(Clone, Copy)]
struct Ending {
    /// The work that is unfinished in that cycle.
    unfinished: Option<Failure>,
    is_in_cycle: bool,
}

impl Judge {
    pub(crate) fn failure(&mut self, game: Game<'_>, state: &State) -> Option<Failure> {
        if state.failure.is_some() {
            return state.failure;
        }
        let unfinished = unfinished_work(game, state)?;
        let ending = self.ending(game, state);
        // A leak is reported as soon as it is certain. Other work is reported once the operator has given up or repeats
        // itself, so that a replay shows why.
        let is_leak = matches!(unfinished, Failure::LeakedBucket | Failure::LeakedChild);
        (ending.is_in_cycle || is_leak && ending.unfinished == Some(unfinished)).then_some(unfinished)
    }

    fn ending(&mut self, game: Game<'_>, start: &State) -> Ending {
        let mut state = start.clone();
        let mut path: Vec<(Vec<u8>, Option<Failure>)> = Vec::new();
        let (unfinished, cycle_start) = loop {
            let key = state.key(&game.level.cluster);
            match self.endings.get(&key) {
                Some(&known) if path.is_empty() => return known,
                Some(known) => break (known.unfinished, path.len()),
                // The search reports this failure when it reaches the state.
                None if state.failure.is_some() => break (None, path.len()),
                None => {}
            }
            if let Some(index) = path.iter().position(|(earlier, _)| *earlier == key) {
                break (
                    path[index..].iter().find_map(|&(_, unfinished)| unfinished),
                    index,
                );
            }
            path.push((key, unfinished_work(game, &state)));
            if let Some(next) = game.fair_move(&state) {
                game.apply(&mut state, next);
            }
        };
        for (index, (key, _)) in path.into_iter().enumerate() {
            self.endings.insert(
                key,
                Ending {
                    unfinished,
                    is_in_cycle: index >= cycle_start,
                },
            );
        }
        Ending {
            unfinished,
            is_in_cycle: cycle_start == 0,
        }
    }
}

/// The failure that results if nothing changes any more.
pub(crate) fn unfinished_work(game: Game<'_>, state: &State) -> Option<Failure> {
    let (cluster, spec) = (&game.level.cluster, &game.level.spec);
    let has_child = state.api.objects().any(|object| cluster.is_child(object));
    let has_bucket = !state.buckets.is_empty();
    match state.api.get(&cluster.object).map(|object| &object.meta) {
        None if has_bucket => Some(Failure::LeakedBucket),
        None => has_child.then_some(Failure::LeakedChild),
        Some(meta) if meta.is_deleting() => {
            let finalizers = [cluster.finalizer, Name::FOREGROUND_DELETION];
            finalizers
                .iter()
                .any(|&name| meta.has_finalizer(name))
                .then_some(Failure::Stuck)
        }
        Some(_) => (spec.bucket.is_some() && !has_bucket || spec.child.is_some() && !has_child)
            .then_some(Failure::Incomplete),
    }
}
