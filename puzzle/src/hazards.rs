//! The moves that Check searches in addition to those that Break it offers. The crate documentation defines the terms.

use crate::cluster::Cluster;
use crate::format::{Action, ChildStart, Hazard, Spec};
use crate::moves::Move;
use crate::state::State;
use kubeloupe_core::object::Object;
use kubeloupe_figures::lesson::LessonError;

/// The number of hazards in one order, in addition to the level's own fault. An empty start, a taken name, a
/// re-created object and separate watches do not count.
pub(crate) const MAX_HAZARDS: u8 = 1;

/// Each hazard with its moves.
const MOVES: [(Hazard, Move); 13] = [
    (Hazard::EmptyStart, Move::StartEmpty),
    (Hazard::NameTaken, Move::TakeName),
    (Hazard::Crash, Move::Crash),
    (Hazard::CloudError, Move::FailCloudCall),
    (Hazard::LostResponse, Move::LoseResponse),
    (Hazard::DeleteChild, Move::DeleteChild),
    (Hazard::DeleteForeground, Move::DeleteForeground),
    (Hazard::Recreate, Move::Recreate),
    (Hazard::SecondFinalizer, Move::AddFinalizer),
    (Hazard::SecondFinalizer, Move::RemoveFinalizer),
    (Hazard::SeparateWatches, Move::DeliverOutOfOrder),
    (Hazard::CloudRefusal, Move::RefuseBucket),
    (Hazard::FinalizerRemoved, Move::StripFinalizer),
];

/// The hazards that `all` does not select. Released files that list `all` must keep their verdicts.
const NOT_IN_ALL: [Hazard; 2] = [Hazard::CloudRefusal, Hazard::FinalizerRemoved];

/// The hazards of a level.
pub(crate) struct Hazards {
    moves: Vec<Move>,
    /// The state after [`Move::StartEmpty`].
    pub empty_start: State,
}

impl Hazards {
    pub(crate) fn new(spec: &Spec, cluster: &Cluster, object: &Object) -> Result<Self, LessonError> {
        for (index, &hazard) in spec.check.iter().enumerate() {
            if let Some(required_field) = missing_field(spec, hazard) {
                return Err(LessonError::new(format!("puzzle.check[{index}]"), |lang| {
                    tr!(lang, puzzle_needs_field, required_field = required_field)
                }));
            }
        }
        let is_enabled = |hazard| {
            (spec.check.contains(&hazard)
                || spec.check.contains(&Hazard::All) && !NOT_IN_ALL.contains(&hazard))
                && missing_field(spec, hazard).is_none()
                && !(hazard == Hazard::SeparateWatches && spec.separate_watches)
        };
        let mut object = object.clone();
        let finalizers = object.meta.finalizers.iter().copied();
        object.meta.finalizers = finalizers.filter(|&name| name != cluster.finalizer).collect();
        let enabled = MOVES.into_iter().filter(|&(hazard, _)| is_enabled(hazard));
        Ok(Hazards {
            moves: enabled.map(|(_, hazard_move)| hazard_move).collect(),
            empty_start: State::initial(cluster, &object, ChildStart::Missing, false)?,
        })
    }

    pub(crate) fn moves(&self) -> &[Move] {
        &self.moves
    }

    /// The hazards that occur in `moves`, each once.
    pub(crate) fn among(moves: &[Move]) -> Vec<Hazard> {
        let found = MOVES
            .into_iter()
            .filter(|(_, hazard_move)| moves.contains(hazard_move));
        let mut hazards: Vec<Hazard> = found.map(|(hazard, _)| hazard).collect();
        hazards.dedup();
        hazards
    }
}

/// The field that a puzzle lacks for the hazard to apply.
fn missing_field(spec: &Spec, hazard: Hazard) -> Option<&'static str> {
    match hazard {
        Hazard::NameTaken | Hazard::DeleteChild | Hazard::DeleteForeground | Hazard::SeparateWatches
            if spec.child.is_none() =>
        {
            Some("puzzle.child")
        }
        Hazard::CloudError | Hazard::CloudRefusal if spec.bucket.is_none() => Some("puzzle.bucket"),
        Hazard::DeleteForeground if !spec.actions.contains(&Action::Delete) => {
            Some("puzzle.actions: [delete]")
        }
        Hazard::Recreate if !spec.actions.iter().any(|action| action.is_deletion()) => {
            Some("puzzle.actions: [delete]")
        }
        _ => None,
    }
}

impl Move {
    pub(crate) fn hazard(self) -> Option<Hazard> {
        let entry = MOVES.into_iter().find(|&(_, hazard_move)| hazard_move == self);
        entry.map(|(hazard, _)| hazard)
    }

    /// Whether the move counts towards [`MAX_HAZARDS`] if Break it does not offer it.
    pub(crate) fn is_limited_hazard(self) -> bool {
        !matches!(
            self,
            Move::StartEmpty
                | Move::TakeName
                | Move::Recreate
                | Move::DeliverOutOfOrder
                | Move::RemoveFinalizer
        )
    }
}
